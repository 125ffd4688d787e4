/** Sends requests to the replicas in turn, and leaves out those that fail their health check or are slow. */
import { call, has, serve } from './common.mjs'

const replicas = process.env.REPLICAS.split(',').map((address) => ({ url: `http://${address}`, isUp: true, failed: 0 }))
let turn = 0
const FAILED_CHECKS_MAX = has('patient-balancer') ? 20 : 0

async function check(replica) {
  const status = await call('GET', `${replica.url}/health`, 300).catch(({ name }) =>
    name === 'AbortError' && has('blind-balancer') ? 200 : 503,
  )
  replica.failed = status === 200 ? 0 : replica.failed + 1
  replica.isUp = status === 200 || (replica.isUp && replica.failed <= FAILED_CHECKS_MAX)
  setTimeout(check, 150, replica)
}
for (const replica of replicas) void check(replica)

serve((method, path) => {
  const up = replicas.filter(({ isUp }) => isUp)
  const usable = up.length > 0 ? up : replicas
  return call(method, usable[turn++ % usable.length].url + path, 1_800)
})
