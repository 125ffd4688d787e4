/**
 * Confirms the known answers in test/services/timeouts without the lab, on Linux:
 * `node test/bench/timeouts-control.mjs [SYSTEM…] [--longest 4] [--only silence,connect] [--wrong]`. `--longest` is in
 * seconds. It needs the set-up of the long suite, and the servers of its systems in PATH.
 */
import { existsSync, readFileSync } from 'node:fs'
import { request as httpRequest } from 'node:http'
import { loadavg } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { compareFigures, descriptionOf, SYSTEMS, tabulate, trueLinks } from '../services/timeouts/truth.ts'
import { start } from './timeouts-control/system.mjs'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    longest: { type: 'string', default: '4' },
    only: { type: 'string', default: 'reset,error,throttled,silence,stall,trickle,connect,idle,dead,refused' },
    wrong: { type: 'boolean' },
  },
})
const longestMs = Number(values.longest) * 1_000
const kinds = values.only.split(',')
/** After the user's answer, an inner caller is taken to be done when it has been quiet for this long. */
const QUIET_MS = 500
/** A JVM connects to IPv4 addresses with IPv6 sockets. */
const TABLES = ['/proc/net/tcp', '/proc/net/tcp6'].filter(existsSync)
const now = () => performance.now()

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))
const names = positionals.length > 0 ? positionals : SYSTEMS
const systems = await Promise.all(names.map((name) => start(descriptionOf(name))))
await Promise.all(names.map((name, index) => control(name, systems[index])))
process.exit(0)

/** Tries the calls of different requests at the same time, and those of one request in turn. */
async function control(name, system) {
  const results = []
  const jobs = trueLinks(name).flatMap(([link, calls]) => {
    const result = { link, protocol: system.links.get(link).protocol.replace('tcp', '') || null, calls: [] }
    results.push(result)
    return calls.flatMap((truth) => {
      const request = truth.request ?? link.split('->').findLast((service) => service in system.requests)
      // The twins' deadlines follow from their own code.
      if (request === undefined) return []
      return truth.is_optional || truth.no_wait ? [] : { system, truth, result, request, link: system.links.get(link) }
    })
  })
  // In these systems, several requests to one service use the same link.
  const sharesLinks = jobs.some(({ link }) => ['amqp', 'mongodb'].includes(link.protocol))
  const groups = [...Map.groupBy(jobs, ({ request }) => (sharesLinks ? system.requests[request].to : request)).values()]
  await Promise.all(groups.map((group) => group.reduce((last, job) => last.then(() => tryCall(job)), sleep(0))))
  // The control measures times and attempts. The other facts of the truth follow from the services' own code.
  const figures = compareFigures(name, results, { longestMs, lateMs: 30 }).filter(
    (figure) => figure.measured !== 'missing' && !(values.wrong && figure.isRight),
  )
  process.stdout.write(`## ${name}, load average ${loadavg()[0].toFixed(1)}\n${tabulate(figures)}\n\n`)
}

async function tryCall(job) {
  const { truth, result, link, system } = job
  const call = { call: truth.call, waits: {}, after: {}, goes_on: {} }
  const marker = link.protocol === 'http' ? (truth.call ?? ' HTTP/1.') : (truth.call?.toLowerCase() ?? 'item')
  const primary = system.links.get(truth.fallback_of)
  if (primary) primary.fault = { kind: 'error', marker, attempts: [] }
  const isFirst = result.calls.push(call) === 1
  // On a shared connection, the relay can hold a call only with all else. That shows a timeout, but a heartbeat too.
  const isKnown = (kind) =>
    ['dead', 'refused'].includes(kind) ? truth.waits[kind] : !(kind === 'silence' && truth.waits.dead)
  for (const kind of kinds.filter((kind) => link.fails(kind) && isKnown(kind) && (isFirst || kind !== 'connect'))) {
    // A good answer would fill the cache.
    if (!truth.is_cached) await warmUp(job)
    // A monitor of MongoDB begins to watch its server 500 ms after it has connected.
    if (kind === 'refused') await sleep(1_000)
    if (kind === 'idle') result.idle ??= await watchIdle(link)
    else if (kind === 'connect') call.waits.connect = await link.whileDeaf(() => watchConnecting(job))
    else if (kind === 'refused') call.waits.refused = await link.whileClosed(() => watchUser(job))
    else {
      const { wait, reaction } = await watchAttempts(job, { kind, marker, attempts: [] })
      if (['silence', 'stall', 'trickle', 'dead'].includes(kind))
        call.waits[kind === 'silence' ? 'answer' : kind] = wait
      if (!truth.is_polled && !truth.total) call.after[kind] = reaction
      // Outer retries repeat the attempts, and only this link is watched.
      else if (truth.total) call.after[kind] = { total: reaction.attempts, attempts: null, pauses_ms: [] }
    }
  }
  if (primary) primary.fault = null
}

