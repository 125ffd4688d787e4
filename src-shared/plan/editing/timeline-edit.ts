/**
 * Adds, changes and moves faults in a plan's text, as somebody does on the timeline. A phase gets longer if a fault would end
 * after it.
 */
import { isMap, isSeq } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { Systems } from '../../descriptions/in-plan'
import { faultOf, findFault } from '../faults'
import type { CatalogueFault } from '../faults/catalogue'
import { outlineOf } from '../parse'
import type { Plan, TimelineEntry } from '../plan'
import { formatDuration } from '../../yaml/units'
import { openText } from '../sections/open-phase'
import { SAME_AS } from '../targets/same'
import { phaseTimes } from '../time/phases'
import { writtenText } from '../../yaml/source'
import { readYaml } from '../../yaml/yaml'
import { addItem, applyEdit, applyEdits, type EditResult, setValue, valueAt } from '../../yaml/edit'
import { withEntryKeys } from './fitting'
import { corrected, entryText, type EntryValues, errorsIn, offersFor, valuesAt } from './offers'
import type { FaultBar } from './preview'

type Edit = (text: string) => EditResult

/** The time that the cluster gets before each fault, unless a person chooses another. */
const BEFORE_MS = 2_000
/** The shortest part of a phase that an open-ended fault gets. */
const OPEN_MS = 1_000
/** The duration of a new fault. */
const LASTS_MS = 5_000
const S = 1_000

export interface NewFault {
  fault: CatalogueFault
  /** since load start; absent = after the last fault */
  atMs?: number
  /** it gets this target if it can; absent = the usual one */
  target?: string | null
}

/**
 * Returns the id of the new fault, and the edits that add it to the phase `faults`. They cause no error in the plan: a
 * fault that has no valid target at its time comes after the last one, and one that has none there either is refused.
 */
export function newFault(
  text: string,
  { fault: { fault }, atMs, target }: NewFault,
  systems: Systems,
): { id: string; edits: Edit[] } {
  const plan = outlineOf(text, systems)?.plan ?? null
  const id = unusedId(text, fault)
  const entry = `timeline[${idsIn(text).length}]`
  const startsMs = [
    ...(atMs === undefined || !plan ? [] : [Math.max(0, atMs - startOfFaults(plan))]),
    afterLastMs(plan),
  ]
  const add = (now: string, startMs: number, values: EntryValues): EditResult => {
    const isShort = plan !== null && startMs + LASTS_MS > plan.phases.faultsMs
    const length = formatDuration(Math.ceil((startMs + LASTS_MS) / S) * S)
    const roomy = isShort ? applyEdits(now, [(one) => setValue(one, 'phases.faults', length)]) : now
    const item = entryText({ id, at: formatDuration(startMs), for: formatDuration(LASTS_MS), fault, ...values })
    const added = addItem(roomy, 'timeline', item)
    return 'refused' in added ? added : replacing(now, applyEdit(roomy, added.edit))
  }
  const ways = startsMs.map((startMs) => (now: string, values: EntryValues) => add(now, startMs, values))
  const place = target ? { target } : undefined
  return { id, edits: [(now) => firstValid(now, { entry, fault, place }, ways, systems)] }
}

/** Returns the edit that turns an entry into another fault. Its name and times stay, and so does its target if it can. */
export const changedFault =
  (entry: string, fault: string, systems: Systems): Edit =>
  (text) => {
    const { targets, parameters } = faultOf(fault)
    const former = Object.keys(findFault(valueAt(text, `${entry}.fault`))?.parameters ?? {})
    const cleared = Object.fromEntries(former.map((key) => [key, null]))
    const place = valuesAt(text, entry, ['target', ...('path' in parameters ? ['path'] : [])])
    const change = (now: string, values: EntryValues): EditResult =>
      replacing(now, withEntryKeys(now, entry, { fault, target: null, ...cleared, ...values }))
    const hasPlace = 'target' in place && targets !== 'groups'
    return firstValid(text, { entry, fault, place: hasPlace ? place : undefined }, [change], systems)
  }

/**
 * Tries each way to write an entry with the values that the system offers, those at `place` first. The blast radius
 * grows only as a last resort, and never if the plan sets it.
 */
