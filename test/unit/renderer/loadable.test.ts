// Lists of the window: how they are requested when somebody clicks quickly.
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { loadable } from '../../../src-renderer/stores/engine'

const pending: ((title: string) => void)[] = []
const plans = (name: string) => [
  { id: name, name, title: null, durationMs: null, errors: 0, changedMs: 0, outside: null, unreadable: null },
]

beforeEach(() => {
  pending.splice(0)
  vi.stubGlobal('window', {
    faultline: {
      call: () => new Promise((resolve) => pending.push((name) => resolve({ ok: true, value: plans(name) }))),
    },
  })
})
afterEach(() => vi.unstubAllGlobals())

it('a request that is repeated while it waits is sent once more, and all callers get the newest response', async () => {
  const { value, isLoading, load } = loadable('library:list')
  const all = Promise.all([load({}), load({}), load({}), load({})])
  expect(pending).toHaveLength(1)
  pending[0]!('old')
  await vi.waitFor(() => expect(pending).toHaveLength(2))
  expect([value.value?.[0]?.name, isLoading.value]).toEqual(['old', true])
  pending[1]!('new')
  await all
  expect([value.value?.[0]?.name, isLoading.value, pending.length]).toEqual(['new', false, 2])
})