/** Leaves the client as it usually is: with an open connection, and a closed breaker. */
async function warmUp(job) {
  for (let good = 0, tries = 0; good < 2 && tries < 15; tries++) {
    good += (await Promise.race([send(job).done, sleep(3_000)])) === 200 ? 1 : 0
    await sleep(good > 0 ? 30 : 200)
  }
  if (job.request === 'queued') await sleep(QUIET_MS)
}

function send({ system, request }) {
  const { to, http } = system.requests[request]
  const [method, path] = http.split(' ')
  const user = { isCaller: (link) => link.startsWith(`${to}->`) }
  const sent = httpRequest({ host: '127.0.0.1', port: system.ports[to], method, path, agent: false })
  user.done = new Promise((resolve) => {
    let status
    sent.on('response', (response) => (status = response.resume().statusCode)).on('error', () => {})
    sent.on('close', () => ((user.answeredAt = now()), resolve(status))).end()
  })
  user.leave = () => sent.destroy()
  return user
}

async function watchUser(job) {
  const [sentAt, user] = [now(), send(job)]
  await Promise.race([user.done, sleep(longestMs)])
  const ms = user.answeredAt ? user.answeredAt - sentAt : null
  user.leave()
  return { ms, watched_ms: longestMs }
}

async function watchAttempts(job, fault) {
  const { link, result } = job
  const { attempts } = (link.fault = fault)
  const user = send(job)
  const isDone = () =>
    user.answeredAt && attempts.length > 0 && attempts.every(({ endedAt }) => endedAt && now() - endedAt > QUIET_MS)
  for (const limit = now() + longestMs; now() < limit && !isDone();) await sleep(50)
  const [first, hasEnded, answeredAt] = [attempts[0], isDone(), user.answeredAt]
  const isDirect = user.isCaller(result.link) && answeredAt !== undefined
  const endedAt = first?.endedAt ?? (isDirect ? answeredAt : null)
  // A call that ends because an outer caller has left shows no timeout of its own.
  const isMeasured = first && !isCanceled(job, endedAt)
  const wait = isMeasured ? { ms: endedAt && endedAt - first.at, watched_ms: longestMs } : undefined
  const reaction = {
    attempts: attempts.length,
    pauses_ms: attempts.slice(1).map(({ at }, index) => at - (attempts[index].endedAt ?? at)),
    ...(!hasEnded && !isDirect && { cut_short: 'still-trying' }),
  }
  link.fault = null
  if (!attempts.every(({ endedAt }) => endedAt)) link.reset()
  await Promise.race([user.done, sleep(2_000)])
  user.leave()
  return { wait, reaction }
}

/** The wait ends when the first socket without a reply leaves the kernel's table, or when its owner answers the user. */
async function watchConnecting(job) {
  const { link, result, truth } = job
  const remote = `0100007F:${link.port.toString(16).toUpperCase().padStart(4, '0')} 02`
  await sleep(30)
  const user = send(job)
  const wait = { ms: null, watched_ms: longestMs }
  let first
  for (const limit = now() + longestMs; now() < limit && wait.ms === null; await sleep(10)) {
    const { table, at } = sockets()
    const row = new RegExp(`\\S+ \\w*${remote}`).exec(table.split('\n').find((line) => line.includes(remote)))?.[0]
    if (row) first ??= { at, row }
    const mayAnswer =
      user.isCaller(result.link) && ['http', 'grpc', 'mongodb'].includes(link.protocol) && !truth.is_polled
    if (first && (!table.includes(first.row) || (mayAnswer && user.answeredAt))) wait.ms = at - first.at
  }
  user.leave()
  return first && !isCanceled(job, now()) ? wait : undefined
}

function isCanceled({ system, result }, at) {
  const [, outer] = [...system.links].find(([name]) => name.endsWith(`->${result.link.split('->')[0]}`)) ?? []
  return Math.abs(at - outer?.latest.closedAt) < 100
}

/** All links share one reading, which takes some milliseconds. */
function sockets() {
  if (!(now() - sockets.last?.at < 10))
    sockets.last = { table: TABLES.map((file) => readFileSync(file, 'latin1')).join(''), at: now() }
  return sockets.last
}

async function watchIdle(link) {
  const life = link.latest
  if (!life) return undefined
  for (const limit = now() + longestMs; now() < limit && !life.closedBy;) await sleep(50)
  const afterMs = life.closedAt ? life.closedAt - life.dataAt : now() - link.latest.dataAt
  if (life.closedBy)
    return afterMs < 100 ? { closed_by: 'not-kept', after_ms: null } : { closed_by: life.closedBy, after_ms: afterMs }
  return afterMs < longestMs / 2
    ? { closed_by: 'never-idle', after_ms: null }
    : { closed_by: 'neither', after_ms: afterMs }
}
