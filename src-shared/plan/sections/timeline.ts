/** Reads `phases`, `timeline` and `monkey`: how long each phase lasts, and which faults begin when. */
import { isSeq, type Node } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { parseStart } from '../expectations/condition'
import type { Fault } from '../faults'
import { BASE_TOXIC } from '../faults/proxy-calls'
import type { Monkey, MonkeyFault, Plan, FaultRepetition, StartCondition, TimelineEntry } from '../plan'
import { choice, duration, type Field, integer, type FieldReading, text } from '../../yaml/field'
import { type PlanMap, valuesIn } from '../../yaml/map'
import { writtenText } from '../../yaml/source'
import { formatDuration } from '../../yaml/units'
import { HOLD_MS } from '../time/phases'
import { MONKEY } from '../time/unfold'
import { WARM_UP_MS_MIN } from '../time/until-steady'
import { namedTargets, openEntry, type PlanParts, readFault } from './entry'
import { planPhases } from './fields'
import { fixedOnly, isOpenPhase, LIMIT_AS_KEY, orOpen } from './open-phase'

const HOUR_MS = 3_600_000
export const PHASE_MAX_MS = HOUR_MS
const REPEAT_MAX = 100

const warmupFrom = (min: number) =>
  duration({ help: message.planFields.phases.warmup, min, max: PHASE_MAX_MS, usual: 's' })

const fields = {
  warmup: orOpen('warmup', { ...warmupFrom(0), initial: 5000 }, warmupFrom(WARM_UP_MS_MIN)),
  baseline: fixedOnly('baseline', {
    ...duration({ help: message.planFields.phases.baseline, min: 1000, max: PHASE_MAX_MS, usual: 's' }),
    initial: 10_000,
  }),
  faults: {
    ...duration({ help: message.planFields.phases.faults, min: 1000, max: PHASE_MAX_MS, usual: 's' }),
    initial: 30_000,
  },
  recovery: orOpen('recovery', {
    ...duration({ help: message.planFields.phases.recovery, min: 0, max: PHASE_MAX_MS, usual: 's' }),
    initial: 15_000,
  }),
}
const hold = duration({ help: message.recovering.hold, initial: HOLD_MS, min: 1000, max: PHASE_MAX_MS, usual: 's' })

/** The keys that all entries have, apart from `fault`, `target` and the parameters of the fault. */
export const entryFields = {
  id: text({
    help: message.planFields.entry.id,
    maxLength: 100,
    pattern: /^[A-Za-z0-9][A-Za-z0-9_-]{0,59}$/,
    like: message.planFields.entry.idRule,
  }),
  phase: {
    ...choice({ help: message.planFields.entry.phase, options: planPhases }),
    initial: 'faults' as const,
  },
  at: duration({ help: message.planFields.entry.at, min: 0, max: HOUR_MS, usual: 's' }),
  for: duration({
    help: message.planFields.entry.for,
    min: 100,
    max: HOUR_MS,
    usual: 's',
  }),
  until: choice({ help: message.planFields.entry.until, options: ['end'] }),
  when: text({ help: message.planFields.entry.when, maxLength: 200 }),
  within: duration({ help: message.planFields.entry.within, min: 100, max: HOUR_MS, usual: 's' }),
  repeat: integer({ help: message.planFields.entry.repeat, min: 1, max: REPEAT_MAX }),
  every: duration({ help: message.planFields.entry.every, min: 100, max: HOUR_MS, usual: 's' }),
  spread: {
    ...duration({
      help: message.planFields.entry.spread,
      min: 0,
      max: HOUR_MS,
      usual: 's',
    }),
    initial: 0,
  },
}

export function readPhases(plan: PlanMap): Plan['phases'] {
  const map = plan.map('phases', { known: [...Object.keys(fields), 'hold'], ignored: LIMIT_AS_KEY })
  const keys = [...valuesIn(plan.source, plan.node('phases')).keys()]
  const limitAt = keys.findIndex((key) => LIMIT_AS_KEY.test(key))
  if (limitAt >= 0)
    plan.source.error(map.at(keys[limitAt - 1] === 'warmup' ? 'warmup' : 'recovery'), message.recovering.syntax.comma)
  const lengths = map.values(fields)
  const holdMs = map.readOptional('hold', hold) ?? HOLD_MS
  return {
    ...lengths,
    ...(isOpenPhase('warmup', map.node('warmup')) && { warmupMs: WARM_UP_MS_MIN, steadyWithinMs: lengths.warmupMs }),
    ...(isOpenPhase('recovery', map.node('recovery')) && { untilRecovered: true }),
    ...(holdMs !== HOLD_MS && { holdMs }),
  }
}

