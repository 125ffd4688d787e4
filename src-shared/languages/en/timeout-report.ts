/** What users see of measured timeouts: the result, its pictures and tables, its screen, and what has changed. */
import type { FailureKind, TimeoutFlagKind, WaitKind } from '../../vocabulary/timeouts'
import { listed, plural } from './grammar'
import { duration } from './numbers'

export const timeoutReport = {
  name: 'Timeouts',

  headline: (flags: number, isComplete: boolean) =>
    flags > 0 ? plural(flags, 'flag') : isComplete ? 'No flags' : 'No flags, but gaps',
  measured: (links: number, flagged: number, tookMs: number, longestWaitMs: number) =>
    `Measured ${plural(links, 'link')} in ${duration(tookMs)} (longest wait: ${duration(longestWaitMs)}); ${flagged === 0 ? 'none' : flagged} ${flagged > 1 ? 'are' : 'is'} flagged.`,
  flaggedSoFar: (flags: number, links: number) => `Found ${plural(flags, 'flag')} on ${plural(links, 'link')} so far.`,
  next: {
    budget:
      'To measure the rest, give it more time with `--set timeouts.budget=TIME`, or fewer requests with `--only`.',
    flagged: 'Fix the flags from the top, and measure again.',
    open: 'Fix the causes under Not measured, and measure again.',
    stopped: 'Measure again, and let it finish.',
    unexplained: 'Fix the cause, and measure again.',
    none: 'Commit report.json, and let CI compare with it: `faultline timeouts SYSTEM --against report.json`.',
  },
  reproduceNote:
    'Save the run’s plan as plan.yaml. Unlike `faultline timeouts SYSTEM`, this command judges its expectations.',

  notMeasured: 'not measured',
  noneWithin: (ms: number) => `none within ${duration(ms)}`,
  noWait: { unconfirmed: 'waits for no answer', pushed: 'only receives' },
  atLeast: (attempts: number) => `≥ ${attempts}`,
  times: (timeout: string, attempts: string) => `${timeout} × ${attempts}`,
  triesOnErrors: (timeout: string, attempts: string) => `${timeout}, ${attempts} tries on errors`,
  user: {
    usual: (status: string, ms: number) => `the usual ${status || 'answer'} after ${duration(ms)}`,
    other: (status: string, ms: number) => `a different ${status || 'answer'} after ${duration(ms)}`,
    error: (status: string, ms: number) => `${status || 'an error'} after ${duration(ms)}`,
    none: (ms: number) => `no answer within ${duration(ms)}`,
  },

  map: {
    caption:
      'Each link shows the longest time that its caller waits for an answer. “× 3” means three attempts if no answer comes. The numbered marks are the flags.',
    columns: { link: 'Link', timeout: 'Timeout', attempts: 'Attempts', flags: 'Flags' },
  },

  flags: {
    title: 'Flags',
    kinds: {
      'no-timeout': 'No timeout seen',
      'repeated-write': 'Repeated write',
      'no-reconnect': 'No reconnect seen',
      'deadline-not-passed': 'Deadline not passed on',
      'inner-timeout': 'Inner wait too long',
      'retry-cannot-fit': 'Retries don’t fit',
      'layered-retries': 'Retries in several layers',
      'partial-timeout': 'Partial timeout',
      'no-cap': 'No retry limit seen',
      'no-pause': 'Retries without a pause',
      'idle-race': 'Idle race',
    } satisfies Record<TimeoutFlagKind, string>,
    lead: (name: string) => `${name}:`,
    remedy: (numbers: readonly string[], remedy: string) =>
      `Remedy${numbers.length > 1 ? ` for ${listed(numbers)}` : ''}: ${remedy}`,
  },
  gaps: 'Not measured',

  waterfall: {
    title: 'If a call gets no answer',
    request: (name: string, to: string) => `${name}, sent to ${to}`,
    columns: { timeout: 'Timeout × attempts', user: 'The user gets' },
    outlasts: (caller: string) => `outlasts ${caller}`,
    fallback: (service: string) => `fallback for ${service}`,
    fallbackOnError: (service: string) => `after an error of ${service}`,
    notAwaited: 'not awaited',
    uncounted: 'attempts not counted',
    waitsForWork: 'waits for work',
    canceled: 'canceled by its caller',
    inherited: 'deadline passed on',
    withMargin: 'ends before the outer deadline',
    borrowed: (call: string) => `assumed from ${call}`,
    flags: (numbers: readonly number[]) => `${numbers.length === 1 ? 'flag' : 'flags'} ${numbers.join(', ')}`,
    caption:
      'Each bar is one attempt, up to its timeout, and each gap is a pause. An arrow means that the wait had not ended. A bar is hollow and red after an outer caller has given up. Each request has its own scale.',
    legend: '█ attempt   · pause   ░ after an outer caller has given up   > had not ended',
    more: (requests: number) => `The report has ${plural(requests, 'more request')}.`,
  },

  all: {
    title: 'All calls',
    summary: (calls: number, links: number) => `${plural(calls, 'call')} on ${plural(links, 'link')}`,
    columns: { link: 'Link', call: 'Call', usual: 'Usual time' },
    waits: 'Timeouts',
    attempts: 'Attempts',
    note: 'A dash means that the figure was not measured, or that the protocol has no such failure.',
  },
  waits: {
    connect: 'Connect',
    answer: 'Answer',
    stall: 'Stalled body',
    trickle: 'Trickling body',
    dead: 'Dead connection',
    refused: 'Service down',
  } satisfies Record<WaitKind, string>,
  failures: {
    reset: 'After a reset',
    error: 'After an error',
    throttled: 'After a 429',
    silence: 'After silence',
  } satisfies Record<FailureKind, string>,
  afterCode: (code: string) => `After ${code}`,
  afterThrottling: 'After throttling',

  link: {
    columns: { figure: 'Figure', value: 'Result', seen: 'How it was seen' },
    unreadable: 'The lab can’t read this link. It shows what the connections did, and counts connections as attempts.',
    cannotRead: 'The lab can’t read this link.',
    cannotRefuse: 'The lab can’t refuse a publish in AMQP 1.0.',
    unnamedCall: 'Any call',
    connections: 'Connections',
    usual: (request: string | null) =>
      `The median without a fault, on this computer, ${request === null ? 'in the background' : `for the request ${request}`}.`,
    held: {
      connect: 'A new connection got no reply.',
      answer: 'The call got no answer.',
      stall: 'The answer stopped after its head.',
      trickle: 'The answer arrived byte by byte.',
      dead: 'Nothing passed the connection any more, not even a ping.',
      refused: 'The service refused connections.',
    } satisfies Record<WaitKind, string>,
    seen: {
      closed: 'The caller closed the connection.',
      'ended-stream': 'The caller canceled the call, or closed its connection.',
      answered: 'The caller answered its own caller. The time includes all attempts.',
      'went-on': 'The caller went on, but left the connection open. The time may include a pause.',
      'stopped-connecting': 'The caller closed its socket.',
      exited: 'The caller’s process exited.',
      'still-waiting': 'The caller was still waiting when the lab stopped.',
      canceled: 'The caller stopped only because its own caller had left.',
    },
    failed: {
      reset: 'The lab reset each attempt.',
      error: 'Each attempt got a 503.',
      throttled: 'Each attempt got a 429 with Retry-After.',
      silence: 'No attempt got an answer.',
    } satisfies Record<FailureKind, string>,
    noWait: {
      unconfirmed: 'The caller asks for no confirmation, so it doesn’t learn whether the call has arrived.',
      pushed: 'The broker begins this call, and the consumer acknowledges it.',
    },
    deadline: {
      name: 'Stated deadline',
      none: 'none',
      seen: 'It is read from the call itself.',
      comparison: {
        shorter: (link: string, leftMs: number) =>
          `It is shorter than the ${duration(leftMs)} that were left on ${link}.`,
        margin: (link: string, leftMs: number) =>
          `It looks like the ${duration(leftMs)} that were left on ${link}, less a margin.`,
        same: (link: string, leftMs: number) => `It equals the ${duration(leftMs)} that were left on ${link}.`,
        longer: (link: string, leftMs: number) => `Only ${duration(leftMs)} were left on ${link}.`,
      },
    },
    reconnect: {
      name: 'After a reset',
      result: (isSeen: boolean, watchedMs: number) =>
        isSeen ? 'the caller reconnects' : `no reconnect within ${duration(watchedMs)}`,
      seen: 'The lab reset the connection, and sent requests until the call came again.',
    },
    gotCode: (code: string, hasPushback: boolean) =>
      `Each attempt got ${code}${hasPushback ? ' with a pushback' : ''}.`,
    transientError: 'Each attempt got an error that the protocol calls transient.',
    cutShort: {
      'still-trying': 'The caller was still trying when the lab stopped.',
      'still-waiting': 'The last attempt was still waiting when the lab stopped.',
      canceled: 'The caller stopped when its own caller left.',
    },
    attempts: (attempts: number, isLowerBound: boolean, pauses: string | null) =>
      `${isLowerBound ? 'At least ' : ''}${plural(attempts, 'attempt')}${pauses === null ? '' : `, pausing ${pauses}`}.`,
    uncounted: 'The attempts can’t be told from calls in the background.',
    pauseRange: (leastMs: number, mostMs: number) => `${duration(leastMs)} to ${duration(mostMs)}`,
    retryAfter: (isLongEnough: boolean, ms: number) =>
      `${isLongEnough ? 'No' : 'A'} pause was shorter than the Retry-After of ${duration(ms)}.`,
    pushback: (isLongEnough: boolean, ms: number) =>
      `${isLongEnough ? 'No' : 'A'} pause was shorter than the pushback of ${duration(ms)}.`,
    total: (total: number, links: readonly string[]) => `${total} in all, with the retries on ${listed(links)}.`,
    mayActTwice: 'The write is repeated, and may act twice.',
    opaqueRepeated: 'The protocol doesn’t say whether this call writes. If it does, it may act twice.',
    fallbacks: (calls: readonly string[]) => `Falls back to ${listed(calls)}.`,
    exited: (services: readonly string[]) => `${listed(services)} exited.`,
    breaker: 'Afterwards the call was skipped for a while, as by a circuit breaker.',
    userGets: (outcome: string) => `The user gets ${outcome}.`,
    goesOn: {
      after_user: ['After the user has left', 'The user closed the connection while the call was held.'],
      after_caller: ['After its own caller has left', 'An outer caller gave up while the call was held.'],
      yes: 'keeps waiting',
      no: 'stops waiting',
    },
    traits: {
      is_cached: ['Cache', 'hides the call', 'The caller was restarted before each fault.'],
      is_late: ['Outer call', 'doesn’t wait for it', 'Its retries were awaited for only 2 s.'],
      blocks_others: [
        'Other requests',
        'are blocked, as with one worker or one shared connection',
        'While the call was held, the same request without a fault got no answer.',
      ],
    },
    fallbackOf: ['Fallback for', 'It is only made after that call has failed. The lab failed that one at once.'],
    setting: {
      name: 'Setting',
      proven: (value: string, ms: number) => `After a restart with ${value}, the timeout was ${duration(ms)}.`,
    },
    idle: {
      name: 'Idle connections',
      seen: 'The lab sent no request, and watched the open connections.',
      caller: (ms: number) => `closed by the caller after ${duration(ms)}`,
      server: (ms: number) => `closed by the server after ${duration(ms)}`,
      discarded: (ms: number) => `closed by the server after ${duration(ms)}; the caller stops using them before that`,
      neither: (ms: number) => `not closed within ${duration(ms)}`,
      'not-kept': 'closed after each call',
      'never-idle': 'kept busy by calls in the background',
    },
  },

  screen: {
    hint: 'Measures the timeouts, retries and idle connections of each link',
    longest: 'Longest wait',
    longestHint: 'How long a caller is left waiting. A longer timeout shows as “none within” this time.',
    steps: 'Latest steps',
    note: 'The lab sends one request at a time, and fails or holds its calls. Long waits overlap. The result appears at the end.',
    links: 'Links',
    everyLink: 'all',
  },

  changes: {
    headline: (changes: number) => (changes === 0 ? 'No changes' : plural(changes, 'change')),
    found: (links: readonly string[]) =>
      `Something has changed on ${links.length > 3 ? plural(links.length, 'link') : listed(links)}.`,
    none: 'The timeouts, attempts and flags that both results show are the same.',
    tolerance:
      'Timeouts count as equal within 5 % plus 150 ms, and another 500 ms where a coarse timer can explain that.',
    otherLongest: (waits: readonly string[]) =>
      `The longest waits differ (${listed(waits)}). A timeout that only one result could see doesn’t count as a change.`,
    next: {
      found: 'Check whether each change is intended. If so, keep the newer result for the next comparison.',
      none: 'To check this in CI, use `faultline timeouts SYSTEM --against report.json`.',
    },
    columns: { link: 'Link', call: 'Call', what: 'Figure' },
    before: 'Before',
    now: 'Now',
    timeout: (kind: string) => `Timeout (${kind.toLowerCase()})`,
    attempts: (after: string) => `Attempts ${after.toLowerCase()}`,
    link: 'Link',
    route: 'Route',
    states: { measured: 'measured', absent: 'absent', flagged: 'flagged', unflagged: 'not flagged' },
    option: 'exit with 99 if a timeout differs from this run, or from this report.json or --json output',
    against: (headline: string, earlier: string) => `${headline} since ${earlier}`,
    notCompared: (earlier: string) => `This run shows too little to compare it with ${earlier}.`,
    notFound: (name: string) => `--against: ${name} is neither a file nor a stored run.`,
    unreadable: (name: string, reason: string) => `--against: could not read ${name}: ${reason}`,
    notTimeouts: (name: string) => `--against: ${name} is not a result of \`faultline timeouts SYSTEM\`.`,
    damaged: (name: string, path: string) => `--against: ${name} has no valid value at ${path}.`,
    unusable: (name: string) => `--against: ${name} is invalid, ended early or measured no timeout.`,
    howTo: 'Give it the id, the report.json or the --json output of a complete run of `faultline timeouts SYSTEM`.',
  },
}
