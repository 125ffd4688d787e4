/**
 * A drill as the values of a form, and back as a plan. The form has what a trainer writes, as it was typed. The rest of
 * the plan, such as its load and its objective, stays text.
 */
import { isScalar, parseDocument, stringify, visit } from 'yaml'
import { z } from 'zod'
import { translated } from '../../languages/translated'
import { descriptionFor, noDescriptions, type Systems } from '../../descriptions/in-plan'
import type { DrillAction } from '../../vocabulary/drills'
import { faultOf } from '../faults'
import type { CatalogueFault } from '../faults/catalogue'
import { outlineOf } from '../parse'
import type { Plan } from '../plan'
import { votersOf } from '../targets/outage'
import { drillPlan } from '../templates/drill'
import { drillActions, subjectsOf } from '../templates/drill-actions'
import { controlsOf, NO_CONTROLS } from '../templates/drill-controls'
import { independentNodes } from '../topology/services'
import { applyEdits, asYaml, removeValue, setValue, valueAt } from '../../yaml/edit'
import { withFittingTarget, withSystem } from './fitting'

/** An entry of a timeline: its values by key, as in a plan. An empty value is left out. */
const entry = z.record(z.string(), z.string())
export type FormEntry = z.infer<typeof entry>

export const drillForm = z.object({
  /** the plan without `timeline` and `drill` */
  rest: z.string(),
  /** `phases.faults` */
  limit: z.string(),
  faults: z.array(entry),
  service: z.string(),
  level: z.number(),
  brief: z.string(),
  messages: z.array(z.object({ after: z.string(), from: z.string(), text: z.string() })),
  hints: z.array(z.string()),
  cause: z.string(),
  remedy: z.string(),
  steps: z.array(entry),
  lesson: z.string(),
  /** each as in a plan. Forms that earlier versions have stored lack these */
  changes: z.array(entry).default([]),
  answers: z.array(entry).default([]),
  scale: entry.default({}),
})
export type DrillForm = z.infer<typeof drillForm>

/** A slow leader keeps its role with these timeouts, so an incident lasts until the trainee acts. */
const NEW_DRILL = `faultline: 1
title: Drill
cluster: { nodes: 3, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s], requestTimeout: 2500ms } }
load: { rate: 60/s }
`
const OBJECTIVE = '\n  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms } }'
/** The reference remedy comes when a quick trainee would have found the cause. */
const REMEDY_AT = '30s'

export const newDrillForm = (): DrillForm => drillFormOf(NEW_DRILL, noDescriptions)!

/** Returns the form for a plan, whose faults last as they would in a drill; null for a plan with errors. */
export function drillFormOf(text: string, systems: Systems): DrillForm | null {
  const prepared = drillPlan(text, systems, 1)
  if (!prepared) return null
  const { drill, slos } = prepared.plan
  const written = parseAsTyped(prepared.text) as {
    timeline?: Written[] | null
    drill?: {
      steps?: Written[] | null
      messages?: Written[] | null
      changes?: Written[] | null
      answers?: Written[] | null
      scale?: Written | null
    }
  }
  const own = (value: string | null = null): string => translated(value ?? '')
  return {
    rest: applyEdits(prepared.text, [
      ...['timeline', 'drill', 'seed'].map((key) => (now: string) => removeValue(now, key)),
      ...(slos.length === 0
        ? [(now: string) => removeValue(now, 'slos'), (now: string) => setValue(now, 'slos', OBJECTIVE)]
        : []),
    ]),
    limit: valueAt(prepared.text, 'phases.faults')!,
    faults: (written.timeline ?? []).map(entryOf),
    service: own(drill?.service),
    level: drill?.level ?? 1,
    brief: own(drill?.brief),
    messages: (drill?.messages ?? []).map(({ from, text: said }, i) => ({
      after: entryOf(written.drill!.messages![i]!)['after'] ?? '',
      from: own(from),
      text: own(said),
    })),
    hints: (drill?.hints ?? []).map(own),
    cause: own(drill?.cause),
    remedy: own(drill?.remedy),
    steps: (written.drill?.steps ?? []).map(entryOf),
    lesson: own(drill?.lesson),
    changes: (drill?.changes ?? []).map(({ by, text: said }, i) => ({
      ...entryOf(written.drill!.changes![i]!),
      ...{ by: own(by), text: own(said) },
    })),
    answers: (written.drill?.answers ?? []).map(entryOf),
    scale: entryOf(written.drill?.scale ?? {}),
  }
}

