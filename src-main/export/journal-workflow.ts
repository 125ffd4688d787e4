/**
 * Reads the output of `kubectl get workflownodes,events -o json` after a Workflow of Chaos Mesh.
 *
 * The WorkflowNode of a fault says only that its turn came: it runs to its deadline even if it selects no pod. Chaos
 * Mesh then deletes the fault's object, so Kubernetes' events are the only record of what was injected.
 */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { jsonOf } from '@shared/text'
import { distinct } from './exported'
import { type JournalEvidence, type JournalMoment, lastLine, listAt, textAt, valueAtKeys } from './journal-entries'
import { type WallSpan, wallSpanOf, spanText, timeOf } from './journal-times'
import { FIND_LEADER, kubernetesName, templateNames } from './names'

const say = message.journals

/** The experiment that a journal is read for. */
export interface WantedExperiment {
  /** the title of the plan */
  title: string
  /** the ids of all the plan's faults, in its order */
  ids: readonly string[]
  /** the time of the history */
  span: WallSpan
  /** the name of the Workflow; null = the one that the export gave it */
  workflow: string | null
}

interface ChaosEvent {
  reason: string
  message: string
  atMs: number
}

/** Kubernetes cuts a name to this length before it adds random letters. */
const GENERATED_FROM_MAX = 58
const WEAKEST_FIRST: readonly JournalEvidence['kind'][] = ['failed', 'scheduled', 'applied']

/** @throws FaultlineError if the journal has no nodes of the plan's Workflow, or those of several runs of it */
export function momentsOfWorkflow(items: readonly unknown[], wanted: WantedExperiment): JournalMoment[] {
  const nodes = ownNodes(
    items.filter((item) => templateOf(item) !== ''),
    wanted,
  )
  return [...templateNames(wanted.ids)].flatMap(([id, { fault }]): JournalMoment[] => {
    const own = nodes.filter((node) => templateOf(node) === fault)
    if (own.length > 0) return own.map((node) => faultMoment(id, node, nodes, items))
    const finder = nodes.find((node) => leadsTo(node, fault))
    if (finder === undefined) return []
    const text = finderFailure(finder) ?? say.evidence.finderUnfinished
    const atMs = startOf(finder)
    return [{ id, requestedMs: atMs, effectiveMs: atMs, endedMs: null, evidence: { kind: 'failed', text } }]
  })
}

const nameIn = (item: unknown): string => textAt(item, 'metadata', 'name')
const templateOf = (node: unknown): string => textAt(node, 'spec', 'templateName')
const parentOf = (node: unknown): string => textAt(node, 'metadata', 'labels', 'chaos-mesh.org/controlled-by')
const workflowOf = (node: unknown): string =>
  textAt(node, 'spec', 'workflowName') || textAt(node, 'metadata', 'labels', 'chaos-mesh.org/workflow')
const timeIn = (node: unknown, key: string): number =>
  timeOf(valueAtKeys(node, 'spec', key), `${lastLine(templateOf(node))}.${key}`)
const startOf = (node: unknown): number => timeIn(node, 'startTime')
const leadsTo = (node: unknown, template: string): boolean =>
  listAt(node, 'spec', 'conditionalBranches').some((branch) => valueAtKeys(branch, 'target') === template)

