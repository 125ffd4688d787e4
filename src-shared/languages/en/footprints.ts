/** The findings of a run that goes call by call, and what it could not see. */
import type { Doubt, Fate, FindingKind, MessageLoss } from '../../vocabulary/call-by-call'
import { listed, plural } from './grammar'
import { duration } from './numbers'

const ORDINALS = { one: 'st', two: 'nd', few: 'rd' } as Record<string, string>
const ordinal = (n: number): string =>
  `${n}${ORDINALS[new Intl.PluralRules('en', { type: 'ordinal' }).select(n)] ?? 'th'}`
const times = (n: number): string => (n === 1 ? 'once' : n === 2 ? 'twice' : `${n} times`)
const KEYS = {
  none: ', without an idempotency key',
  same: ', with the same idempotency key',
  other: ', with another idempotency key',
}
const SEEMED = {
  'done-twice': 'to be done twice',
  lost: 'to lose an effect',
  'half-done': 'to be left half done',
  'wrong-answer': 'to get a wrong answer',
}

/** a number before and after an attempt, and where it goes without the fault */
export type Values = { from: number; to: number; usual?: number } | null

function changed(place: string, count: number, expected: number, values: Values): string {
  const often = count === expected ? '' : ` ${times(count)} instead of ${times(expected)}`
  if (values === null) return `${place} has changed${often}`
  const { from, to, usual } = values
  const went = `${place} went from ${from} to ${to}`
  if (usual !== undefined && usual !== to) return `${went} (${usual} without the fault)`
  return often ? `${went} and has changed${often}` : went
}

export type RowChange = 'added' | 'removed' | 'updated'

function rowsChanged(
  kind: RowChange,
  store: string | null,
  table: string,
  count: number,
  expected: number,
  [one, many]: [string, string],
): string {
  const adjective = { added: 'new', removed: 'deleted', updated: 'updated' }[kind]
  const has = store === null ? '' : `${store} has `
  if (count === 0 && kind === 'removed') return `${has}the ${one} in ${table} that should be gone`
  if (count === 0) return `${has}no ${adjective} ${one} in ${table}`
  const rows = plural(count, `${adjective} ${one}`, `${adjective} ${many}`)
  return `${has}${rows} in ${table}${count === expected ? '' : ` instead of ${expected}`}`
}

/** @param happens such as "goes up" */
function matters(effect: string, fate: Fate, request: string, happens: string): string {
  const what = {
    twice: `${effect} ${happens} twice for one ${request}`,
    alone: `${effect} ${happens} although ${request} fails`,
    missing: `${request} doesn’t make its change to ${effect}`,
    kept: `${request} doesn’t delete its entry in ${effect}`,
  }[fate]
  return `Does it matter if ${what}?`
}

