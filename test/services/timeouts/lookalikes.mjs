/** `node lookalikes.mjs ROLE`: callers whose behavior looks like another one. They need no library. */
import { Agent } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { call } from './call.mjs'
import { serve } from './serve.mjs'

const ITEM = 'GET /item'
const ignore = () => {}

let [agent, usedAt] = [null, -Infinity]

const ROLES = {
  web: {
    // Its timeout is shorter than its usual time, and it leaves the connection open.
    async brief() {
      await Promise.race([call('brief', ITEM).catch(ignore), sleep(400)])
      await sleep(500)
    },
    // The call is usually over before the answer, but nothing waits for it.
    async detached() {
      call('detached', ITEM, { timeoutMs: 500, attempts: 3, pauseMs: 300 }).catch(ignore)
      await sleep(60)
    },
    parallel: () => Promise.all([call('left', ITEM, { timeoutMs: 600 }), call('right', ITEM, { timeoutMs: 1100 })]),
    // As httpx does, it drops an old connection only when it needs one.
    discarding() {
      if (performance.now() - usedAt > 1000) agent = new Agent({ keepAlive: true })
      usedAt = performance.now()
      return call('discarding', ITEM, { timeoutMs: 500, agent })
    },
    replicated: () => call('replicated', ITEM, { timeoutMs: 500 }),
  },
  fragile: { item: () => call('middle', ITEM, { timeoutMs: 600 }).catch(() => process.exit(1)) },
  middle: { item: () => call('store', ITEM, { timeoutMs: 1500 }) },
}

serve(ROLES[process.argv[2]])