/** Returns the nodes of the plan's Workflow. Of several runs, the one counts that overlaps the history. */
function ownNodes(nodes: readonly unknown[], { title, span, workflow }: WantedExperiment): unknown[] {
  if (nodes.length === 0) throw new FaultlineError('usage', say.workflow.noNodes, say.workflow.saveEarlier)
  const runs = [...Map.groupBy(nodes, (node) => `${textAt(node, 'metadata', 'namespace')}/${workflowOf(node)}`)].map(
    ([path, own]) => ({
      path: path.replace(/^\//, ''),
      name: workflowOf(own[0]),
      own,
      ...wallSpanOf(own.map(startOf)),
    }),
  )
  // `generateName` in place of `name` adds five of these characters.
  const exported = new RegExp(`^(?:${kubernetesName(title)}(?:-[b-df-hj-np-tv-xz24-9]{5})?)?$`)
  const named = runs.filter(({ name, path }) =>
    workflow === null ? exported.test(name) : [name, path].includes(workflow),
  )
  const during = named.filter(({ fromMs, toMs }) => fromMs <= span.toMs && toMs >= span.fromMs)
  const found = during.length > 0 ? during : named.toSorted((a, b) => b.fromMs - a.fromMs).slice(0, 1)
  if (found.length === 1) return found[0]!.own
  const listed = (found.length > 0 ? found : runs).map((run) => `${lastLine(run.path)} (${spanText(run)})`)
  throw new FaultlineError(
    'usage',
    found.length > 0
      ? say.workflow.several(spanText(span), listed)
      : say.workflow.none(spanText(span), workflow ?? kubernetesName(title), listed),
    say.workflow.nameIt,
  )
}

/** Returns the events of the objects that a node has created, oldest first. Their names begin with the node's. */
function eventsOf(node: unknown, items: readonly unknown[]): ChaosEvent[] {
  const prefix = `${nameIn(node)}-`.slice(0, GENERATED_FROM_MAX)
  return items
    .flatMap((item): ChaosEvent[] => {
      const object = valueAtKeys(item, 'involvedObject') ?? valueAtKeys(item, 'regarding')
      const about = textAt(object, 'name')
      if (!about.startsWith(prefix) || !textAt(object, 'kind').endsWith('Chaos')) return []
      const message = lastLine(textAt(item, 'message') || textAt(item, 'note'))
      return [{ reason: textAt(item, 'reason'), message, atMs: eventTime(item) }]
    })
    .toSorted((a, b) => a.atMs - b.atMs)
}

/** Timestamps are whole seconds. The name of an event ends with its exact time: ns since 1970, in hexadecimal. */
function eventTime(event: unknown): number {
  const stamp = ['lastTimestamp', 'eventTime', 'firstTimestamp', 'deprecatedLastTimestamp']
    .map((key) => valueAtKeys(event, key))
    .find(Boolean)
  const stampMs = timeOf(stamp, `${lastLine(nameIn(event))}.lastTimestamp`)
  const exactMs = Number.parseInt(nameIn(event).split('.').at(-1)!, 16) / 1e6
  return exactMs >= stampMs && exactMs < stampMs + 1_000 ? exactMs : stampMs
}

/** Earlier exports ran a fault after the task that labels the leader, even if this task had failed. */
function finderOf(fault: unknown, nodes: readonly unknown[]): unknown {
  const before = nodes.filter(
    (node) => templateOf(node) === FIND_LEADER && parentOf(node) === parentOf(fault) && startOf(node) <= startOf(fault),
  )
  return nodes.find((node) => leadsTo(node, templateOf(fault))) ?? before.toSorted((a, b) => startOf(b) - startOf(a))[0]
}

/** Returns why the task that labels the leader has failed; null = the journal has no such exit code. */
function finderFailure(finder: unknown): Text | null {
  const [context] = [valueAtKeys(finder, 'status', 'conditionalBranchesStatus', 'context')].flat()
  const result = jsonOf(String(context))
  const code = valueAtKeys(result, 'exitCode')
  if (typeof code !== 'number' || code === 0) return null
  const said = lastLine(textAt(result, 'stdout'))
  return said === '' ? say.evidence.finderLacksRights(code) : say.evidence.finderFailed(code, said)
}

/** A fault on several services or links is a Parallel with a step for each. It has acted only if all of them have. */
function faultMoment(id: string, node: unknown, nodes: readonly unknown[], items: readonly unknown[]): JournalMoment {
  const ofStep = (step: unknown): JournalMoment => momentOf(id, step, eventsOf(step, items), finderOf(node, nodes))
  const planned = listAt(node, 'spec', 'children').map(String)
  if (planned.length === 0) return ofStep(node)
  const requestedMs = startOf(node)
  const parts = planned.map((template): JournalMoment => {
    const step = nodes.find((other) => parentOf(other) === nameIn(node) && templateOf(other) === template)
    const evidence: JournalEvidence = { kind: 'failed', text: say.evidence.noStep(lastLine(template)) }
    return step ? ofStep(step) : { id, requestedMs, effectiveMs: requestedMs, endedMs: null, evidence }
  })
  const kind = WEAKEST_FIRST.find((one) => parts.some(({ evidence }) => evidence.kind === one))!
  const texts = parts.flatMap(({ evidence }) => (evidence.kind === kind ? evidence.text : []))
  const endsMs = parts.flatMap(({ endedMs }) => endedMs ?? [])
  return {
    id,
    requestedMs,
    effectiveMs: Math.max(...parts.map(({ effectiveMs }) => effectiveMs)),
    endedMs: endsMs.length === parts.length ? Math.max(...endsMs) : null,
    ...(endsMs.length > 0 && { firstEndedMs: Math.min(...endsMs) }),
    evidence: { kind, text: message.grammar.separate(distinct(texts)) },
  }
}

function momentOf(id: string, node: unknown, events: readonly ChaosEvent[], finder: unknown): JournalMoment {
  const requestedMs = startOf(node)
  const deadlineMs = valueAtKeys(node, 'spec', 'deadline') ? timeIn(node, 'deadline') : null
  const isRunning = listAt(node, 'status', 'conditions').some(
    (condition) => valueAtKeys(condition, 'type') === 'DeadlineExceed' && valueAtKeys(condition, 'status') === 'False',
  )
  const isOpen = isRunning && !events.some(({ reason }) => reason === 'Recovered')
  const failure = finderFailure(finder) ?? (isOpen ? say.evidence.savedEarly : null)
  const evidence: JournalEvidence =
    failure === null ? evidenceOf(node, events, deadlineMs) : { kind: 'failed', text: failure }
  const lastMs = (reason: string): number | undefined =>
    evidence.kind === 'applied' ? events.findLast((event) => event.reason === reason)?.atMs : undefined
  return {
    id,
    requestedMs,
    effectiveMs: lastMs('Applied') ?? requestedMs,
    endedMs: lastMs('Recovered') ?? (isOpen ? null : deadlineMs),
    evidence,
  }
}

/** Chaos Mesh tries again after a failure, so a failure counts unless the fault was applied after it. */
function evidenceOf(node: unknown, events: readonly ChaosEvent[], deadlineMs: number | null): JournalEvidence {
  if (events.length === 0)
    return {
      kind: 'scheduled',
      text: say.evidence.onlyScheduled,
    }
  // A busy controller applies a fault after its deadline too. Then only the event Recovered tells how long it lasted.
  const endMs = events.findLast(({ reason }) => reason === 'Recovered')?.atMs ?? deadlineMs ?? Infinity
  const inTime = events.filter(({ atMs }) => atMs < endMs)
  const isFailure = ({ reason, message }: ChaosEvent): boolean =>
    reason === 'Failed' && !/^Failed to (?:update|recover)/.test(message)
  const last = inTime.findLast((event) => event.reason === 'Applied' || isFailure(event))
  if (last === undefined) return { kind: 'failed', text: say.evidence.noPod }
  if (isFailure(last)) return { kind: 'failed', text: say.evidence.reported(last.message) }
  // "Successfully apply chaos for NAMESPACE/POD", with /CONTAINER for some kinds
  const hit = inTime.filter(({ reason }) => reason === 'Applied').map(({ message }) => message.split('/')[1] ?? '?')
  const missed = namedPods(node).filter((pod) => !hit.includes(pod))
  return missed.length > 0
    ? { kind: 'failed', text: say.evidence.missed(missed) }
    : { kind: 'applied', text: say.evidence.applied([...new Set(hit)]) }
}

/** Returns the pods that a node's fault selects by name. Chaos Mesh silently skips those that don't exist. */
function namedPods(node: unknown): string[] {
  return Object.values(valueAtKeys(node, 'spec') as object)
    .flatMap((chaos) => [chaos, valueAtKeys(chaos, 'target')])
    .filter((selection) => valueAtKeys(selection, 'mode') === 'all')
    .flatMap((selection) => Object.values(valueAtKeys(selection, 'selector', 'pods') ?? {}))
    .flat()
    .map(String)
}
