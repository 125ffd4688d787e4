/** The calls of one request as a sequence diagram: a lane for each service, and a row for each call. */
import { texts } from '../../languages'
import { calleeOf, callerOf, callFault } from '../../call-by-call/settings'
import type { ShownCall, ShownSending } from '../../call-by-call/effects'

const say = texts.callReport.sequence

/** A folded row stands for at least this many calls, unless they are housekeeping. */
const FOLDED_MIN = 3

export interface Sequence {
  title: string
  /** the user, and the services in the order in which they take part */
  lanes: string[]
  rows: SequenceRow[]
}

export interface SequenceRow {
  /** since the request was sent; null = the row is a heading, or stands for several calls */
  atMs: number | null
  /** the name of the request or call, which may be very long; empty = the row has only a remark */
  name: string
  /** what became of it; may be empty */
  remark: string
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
  /** `lost`: it ends halfway. `killed`: it ends at a service that is killed, and may begin there too */
  end: 'arrived' | 'lost' | 'killed'
}

export interface Sent {
  request: string
  /** the service that gets the request */
  to: string
  first: ShownSending
  /** the user's second try, after an error */
  repeat?: ShownSending | undefined
  /** the services that were killed and started again just after the first answer */
  restarted?: readonly string[]
}

interface Step extends Omit<SequenceRow, 'arrow'> {
  arrow: (Omit<Arrow, 'from' | 'to'> & { from: string; to: string }) | null
  /** only for a call that is not like a broken one, and went well or is housekeeping; these may be folded */
  routine?: 'housekeeping' | 'read' | 'change' | 'transaction'
}

/** No service can have this name. */
const USER = ''

/**
 * Housekeeping calls are always folded.
 * @param rowsMax a sending with more rows has its reads folded too, and then also its changes
 */
export function sequenceOf(title: string, sent: Sent, rowsMax: number): Sequence {
  const { first, repeat, restarted = [] } = sent
  const broken = new Set(first.calls.filter(({ fault }) => fault).map(nameOf))
  const rowsOf = (sending: ShownSending, killed: readonly string[] = []): Step[] =>
    within(rowsMax, stepsOf({ ...sent, restarted: killed }, sending, broken))
  const heading: Step = { atMs: null, name: '', remark: say.repeat, arrow: null, look: 'heading' }
  const steps = [...rowsOf(first, restarted), ...(repeat ? [heading, ...rowsOf(repeat)] : [])]
  const lanes = [...new Set(steps.flatMap(({ arrow }) => (arrow ? [arrow.from, arrow.to] : [])))]
  return {
    title,
    lanes: lanes.map((lane) => (lane !== USER ? lane : lanes.includes(say.user) ? `(${say.user})` : say.user)),
    rows: steps.map(({ arrow, routine: _, ...row }) => ({
      ...row,
      arrow: arrow && { ...arrow, from: lanes.indexOf(arrow.from), to: lanes.indexOf(arrow.to) },
    })),
  }
}

const nameOf = ({ link, call }: ShownCall): string => `${link} ${call}`

function stepsOf({ request, to, restarted = [] }: Sent, sending: ShownSending, broken: ReadonlySet<string>): Step[] {
  const { calls, status, outcome, took_ms } = sending
  const isAnswered = status !== null || outcome === 'ok'
  const arrow = { from: USER, to, isAnswer: false, end: 'arrived' } as const
  const answer: Step = {
    atMs: took_ms,
    name: '',
    remark: answerText(sending),
    arrow: { from: to, to: USER, isAnswer: true, end: isAnswered ? 'arrived' : 'lost' },
  }
  const restarts = restarted.map((service): Step => ({
    ...{ atMs: took_ms, name: '', remark: say.restarted(service), look: 'broken' },
    arrow: { from: service, to: service, isAnswer: false, end: 'killed' },
  }))
  const later = [...calls.flatMap((call) => stepsOfCall(call, broken.has(nameOf(call)))), answer, ...restarts]
  return [{ atMs: 0, name: request, remark: '', arrow }, ...later.toSorted((a, b) => a.atMs! - b.atMs!)]
}

function answerText({ outcome, status }: ShownSending): string {
  if (outcome === 'ok') return say.success(status)
  if (status === null) return outcome === 'fail' ? say.error(null) : say.noAnswer
  return status >= 400 ? say.error(status) : say.unexpected(status)
}