/** Keeps each number as it was typed: the version 4.0 isn't 4. */
function parseAsTyped(text: string): unknown {
  const document = parseDocument(text, { merge: true })
  visit(document, { Scalar: (_, node) => void (typeof node.value === 'number' && (node.value = node.source)) })
  return document.toJS()
}

type Written = Record<string, unknown>

const entryOf = (written: Written): FormEntry =>
  Object.fromEntries(
    Object.entries(written).map(([key, value]) => [
      key,
      typeof value === 'object'
        ? stringify(value, {
            collectionStyle: 'flow',
            lineWidth: 0,
            schema: 'core',
            customTags: (tags) => tags.filter((tag) => typeof tag === 'string' || !/:(int|float)$/.test(tag.tag)),
          }).trim()
        : String(value),
    ]),
  )

/** Returns the plan of a form. Its problems have the paths `timeline[…]`, `drill.…` and `phases.faults`. */
export function drillText(form: DrillForm, systems: Systems): string {
  const sentence = (key: 'service' | 'brief' | 'cause' | 'remedy' | 'lesson', isRequired = false): string[] =>
    isRequired || form[key].trim() !== '' ? [`${key}: ${quoted(form[key])}`] : []
  const messages = form.messages.map(
    ({ after, from, text }) =>
      `{ ${[...pairsOf({ after }), `from: ${quoted(from)}`, `text: ${quoted(text)}`].join(', ')} }`,
  )
  const changes = form.changes.map(
    ({ by = '', text = '', ...when }) =>
      `{ ${[...pairsOf(when), ...(by.trim() === '' ? [] : [`by: ${quoted(by)}`]), `text: ${quoted(text)}`].join(', ')} }`,
  )
  const section = [
    ...sentence('service', true),
    `level: ${form.level}`,
    ...sentence('brief', true),
    ...listOf('messages', messages),
    ...listOf('changes', changes),
    ...(pairsOf(form.scale).length > 0 ? [`scale: ${itemOf(form.scale)}`] : []),
    ...listOf('hints', form.hints.map(quoted)),
    ...sentence('cause'),
    ...listOf('answers', form.answers.map(itemOf)),
    ...sentence('remedy'),
    ...listOf('steps', form.steps.map(itemOf)),
    ...sentence('lesson'),
  ]
  return `${planText(form, systems)}drill:\n${section.map((line) => `  ${line}\n`).join('')}`
}

/** Returns the plan without its section `drill`. As in every drill, the faults may be as bad as they get. */
function planText({ rest, limit, service, faults }: DrillForm, systems: Systems): string {
  const voters = votersOf(outlineOf(rest, systems)?.plan?.cluster.nodes ?? []).length
  const head = applyEdits(rest, [
    (now) => setValue(now, 'title', quoted(service.trim().slice(0, 60) || 'Drill')),
    (now) => setValue(now, 'phases.baseline', '60s'),
    (now) => setValue(now, 'phases.faults', asYaml(limit.trim() || '""')),
    (now) => setValue(now, 'blastRadius', `{ nodes: ${Math.max(1, voters)}, allowQuorumLoss: true }`),
  ])
  return `${[head.trimEnd(), ...listOf('timeline', faults.map(itemOf))].join('\n')}\n`
}

/** Quotes a text unless YAML reads it as it is, also inside braces. */
function quoted(typed: string): string {
  const text = typed.trim()
  const { contents, errors } = parseDocument(text)
  const isPlain = errors.length === 0 && isScalar(contents) && contents.value === text && !/[\n,[\]{}]/.test(text)
  return isPlain ? text : JSON.stringify(text)
}