/**
 * Returns the valid entries and the ids of all, so that references to a wrong entry cause no further error.
 *
 * @param key of the list in the map
 */
export function readTimeline(
  plan: PlanMap,
  parts: PlanParts,
  key = 'timeline',
): { entries: { path: string; spec: TimelineEntry }[]; ids: string[] } {
  const entries: { path: string; spec: TimelineEntry }[] = []
  const ids = new Map<string, string>()
  const items = plan.items(key)
  const named = new Map([...(parts.named ?? []), ...namedTargets(plan.source, items)])
  for (const item of items) {
    const opened = openEntry(plan, item, Object.keys(entryFields))
    if (!opened) continue
    const { map, fault } = opened
    const id = map.read('id', entryFields.id)
    if (id !== undefined) {
      const earlier = ids.get(id)
      if (earlier !== undefined) plan.source.error(map.at('id'), message.planSections.timeline.twice(id, earlier))
      else if (id === BASE_TOXIC) plan.source.error(map.at('id'), message.planSections.timeline.reservedToxic(id))
      else if (isMonkeys(id)) plan.source.error(map.at('id'), message.planSections.timeline.reservedMonkey(id))
      ids.set(id, item.path)
    }
    const spec = readEntry(map, id, fault, { ...parts, named })
    if (spec) entries.push({ path: item.path, spec })
  }
  return { entries, ids: [...ids.keys()] }
}

function readEntry(map: PlanMap, id: string | undefined, fault: Fault | null, parts: PlanParts): TimelineEntry | null {
  const phase = map.read('phase', entryFields.phase)
  const when = readWhen(map)
  const atMs = map.has('when') ? 0 : map.read('at', entryFields.at)
  const openEnd = openEndOf(map)
  const forMs = openEnd === null ? map.readOptional('for', entryFields.for) : 'end'
  if (map.has('when') && !map.has('for') && openEnd === null)
    map.source.error(map.at('for'), message.planSections.timeline.whenNeedsFor, 'for: 5s')
  if (openEnd !== null && (map.has('when') || map.has('repeat')))
    map.source.error(
      map.at(openEnd === 'until: end' ? 'until' : 'for'),
      message.planSections.timeline.openEnd(openEnd),
      openEnd === 'until: end' ? 'for: 5s' : '5s',
    )
  const repeat = readRepeat(map, forMs === 'end' ? null : forMs)
  const read = readFault(map, fault, parts)
  if (!read || id === undefined || phase === undefined || atMs === undefined) return null
  return { id, entry: id, phase, atMs, forMs, when, repeat, ...read }
}

/**
 * Returns how an entry says that its fault lasts until the run ends; `for: good` is the earlier name. Null = it
 * doesn't.
 */
function openEndOf(map: PlanMap): 'until: end' | 'for: good' | null {
  const until = map.readOptional('until', entryFields.until)
  if (until !== null && map.has('for')) map.source.error(map.at('until'), message.planSections.timeline.twoEnds)
  return until !== null ? 'until: end' : writtenText(map.node('for')) === 'good' ? 'for: good' : null
}

function readWhen(map: PlanMap): StartCondition | null {
  const { source } = map
  const withinMs = map.readOptional('within', entryFields.within)
  if (!map.has('when')) {
    if (map.has('within')) source.error(map.at('within'), message.planSections.timeline.withinNeedsWhen)
    return null
  }
  if (map.has('at')) source.error(map.at('at'), message.planSections.timeline.twoStarts)
  const written = map.read('when', entryFields.when)
  const start = written === undefined ? undefined : parseStart(written)
  if (start && !start.ok) source.error(map.at('when'), start.message, start.suggestion)
  // TypeScript loses the variant of a union when it is spread.
  return start?.ok ? ({ ...start.value, withinMs } as StartCondition) : null
}

