/** `node mistakes.mjs ROLE [clean]`: each route has one mistake in its timeouts or retries, unless it is `clean`. */
import { randomUUID } from 'node:crypto'
import { call } from './call.mjs'
import { serve } from './serve.mjs'

const [role, variant] = process.argv.slice(2)
const ITEM = 'GET /item'
const either = (mistake, remedy) => (variant === 'clean' ? remedy : mistake)
const TWICE = { attempts: 2, pauseMs: 200 }
const withKey = () => ({ headers: { 'Idempotency-Key': randomUUID() } })

const ROLES = {
  web: {
    fallback: () =>
      call('primary', ITEM, { timeoutMs: 500 }).catch(() => call('backup', ITEM, either({}, { timeoutMs: 800 }))),
    layered: () => call('layered', ITEM, { timeoutMs: 1600, ...either(TWICE, {}) }),
    outlasting: () => call('outlasting', ITEM, { timeoutMs: either(600, 2000) }),
    canceling: () => call('canceling', ITEM, { timeoutMs: either(600, 2000) }),
    tight: () => call('tight', ITEM, { timeoutMs: either(1000, 3200) }),
    unkeyed: () => call('unkeyed', 'POST /charges', { timeoutMs: 500, ...either(TWICE, {}) }),
    keyed: () => call('keyed', 'POST /charges', { timeoutMs: 500, ...TWICE, ...withKey() }),
    looping: (signal) => call('looping', ITEM, { timeoutMs: 500, signal, ...either({ attempts: Infinity }, TWICE) }),
  },
  layered: { item: () => call('store', ITEM, { timeoutMs: 400, ...TWICE }) },
  outlasting: { item: () => call('store', ITEM, { timeoutMs: 1300 }) },
  canceling: { item: (signal) => call('store', ITEM, { timeoutMs: 1300, signal }) },
  tight: { item: () => call('store', ITEM, { timeoutMs: 700, attempts: 3, pauseMs: 200 }) },
}

serve(ROLES[role])
