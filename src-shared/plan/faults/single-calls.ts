/** Faults on single calls between services. Each has a hook, from which the tap and its observer follow. */
import { message } from '../../languages/message'
import { GRPC_CODES, statusOfCode } from '../../protocols/grpc'
import { BROKER_ERRORS, DATABASE_ERRORS, statusName } from '../../protocols/protocols'
import { choice, duration, integer, optional } from '../../yaml/field'
import type { Call, DrawnTarget } from '../schedule'
import { serviceOf } from '../topology/services'
import {
  type CallAction,
  type CallHook,
  type HookSetting,
  maySpeak,
  protocolsOf,
  type Selection,
  selectionOf,
  selectors,
} from './call-hook'
import { type Conflict, type FaultCalls, faultsWith, type FaultContext } from './fault'
import { peerProxy } from './proxy-calls'

const { httpError, lostCall, lostAnswer, stalledAnswer, cutAnswer, databaseError, effects } = message.links
const { grpcError, brokerError, redelivery } = message.links
const { share, route, statement, first, nth } = selectors

const LOSSES = {
  silence: { kind: 'silence' },
  reset: { kind: 'reset' },
  '504': { kind: 'error', status: 504 },
  '200': { kind: 'error', status: 200 },
} satisfies Record<string, CallAction>
const SYNONYMS = { timeout: 'silence', hang: 'silence', drop: 'silence', rst: 'reset', close: 'reset' } as const

const GRPC_ERRORS = GRPC_CODES.filter((code) => code !== 'OK')
/** Clients print a code in lower case, or as its number. */
const GRPC_SYNONYMS = Object.fromEntries(
  GRPC_ERRORS.flatMap((code) =>
    [code, code.replaceAll('_', ''), code.replaceAll('_', '-'), GRPC_CODES.indexOf(code)].map((word) => [
      String(word).toLowerCase(),
      code,
    ]),
  ),
)

const isStatus = (loss: keyof typeof LOSSES): boolean => LOSSES[loss].kind === 'error'

/** A caller that is reset or gets a status sees an error, where a silence shows only that no answer comes. */
const causeOfLoss = ({ as = 'silence' }: Record<string, string>) => (as === 'silence' ? null : 'error-answers')

const callFault = faultsWith({
  family: 'network',
  targets: 'nodes or links',
  touches: () => 'links',
  needs: ['services'],
  conflict: conflictOfSelection,
})