const listOf = (key: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [`${key}:`, ...items.map((item) => `  - ${item}`)]
const pairsOf = (values: FormEntry): string[] =>
  Object.entries(values).flatMap(([key, value]) => (value.trim() === '' ? [] : `${key}: ${asYaml(value.trim())}`))
const itemOf = (values: FormEntry): string => `{ ${pairsOf(values).join(', ')} }`

/** Returns the form with another system. Faults get targets that exist there, or are removed. */
export function withDrillSystem(form: DrillForm, system: string, systems: Systems): DrillForm {
  const text = withSystem(planText(form, systems), system, systems)
  const { timeline } = parseAsTyped(text) as { timeline?: Written[] | null }
  const rest = applyEdits(text, [(now) => removeValue(now, 'timeline')])
  return { ...form, rest, faults: (timeline ?? []).map(entryOf), steps: [], changes: [], answers: [], scale: {} }
}

/** Returns an entry for a fault that lasts until time is up, with a target that the system has. */
export function newFaultEntry(
  form: DrillForm,
  { example }: CatalogueFault,
  systems: Systems,
  id = unusedId(form.faults, 'fault'),
): FormEntry {
  const added: FormEntry = { ...entryOf(parseAsTyped(example) as Written), id, at: '0s', for: '' }
  if (!('target' in added)) return added
  const fitted = withFittingTarget(planText({ ...form, faults: [added] }, systems), 'timeline[0]', systems)
  return entryOf((parseAsTyped(fitted) as { timeline: Written[] }).timeline[0]!)
}

/**
 * Returns the entries that perform a trainee's action in the reference run, where possible on the first fault's node.
 * None = the system has nothing for this action.
 */
export function newSteps(form: DrillForm, action: DrillAction, systems: Systems): FormEntry[] {
  const plan = outlineOf(planText(form, systems), systems)?.plan ?? undefined
  const { on, lasts, faults } = drillActions[action]
  const deployed = (plan?.timeline ?? []).map((spec) => ({
    ...{ spec: { ...spec, entry: spec.id }, nodes: [] },
    ...{ atMs: spec.atMs, isUndone: false, isOwn: false },
  }))
  const scalable = (plan?.cluster.services ?? []).map(({ name, nodes }) => ({ service: name, most: nodes.length + 1 }))
  const controls = plan ? { ...controlsOf(plan, descriptionFor(plan, systems), deployed), scalable } : NO_CONTROLS
  const [first = ''] = subjectsOf(action, [], controls) ?? []
  const ofOthers = on === 'setting' ? `${first}=${controls.settings[0]?.value ?? ''}` : first
  const subject = on === 'node' && action !== 'transfer' ? nodeToFix(action, plan) : ofOthers
  const steps = [...form.steps]
  for (const { fault, target, values } of faults(subject, plan, controls)) {
    const stays = lasts || faultOf(fault).deploys
    steps.push({ id: unusedId(steps, 'remedy'), at: REMEDY_AT, for: stays ? '' : '10s', fault, target, ...values })
  }
  return steps.slice(form.steps.length)
}

function nodeToFix(action: DrillAction, plan: Plan | undefined): string {
  const ids = plan?.cluster.nodes.map(({ id }) => id) ?? []
  const hit = plan?.timeline[0]
  const hasReplicas = plan !== undefined && independentNodes(plan.cluster).length > 0
  const isLink = hit === undefined || /->/.test(hit.target.text) || ['none', 'groups'].includes(hit.target.kind)
  // What isolates a replica depends on its callers, so it needs a name.
  const named = ids.find((id) => hit?.target.text.includes(id.replace(/\d+$/, ''))) ?? ids[0] ?? ''
  return isLink || (action === 'isolate' && hasReplicas) ? named : `same as ${hit.id}`
}

function unusedId(entries: readonly FormEntry[], stem: string): string {
  let number = 1
  while (entries.some(({ id }) => id === `${stem}-${number}`)) number++
  return `${stem}-${number}`
}
