/** The steps of `system try` that write a value and read it back, as a client does. */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { ProgramAnswer } from '@shared/descriptions/client/program'
import type { ClientProgram, ClientRequests } from '@shared/descriptions/description'
import { patternFor, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { TrialStep } from '@shared/descriptions/trial'
import { ClientPrograms } from '../../load/client-programs'
import { namedWorkloadOf } from '../clients'
import { answerText, askedText } from '../nodes/ask'
import { startable } from '../nodes/commands'
import { checkNamedRequests } from './requests'
import { ANSWER_WITHIN_MS, ASK_EVERY_MS, Failed, type TrialSteps, VALUES } from './steps'

/** Valkey waits 5 s before it sends its data to a new replica. */
const COPIED_WITHIN_MS = 15_000
/** A client program may fail while it connects to a node for the first time. */
const REFUSED_FOR_MS = 2_000

/** `value` null = the key is absent. `refused`: the node sends clients elsewhere. */
type Read = Pick<TrialStep, 'request' | 'answer'> & ({ value: string | null } | { failure: 'refused' | 'unclear' })

/** @param leader null = the description has no status */
export async function checkClient(steps: TrialSteps, leader: string | null): Promise<void> {
  const { client, nodes, support } = steps.context.description
  const node = client.node ?? leader ?? nodes[0]!
  const other = client.node === null ? nodes.find((id) => id !== node && !support.includes(id)) : undefined
  if (client.kind === 'none') return
  if (client.kind === 'named') {
    const { context, lab } = steps
    const port = context.places.find(({ id }) => id === node)!.ports[client.port]!.own
    if (await checkNamedRequests(steps, namedWorkloadOf(client, context, [], lab), [{ id: node, port }])) return
    throw new Failed()
  }
  return client.kind === 'program'
    ? checkProgram(steps, client, node, other)
    : checkRequests(steps, client, node, other)
}

async function checkRequests(
  steps: TrialSteps,
  { write, read, elsewhere }: ClientRequests,
  node: string,
  other: string | undefined,
): Promise<void> {
  const { context } = steps
  await steps.until('write', node, write.ask, [['client.write.ok', write.ok]])
  if (!read) return
  await steps.until('read', node, read.ask, [['client.read.ok', read.ok]], (answer) => {
    const value = patternFor(read.ok, context, node, VALUES).exec(answer.text)?.[1]
    return value === VALUES.value ? null : message.systems.trial.wrongGroup(JSON.stringify(value ?? ''), VALUES.value)
  })
  const absent = { ...VALUES, key: 'absent' }
  if (read.absent !== null)
    await steps.until('read', node, read.ask, [['client.read.absent', read.absent]], () => null, absent)
  if (other === undefined) return
  await checkOtherNode(steps, node, other, async () => {
    const patterns = [elsewhere, read.absent, read.ok]
    const answer = await steps.ask(
      read.ask,
      other,
      patterns.filter((one) => one !== null),
    )
    const [away, missing, found] = patterns.map(
      (one) => one && patternFor(one, context, other, VALUES).exec(answer.text),
    )
    const shown = { request: askedText(read.ask, context, other, VALUES), answer: answerText(answer) }
    if (away) return { ...shown, failure: 'refused' }
    if (missing) return { ...shown, value: null }
    return found ? { ...shown, value: found[1] ?? '' } : { ...shown, failure: 'unclear' }
  })
}

/**
 * Lets one copy of the client program write and read. The two reads are passed to it together, if it works on several
 * requests.
 */
async function checkProgram(
  steps: TrialSteps,
  client: ClientProgram,
  node: string,
  other: string | undefined,
): Promise<void> {
  const { context, lab } = steps
  let broken: Message | null = null
  const programs = new ClientPrograms({ ...startable(client, context, lab), copies: 1 }, (what) => (broken = what))
  const check = async (op: 'write' | 'read', key: string, expected: string | null): Promise<void> => {
    for (; ; await delay(ASK_EVERY_MS)) {
      const answer = await askProgram(programs, context, op, node, key)
      const step = { step: op, node, request: `${op} ${key}`, answer: shownAnswer(answer) }
      if (answer?.outcome === 'ok' && (op === 'write' || answer.value === expected))
        return steps.report({ ...step, ok: true })
      if (broken === null && !steps.isOver()) continue
      const remedy =
        answer?.outcome === 'ok'
          ? message.systems.trial.wrongValue(JSON.stringify(expected))
          : answer
            ? message.systems.trial.programReports
            : steps.remedyFor(node, { text: '', why: step.answer })
      steps.report({ ...step, remedy: broken ?? remedy })
      throw new Failed()
    }
  }
  try {
    await check('write', VALUES.key, null)
    const reads = await Promise.allSettled([check('read', VALUES.key, VALUES.value), check('read', 'absent', null)])
    for (const read of reads) if (read.status === 'rejected') throw read.reason
    if (other === undefined) return
    await checkOtherNode(steps, node, other, async () => {
      const answer = await askProgram(programs, context, 'read', other, VALUES.key)
      const shown = { request: `read ${VALUES.key}`, answer: shownAnswer(answer) }
      if (broken !== null) {
        steps.report({ step: 'read', node: other, ...shown, remedy: broken })
        throw new Failed()
      }
      return answer?.outcome === 'ok'
        ? { ...shown, value: answer.value }
        : { ...shown, failure: answer ? 'refused' : 'unclear' }
    })
  } finally {
    programs.close()
  }
}

/** Reads the value through another node than the one that took it. Nodes that form no cluster would not have it. */
async function checkOtherNode(
  steps: TrialSteps,
  writer: string,
  node: string,
  read: () => Promise<Read>,
): Promise<void> {
  const begunMs = Date.now()
  for (; ; await delay(ASK_EVERY_MS)) {
    const found = await read()
    const step = { step: 'read', node, request: found.request, answer: found.answer } as const
    if ('value' in found && found.value === VALUES.value) return steps.report({ ...step, ok: true })
    const isRefused = 'failure' in found && found.failure === 'refused'
    if (Date.now() - begunMs < (isRefused ? REFUSED_FOR_MS : COPIED_WITHIN_MS) && !steps.isOver()) continue
    if (isRefused)
      return steps.report({
        ...step,
        ok: true,
        remedy: message.systems.trial.servesNoReads(node),
      })
    const interruption = steps.interruption()
    if (interruption === null && 'failure' in found)
      return steps.report({
        ...step,
        warning: true,
        remedy: message.systems.trial.unclearRead,
      })
    steps.report({
      ...step,
      remedy: interruption ?? message.systems.trial.notCopied(node, writer),
    })
    throw new Failed()
  }
}

const shownAnswer = (answer: ProgramAnswer | null): Text =>
  answer ? JSON.stringify(answer) : message.processes.noAnswer(ANSWER_WITHIN_MS)

/** Passes one request to a client program, directly to the port of the node. Returns null without an answer in time. */
async function askProgram(
  programs: ClientPrograms,
  { places, description }: PlaceholderContext,
  op: 'read' | 'write',
  node: string,
  key: string,
): Promise<ProgramAnswer | null> {
  const address = `127.0.0.1:${places.find(({ id }) => id === node)!.ports[description.client.port]!.own}`
  const now = (): number => performance.now() * 1e6
  const attempt = await programs.attempt(
    { op, key, ...(op === 'write' && { value: VALUES.value }), node, address },
    { connectByNs: now() + ANSWER_WITHIN_MS * 1e6, readTimeoutMs: ANSWER_WITHIN_MS, deadlineNs: Infinity },
    now,
  )
  return attempt.kind === 'answer' ? attempt.ofProgram! : null
}