export const singleCallFaults = {
  'http-error': callFault({
    statusParameter: 'status',
    help: httpError.help,
    everyday: httpError.everyday,
    caution: httpError.caution,
    cause: 'error-answers',
    needs: ['http-links'],
    alsoCalled: ['http-chaos', 'http-status', 'status-code', 'error-response', '5xx', '503', '500', '429'],
    parameters: {
      status: integer({ help: httpError.status, initial: 503, min: 400, max: 599 }),
      share,
      route,
      first,
      nth,
      retryAfter: optional(duration({ help: httpError.retryAfter, min: 0, max: 86_400_000, usual: 's' })),
    },
    conflict({ retryAfter, ...selection }) {
      if (retryAfter === null || retryAfter % 1_000 === 0) return conflictOfSelection(selection)
      const suggestion = `${Math.ceil(retryAfter / 1_000)}s`
      return { parameter: 'retryAfter', message: httpError.wholeSeconds, suggestion }
    },
    calls: hookCalls,
    hook: {
      before: 'request',
      act: ({ status, retryAfter }) => ({ kind: 'error', status, retryAfterMs: retryAfter }),
      worksIn: ({ hasStatuses }) => hasStatuses,
      evidence: (link, hit, matched, { status }, protocol) =>
        effects.answered(link, hit, matched, statusName(protocol, status)),
      sizeName: effects.errorShare,
    },
  }),

  'grpc-error': callFault({
    help: grpcError.help,
    everyday: grpcError.everyday,
    caution: grpcError.caution,
    cause: 'error-answers',
    needs: ['http-links'],
    alsoCalled: ['grpc-status', 'grpc-abort', 'deadline-exceeded', 'resource-exhausted'],
    parameters: {
      code: choice({ help: grpcError.code, initial: 'UNAVAILABLE', options: GRPC_ERRORS, synonyms: GRPC_SYNONYMS }),
      share,
      route,
      first,
      nth,
    },
    calls: hookCalls,
    hook: {
      before: 'request',
      act: ({ code }) => ({ kind: 'error', status: statusOfCode(code), code }),
      worksIn: ({ namesStatuses }) => namesStatuses,
      evidence: (link, hit, matched, { code }) => effects.answered(link, hit, matched, code),
      sizeName: effects.errorShare,
    },
  }),

  'lost-call': callFault({
    help: lostCall.help,
    everyday: lostCall.everyday,
    caution: lostCall.caution,
    cause: 'no-answer',
    causeWith: causeOfLoss,
    alsoCalled: ['lost-request', 'drop-request', 'request-timeout', 'abort-request'],
    parameters: {
      as: choice({ help: lostCall.as, initial: 'silence', options: ['silence', 'reset'], synonyms: SYNONYMS }),
      ...selectors,
    },
    calls: hookCalls,
    hook: {
      before: 'request',
      act: ({ as }) => LOSSES[as],
      evidence: (link, hit, matched) => lostCall.evidence(link, hit, matched),
      sizeName: lostCall.sizeName,
    },
  }),

  'lost-answer': callFault({
    statusParameter: 'as',
    help: lostAnswer.help,
    everyday: lostAnswer.everyday,
    caution: lostAnswer.caution,
    cause: 'no-answer',
    causeWith: causeOfLoss,
    alsoCalled: ['lost-response', 'lost-reply', 'drop-response', 'response-timeout', 'abort-response', 'lost-ack'],
    parameters: {
      as: choice({
        help: lostAnswer.as,
        initial: 'silence',
        options: ['silence', 'reset', '504', '200'],
        synonyms: SYNONYMS,
      }),
      ...selectors,
    },
    conflict: (values) =>
      isStatus(values.as) && values.statement !== null
        ? { parameter: 'as', message: lostAnswer.onlyHttp(values.as), suggestion: 'reset' }
        : conflictOfSelection(values),
    calls: hookCalls,
    hook: {
      before: 'answer',
      act: ({ as }) => LOSSES[as],
      worksIn: ({ hasStatuses }, { as }) => hasStatuses || !isStatus(as),
      evidence: (link, hit, matched) => lostAnswer.evidence(link, hit, matched),
      sizeName: lostAnswer.sizeName,
    },
  }),

  'stalled-answer': callFault({
    help: stalledAnswer.help,
    everyday: stalledAnswer.everyday,
    caution: stalledAnswer.caution,
    cause: 'no-answer',
    alsoCalled: ['stalled-response', 'stalled-body', 'hanging-body', 'read-timeout'],
    parameters: selectors,
    calls: hookCalls,
    hook: {
      before: 'body',
      act: () => ({ kind: 'silence' }),
      evidence: (link, hit, matched) => stalledAnswer.evidence(link, hit, matched),
      sizeName: stalledAnswer.sizeName,
    },
  }),

  'cut-answer': callFault({
    help: cutAnswer.help,
    everyday: cutAnswer.everyday,
    caution: cutAnswer.caution,
    cause: 'error-answers',
    alsoCalled: ['cut-response', 'truncated-response', 'partial-response', 'incomplete-read', 'unexpected-eof'],
    parameters: selectors,
    calls: hookCalls,
    hook: {
      before: 'body',
      act: () => ({ kind: 'close' }),
      evidence: (link, hit, matched) => cutAnswer.evidence(link, hit, matched),
      sizeName: cutAnswer.sizeName,
    },
  }),

  'database-error': callFault({
    help: databaseError.help,
    everyday: databaseError.everyday,
    caution: databaseError.caution,
    cause: 'error-answers',
    alsoCalled: ['sql-error', 'db-error', 'query-error', 'deadlock', 'serialization-failure', 'too-many-connections'],
    parameters: {
      error: choice({
        help: databaseError.error,
        initial: 'deadlock',
        options: DATABASE_ERRORS,
        synonyms: { readonly: 'read-only', 'statement-timeout': 'timeout', 'too-many-clients': 'too-many-connections' },
      }),
      share,
      statement,
      first,
      nth,
    },
    conflict: (values) =>
      values.error === 'too-many-connections' && values.statement !== null
        ? { parameter: 'statement', message: databaseError.refusesLogins, suggestion: null }
        : conflictOfSelection(values),
    calls: hookCalls,
    hook: {
      before: 'request',
      act: ({ error }) => ({ kind: 'error', database: error }),
      worksIn: ({ errors }, { error }) => errors.includes(error),
      evidence: (link, hit, matched, { error }) => databaseError.evidence(link, hit, matched, error),
      sizeName: effects.errorShare,
    },
  }),

  'broker-error': callFault({
    help: brokerError.help,
    everyday: brokerError.everyday,
    caution: brokerError.caution,
    cause: 'error-answers',
    causeWith: ({ error }) => (error === 'blocked' ? 'no-answer' : null),
    alsoCalled: ['amqp-error', 'rabbitmq-error', 'nack', 'memory-alarm', 'connection-blocked', 'queue-full'],
    parameters: {
      error: choice({
        help: brokerError.error,
        initial: 'nack',
        options: BROKER_ERRORS,
        synonyms: { refuse: 'nack', reject: 'nack', block: 'blocked', 'memory-alarm': 'blocked', close: 'shutdown' },
      }),
      share,
      statement,
      first,
      nth,
    },
    calls: hookCalls,
    hook: {
      before: 'request',
      act: ({ error }) => ({ kind: 'error', broker: error }),
      worksIn: ({ brokerErrors }, { error }) => brokerErrors.includes(error),
      evidence: (link, hit, matched, { error }) => brokerError.evidence(link, hit, matched, error),
      sizeName: brokerError.sizeName,
    },
  }),

  redelivery: callFault({
    help: redelivery.help,
    everyday: redelivery.everyday,
    caution: redelivery.caution,
    alsoCalled: ['redeliver', 'requeue', 'duplicate-delivery', 'at-least-once'],
    parameters: { share, statement, first, nth },
    calls: hookCalls,
    hook: {
      before: 'answer',
      // A message comes only once more, or a fault on every delivery would never let it go.
      act: (_values, { isFirstAck }) => (isFirstAck ? { kind: 'redelivery' } : null),
      worksIn: ({ pushes }) => pushes,
      evidence: (link, hit, matched) => redelivery.evidence(link, hit, matched),
      sizeName: redelivery.sizeName,
    },
  }),
}