/** An answer gets a row of its own if a fault has hit it, or if it is an HTTP error or an acknowledgement, which follow their causes. */
function stepsOfCall(call: ShownCall, isLikeBroken: boolean): Step[] {
  const { call: name, status, arrived, answered, pushed, at_ms, took_ms } = call
  const fault = call.fault && callFault(call.fault)
  const [caller, callee] = [callerOf(call.link), calleeOf(call.link)]
  const [from, to] = pushed ? [callee, caller] : [caller, callee]
  // A blocking call takes part from the moment at which it is answered.
  const endMs = Math.max(0, at_ms + took_ms)
  const atMs = at_ms < 0 ? endMs : at_ms
  const arrow = { from, to, isAnswer: false, end: arrived ? 'arrived' : 'lost' } as const
  const broken = (remark: string, own: Step['arrow']): Step[] => [{ atMs, name, remark, arrow: own, look: 'broken' }]
  const again = call.redelivered ? say.redelivered : ''
  const withAnswer = (remark: string, end: Arrow['end']): Step[] => [
    { atMs, name, remark: again, arrow },
    {
      atMs: endMs,
      name: '',
      remark,
      arrow: { from: to, to: from, isAnswer: true, end },
      ...(fault && { look: 'broken' }),
    },
  ]
  if (fault?.takes === 'request') {
    if (fault.refuses) return broken(say.refused, { ...arrow, end: 'arrived' })
    if (fault.kills === 'caller') return broken(say.killedBefore(caller), { ...arrow, to: caller, end: 'killed' })
    return broken(fault.kills ? say.heldBack : say.neverArrives, arrow)
  }
  if (fault?.takes === 'answer') {
    if (!fault.kills) return withAnswer(pushed ? say.ackLost : say.answerLost, 'lost')
    if (!pushed) return withAnswer(say.killed(caller), 'killed')
    const [delivery, ack] = withAnswer(say.killedBeforeAck(caller), 'killed')
    return [delivery!, { ...ack!, arrow: { ...ack!.arrow!, to: caller } }]
  }
  if (answered && pushed) return withAnswer(status === undefined ? say.acknowledged : `${status}`, 'arrived')
  if (answered && typeof status === 'number' && status >= 400) return withAnswer(say.error(status), 'arrived')
  const isDone = answered || call.one_way
  const remark = isDone ? (status === undefined ? again : `→ ${status}`) : say.unanswered
  const isFailure = !isDone || typeof status === 'string'
  // Clients expect some housekeeping to fail, as `CLIENT SETINFO` does on an older Redis.
  if (isLikeBroken || pushed || (isFailure && !call.housekeeping)) return [{ atMs, name, remark, arrow }]
  return [{ atMs, name, remark, arrow, routine: routineOf(call) }]
}

function routineOf({ housekeeping, changing, transaction }: ShownCall): NonNullable<Step['routine']> {
  if (housekeeping) return 'housekeeping'
  return changing ? 'change' : transaction ? 'transaction' : 'read'
}

const isHousekeeping = ({ routine }: Step): boolean => routine === 'housekeeping'

/** Changes explain a finding, so they are folded last. */
function within(rowsMax: number, steps: Step[]): Step[] {
  const whole = folded(steps, isHousekeeping)
  if (whole.length <= rowsMax) return whole
  const withoutReads = folded(steps, (step) => isHousekeeping(step) || step.routine === 'read')
  return withoutReads.length <= 2 * rowsMax ? withoutReads : folded(steps, ({ routine }) => routine !== undefined)
}

/** Replaces each long run of calls, and each run of housekeeping, by a row that counts them. */
function folded(steps: readonly Step[], mayFold: (step: Step) => boolean): Step[] {
  const runs: Step[][] = []
  for (const step of steps) {
    const run = runs.at(-1)
    if (run && mayFold(run[0]!) && mayFold(step)) run.push(step)
    else runs.push([step])
  }
  return runs.flatMap((run): Step[] => {
    const isOnlyHousekeeping = run.every(isHousekeeping)
    if (!isOnlyHousekeeping && run.length < FOLDED_MIN)
      return run.some(isHousekeeping) ? folded(run, isHousekeeping) : run
    const { arrow } = run[0]!
    const isOneLink = run.every((step) => step.arrow!.from === arrow!.from && step.arrow!.to === arrow!.to)
    const changes = run.filter(({ routine }) => routine === 'change').length
    const remark = isOnlyHousekeeping ? say.housekeeping(run.length) : say.folded(run.length, changes)
    return [{ atMs: null, name: '', remark, arrow: isOneLink ? arrow : null, look: 'folded' }]
  })
}
