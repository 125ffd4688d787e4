import { expect, test } from 'vitest'
import { keyPattern } from '@shared/call-by-call/data/key-pattern'

test.each([
  ['jobs', 'jobs'],
  ['order:17:items', 'order:*:items'],
  ['bull:mail:wait', 'bull:mail:wait'],
  ['api:v2:userSessions:ann@example.com', 'api:v2:userSessions:*'],
  ['_kombu.binding.celery', '_kombu.binding.celery'],
  ['celery-task-meta-abcdefab-1b2c-4d3e-8f9a-0b1c2d3e4f5a', 'celery-task-meta-*'],
  ['rate:127.0.0.1:1700000000', 'rate:*'],
  ['cache:/orders/7', 'cache:/orders/*'],
  ['sess:kQzXbTwPLmnRvYaH', 'sess:*'],
  ['commit:deadbeef', 'commit:*'],
  ['ann.lee@example.com', '*'],
  ['a:b:c:d:e:f:g:17', 'a:b:c:d:e:f:*'],
])('the key %s has the pattern %s', (key, pattern) => expect(keyPattern(key)).toBe(pattern))

test('a long key with many words is named at once', () => {
  expect(keyPattern(`${'ab-'.repeat(100_000)}!`)).toBe('ab-ab-ab-ab-*')
})
