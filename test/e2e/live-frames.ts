/** Live frames without a cluster, for tests of the layout: any number of nodes, with several faults at a time. */
import { LIVE_VERSION, type LiveFrame } from '@shared/run/live'
import { USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { LIVE_IPC } from '../../src-main/desktop/bridge-channels'
import type { Lab } from './lab'

type Fault = LiveFrame['faults'][number]

/**
 * Sends a frame to the page like the shell, and repeats it until the next one, or until the page is loaded again.
 * After 4 s without a frame, the page would report the run as lost, and that notice changes the layout.
 */
export function sendFrames({ app }: Lab, frame: LiveFrame): Promise<void> {
  return app.evaluate(
    ({ BrowserWindow }, [channel, first]) => {
      const contents = BrowserWindow.getAllWindows()[0]!.webContents
      const shell = globalThis as { stopFrames?: () => void }
      shell.stopFrames?.()
      contents.send(channel, first)
      if (first.ended) return
      const timer = setInterval(() => contents.send(channel, { ...first, bins: [], log: [] }), 500)
      const stop = (): void => {
        clearInterval(timer)
        contents.off('did-start-loading', stop).off('destroyed', stop)
      }
      contents.on('did-start-loading', stop).on('destroyed', stop)
      shell.stopFrames = stop
    },
    [LIVE_IPC, frame] as const,
  )
}

/**
 * A quorum lost to cuts, with five faults at the same time.
 * @param seq each frame is a run of its own, so that the page shows it at once
 * @param isCalm the same before the first fault
 */
export function outageFrame(nodes: number, seq: number, isCalm = false): LiveFrame {
  const ids = Array.from({ length: nodes }, (_, i) => `n${i + 1}`)
  const majority = Math.floor(nodes / 2) + 1
  const isCut = (from: string, to: string): boolean =>
    !isCalm && ids.indexOf(from) < majority !== ids.indexOf(to) < majority
  const links = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => ({ from, to })))
  const last = ids.at(-1)!
  const at = (change: Partial<Fault['at']>): Fault['at'] => ({
    nodes: [],
    links: [],
    clients: [],
    groups: [],
    ...change,
  })
  const fault = (
    id: string,
    kind: string,
    family: Fault['family'],
    targets: string[],
    more: Partial<Fault>,
  ): Fault => ({
    id,
    fault: kind,
    family,
    targets,
    at: at({ nodes: targets }),
    configured: '',
    label: '',
    measured: null,
    size: null,
    state: isCalm ? 'planned' : 'active',
    plannedFromMs: 20_000,
    plannedToMs: 32_000,
    effectiveFromMs: isCalm ? null : 20_080,
    effectiveToMs: null,
    ...more,
  })
  const nowMs = isCalm ? 19_000 : 25_200
  return {
    v: LIVE_VERSION,
    run: `run-${seq}`,
    title: 'A cluster split in two while its disks are slow',
    system: 'faultline 0.1.0',
    seq,
    phase: 'faults',
    step: '',
    nowMs,
    totalMs: 60_000,
    phases: [
      { phase: 'warmup', fromMs: 0, toMs: 5_000 },
      { phase: 'baseline', fromMs: 5_000, toMs: 18_000 },
      { phase: 'faults', fromMs: 18_000, toMs: 45_000 },
      { phase: 'recovery', fromMs: 45_000, toMs: 60_000 },
    ],
    ...(isCalm
      ? { state: 'SERVING', reason: '', leader: { node: 'n1', term: 12 } }
      : {
          state: 'NOT SERVING',
          reason: `no quorum: no node reaches more than ${majority - 2} of the ${nodes - 1} others`,
          leader: null,
        }),
    stateForMs: 5_100,
    isLed: true,
    services: [],
    requests: [],
    calls: [],
    capabilities: [...USUAL_CAPABILITIES],
    nodes: ids.map((id, i) => ({
      id,
      zone: nodes > 4 ? (i < majority ? 'north' : 'south') : null,
      term: 12,
      commit: 18_204,
      lag: i * 37,
      pid: 4_000 + i,
      state:
        i === 0
          ? isCalm
            ? 'leader'
            : 'stale-leader'
          : isCalm || i < nodes - 2
            ? 'follower'
            : i === nodes - 1
              ? 'paused'
              : 'candidate',
    })),
    links: links.map(({ from, to }) => ({
      from,
      to,
      state: isCut(from, to) ? 'cut' : !isCalm && from === 'n2' ? 'slow' : 'ok',
      delayMs: !isCalm && from === 'n2' ? 120 : 0,
      rttMs: 0.4,
    })),
    load: isCalm
      ? {
          ok: 1_200,
          fail: 0,
          unknown: 0,
          availability: 1,
          p50: 1.2,
          p99: 8.4,
          max: 12,
          isP99AtLeast: false,
          failedP50: null,
          latencyOverMs: 1_000,
          inFlight: 3,
          oldestMs: 2,
        }
      : {
          ok: 0,
          fail: 12,
          unknown: 4,
          availability: 0,
          p50: 1_000,
          p99: 1_000,
          max: 5_100,
          isP99AtLeast: true,
          failedP50: 3_001,
          latencyOverMs: 1_000,
          inFlight: 5_210,
          oldestMs: 5_100,
        },
    total: { ok: 22_000, fail: 12, unknown: 4 },
    bins: binsUntil(nowMs),
    faults: [
      fault('split-network', 'partition', 'network', [...new Set([`n${majority + 1}`, last])], {
        label: 'stall',
        at: at({ links: links.filter(({ from, to }) => isCut(from, to)) }),
        measured: isCalm ? null : 'no answer',
      }),
      fault('slow-links', 'latency', 'network', ['n2'], {
        label: '120ms',
        at: at({ links: links.filter(({ from }) => from === 'n2') }),
        size: isCalm ? null : { what: 'delay', asked: 120, seen: 121.4, spread: 0.4, n: 12, unit: 'ms' },
      }),
      fault('slow-disk', 'fsync-slow', 'storage', ['n2'], {
        label: '200ms',
        size: isCalm ? null : { what: 'fsync', asked: 200, seen: 201.2, spread: 1, n: 9, unit: 'ms' },
      }),
      fault('frozen', 'pause', 'process', [last], { measured: isCalm ? null : 'no heartbeat' }),
      fault('wrong-clock', 'clock-step', 'clock', ['n2'], {
        label: '5s',
        measured: isCalm ? null : 'clock ahead by 5 s',
      }),
    ],
    alerts: isCalm
      ? []
      : [
          {
            slo: 'availability',
            rule: '14.4x over 5s',
            severity: 'page',
            objective: 0.99,
            firedMs: 20_900,
            resolvedMs: null,
          },
        ],
    log: Array.from({ length: 12 }, (_, i) => ({
      atMs: i * 1_500,
      source: 'n1',
      text: `became leader of term ${i + 1}`,
    })),
    drill: null,
    ended: null,
  }
}

