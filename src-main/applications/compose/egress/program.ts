/**
 * The program of the resolver and of a relay. It reads its order as the first line of its input, prints its reports as lines of
 * JSON, and ends with its input. `mainConstants` bundles it into a text.
 */
import { createSocket } from 'node:dgram'
import { readFileSync } from 'node:fs'
import { BlockList, connect, createServer, type Socket } from 'node:net'
import { networkInterfaces } from 'node:os'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { dnsAnswer, NO_SUCH_NAME, questionIn, refusalOf } from './dns'

export type EgressOrder =
  | { role: 'relay'; host: string; ports: number[] }
  /** `relays` has the addresses of each allowed name. The names in `own` belong to the project, and are not reported */
  | { role: 'resolver'; relays: Record<string, string[]>; own: string[]; searched: string[] }

/** The engine confirms each `stopped` with a line that has its number. */
export type EgressReport = { type: 'ready' } | { type: 'stopped'; number: number; name: string; from: string }

const REPORTS_MAX = 200
/** Shorter than the time after which a client asks again. */
const CONFIRMED_WITHIN_MS = 2_000

const report = (what: EgressReport): void => void process.stdout.write(`${JSON.stringify(what)}\n`)
const input = createInterface({ input: process.stdin }).on('close', () => process.exit(0))
input.once('line', (line) => {
  const order = JSON.parse(line) as EgressOrder
  void (order.role === 'relay' ? relay(order) : resolve(order)).then(() => report({ type: 'ready' }))
})

async function relay({ host, ports }: Extract<EgressOrder, { role: 'relay' }>): Promise<void> {
  const options = { allowHalfOpen: true, noDelay: true }
  const passOn = (caller: Socket): void => {
    const called = connect({ host: host.replaceAll(/[[\]]/g, ''), port: caller.localPort!, ...options })
    caller.on('error', () => called.destroy()).pipe(called)
    called.on('error', () => caller.destroyed || caller.resetAndDestroy()).pipe(caller)
  }
  // The engine's DNS has a port of its own choice in each container.
  const listen = (port: number): Promise<unknown> =>
    new Promise((done) =>
      createServer(options, passOn)
        .on('error', done)
        .listen(port, '0.0.0.0', done as () => void),
    )
  await Promise.all(ports.map(listen))
}

/** Holds back the first refusal of a name until the engine knows the caller, which may exit as soon as it has the answer. */
function resolve({ relays, own, searched }: Extract<EgressOrder, { role: 'resolver' }>): Promise<void> {
  const inherited = /^search (.*)/m.exec(readFileSync('/etc/resolv.conf', 'utf8'))?.[1]?.split(/\s+/) ?? []
  const reported = new Map<string, Promise<unknown>>()
  const confirmations: (() => void)[] = []
  input.on('line', (line) => confirmations[Number(line)]?.())
  const stopped = (name: string, from: string): Promise<unknown> | undefined => {
    const key = `${from} ${name}`
    if (!reported.has(key) && reported.size < REPORTS_MAX) {
      report({ type: 'stopped', number: confirmations.length, name, from })
      const confirmed = new Promise<void>((done) => confirmations.push(done))
      reported.set(key, Promise.race([confirmed, delay(CONFIRMED_WITHIN_MS)]))
    }
    return reported.get(key)
  }
  const server = createSocket('udp4').on('message', (query, { address: from, port }) => {
    const question = questionIn(query)
    if (!question) return
    const reply = (result: string | number): void =>
      server.send(dnsAnswer(query, question, result), port, from, () => {})
    if (Object.hasOwn(relays, question.name)) return reply(relays[question.name]!.find(isBeside(from)) ?? NO_SUCH_NAME)
    const { code, stopped: host } = refusalOf(question, {
      own,
      allowed: Object.keys(relays),
      searchDomains: [...inherited, ...searched],
      wasStopped: (name) => reported.has(`${from} ${name}`),
    })
    void Promise.resolve(host !== null && stopped(host, from)).then(() => reply(code))
  })
  return new Promise((done) => server.bind(53, done))
}

/** Returns a test of whether an address is on the same network as the caller. */
const isBeside = (caller: string) => (address: string) =>
  Object.values(networkInterfaces())
    .flatMap((all) => all ?? [])
    .some(({ family, cidr }) => {
      if (family !== 'IPv4' || !cidr) return false
      const [subnet, [base, bits]] = [new BlockList(), cidr.split('/')]
      subnet.addSubnet(base!, Number(bits))
      return subnet.check(caller) && subnet.check(address)
    })
