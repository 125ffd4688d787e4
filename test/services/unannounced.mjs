/** Programs that a compose file says little about; the argument chooses one. Host names stand in the code. */
import { createSocket } from 'node:dgram'
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { connect, createServer as createTcpServer } from 'node:net'
import { networkInterfaces } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'

const get = async (url) => (await fetch(url)).text()
const ownAddress = () =>
  Object.values(networkInterfaces()).flatMap((all) => all.filter((one) => !one.internal))[0].address

const programs = {
  /** As nginx does, it refuses to start unless the name of its upstream resolves. `/` redirects. */
  async front() {
    await lookup('slow')
    createServer((request, response) => {
      if (request.url === '/') return response.writeHead(302, { location: '/home?token=t0k3n' }).end()
      get('http://slow:7000/').then(
        (text) => response.end(text),
        () => response.writeHead(502).end(),
      )
    }).listen(8080)
  },

  /** Prints nothing and does nothing before it listens. It also has a port that the system chooses. */
  async slow() {
    await delay(4_000)
    createServer((_, response) => response.end('slow')).listen(7000)
    createTcpServer().listen(0)
  },

  /** Fails if it comes before `slow`. */
  seed: () => get('http://slow:7000/seed'),

  worker: () => setInterval(() => get('http://slow:7000/jobs').catch(() => console.log(`${Date.now()} no job`)), 300),

  hidden: () => createServer((_, response) => response.end()).listen(3000, '127.0.0.1'),

  /** Tells its callers its address, as Redis Cluster does. */
  registry() {
    createServer((_, response) => response.end(ownAddress())).listen(8848)
    createTcpServer((socket) => socket.resume()).listen('/shared/registry.sock')
    createSocket('udp4').bind(8125)
  },

  /** `/` calls the registry by its name. It also uses the address that it has learned, and a shared socket. */
  caller() {
    createServer(async (_, response) => {
      await get('http://registry:8848/').then(useDirectly, () => response.writeHead(502))
      response.end()
    }).listen(8080)
  },

  /** Takes turns between its upstreams, as nginx does. */
  balancer() {
    let turn = 0
    createServer(async (_, response) =>
      response.end(await get(`http://${['left', 'right'][turn++ % 2]}:5000/`)),
    ).listen(8080)
  },

  /** Connects to another service, and then migrates for longer than a worker is waited for. */
  async migrating() {
    await get('http://left:5000/')
    await delay(13_000)
    programs.page()
  },

  page: () => createServer((_, response) => response.end('page')).listen(5000),

  broken() {
    console.error('DATABASE_URL is not set')
    process.exit(3)
  },
}

let isConnected = false

/** The TCP connection is short, so a look finds it only after it was closed. */
async function useDirectly(address) {
  if (isConnected) return
  isConnected = true
  await once(connect(8848, address).end().resume(), 'close')
  connect('/shared/registry.sock').on('error', () => undefined)
  createSocket('udp4').connect(8125, address)
}

await programs[process.argv[2]]()
