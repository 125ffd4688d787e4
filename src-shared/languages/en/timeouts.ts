/** Measuring timeouts: the section of a plan, the verb, what the engine says meanwhile, and what the result marks. */
import type { BadAnswerKind, FailureKind, TimeoutFlagKind } from '../../vocabulary/timeouts'
import { listed, plural } from './grammar'
import { duration } from './numbers'

const after: Record<FailureKind | BadAnswerKind | 'refused', string> = {
  reset: 'if the connection is reset',
  error: 'if it gets an error',
  throttled: 'if it is throttled',
  silence: 'if no answer comes',
  cut: 'if its answer is cut short',
  garbled: 'if its answer is garbled',
  refused: 'if the connection is refused',
}

export const timeouts = {
  title: (system: string) => `Timeouts of ${system}`,
  help: {
    section: 'sends one request at a time and measures the timeouts and retries of its calls, in place of a load',
    requests: 'the requests whose calls are measured',
    links: 'only these links are measured, such as `web->payments`',
    ask: '`failures` leaves out the slow measurements, and adds bad answers and what each request needs, as in a check-up',
    longest: 'how long a caller is left waiting, and a connection idle',
    budget: 'no measurement begins after this time; by default 10 minutes, or 8 times `longest`',
    metric: 'the number of flags on timeouts and retries',
  },
  plan: {
    notBoth: 'a plan has either callByCall or timeouts; remove one of the two',
  },
  verb: {
    summary: 'measure the timeouts, retries and idle connections of each link',
    notes:
      'It really sends each request many times. Exit codes: 0 whatever it has flagged; 98 if it measured nothing or ended early; 99 if --against finds a change. See `faultline handbook timeouts`.',
    longest: 'how long a caller is left waiting, e.g. 130s (default: 35s)',
    set: 'change a setting of the system, or a plan value, e.g. web.PAY_TIMEOUT_MS=300 or timeouts.budget=20m',
    out: 'write report.json and an HTML report to DIR',
  },
  run: {
    failing: (call: string, kind: keyof typeof after) => `${call}, ${after[kind]}`,
    closingIdle: (link: string) => `closing the idle connections of ${link}`,
    failingLink: (link: string, kind: FailureKind) => `every call on ${link}, ${after[kind]}`,
    waiting: (calls: number, longestMs: number) => `holding ${plural(calls, 'call')} for up to ${duration(longestMs)}`,
    holding: (calls: number, longestMs: number) =>
      `holding ${plural(calls, 'call')} and leaving connections idle, for up to ${duration(longestMs)}`,
    reusing: (afterMs: number) =>
      `calling again just before a server closes an idle connection, after ${duration(afterMs)}`,
    leaving: 'letting users leave while their calls wait',
    stalling: (longestMs: number) => `stalling answers and new connections, for up to ${duration(longestMs)}`,
    refusing: (longestMs: number) => `refusing connections, for up to ${duration(longestMs)}`,
    proving: (names: readonly string[]) => `restarting with other values of ${listed(names)}`,
    restarting: (nodes: readonly string[]) => `restarting ${listed(nodes)}, which didn't recover from a fault`,
    broken: (request: string) =>
      `${request} keeps failing after a fault, even after a restart, so nothing more was measured with it.`,
    notProven: (why: string) => `The system didn't work with other values, so no setting was confirmed: ${why}`,
    budgetUsed: 'The budget is used up. To measure the rest, raise timeouts.budget.',
  },
  callTo: (call: string | null, service: string) => (call === null ? service : `${call} on ${service}`),
  unreadCallTo: (service: string) => `its call to ${service}`,
  callOn: (call: string | null, link: string) => (call === null ? link : `${call} on ${link}`),
  flags: {
    noTimeout: (caller: string, call: string, watchedMs: number) =>
      `${caller} was still waiting for ${call} after ${duration(watchedMs)}.`,
    repeatedWrite: (caller: string, call: string, attempts: number, kind: FailureKind) =>
      `${caller} sends ${call} ${attempts} times ${after[kind]}. If an attempt has arrived, the write may be applied twice.`,
    noReconnect: (caller: string, service: string, watchedMs: number) =>
      `After its connection to ${service} was reset, ${caller} didn't resume its work within ${duration(watchedMs)}. It did after a restart.`,
    deadlineNotPassed: (caller: string, call: string, ms: number | null, outer: string, leftMs: number) =>
      `${caller} sends ${call} ${ms === null ? 'without a deadline' : `with a deadline of ${duration(ms)}`}, although ${outer} will wait only ${duration(leftMs)} longer.`,
    innerTimeout: (caller: string, call: string, timeoutMs: number, outer: string, outerMs: number, goesOn: boolean) =>
      `${caller} waits ${duration(timeoutMs)} for ${call}, but ${outer} gives up after ${duration(outerMs)}.${goesOn ? ` ${caller} goes on waiting after that.` : ''}`,
    retryCannotFit: (caller: string, call: string, attempts: number, wholeMs: number, outer: string, outerMs: number) =>
      `${caller} needs ${duration(wholeMs)} for ${attempts} attempts at ${call}, but ${outer} gives up after ${duration(outerMs)}.`,
    layeredRetries: (callers: readonly string[], call: string, total: number, kind: FailureKind) =>
      `${listed(callers)} each retry, so one request sends ${call} ${total} times ${after[kind]}.`,
    noBodyTimeout: (caller: string, call: string, timeoutMs: number, watchedMs: number) =>
      `${caller} waits ${duration(timeoutMs)} for ${call} to begin answering, but was still waiting for the rest of the answer after ${duration(watchedMs)}.`,
    noConnectTimeout: (caller: string, service: string, timeoutMs: number, watchedMs: number) =>
      `${caller} waits ${duration(timeoutMs)} for an answer from ${service}, but was still trying to connect after ${duration(watchedMs)}.`,
    noCap: (caller: string, call: string, attempts: number, kind: FailureKind) =>
      `${caller} keeps repeating ${call} ${after[kind]}. It had not stopped after ${attempts} attempts.`,
    noPause: (caller: string, call: string, kind: FailureKind) =>
      `${caller} repeats ${call} several times without a pause ${after[kind]}.`,
    idleRace: (caller: string, service: string, afterMs: number) =>
      `${service} closes an idle connection after ${duration(afterMs)}, while ${caller} still keeps it. A call that is sent on it at that moment is lost.`,
    also: (calls: readonly string[]) => `This also applies to ${listed(calls)}.`,
  },
  remedies: {
    'no-timeout': 'Set a timeout for this call. If it has a longer one, `--longest` lets the lab wait for it.',
    'repeated-write':
      'Send the same idempotency key with each attempt, or repeat only calls that are safe. `faultline calls system.yaml` shows whether that happens.',
    'no-reconnect':
      'When the connection closes, connect again, and open the channels and consumers anew. Or exit, so that the service is restarted.',
    'deadline-not-passed':
      'Give the inner call what is left of the outer deadline: the context of the incoming call in Go, `parent` in Node, `context.time_remaining()` in Python.',
    'inner-timeout':
      'Make the inner timeout shorter than the outer one, so that its caller can still handle the failure.',
    'retry-cannot-fit': 'Shorten the timeout or make fewer attempts, so that all of them fit into the outer wait.',
    'layered-retries': 'Retry in one layer only, usually the one next to the call that fails.',
    'partial-timeout': 'Add a limit for the whole call, or set the missing timeout.',
    'no-cap': 'Limit the number of attempts, or their total time.',
    'no-pause': 'Pause between attempts, longer each time and with jitter.',
    'idle-race': "Make the server's keep-alive time longer than the time for which its caller keeps idle connections.",
  } satisfies Record<TimeoutFlagKind, string>,
  notMeasured: {
    inShort: (links: readonly string[]) =>
      links.length > 0
        ? `Some timeouts of ${listed(links)} were not measured.`
        : 'The calls of some requests were not measured.',
    endedEarly: 'The measurement ended early, so some waits and settings are missing.',
    overBudget: (ms: number) => `The budget of ${duration(ms)} was used up, so some waits and settings are missing.`,
    nothing: 'No timeout was measured.',
    noLinks: 'No service calls another one, so there is no timeout to measure.',
    unsentRequest: (request: string) =>
      `${request} was not sent, because a request that it needs failed or the run ended.`,
    failedRequest: (request: string, error: string) =>
      `${request} fails without a fault (${error}), so its calls were not measured.`,
    unusedLink: (link: string) => `No request made a call on ${link}. Add one that does.`,
    rareLink: (link: string) =>
      `${link} was not measured, because the same request uses it only now and then, as behind a load balancer.`,
    cached: (call: string) => `${call} was made only once, and not again after a restart. A cache may hide it.`,
    missed: (call: string) => `${call} was not made when the lab tried to break it.`,
    unclear: (call: string) => `The connection didn't show the timeout of ${call}.`,
    canceled: (call: string) => `${call} ended with the call that waits for it, so no timeout of its own was seen.`,
    skipped: (call: string) => `The timeout of ${call} was not measured.`,
    endedBefore: (call: string) => `The measurement ended before it got to ${call}.`,
    noIdle: (link: string) => `No connection on ${link} was seen idle, so the result doesn't say who closes them.`,
    uncounted: (link: string) => `Some attempts on ${link} could not be counted. Other calls may have the same name.`,
    exitsWhenClosed: (link: string, caller: string) =>
      `${caller} exits when an idle connection on ${link} is closed, so its wait for a new one was not measured.`,
    surplus: (link: string, routes: number) =>
      `${link} has ${plural(routes, 'more route')}. To measure them, choose their requests with \`--only\`.`,
  },
}