function firstValid(
  text: string,
  { entry, fault, place }: { entry: string; fault: string; place: EntryValues | undefined },
  ways: readonly ((text: string, values: EntryValues) => EditResult)[],
  systems: Systems,
): EditResult {
  const offers = offersFor(text, systems)
  const former = errorsIn(text, systems)
  const offered = function* (): Generator<EntryValues> {
    if (place) yield* offers.entries(fault, place)
    yield* offers.entries(fault)
  }
  let reason: Message | null = null
  for (const mayWiden of valueAt(text, 'blastRadius') === null ? [false, true] : [false])
    for (const way of ways)
      for (const values of offered()) {
        const written = way(text, values)
        if ('refused' in written) return written
        const valid = corrected(applyEdit(text, written.edit), entry, systems, { mayWiden, former })
        if ('text' in valid) return replacing(text, valid.text)
        reason ??= valid.error.message
      }
  const { noPlace, notOffered } = message.planSyntax.edit
  return { refused: reason ? noPlace(fault, reason) : notOffered(fault) }
}

const replacing = (text: string, next: string): EditResult => ({ edit: { from: 0, to: text.length, insert: next } })

function unusedId(text: string, fault: string): string {
  let number = 1
  while (text.includes(`${fault}-${number}`)) number++
  return `${fault}-${number}`
}

/** Returns the id of each entry of the timeline, also of those with errors; empty for one that has none. */
export function idsIn(text: string): string[] {
  const timeline = readYaml(text)?.get('timeline')
  return isSeq(timeline)
    ? timeline.items.map((item) => (isMap(item) ? (writtenText(item.get('id', true) ?? null) ?? '') : ''))
    : []
}

const startOfFaults = (plan: Plan): number => phaseTimes(plan).find(({ phase }) => phase === 'faults')!.fromMs

function afterLastMs(plan: Plan | null): number {
  const ends = (plan?.timeline ?? []).filter(({ phase }) => phase === 'faults').map((entry) => endMs(entry))
  return Math.ceil(Math.max(0, ...ends) / S) * S + BEFORE_MS
}

/** Returns the edits that let a bar begin and end at these times, in ms since load start. */
export function movedFault(
  bar: FaultBar,
  fromMs: number,
  toMs: number,
  phase: { fromMs: number; toMs: number },
  systems: Systems,
): Edit[] {
  const lengthMs = (bar.isOpenEnded ? phase.toMs : fromMs + bar.toMs - bar.fromMs) - fromMs
  return [
    ...(fromMs === bar.fromMs
      ? []
      : [(now: string) => setValue(now, `${bar.path}.at`, formatDuration(fromMs - phase.fromMs))]),
    ...(toMs - fromMs === lengthMs || !bar.canResize
      ? []
      : [(now: string) => setValue(now, `${bar.path}.for`, formatDuration(toMs - fromMs))]),
    withRoom(systems),
  ]
}

/** Returns the edits that give another target to the faults whose target is `same as` this one. */
export function retargetSameAs(text: string, id: string, target: string): Edit[] {
  const edits: Edit[] = []
  for (let i = 0; valueAt(text, `timeline[${i}]`) !== null; i++) {
    const path = `timeline[${i}].target`
    const written = (valueAt(text, path) ?? '').replace(/^["']|["']$/g, '')
    if (SAME_AS.exec(written)?.[1] === id) edits.push((now) => setValue(now, path, target))
  }
  return edits
}

/** Returns the edit that lengthens each phase up to the end of its last fault, in whole seconds. */
export const withRoom =
  (systems: Systems): Edit =>
  (text) => {
    const plan = outlineOf(text, systems)?.plan
    const short =
      plan &&
      phaseTimes(plan).flatMap(({ phase, fromMs, toMs }) => {
        const neededMs = Math.max(0, ...plan.timeline.filter((entry) => entry.phase === phase).map(endMs))
        return neededMs > toMs - fromMs ? [{ phase, neededMs: Math.ceil(neededMs / S) * S }] : []
      })[0]
    if (!short) return { edit: { from: 0, to: 0, insert: '' } }
    const length = formatDuration(short.neededMs)
    const isOpen = short.phase === 'recovery' && plan.phases.untilRecovered
    return setValue(text, `phases.${short.phase}`, isOpen ? openText('recovery', length) : length)
  }

/** Returns the latest end of an entry with its repetitions, in ms since the start of its phase. */
function endMs({ atMs, forMs, repeat }: TimelineEntry): number {
  const { count, everyMs, spreadMs } = repeat ?? { count: 1, everyMs: 0, spreadMs: 0 }
  return atMs + (count - 1) * everyMs + spreadMs + (typeof forMs === 'number' ? forMs : OPEN_MS)
}
