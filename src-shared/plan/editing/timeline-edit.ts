/**
 * Adds and moves faults in a plan's text, as somebody does on the timeline. A phase gets longer if a fault would end
 * after it.
 */
import type { Systems } from '../../descriptions/in-plan'
import { has } from '../capabilities'
import { faultOf } from '../faults'
import type { CatalogueFault } from '../faults/catalogue'
import { outlineOf } from '../parse'
import type { Plan, TimelineEntry } from '../plan'
import { formatDuration } from '../../yaml/units'
import { openText } from '../sections/open-phase'
import { SAME_AS } from '../targets/same'
import { phaseTimes } from '../time/phases'
import { addItem, type EditResult, setValue, valueAt } from '../../yaml/edit'
import { withFittingTarget } from './fitting'
import type { FaultBar } from './preview'

type Edit = (text: string) => EditResult

/** The time that the cluster gets before each fault, unless a person chooses another. */
const BEFORE_MS = 2_000
/** The shortest part of a phase that an open-ended fault gets. */
const OPEN_MS = 1_000
const S = 1_000

export interface NewFault {
  fault: CatalogueFault
  /** since load start; absent = after the last fault */
  atMs?: number
  /** absent = that of the example */
  target?: string | null
}

/** Returns the id of the new fault, and the edits that add it to the phase `faults`. */
export function newFault(
  text: string,
  { fault: { fault, example }, atMs, target }: NewFault,
  systems: Systems,
): { id: string; edits: Edit[] } {
  const plan = outlineOf(text, systems)?.plan ?? null
  let number = 1
  while (text.includes(`${fault}-${number}`)) number++
  const id = `${fault}-${number}`
  const at = formatDuration(atMs === undefined || !plan ? afterLastMs(plan) : Math.max(0, atMs - startOfFaults(plan)))
  const item = example.replace(`id: ${fault}-1, at: 2s`, `id: ${id}, at: ${at}`)
  return {
    id,
    edits: [
      (now) => addItem(now, 'timeline', target ? item.replace('target: leader', `target: ${target}`) : item),
      withRoom(systems),
      ...(plan && needsOtherTarget(plan, target ?? null, fault, item)
        ? [(now: string) => retargeted(now, systems)]
        : []),
    ],
  }
}

/**
 * The examples of faults act on the leader of a cluster. Others name a link or a service, and `scale` needs one.
 * What `deploy` can hit depends on its settings.
 */
function needsOtherTarget(plan: Plan, chosen: string | null, fault: string, item: string): boolean {
  const { deploys, addsReplicas } = faultOf(fault)
  if (deploys) return true
  if (!item.includes('target: leader'))
    return has(plan, 'services') && (addsReplicas || /->|target: payments/.test(item))
  return !has(plan, 'leader') || (has(plan, 'services') && chosen === null)
}

/** Gives the last entry a target that exists. */
function retargeted(text: string, systems: Systems): EditResult {
  let index = 0
  while (valueAt(text, `timeline[${index + 1}]`) !== null) index++
  return { edit: { from: 0, to: text.length, insert: withFittingTarget(text, `timeline[${index}]`, systems) } }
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
