/**
 * Estimates the highest request rate at which a run stays valid on this machine. The limit is processor time, which the
 * nodes, the proxies and the load generator share. So this measures the processor time of a small HTTP exchange and
 * scales it. Other programs hardly affect it.
 */
import { Agent, createServer, request } from 'node:http'
import { availableParallelism } from 'node:os'
import { listening } from '../processes/ports'

/** Until V8 has optimized the code, an exchange takes several times as long. */
const WARM_UP_BATCHES = 3
const BATCHES = 4
const EXCHANGES_PER_BATCH = 400
const AT_ONCE = 8

/**
 * Processor time of all processes per request, in units of one exchange, with a reserve so that requests are sent in
 * time. Fitted to `test/bench/capacity.mjs`, which measured 1,577 requests/s for 3 nodes on an idle computer with 2
 * cores.
 */
const exchangesPerRequest = (nodes: number): number => 7.7 + 0.7 * nodes
/**
 * The load generator has one thread and needs about one exchange per request. Above this share of that thread, it sends
 * requests late.
 */
const GENERATOR_SHARE_MAX = 0.6

/** Returns the highest request rate of a cluster of this size, in requests per second, rounded to two digits. */
export async function capacityPerS(nodes: number): Promise<number> {
  const exchangesPerS = 1e6 / (await exchangeCpuUs())
  return Number(
    (exchangesPerS * Math.min(availableParallelism() / exchangesPerRequest(nodes), GENERATOR_SHARE_MAX)).toPrecision(2),
  )
}

/**
 * Returns the processor time of one HTTP exchange, client and server together, in µs. Uses the fastest batch, because
 * other programs only add time.
 */
async function exchangeCpuUs(): Promise<number> {
  const server = createServer((incoming, response) => {
    incoming.resume()
    incoming.on('end', () => response.end('{"index":1,"term":1,"prior":null}'))
  })
  const agent = new Agent({ keepAlive: true })
  try {
    const port = await listening(server)
    const costsUs: number[] = []
    for (let batch = 0; batch < WARM_UP_BATCHES + BATCHES; batch++) costsUs.push(await batchCpuUs(agent, port))
    return Math.min(...costsUs.slice(WARM_UP_BATCHES))
  } finally {
    agent.destroy()
    server.close()
  }
}

async function batchCpuUs(agent: Agent, port: number): Promise<number> {
  const before = process.cpuUsage()
  const client = async (): Promise<void> => {
    for (let i = 0; i < EXCHANGES_PER_BATCH / AT_ONCE; i++) await exchange(agent, port)
  }
  await Promise.all(Array.from({ length: AT_ONCE }, client))
  const { user, system } = process.cpuUsage(before)
  return (user + system) / EXCHANGES_PER_BATCH
}

function exchange(agent: Agent, port: number): Promise<void> {
  return new Promise((resolve, reject) => {
    const outgoing = request({ agent, host: '127.0.0.1', port, method: 'PUT', path: '/kv/k1' }, (response) => {
      response.resume()
      response.on('end', resolve)
    })
    outgoing.on('error', reject)
    outgoing.end('x'.repeat(128))
  })
}