/** A steady load until the partition at 20 s; then requests queue up, and a few fail. */
function binsUntil(nowMs: number): LiveFrame['bins'] {
  return Array.from({ length: Math.floor(nowMs / 200) }, (_, i) => {
    const atMs = i * 200
    const waitedMs = atMs - 20_000
    if (waitedMs < 0)
      return {
        atMs,
        ok: 240,
        good: 235,
        fail: 0,
        unknown: 0,
        p50: 1.2,
        p99: 8.4,
        max: 12,
        failedP50: null,
        failedMax: null,
        waitingMs: null,
        inFlight: 3,
        overdue: 0,
      }
    return {
      atMs,
      ok: 0,
      good: 0,
      fail: 3,
      unknown: 0,
      p50: null,
      p99: null,
      max: null,
      failedP50: 3_001,
      failedMax: 3_004,
      waitingMs: waitedMs > 1_000 ? waitedMs : null,
      inFlight: Math.round(waitedMs * 1.2),
      overdue: Math.round(Math.max(0, waitedMs - 1_000) * 1.2),
    }
  })
}

const CALLS: Record<string, string[]> = {
  web: ['accounts', 'search', 'checkout', 'recommendationService'],
  mobile: ['accounts', 'checkout'],
  accounts: ['sessions', 'db'],
  search: ['index', 'catalog'],
  recommendationService: ['catalog'],
  checkout: ['cart', 'payments', 'catalog'],
  catalog: ['db'],
  cart: ['sessions'],
  payments: ['checkout', 'db'],
  sessions: [],
  index: [],
  db: [],
}

/** Twelve services with two entries, a cycle, long names, replicas, and a cluster whose link is cut. */
export function servicesFrame(): LiveFrame {
  const outage = outageFrame(3, 0)
  const services = Object.entries(CALLS).map(([name, calls]) => ({
    ...{ name, calls, speaks: 'http' as const, control: 'signals' as const, isLed: name === 'db' },
    nodes: ['web', 'db'].includes(name) ? [1, 2, 3].map((i) => `${name}${i}`) : [name],
  }))
  const [cut] = outage.faults as [Fault]
  const links = ['db1', 'db2', 'db3'].map((to) => ({ from: 'catalog', to }))
  return {
    ...{ ...outage, services, links: [], reason: '', leader: { node: 'db2', term: 2 } },
    capabilities: ['services', 'commands', 'leader', 'http-links', 'counted-links', 'named-requests'],
    nodes: services
      .flatMap(({ nodes }) => nodes)
      .map((id) => ({
        ...{ id, zone: null, term: null, commit: null, lag: null, pid: 1 },
        state: id === 'db2' ? 'leader' : id === 'web3' ? 'down' : 'running',
      })),
    timeLimitMs: 500,
    requests: [
      { name: 'get_rank_update', to: 'web', perS: 50, availability: 0.66, medianMs: 612, error: 'late' },
      { name: 'post_api_orders_checkout', to: 'mobile', perS: 50, availability: 0, medianMs: 4, error: 'ECONNREFUSED' },
    ],
    calls: services.flatMap(({ name, calls }) =>
      calls.map((to) => ({
        link: `${name}->${to}`,
        perS: 25,
        failedPerS: 0,
        givenUpPerS: 0,
        medianMs: 2,
        bytesPerS: 900,
      })),
    ),
    title: 'web → recommendationService: Delay answers by 300 ms',
    log: [{ atMs: 20_000, source: 'recommendationService', text: 'recommendationService is ready.' }],
    faults: [
      {
        ...{ ...cut, id: 'slow-recommendations', fault: 'latency', label: '300ms' },
        at: { ...cut.at, links: [{ from: 'recommendationService', to: 'web' }] },
        measured: 'recommendationService->web: round trip of 307.1 ms',
      },
      { ...cut, at: { ...cut.at, links } },
    ],
  }
}
