/** Finds where requests, calls or new connections piled up, compared with their peak in the baseline. */
import { isIn } from '@shared/run/figures/fault-spans'
import { endsOf } from '@shared/vocabulary/links'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import { ascending } from '@shared/stats/quantiles'
import { type Interval, lengthMs } from '../intervals'
import { countIn, type SeenLink } from '../links/seen'
import { openAt, type OpenTimes } from './http-calls'
import { requestsByService, type ServicesContext } from './context'

/** A pile is notable from this size on, and from this many times the peak of the baseline. */
const PILE_MIN = 10
const TIMES_BASELINE = 4
/** A shorter one may be a stall of the computer. */
const LASTS_MS_MIN = 500
const SECOND_MS = 1_000

type Pile = Extract<ServiceFact, { kind: 'piled-up' }>

export function pileUps(context: ServicesContext): ServiceFact[] {
  if (lengthMs(context.baseline) < SECOND_MS) return []
  const ofUsers = [...requestsByService(context)].flatMap(([service, requests]) => {
    const startsMs = ascending(requests.map(({ sentMs }) => sentMs))
    const endsMs = ascending(requests.map(({ settledMs }) => settledMs))
    return pilesOf({ service, what: 'requests' }, { startsMs, endsMs }, context)
  })
  const onLinks = context.links.flatMap((link) => {
    const [service, called] = endsOf(link.link)
    const calls = context.calls.get(link.link)
    return calls
      ? pilesOf({ service, what: 'calls', called }, calls, context)
      : pilesOf({ service, what: 'new-connections', called }, newConnections(link), context)
  })
  return [...onLinks, ...ofUsers]
}

/** The records don't say when a connection closed. So each one counts for a second. */
function newConnections({ traffic }: SeenLink): OpenTimes {
  const startsMs = ascending(traffic.flatMap(({ atMs, connections }) => Array<number>(connections).fill(atMs)))
  // A reading covers the time before it, so the one that is a second later belongs to the next second.
  return { startsMs, endsMs: startsMs.map((ms) => ms + 0.9 * SECOND_MS) }
}

function pilesOf(about: Pick<Pile, 'service' | 'what' | 'called'>, times: OpenTimes, context: ServicesContext): Pile[] {
  const usual = peakIn(times, context.baseline, Infinity).peak
  const limit = Math.max(PILE_MIN, TIMES_BASELINE * usual)
  return context.windows.flatMap((window): Pile[] => {
    const { peak, atMs, aboveMs } = peakIn(times, window, limit)
    // A pile that was there when the fault began belongs to the fault before it.
    const isNew = peak >= openAt(times, window.fromMs) * 1.5
    return aboveMs >= LASTS_MS_MIN && isNew
      ? [{ ...about, kind: 'piled-up', at_ms: atMs, peak, baseline_peak: usual }]
      : []
  })
}

/** Returns the most that were open at once, when that was, and for how long at least `limit` were. */
function peakIn(times: OpenTimes, within: Interval, limit: number): { peak: number; atMs: number; aboveMs: number } {
  const { startsMs, endsMs } = times
  const before = { fromMs: -Infinity, toMs: within.fromMs }
  let [begun, ended] = [countIn(startsMs, before), countIn(endsMs, before)]
  const found = { peak: begun - ended, atMs: within.fromMs, aboveMs: 0 }
  for (let lastMs = within.fromMs; ;) {
    const [startMs = Infinity, endMs = Infinity] = [startsMs[begun], endsMs[ended]]
    const atMs = Math.min(startMs, endMs, within.toMs)
    if (begun - ended >= limit) found.aboveMs += atMs - lastMs
    if (!isIn(within, atMs)) return found
    if (startMs < endMs) begun++
    else ended++
    if (begun - ended > found.peak) Object.assign(found, { peak: begun - ended, atMs })
    lastMs = atMs
  }
}
