/** Which changes of the data count as made in passing, and so are no part of a footprint. */
import { describe, expect, it } from 'vitest'
import type { Effect } from '@shared/call-by-call/effects'
import type { Try } from '@shared/run/records/attempt'
import { backgroundOf } from '../../../src-main/call-by-call/search/background'
import { whyIncidental } from '../../../src-main/call-by-call/search/incidental'

const NOTE_LOGIN = 'UPDATE users SET last_login_at = now() WHERE id = ?'

function why(kind: Effect['kind'], table: string, statements: string[]) {
  const sent: Try = {
    answer: { outcome: 'ok', status: 201, tookMs: 10 },
    calls: statements.map((call, atMs) => ({
      link: 'web->db',
      call,
      protocol: 'postgresql',
      atMs,
      tookMs: 1,
      ending: 'answered',
    })),
    changes: [],
    unseen: [],
    stores: ['db'],
    watchedMs: 50,
    isQuiet: true,
  }
  const surroundings = { background: backgroundOf([]), ofReads: new Set<string>() }
  return whyIncidental({ kind, at: 'db', name: table, count: 1 }, sent, surroundings)
}

describe('a change in passing', () => {
  it('is the time of a login, also if the request adds a row to the same table', () => {
    const statements = [NOTE_LOGIN, 'INSERT INTO users (name) VALUES (?)']
    expect(why('updated', 'users', statements)).toBe('touched')
    expect(why('added', 'users', statements)).toBeNull()
  })

  it.each([
    'UPDATE users SET plan = ? WHERE id = ?',
    'INSERT INTO users (id, plan) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET plan = ?',
    'REPLACE INTO users (id, plan) VALUES (?, ?)',
  ])('is not an update that %s may have made', (statement) => {
    expect(why('updated', 'users', [NOTE_LOGIN, statement])).toBeNull()
  })

  it.each(['hibernate_sequence', 'orders_seq'])('is the next id in %s', (table) => {
    expect(why('updated', table, [`UPDATE ${table} SET next_val = ?`])).toBe('named')
  })
})