export const footprints = {
  /** With its condition, a headline is one sentence. */
  headlines: {
    'done-twice': (request: string, isRisk: boolean) => `${request} ${isRisk ? 'may be' : 'is'} done twice`,
    lost: (request: string, isRisk: boolean) => `${request} succeeds but ${isRisk ? 'may lose' : 'loses'} an effect`,
    'half-done': (request: string, isRisk: boolean) => `${request} ${isRisk ? 'may be' : 'is'} left half done`,
    'wrong-answer': (request: string, isRisk: boolean) => `${request} ${isRisk ? 'may get' : 'gets'} a wrong answer`,
  },
  condition: (clauses: readonly string[]) => `if ${listed(clauses)}.`,
  call: (name: string, nth: number) => (nth === 1 ? name : `the ${ordinal(nth)} ${name}`),
  stepOf: (step: string, write: string) => `the ${step} of ${write}`,
  faults: {
    'lost-call': (call: string, caller: string, callee: string) =>
      `${call} is lost on its way from ${caller} to ${callee}`,
    'lost-answer': (call: string, _caller: string, _callee: string) => `the answer to ${call} is lost`,
    'kill-caller': (call: string, caller: string, _callee: string) => `${caller} is killed just after ${call}`,
    'restart-callee': (_call: string, _caller: string, callee: string) =>
      `${callee} is killed and restarted just after the user has the answer`,
    'refused-publish': (call: string, _caller: string, callee: string) => `${callee} refuses ${call}`,
    'kill-before': (call: string, caller: string, _callee: string) => `${caller} is killed just before ${call}`,
    'lost-delivery': (call: string, consumer: string, broker: string) =>
      `${call} is lost on its way from ${broker} to ${consumer}`,
    'lost-ack': (call: string, _consumer: string, _broker: string) => `the acknowledgement of ${call} is lost`,
    'kill-before-ack': (call: string, consumer: string, _broker: string) =>
      `${consumer} is killed before it acknowledges ${call}`,
    'restart-broker': (_call: string, consumer: string, broker: string) =>
      `${broker} is killed and restarted while the message waits for ${consumer}`,
    twice: (clause: string) => `${clause} twice in a row`,
    repeated: 'the user tries again',
  },
  answers: {
    status: (status: number) => `${status}`,
    ok: 'a good answer',
    fail: 'an error',
    unknown: 'no answer',
  },
  effects: {
    data: (kind: RowChange, store: string | null, table: string, count: number, expected: number, isRedis: boolean) =>
      rowsChanged(kind, store, table, count, expected, isRedis ? ['entry', 'entries'] : ['row', 'rows']),
    documents: (kind: RowChange, store: string | null, collection: string, count: number, expected: number) =>
      rowsChanged(kind, store, collection, count, expected, ['document', 'documents']),
    calls: (callee: string, call: string, count: number, expected: number) =>
      count === 0
        ? `${callee} has accepted no ${call}`
        : `${callee} has accepted ${call}${count === expected ? '' : ` ${times(count)} instead of ${times(expected)}`}`,
    messages: (receiver: string, call: string, count: number, expected: number) =>
      `${receiver} has ${count === 0 ? 'not ' : ''}taken the message${count === 0 || count === expected ? '' : ` ${times(count)} instead of ${times(expected)}`} (${call})`,
    column: (column: string, count: number, expected: number, values: Values) =>
      count === 0 && values === null ? `${column} did not get its new value` : changed(column, count, expected, values),
    shown: (request: string, place: string, count: number, expected: number, values: Values) =>
      count === 0 && values === null
        ? `the answer to ${request} does not show the change${place && ` in ${place}`}`
        : changed(`${place && `${place} in `}the answer to ${request}`, count, expected, values),
    found: (request: string, isChanged: boolean) => `${request} ${isChanged ? 'shows' : 'does not show'} the change`,
    refused: (request: string, isRefused: boolean) => `${request} is ${isRefused ? 'refused' : 'still allowed'}`,
    mentioned: (request: string, field: string, count: number) =>
      `the answer to ${request} ${count === 0 ? 'does not show' : 'shows'} the ${field} that was sent${count > 1 ? ` ${times(count)}` : ''}`,
    more: (count: number) => `likewise for ${plural(count, 'other effect')}`,
  },
  evidence: {
    sentAgain: (caller: string, call: string, afterMs: number, key: 'none' | 'same' | 'other' | null) =>
      `${caller} sent ${call} again after ${duration(afterMs)}${key === null ? '' : KEYS[key]}.`,
    sentAgainWith: (caller: string, call: string, afterMs: number, field: string, isSame: boolean) =>
      `${caller} sent ${call} again after ${duration(afterMs)}, with ${isSame ? 'the same' : 'another'} value in its field “${field}”.`,
    sentAgainWhole: (caller: string, call: string, afterMs: number, isSame: boolean) =>
      `${caller} sent ${call} again after ${duration(afterMs)}, with ${isSame ? 'the same' : 'different'} content.`,
    deliveredAgain: (broker: string, consumer: string, afterMs: number) =>
      `${broker} delivered the message to ${consumer} again after ${duration(afterMs)}.`,
    answered: (callee: string, isSame: boolean) =>
      `${callee} gave ${isSame ? 'the same answer both times' : 'two different answers'}.`,
    got: (answer: string) => `The user got ${answer}.`,
    gotTwo: (answer: string, second: string) => `The user got ${answer}, and then ${second} for the same request.`,
    doubled: (effects: readonly string[]) => `Now ${listed(effects)}.`,
    failedButDone: (answer: string, second: string) =>
      `The user got ${answer} although the work was done, and then ${second} for the same request.`,
    alwaysTwice:
      'Any repeat does that, also without a fault. If that does no harm, or no client ever repeats this request, accept it, or add { byRepeat: true, because: … } to the request’s list intended.',
    stillLacking: (watchedMs: number, effects: readonly string[]) =>
      `After ${duration(watchedMs)}, ${listed(effects)}.`,
    half: (answer: string, present: readonly string[], absent: readonly string[]) =>
      `The user got ${answer}. Now ${listed(present)}${absent.length === 0 ? '' : `, but ${listed(absent)}`}.`,
    afterRepeat: (answer: string, effects: readonly string[]) =>
      `The user tried again and got ${answer}, after which ${listed(effects)}.`,
    unchanged: (answer: string) => `The user tried again and got ${answer}, but the rest was not done.`,
    completed: (answer: string) =>
      `The user tried again and got ${answer}, which completed the work. A user who gives up leaves it half done.`,
    otherResult: (conditions: readonly string[], answer: string, effects: readonly string[]) =>
      `Likewise, if ${listed(conditions)}, the user gets ${answer}, and ${listed(effects)}.`,
    alsoIn: (requests: readonly string[]) => `The same happens to ${listed(requests)}.`,
    blamed: (answer: string, usual: string) =>
      `The user got ${answer}, which blames the request. Without the fault, it gets ${usual}.`,
    wasDone: (effects: readonly string[]) => `Yet the work was done: ${listed(effects)}.`,
    badContent: (error: string) => `The status claims success, but the answer is not a good one: ${error}.`,
    lacking: (answer: string, paths: readonly string[]) =>
      `The user got ${answer}, but the answer has no value in ${listed(paths.map((path) => path || 'its body'))}. Without the fault, each answer had one.`,
  },
  /** Why a message was lost. Each takes the service at the other end of the broker's link, and the broker. */
  messageLosses: {
    'no-confirms': {
      evidence: (publisher: string, broker: string) =>
        `${publisher} publishes without confirms, so it can’t tell whether ${broker} has the message.`,
      remedy: (publisher: string, _broker: string) =>
        `Turn on publisher confirms in ${publisher}, and report success only after the confirm. Or write the message to an outbox, and publish it from there until it is confirmed.`,
    },
    'unheeded-confirm': {
      evidence: (publisher: string, broker: string) =>
        `${broker} did not confirm the message, and ${publisher} went on.`,
      remedy: (publisher: string, _broker: string) =>
        `Let ${publisher} wait for the confirm, and publish again or fail if it gets none, or a negative one. Or write the message to an outbox.`,
    },
    'auto-ack': {
      evidence: (consumer: string, broker: string) =>
        `${consumer} consumes with automatic acknowledgement, so ${broker} forgets a message as soon as it has sent it.`,
      remedy: (consumer: string, _broker: string) =>
        `Turn off automatic acknowledgement in ${consumer}, and acknowledge each message after its work is stored. That work must then be safe to repeat.`,
    },
    'early-ack': {
      evidence: (consumer: string, _broker: string) =>
        `${consumer} acknowledged the message although its work was not done.`,
      remedy: (consumer: string, _broker: string) =>
        `Let ${consumer} acknowledge a message only after its work is stored, and requeue it if that fails. The work must then be safe to repeat.`,
    },
    rejected: {
      evidence: (consumer: string, broker: string) =>
        `${consumer} rejected the message, and ${broker} did not deliver it again. A dead-letter queue may have it.`,
      remedy: (consumer: string, _broker: string) =>
        `Let ${consumer} requeue a message that fails because of a dependency. If a dead-letter queue keeps it, declare that as intended.`,
    },
    'transient-message': {
      evidence: (_service: string, broker: string) =>
        `The message is not persistent, so ${broker} drops it in a restart.`,
      remedy: (_service: string, _broker: string) => 'Publish with delivery mode 2 (persistent).',
    },
    'transient-queue': {
      evidence: (_service: string, broker: string) => `The queue is not durable, so ${broker} drops it in a restart.`,
      remedy: (_service: string, _broker: string) => 'Declare the queue as durable.',
    },
  } satisfies Record<MessageLoss, unknown>,
  questions: {
    opaque: (call: string, fate: Fate, request: string) =>
      `${matters(call, fate, request, 'arrives')} For a method that only reads it doesn’t, and for a payment it does. Faultline doesn’t decode its messages.`,
    counter: (column: string, fate: Fate, request: string) =>
      `${matters(column, fate, request, 'goes up')} For a revision it doesn’t, and for a count that is billed or shown it does.`,
    varies: (column: string, fate: Fate, request: string) =>
      `${matters(column, fate, request, 'changes')} For a random version it doesn’t, and for interest it does.`,
    time: (column: string, fate: Fate, request: string) =>
      `${matters(column, fate, request, 'is set')} For the time of the last change it doesn’t, and for that of a payment it does.`,
    history: (table: string, fate: Fate, request: string) =>
      `${matters(table, fate, request, 'gets its row')} For a history of edits it doesn’t, and for a ledger it does.`,
    calls: (call: string, fate: Fate, request: string) =>
      `${matters(call, fate, request, 'arrives')} For a preview it doesn’t, and for a mail it does. The answers don’t show which it is.`,
    expiring: (keys: string, fate: Fate, request: string) =>
      `${matters(keys, fate, request, 'is written')} These keys expire. For a cache or a rate limit it doesn’t matter, and for a session or a reservation it may.`,
    read: (effect: string, fate: Fate, request: string) =>
      `${matters(effect, fate, request, 'is written')} For a log of visits it doesn’t, and for anything that is billed it does.`,
    content: (place: string, fate: Fate, request: string) =>
      `${matters(place, fate, request, 'changes')} No store shows that, only this reading request.`,
    fallback: (call: string, _fate: Fate, request: string) =>
      `Is it on purpose that the answer to ${request} leaves out a part if ${call} fails?`,
    undone: (call: string, _fate: Fate, request: string) =>
      `Does ${call} make up for what ${request} leaves when it fails?`,
  } satisfies Record<Doubt, unknown>,
  /** Each says why a finding is only a risk. */
  doubts: {
    onlyCalls: (services: readonly string[]) =>
      `Faultline has seen these calls arrive at ${listed(services)}, but not what they did there.`,
    atStart: (service: string, call: string) =>
      `${service} sent ${call} while it was starting, and may do so at each start.`,
    otherCalls: (calls: readonly string[]) =>
      `The fault also led to ${listed(calls)}. If that makes up for it, accept it as intended. In the description, the key undoneBy names such a call.`,
    waiting: (tables: readonly string[]) =>
      `Something is left in ${listed(tables)}. If that is work for later, raise callByCall.settle.`,
  },
  remedies: {
    keyOnCall: (call: string, callee: string) =>
      `Send the same Idempotency-Key with each try of ${call}, and let ${callee} act only once for each key.`,
    keyIgnored: (call: string, callee: string) =>
      `Let ${callee} act only once for each idempotency key of ${call}. Store the key in the same transaction as the work.`,
    keyFromUser:
      'Recognize a repeat by the user’s Idempotency-Key, and answer it with the first result. Store the key in the same transaction as the work, and pass it on to the services that you call.',
    idempotent: (service: string) =>
      `Make the work of ${service} safe to repeat: give it an id before the first try, and store that id under a unique constraint.`,
    idempotentConsumer: (consumers: readonly string[]) =>
      `A message can always arrive twice. Give it an id, and let ${consumers.length > 0 ? listed(consumers) : 'its consumer'} store that id under a unique constraint, together with the work.`,
    keyWithWork: 'Mark a request as done only together with its work, so that a repeat finishes what is missing.',
    acknowledge: (worker: string) =>
      `Keep a job in the queue until ${worker} has finished it, and deliver it again if that takes too long.`,
    outbox: (service: string) =>
      `Let ${service} keep a record of the pending work, such as a row in an outbox, and retry until it is done. Each step must then be safe to repeat. Or let the request fail when this step does. If it may be dropped, declare that as intended.`,
    transaction: (store: string) => `Make the changes in ${store} in one transaction.`,
    resume: 'Undo the first steps when a later one fails, or record the pending work and retry until it is done.',
    durable: (service: string) => `Let ${service} store the change before it confirms it, and not only in its memory.`,
    stale: (request: string) =>
      `If ${request} reads from a cache or another copy, retry its update until it succeeds, or put the version of the data into the key.`,
    unavailable: 'Answer 503 when a dependency fails, so that clients know that they can try again.',
    noSilentFallback:
      'Answer 503 instead of leaving content out. If the fallback is on purpose, declare it as intended.',
  },
  /** Each is a clause of the reason for a verdict. */
  inconclusive: {
    failing: (requests: readonly string[]) => `${listed(requests)} failed without any fault`,
    broken: 'the system did not work again after a fault',
    notLearned: (requests: readonly string[]) => `the run ended before the calls of ${listed(requests)} were known`,
    notTried: (faults: number) => `the run ended with ${plural(faults, 'fault')} left to try`,
    late: (requests: readonly string[]) => `the work of ${listed(requests)} takes longer than callByCall.settle`,
    noCalls: 'no request made a call that Faultline can read',
    nothingHit: 'no fault met its call',
    unclear: (faults: number) => `the result of ${plural(faults, 'fault')} could not be read or did not repeat`,
    nothingVisible: (requests: readonly string[]) => `no effect of ${listed(requests)} can be seen`,
  },
  notSeen: {
    failing: (request: string, error: string) =>
      `${request} failed without a fault (${error}), so its calls were not broken. It has to succeed each time: use \${counter} or \${uuid} for values that must be unique.`,
    unprepared: (request: string, needed: string, error: string) =>
      `${request} could not be sent, because it needs ${needed}, which failed (${error}).`,
    noCalls: (request: string) => `${request} made no call that Faultline can read and that came each time.`,
    nothingShown: (request: string) =>
      `No effect of ${request} can be seen, so only its answers were judged. Add a request that reads what it writes. If it stores nothing, give it read: true.`,
    sameValues: (request: string) =>
      `${request} writes, but no value changes each time, so only its answers were judged. Let it send new values, such as \${counter}.`,
    uncounted: (names: readonly string[]) =>
      `An update that is made twice would not show in ${listed(names)}, because the store doesn’t report each write there.`,
    addedInSteps: (names: readonly string[]) =>
      `If a request updates a document that it has just added to ${listed(names)}, the loss of that update may not show, because the store doesn’t report each write.`,
    gone: (call: string, caller: string, others: number) =>
      `${caller} did not make the call ${call}, so the same fault was tried on ${plural(others, 'other call')} of ${caller}.`,
    unconfirmed: (request: string, kind: FindingKind, faults: readonly string[]) =>
      `Not confirmed: ${request} seemed ${SEEMED[kind]} if ${listed(faults)}. That did not repeat, or a request without faults differed too.`,
    late: (request: string, faults: number) =>
      `The result of ${plural(faults, 'fault')} on ${request} is unknown, because work went on after the time to settle. Raise callByCall.settle.`,
    unknown: (request: string, faults: number) =>
      `The result of ${plural(faults, 'fault')} on ${request} is unknown: data could not be read, or the system was still at work.`,
    viewFailed: (request: string, faults: number, views: readonly string[]) =>
      `After ${plural(faults, 'fault')} on ${request}, ${listed(views)} failed, so what users read was not judged.`,
    repeatRefused: (request: string, faults: number, status: number) =>
      `After ${plural(faults, 'fault')}, ${request} had left nothing that can be seen, but the user’s repeat failed with a status such as ${status}. Something may be left in a lock, in memory or in a file.`,
    unreadLinks: (links: readonly string[]) =>
      `The calls on ${listed(links)} can’t be read, so they were neither broken nor counted.`,
    unreadStores: (stores: readonly string[]) =>
      `Requests write to ${listed(stores)}, whose data was not read. Faultline reads only databases that it has started.`,
    onlyCalls: (services: readonly string[]) =>
      `Of ${listed(services)}, only the arriving calls were seen. Their keys and their answers were compared.`,
    unseen: (store: string, table: string | null, why: string) =>
      `Not all changes in ${table === null ? store : `${table} (${store})`} can be seen: ${why}`,
    ignored: {
      moving: (names: readonly string[]) => `Not judged, because it also happens without a request: ${listed(names)}.`,
      read: (names: readonly string[]) => `Not judged, because a request that only reads causes it: ${listed(names)}.`,
      expiring: (names: readonly string[]) => `Not judged, because the keys expire: ${listed(names)}.`,
      touched: (names: readonly string[]) => `Not judged, because only a time is updated: ${listed(names)}.`,
      opaque: (names: readonly string[]) =>
        `Not judged, because nothing shows that these calls change anything: ${listed(names)}. If they do, add a request that reads what they write.`,
      unasked: (names: readonly string[]) =>
        `Not judged, because other reading requests are sent for the same write: ${listed(names)}.`,
      unsteady: (names: readonly string[]) =>
        `Not judged, because it differs between requests without a fault: ${listed(names)}.`,
    },
    notReconnected: (consumers: readonly string[]) =>
      `After a connection to the broker had ended, ${listed(consumers)} did not get a waiting message within the time to settle, but only after Faultline had restarted ${consumers.length > 1 ? 'them' : 'it'}. Check that each consumer reconnects and subscribes again.`,
    crashed: (nodes: readonly string[]) =>
      `${listed(nodes)} exited during an attempt, although no fault had killed it, and was started again.`,
  },
  metrics: {
    findings: 'confirmed findings of a run that goes call by call, without intended ones',
    lost: 'those in which a request succeeds, but one of its effects is missing',
    halfDone: 'those in which a request fails, and leaves a part of its effects',
    doneTwice: 'those in which an effect happens more often than without a fault',
    wrongAnswers: 'those in which an answer lacks content, or blames the user for a fault of the system',
  },
  plan: {
    title: (headline: string) => `Call by call: ${headline}`,
    hypothesis: (request: string) => `${request} is done once or not at all, and its answer is true.`,
    orSimilar: 'if the call of the first fault is no longer made, tries that fault on all other calls of its caller',
  },
  intended: {
    help: {
      intended: 'findings of call by call that are no bugs, each with its reason',
      finding: 'the kind of finding that is intended; without it, any kind',
      effect: 'the table, column, key pattern or call that may differ, as the finding names it; * stands for any text',
      call: 'only if a fault has hit this call; * stands for any text',
      undoneBy: 'only if the request has also made this call or written to this table, such as a refund',
      byRepeat: 'true: only if the finding needs the user’s repeat, as for a POST that creates something each time',
      bug: 'true: it is a bug, so the result has a finding instead of a question',
      because: 'the reason; the result shows it',
    },
    tooWide:
      'This entry would hide findings of any kind and cause. Add finding, effect, call, undoneBy or byRepeat: true.',
  },
}
