/** Writes the section `compare` into the text of any plan, for the options of the command line and for the window. */
import { isSeq, type Node, parseDocument } from 'yaml'
import type { Systems } from '../../descriptions/in-plan'
import type { Situation } from '../../vocabulary/studies'
import { parsePlan } from '../parse'
import type { Plan } from '../plan'
import { formatDuration } from '../../yaml/units'
import { faultDurationMs, holdMsOf } from '../time/phases'
import { type MissingSituation, missingSituations, type Timeouts, timeoutsOf } from '../variants/timeout-costs'
import { addItem, applyEdits, asYaml, type EditResult, removeValue, setValue, valueAt } from '../../yaml/edit'
import { withRoom } from './timeline-edit'

/** Values as they are typed. What is absent stays as the plan has it. */
export interface TypedComparison {
  /** paths, each with its values */
  vary?: readonly (readonly [path: string, values: readonly string[]])[]
  by?: string | undefined
  against?: string | undefined
  find?: string | undefined
  between?: readonly string[] | undefined
  trials?: number | undefined
  difference?: string | undefined
}

/** Splits `250ms, 1s` or `[1s, 2s], [2s, 4s]` into its values. Brackets around all of them are optional. */
export function splitValues(typed: string): string[] {
  const list = `[${typed}\n]`
  const { contents, errors } = parseDocument(list)
  if (errors.length > 0 || !isSeq(contents)) return typed.split(',').map((value) => value.trim())
  const [first, ...others] = contents.items
  const items = others.length === 0 && isSeq(first) ? first.items : contents.items
  return items.map((item) => list.slice((item as Node).range![0], (item as Node).range![1]).trim())
}

/** Returns the plan with these values in `compare`, and without those that belong to another question. */
export function withComparison(text: string, { vary = [], between, trials, ...asked }: TypedComparison): string {
  const has = (key: string): boolean => valueAt(text, `compare.${key}`) !== null
  const list = (values: readonly string[]): string => `[${values.map(asYaml).join(', ')}]`
  const values = Object.entries({
    vary: vary.length > 0 && `{ ${vary.map(([path, own]) => `${JSON.stringify(path)}: ${list(own)}`).join(', ')} }`,
    ...Object.fromEntries(Object.entries(asked).map(([key, typed]) => [key, typed !== undefined && asYaml(typed)])),
    between: between !== undefined && list(between),
    trials: trials !== undefined && String(trials),
  }).filter((entry): entry is [string, string] => entry[1] !== false)
  const outdated = [
    ...(asked.find === undefined ? [] : ['vary', 'by', 'against', 'stall', 'difference']),
    ...(asked.by === undefined ? [] : ['stall', 'difference']),
    ...(asked.by === undefined && vary.length === 0 ? [] : ['find', 'between']),
    ...((asked.find !== undefined && !has('find')) || (asked.by !== undefined && !has('by')) ? ['trials'] : []),
  ]
  return applyEdits(text, [
    ...[...outdated, ...values.map(([key]) => key)].map((key) => (now: string) => removeValue(now, `compare.${key}`)),
    ...values.map(
      ([key, value]) =>
        (now: string) =>
          setValue(now, `compare.${key}`, value),
    ),
  ])
}

/** An added expectation allows this much, so that it fails a timeout which fails most slow requests. */
const LEAST_AVAILABILITY = '>= 50%'
const S = 1_000

/**
 * Adds what a comparison of timeouts lacks: something dead, something merely slow, and expectations that cover them.
 *
 * @returns the plan, and the entries that were added as they are written. One that fits nowhere is left out.
 */
export function withSituations(text: string, systems: Systems): { text: string; added: string[] } {
  const added: string[] = []
  const read = (now: string) => {
    const { plan, comparison } = parsePlan(now, systems)
    if (!plan || comparison?.kind !== 'figures') return null
    const { configurations } = comparison
    return { plan, timeouts: timeoutsOf(configurations)!, missing: missingSituations(configurations) }
  }
  // A new fault may need an expectation too, so each situation has two turns.
  for (const situation of ['dead', 'dead', 'slow', 'slow'] as const) {
    const now = read(text)
    const missing = now?.missing.find((one) => one.situation === situation)
    if (!now || !missing) continue
    for (const { list, item } of additionsFor(missing, now.plan, now.timeouts)) {
      const edits: ((now: string) => EditResult)[] = [(before) => addItem(before, list, item), withRoom(systems)]
      const next = applyEdits(text, edits)
      if (next === text || !read(next)) continue
      text = next
      added.push(item)
      break
    }
  }
  return { text, added }
}

/** Returns the entries that could be added, the most fitting one first. */
function additionsFor({ situation, unjudged }: MissingSituation, plan: Plan, timeouts: Timeouts) {
  if (unjudged !== null) {
    const limit =
      situation === 'slow'
        ? `metric: availability, is: "${LEAST_AVAILABILITY}"`
        : `metric: response.max, is: "<= ${formatDuration(timeouts.longestMs)}"`
    return [{ list: 'expect', item: `{ ${limit}, fault: ${unjudged}, during: fault }` }]
  }
  let number = 1
  while (plan.timeline.some(({ id }) => id === `${situation}-${number}`)) number++
  const ends = plan.timeline
    .filter(({ phase }) => phase === 'faults')
    .map(
      (one) => one.atMs + faultDurationMs(one, plan) + (one.repeat ? (one.repeat.count - 1) * one.repeat.everyMs : 0),
    )
  const afterMs = ends.length === 0 ? 0 : Math.max(...ends) + holdMsOf(plan)
  const [at, lasts] = [afterMs + S, Math.max(2 * S, 2 * timeouts.longestMs)].map((ms) =>
    formatDuration(Math.ceil(ms / S) * S),
  )
  return faultsFor(situation, plan, timeouts).map((fault) => ({
    list: 'timeline',
    item: `{ id: ${situation}-${number}, at: ${at}, for: ${lasts}, ${fault} }`,
  }))
}

/** The new fault acts where the plan's own faults do. A slow answer takes half as long again as the shortest timeout. */
function faultsFor(situation: Situation, plan: Plan, { paths, shortestMs, areDetectors }: Timeouts): string[] {
  const own = plan.timeline.filter(({ target }) => target.kind !== 'none' && target.kind !== 'groups')
  const targets = [...own.map(({ target }) => asYaml(target.text)), 'leader', 'any']
  if (situation === 'dead')
    return targets.flatMap((target) => [
      `fault: pause, target: ${target}`,
      `fault: partition, mode: stall, target: ${target}`,
    ])
  const latency = `fault: latency, latency: ${formatDuration(Math.ceil(0.75 * shortestMs))}`
  const isOfClients = !areDetectors && paths.some((path) => path.startsWith('load'))
  return [
    ...(isOfClients ? [`${latency}, target: all, path: client`] : []),
    ...targets.map((target) => `${latency}, target: ${target}`),
  ]
}
