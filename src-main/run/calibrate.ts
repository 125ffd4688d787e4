/**
 * Measures the overhead of the measurement itself, within a second, on the idle cluster just before the load starts:
 * the delay that Toxiproxy adds, the time of an fsync, and how late timers fire. These figures help to interpret the
 * results and decide nothing, so a failed measurement is reported as missing, and the run continues.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { FaultlineError, errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { has } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { baseDelay } from '@shared/plan/topology/base-network'
import type { Calibration, Hop } from '@shared/run/records/event'
import { decilesOf, medianOf, toThousandth } from '@shared/stats/quantiles'
import { openLogFile } from '../raft/node/storage/disk'
import type { Cluster } from '../cluster/cluster'
import {
  healthPing,
  pairedRoundTrips,
  peerPing,
  type PingProtocol,
  type ProbeConnection,
} from '../lab/probes/round-trips'

const say = message.lab.calibration

/** for each of the three measurements made here; the load generator has measured its timer while it started */
const WITHIN_MS = 200

export async function calibrate(
  cluster: Cluster,
  plan: Plan,
  logsDir: string,
  timerLagsMs: readonly number[],
): Promise<Calibration> {
  const missing: Message[] = []
  const attempt = async <T>(what: Message, measure: () => Promise<T>): Promise<T | null> => {
    try {
      return await measure()
    } catch (error) {
      missing.push(message.grammar.labelled(what, errorText(error)))
      return null
    }
  }
  const hops = has(plan, 'services')
    ? [await attempt(say.tapHop, () => tapHop(cluster))]
    : [await attempt(say.clientHop, () => clientHop(cluster)), await attempt(say.peerHop, () => peerHop(cluster, plan))]
  if (plan.cluster.services.some(({ isContainer }) => isContainer))
    missing.push(message.containerLinks.overhead.notMeasured)
  const fsyncsMs = has(plan, 'quorum') ? await attempt(say.fsync, () => logWritesMs(logsDir, WITHIN_MS)) : null
  return {
    hops: hops.filter((hop) => hop !== null),
    fsync_ms: decilesOf(fsyncsMs ?? []),
    timer_lag_ms: decilesOf(timerLagsMs),
    missing,
  }
}

/** Measures at a probe responder, because a service must not get requests that its users wouldn't send. */
function tapHop({ mesh, links }: Cluster): Promise<Hop> {
  const [, ports] = [...mesh.tapped].find(([proxy]) => links.toxics.stateOf(proxy) === 'clear') ?? []
  if (!ports) throw new FaultlineError('not-found', say.allDelayed)
  return hop('tap', healthPing, { direct: ports.end, proxied: ports.probe })
}

function clientHop({ nodes }: Cluster): Promise<Hop> {
  const { http, client } = nodes.find(({ state }) => state === 'running')!
  return hop('client', healthPing, { direct: http, proxied: client })
}

async function peerHop(cluster: Cluster, plan: Plan): Promise<Hop> {
  const running = cluster.nodes.filter(({ state }) => state === 'running')
  const links = running.flatMap((from) => running.filter((to) => to !== from).map((to) => ({ from, to })))
  const undelayed = links.find(({ from, to }) => baseDelay(plan, from.id, to.id).latencyMs === 0)
  if (!undelayed) throw new FaultlineError('not-found', say.allDelayed)
  const { from, to } = undelayed
  const { port } = cluster.linkEnd(from.id, to.id)
  const { protocol, ...ways } = cluster.system.peerLinks?.ping(from, to) ?? {
    protocol: peerPing(cluster.lab.token, to.id),
    direct: to.peer,
    proxied: port,
  }
  return hop('peer', protocol, ways)
}

async function hop(
  path: Hop['path'],
  protocol: PingProtocol,
  ways: { direct: ProbeConnection; proxied: ProbeConnection },
): Promise<Hop> {
  const pairs = await pairedRoundTrips(protocol, ways, WITHIN_MS)
  const added = medianOf(pairs.map(([direct, proxied]) => proxied - direct))
  if (added === null) throw new FaultlineError('instrument', say.noRoundTrip(WITHIN_MS))
  return {
    path,
    direct_ms: decilesOf(pairs.map(([direct]) => direct))!,
    proxied_ms: decilesOf(pairs.map(([, proxied]) => proxied))!,
    added_ms: toThousandth(added.median),
    added_spread_ms: added.halfWidth === null ? null : toThousandth(added.halfWidth),
  }
}

/** has the size of a typical log record */
const RECORD = Buffer.alloc(256, 1)
const WRITES_MAX = 100

/**
 * Writes and syncs records to a temporary file in `dir`, in the same way as nodes write their logs.
 *
 * @returns the time of each write, in ms. @throws the file system's error
 */
export async function logWritesMs(dir: string, withinMs: number): Promise<number[]> {
  const path = join(dir, `.fsync-${process.pid}`)
  const file = await openLogFile(path)
  try {
    const timesMs: number[] = []
    const endMs = performance.now() + withinMs
    while (timesMs.length < WRITES_MAX && performance.now() < endMs) {
      const beganMs = performance.now()
      await file.write(RECORD, timesMs.length * RECORD.length)
      timesMs.push(performance.now() - beganMs)
    }
    return timesMs
  } finally {
    await file.close()
    await rm(path, { force: true })
  }
}