/** A fault chooses its calls by one kind of name, and by one of `share`, `first` and `nth`. */
function conflictOfSelection(values: Partial<Selection>): Conflict | null {
  const { route, statement, share, first, nth } = selectionOf(values)
  const given = (all: Record<string, unknown>): string[] => Object.keys(all).filter((key) => all[key] !== null)
  for (const [one, other] of [given({ route, statement }), given({ share: share < 1 ? share : null, first, nth })])
    if (other) return { parameter: other, message: message.links.calls.oneOf(one!, other), suggestion: null }
  return null
}

/** A service as the target is the one that is called. Its own calls to others are not affected. */
export const linksToCalled = ({ nodes, links }: DrawnTarget): DrawnTarget['links'] =>
  links.filter(({ to }) => nodes.length === 0 || nodes.includes(to))

/** Returns the calls that set a fault's hook on each link of its target that it can act on, and those that clear it. */
function hookCalls({ id, fault, values, seed, drawn, services }: FaultContext): FaultCalls {
  const hook: CallHook = singleCallFaults[fault as keyof typeof singleCallFaults].hook as never
  const protocols = protocolsOf(hook, values)
  const canHit = ({ to }: { to: string }): boolean => {
    const called = serviceOf({ services }, to)
    return !called || maySpeak(called.speaks, protocols)
  }
  const proxies = linksToCalled(drawn).filter(canHit).map(peerProxy)
  const set = (path: string, hook: HookSetting | null): Call => ({ method: 'TAP', path, body: { id, hook } })
  return {
    calls: proxies.map((proxy) => set(proxy, { fault, values, seed })),
    undo: proxies.toReversed().map((proxy) => set(proxy, null)),
  }
}
