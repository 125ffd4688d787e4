/** The calls of one request as a sequence diagram: a lane for each service, and a row for each call. */
import { texts } from '../../languages'
import { calleeOf, callerOf } from '../../plan/call-by-call'
import type { ShownCall, ShownSending } from '../../run/figures/effects'

const say = texts.callReport.sequence

/** A shorter run of calls on one link is shown whole. */
const FOLD_FROM = 5
/** A sending with more rows also folds calls on different links. */
const ROWS_MAX = 30

export interface Sequence {
  title: string
  /** the user, and the services in the order in which they take part */
  lanes: string[]
  rows: SequenceRow[]
}

export interface SequenceRow {
  /** since the request was sent; null = the row is a heading, or stands for several calls */
  atMs: number | null
  text: string
  /** null = the row has only its text */
  arrow: Arrow | null
  /** `broken`: the fault acts here. `folded`: it stands for several calls */
  look?: 'broken' | 'folded' | 'heading'
}

/** Its ends are indexes of lanes. */
export interface Arrow {
  from: number
  to: number
  isAnswer: boolean
  /** `lost`: it ends halfway. `killed`: it ends at a service that is killed */
  end: 'arrived' | 'lost' | 'killed'
}

interface Step extends Omit<SequenceRow, 'arrow'> {
  arrow: (Omit<Arrow, 'from' | 'to'> & { from: string; to: string }) | null
  /** It may be folded. */
  isPlain?: boolean
}

/** No service can have this name. */
const USER = ''

/** @param repeat the user's second try, after an error */
export function sequenceOf(title: string, request: string, first: ShownSending, repeat?: ShownSending): Sequence {
  const calls = [...first.calls, ...(repeat?.calls ?? [])]
  const broken = new Set(calls.filter(({ fault }) => fault).map(nameOf))
  // A worker's blocking call can begin before the request. The first later call is made by the service that got it.
  const firstCall = calls.find(({ at_ms }) => at_ms >= 0)
  const entry = firstCall ? callerOf(firstCall.link) : say.service
  const steps: Step[] = [
    ...stepsOf(request, entry, first, broken),
    ...(repeat ? [{ atMs: null, text: say.repeat, arrow: null, look: 'heading' } as const] : []),
    ...(repeat ? stepsOf(request, entry, repeat, broken) : []),
  ]
  const lanes = [...new Set(steps.flatMap(({ arrow }) => (arrow ? [arrow.from, arrow.to] : [])))]
  return {
    title,
    lanes: lanes.map((lane) => (lane === USER ? say.user : lane)),
    rows: steps.map(({ arrow, isPlain: _, ...row }) => ({
      ...row,
      arrow: arrow && { ...arrow, from: lanes.indexOf(arrow.from), to: lanes.indexOf(arrow.to) },
    })),
  }
}

const nameOf = ({ link, call }: ShownCall): string => `${link} ${call}`

function stepsOf(request: string, entry: string, sending: ShownSending, broken: ReadonlySet<string>): Step[] {
  const { calls, status, outcome, took_ms } = sending
  const isAnswered = status !== null || outcome === 'ok'
  const sent: Step = { atMs: 0, text: request, arrow: { from: USER, to: entry, isAnswer: false, end: 'arrived' } }
  const answer: Step = {
    atMs: took_ms,
    text: outcome === 'ok' ? say.success(status) : say.failure(status),
    arrow: { from: entry, to: USER, isAnswer: true, end: isAnswered ? 'arrived' : 'lost' },
  }
  const later = [...calls.flatMap((call) => stepsOfCall(call, broken.has(nameOf(call)))), answer]
  const steps = [sent, ...later.toSorted((a, b) => a.atMs! - b.atMs!)]
  const byLink = folded(steps, ({ arrow }) => `${arrow!.from}->${arrow!.to}`)
  return byLink.length <= ROWS_MAX ? byLink : folded(steps, () => '')
}

/** Only an answer that a fault has hit gets a row of its own. */
function stepsOfCall(call: ShownCall, isLikeBroken: boolean): Step[] {
  const { fault, status, arrived, answered, at_ms, took_ms } = call
  const [from, to] = [callerOf(call.link), calleeOf(call.link)]
  // A blocking call takes part from the moment at which it is answered.
  const endMs = Math.max(0, at_ms + took_ms)
  const atMs = at_ms < 0 ? endMs : at_ms
  const arrow = { from, to, isAnswer: false, end: arrived ? 'arrived' : 'lost' } as const
  if (fault === 'lost-call') return [{ atMs, text: say.neverArrives(call.call), arrow, look: 'broken' }]
  if (fault) {
    const isKill = fault === 'kill-caller'
    const back = { from: to, to: from, isAnswer: true, end: isKill ? 'killed' : 'lost' } as const
    return [
      { atMs, text: call.call, arrow },
      { atMs: endMs, text: isKill ? say.killed(from) : say.answerLost, arrow: back, look: 'broken' },
    ]
  }
  const isFailure = typeof status === 'string' || (status ?? 0) >= 400
  const text = answered ? (status === undefined ? call.call : `${call.call} → ${status}`) : say.unanswered(call.call)
  return [{ atMs, text, arrow, isPlain: answered && !isFailure && !isLikeBroken }]
}

/** Keeps the first and the last call of each long run of plain calls with the same key, and counts the others. */
function folded(steps: readonly Step[], keyOf: (step: Step) => string): Step[] {
  const runs: Step[][] = []
  for (const step of steps) {
    const last = runs.at(-1)?.[0]
    if (last?.isPlain && step.isPlain && keyOf(last) === keyOf(step)) runs.at(-1)!.push(step)
    else runs.push([step])
  }
  return runs.flatMap((run) => {
    if (run.length < FOLD_FROM) return run
    const [first, last] = [run[0]!, run.at(-1)!]
    const isOneLink = run.every(({ arrow }) => arrow!.from === first.arrow!.from && arrow!.to === first.arrow!.to)
    const text = say.folded(run.length - 2)
    return [first, { atMs: null, text, arrow: isOneLink ? first.arrow : null, look: 'folded' }, last]
  })
}