function readRepeat(map: PlanMap, forMs: number | null): FaultRepetition | null {
  const { source } = map
  const spreadMs = map.readOr('spread', entryFields.spread)
  if (!map.has('repeat')) {
    if (map.has('every')) source.error(map.at('every'), message.planSections.timeline.everyNeedsRepeat, 'repeat: 3')
    if (map.has('when') && map.has('spread'))
      source.error(map.at('spread'), message.planSections.timeline.spreadWithWhen)
    return spreadMs === 0 ? null : { count: 1, everyMs: 0, spreadMs }
  }
  const count = map.read('repeat', entryFields.repeat)
  const everyMs = map.read('every', entryFields.every)
  if (map.has('when')) source.error(map.at('repeat'), message.planSections.timeline.repeatWithWhen)
  else if (!map.has('for')) source.error(map.at('for'), message.planSections.timeline.repeatNeedsFor, 'for: 2s')
  if (count === undefined || everyMs === undefined) return null
  const lastsMs = (forMs ?? 0) + spreadMs
  if (count > 1 && everyMs < lastsMs) {
    source.error(
      map.at('every'),
      message.planSections.timeline.intervalTooShort(formatDuration(everyMs), formatDuration(lastsMs)),
      formatDuration(lastsMs + 1000),
    )
  }
  return { count, everyMs, spreadMs }
}

/** Whether the id could belong to a fault of the monkey. */
const isMonkeys = (id: string): boolean => id === MONKEY || new RegExp(`^${MONKEY}-\\d+$`).test(id)

// `monkey` draws random faults from a list with weights.

const monkeyFields = {
  phase: { ...choice({ help: message.planFields.monkey.phase, options: planPhases }), initial: 'faults' as const },
  gap: span({ help: message.planFields.monkey.gap, min: 100, initial: [5000, 15_000] }),
  weight: { ...integer({ help: message.planFields.monkey.weight, min: 1, max: 1000 }), initial: 1 },
  for: span({ help: message.planFields.monkey.for, min: 100, initial: [1000, 5000] }),
}

/** Returns null if the plan has no monkey. */
export function readMonkey(plan: PlanMap, parts: PlanParts): Monkey | null {
  if (!plan.has('monkey')) return null
  const map = plan.map('monkey', { known: ['phase', 'gap', 'faults'] })
  const faults = map.items('faults').flatMap((item): MonkeyFault[] => {
    const opened = openEntry(map, item, ['weight', 'for'])
    if (!opened) return []
    const weight = opened.map.readOr('weight', monkeyFields.weight)
    const forMs = opened.map.readOr('for', monkeyFields.for)
    const read = readFault(opened.map, opened.fault, parts)
    return read ? [{ weight, forMs, ...read }] : []
  })
  if (faults.length === 0 && !plan.source.isBroken('monkey'))
    plan.source.error(
      map.at('faults'),
      message.planSections.timeline.noMonkeyFaults,
      'faults: [{ fault: crash, target: any }]',
    )
  return { phase: map.readOr('phase', monkeyFields.phase), gapMs: map.readOr('gap', monkeyFields.gap), faults }
}

/** A duration, or a range with the shortest and the longest. */
function span(of: {
  help: Message
  min: number
  initial: [number, number]
}): Field<[number, number]> & { initial: [number, number] } {
  const one = duration({ help: of.help, min: of.min, max: HOUR_MS, usual: 's' })
  return {
    kind: 'text',
    ...of,
    format: ([least, most]) => (least === most ? one.format(least) : `[${one.format(least)}, ${one.format(most)}]`),
    read(node: Node | null): FieldReading<[number, number]> {
      if (!isSeq(node)) {
        const both = one.read(node)
        return both.ok ? { ok: true, value: [both.value, both.value] } : both
      }
      const [least, most, more] = node.items.map((item) => one.read(item as Node))
      if (!least || !most || more)
        return {
          ok: false,
          message: message.planSections.timeline.notGap,
          suggestion: this.format(of.initial),
        }
      if (!least.ok) return least
      if (!most.ok) return most
      if (least.value > most.value)
        return {
          ok: false,
          message: message.planSections.raft.reversed(one.format(least.value), one.format(most.value)),
          suggestion: this.format([most.value, least.value]),
        }
      return { ok: true, value: [least.value, most.value] }
    },
  }
}
