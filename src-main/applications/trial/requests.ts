/** The steps of `system try` that send each named request, as the load generator does. */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { sendable } from '@shared/workload/workload'
import { KEYS_MAX } from '@shared/yaml/map'
import { UNNAMED } from '@shared/services/names'
import { meantStatus } from '@shared/protocols/rpc/errors'
import {
  inOrderOfNeeds,
  keptValuesOf,
  type NamedRequest,
  type NamedWorkload,
  successOf,
} from '@shared/descriptions/named/request'
import { newRunValue } from '../../load/named/requests'
import { NamedSender, type SentRequest } from '../../load/named/sender'
import type { ReadingContext } from '../../checks/readings'
import { Subjects } from '../../checks/subjects'
import { tryChecks } from './checks'
import type { SendOnce } from './rounds'
import { ASK_EVERY_MS, type TrialSteps } from './steps'

const say = message.services.trial

const ANSWER_WITHIN_MS = 5_000
/** A service that has just become ready may still be connecting to its dependencies. */
const REPEATED_FOR_MS = 1_500

/** Says when requests are sent more than once. */
export interface Repeating {
  /** Whether a request that fails since this time of `performance.now()` is sent again. */
  mayRecover(sinceMs: number): boolean
  /** Gets the requests that have worked, and that can be repeated without harm. */
  repeat?(sends: readonly SendOnce[]): Promise<void>
}

const BRIEFLY: Repeating = { mayRecover: (sinceMs) => performance.now() - sinceMs <= REPEATED_FOR_MS }

/**
 * Sends each request to each replica, in an order in which it has the values that it needs. Those with the
 * weight 0 are not sent. Each check is read once, before a request deletes what it is about.
 *
 * @param nodes the port on which clients reach each node
 * @param checked where checks are read, if they need more than these nodes
 * @returns whether all answers were good
 */
export async function checkNamedRequests(
  steps: Pick<TrialSteps, 'report' | 'outputOf' | 'isAborted' | 'lab'>,
  prepared: NamedWorkload,
  nodes: readonly { id: string; port: number }[],
  afterEach?: () => Promise<void>,
  repeating = BRIEFLY,
  checked: Pick<ReadingContext, 'nodes' | 'data'> = { nodes },
): Promise<boolean> {
  const workload = { ...prepared, run: newRunValue() }
  let broken: Message | null = null
  const sender = new NamedSender(workload, nodes, (what) => (broken = what), steps.lab.hide)
  const good: NamedRequest[] = []
  const subjects = new Subjects(workload)
  sender.onSettled = (operation) => subjects.add(operation)
  let open = workload.checks ?? []
  let areChecksGood = true
  /** A check whose request has failed would only repeat that. */
  const readOpenChecks = async (): Promise<void> => {
    const due = open.filter((check) => !('each' in check) || good.some(({ name }) => name === check.each))
    open = open.filter((check) => !due.includes(check))
    if (!(await tryChecks(steps, due, subjects, checked))) areChecksGood = false
  }
  const ordered = inOrderOfNeeds(sendable(workload.requests))
  // A request that deletes what others need comes last, unless they need what it keeps.
  const needed = ordered.flatMap((request) => keptValuesOf(request, ordered))
  const isLast = ({ forget, keep }: NamedRequest): boolean =>
    forget.length > 0 && !needed.some((name) => Object.hasOwn(keep, name))
  try {
    for (const request of ordered.toSorted((a, b) => Number(isLast(a)) - Number(isLast(b)))) {
      const { name, to } = request
      if (isLast(request)) await readOpenChecks()
      const lacking = keptValuesOf(request, ordered).find((value) => !good.some(({ keep }) => value in keep))
      if (lacking !== undefined) {
        const before = request.after.find((other) => successOf(other) === lacking)
        steps.report({
          step: 'request',
          request: name,
          remedy: before ? say.notSentAfter(before) : say.notSent(lacking),
        })
        continue
      }
      const replicas = workload.services[to ?? UNNAMED]?.nodes ?? [nodes[0]!.id]
      let isGood = true
      for (const node of request.forget.length > 0 ? replicas.slice(0, 1) : replicas) {
        if (steps.isAborted()) return false
        if (!isGood || !nodes.some(({ id }) => id === node)) continue
        const sent = await send(sender, request, node, repeating)
        isGood = sent.outcome === 'ok'
        const remedy = isGood ? null : (broken ?? remedyFor(sent, ordered, node, steps.outputOf(node)))
        steps.report({
          step: 'request',
          node,
          request: `${sent.name}: ${sent.asked}`,
          answer: sent.answer || sent.error || null,
          ok: isGood,
          remedy,
        })
        await afterEach?.()
      }
      if (isGood) good.push(request)
    }
    await readOpenChecks()
    const repeatable = good.filter(({ isIdempotent, forget }) => isIdempotent && forget.length === 0)
    await repeating.repeat?.(repeatable.map((request) => () => sender.send(request.name, ANSWER_WITHIN_MS)))
  } finally {
    sender.close()
  }
  return good.length === ordered.length && areChecksGood
}

/** Only a request that can be repeated without harm is sent again. */
async function send(
  sender: NamedSender,
  { name, isIdempotent }: NamedRequest,
  node: string,
  repeating: Repeating,
): Promise<SentRequest> {
  for (const sinceMs = performance.now(); ; await delay(ASK_EVERY_MS)) {
    let sent = await sender.send(name, ANSWER_WITHIN_MS, node)
    // If an earlier request has used up a value, those that keep a new one are sent first.
    for (let keepers = 0; sent.name !== name && sent.outcome === 'ok' && keepers < KEYS_MAX; keepers++)
      sent = await sender.send(name, ANSWER_WITHIN_MS, node)
    const mayPass = sent.outcome !== 'ok' && (meantStatus(sent) || 500) >= 500
    if (!mayPass || !isIdempotent || !repeating.mayRecover(sinceMs)) return sent
  }
}

function remedyFor(sent: SentRequest, all: readonly NamedRequest[], node: string, output: Text): Message {
  const { name, status, error = '', answer } = sent
  const meant = meantStatus(sent)
  if (answer === '' || meant >= 500) return say.serviceFails(node, output)
  if (meant === 401 || meant === 403)
    return all.some((one) => one.name === name && isBare(one))
      ? say.needsCredentials(name)
      : say.refused(name, node, output)
  if (status === 404 || status === 405) return say.wrongPath(name)
  return say.notExpected(name, error)
}

/** These headers can't hold credentials. */
const PLAIN_HEADERS = ['accept', 'accept-language', 'content-type', 'user-agent']

/** Whether a request has no place for credentials: no login, other header, body, query or placeholder. */
export const isBare = ({ http, body }: Pick<NamedRequest, 'http' | 'body'>): boolean =>
  http !== null &&
  body === null &&
  http.basicAuth === null &&
  !/\?|\$\{/.test(http.path) &&
  Object.keys(http.headers).every((name) => PLAIN_HEADERS.includes(name.toLowerCase()))
