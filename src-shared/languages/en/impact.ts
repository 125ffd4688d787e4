/** The texts of results that only named requests and services have. */
import { listed, plural } from './grammar'
import { duration } from './numbers'

const TIMES = ['twice', 'three times', 'four times', 'five times']

export const impact = {
  title: 'Faults and requests',
  noFault: 'baseline',
  unsent: (requests: string) => `${requests} not sent`,
  notConfirmed: '(no confirmed effect)',
  in: (fault: string, sentence: string) => `During ${fault}: ${sentence}`,
  together: (faults: readonly string[]) => `(with ${listed(faults)})`,
  failedWith: (request: string, error: string) => `${request} failed with “${error}”`,
  badBefore: '(failing before)',
  legend: 'Good answers · median wait · commonest error. ✓ fine, △ slow or partly failing, ✕ mostly late or failing.',
  hung: {
    ok: (names: string[], ms: number) => `Some ${listed(names)} requests hung for ${duration(ms)} and then succeeded.`,
    failed: (names: string[], ms: number, error: string) =>
      `Some ${listed(names)} requests hung for ${duration(ms)} and then failed with “${error}”.`,
    waiting: (names: string[], ms: number) =>
      `Some ${listed(names)} requests hung for ${duration(ms)} and were still waiting when the fault ended.`,
  },
  hungNote: 'These few requests were allowed to wait beyond the read timeout. All figures count them as timeouts.',

  requests: 'Requests by name',
  requestsSummary: (all: number, failing: readonly string[]) =>
    `${plural(all, 'request')}, ${failing.length === 0 ? 'always good' : `with bad answers for ${listed(failing)}`}`,
  wholeRun: 'Whole run',
  byFault: 'During each fault',
  columns: {
    fault: 'Fault',
    request: 'Request',
    requests: 'Requests',
    good: 'Good',
    p50: 'Median wait',
    p99: 'P99 wait',
    max: 'Longest wait',
    errors: 'Errors',
    error: 'Commonest error',
    errorCount: 'Times',
  },
  requestsNote:
    'A request counts for a fault if it was due while the fault was in force, or if the fault hurt it in flight. Waits include failed requests. history.jsonl has the status and the error of each one.',

  links: {
    title: 'Calls between services',
    perRequest: 'Calls for each request of a user',
    fed: (bytes: string) => `feed: ${bytes} in all`,
    calls: (n: string) => `${n} ${n === '1' ? 'call' : 'calls'}`,
    statements: (n: string) => `${n} ${n === '1' ? 'statement' : 'statements'}`,
    connections: (n: string) => `${n} ${n === '1' ? 'connection' : 'connections'}`,
    /** @param names null = all requests */
    per: (names: readonly string[] | null) => `per ${names === null ? 'request' : listed(names, 'or')}`,
    attributed: 'Calls are divided by the requests that caused them in the baseline.',
    notAttributed: (links: readonly string[]) =>
      `The baseline doesn’t show which requests cause the calls on ${listed(links)}, so these are divided by all requests.`,
    notRead: 'Links whose calls the lab can’t read show sent bytes and new connections, divided by all requests.',
    background: (from: string, to: string, routes: readonly string[]) =>
      `${from} also calls ${to} in the background (${routes.join(', ')}); these calls are not counted.`,
    partOf: (fault: string) => `a part of ${fault}`,
    unseen: {
      hanging: (faults: readonly string[]) =>
        `During ${listed(faults)}, any attempt to connect would hang. The lab can’t see such attempts, or a connect timeout.`,
      refused: (faults: readonly string[]) =>
        `During ${listed(faults)}, any attempt to connect would be refused. The lab can’t see such attempts.`,
    },
    /** @param isRetried null = not known */
    gaveUpOnce: (from: string, to: string, time: string, isRetried: boolean | null) =>
      `${from} gave up on ${to} after ${time}${isRetried === null ? '' : isRetried ? ' and called again' : ', without a retry'}`,
    /** @param times for one request of a user */
    gaveUpOften: (from: string, to: string, time: string, times: number, isAtLeast: boolean) =>
      `${from} gave up on ${to} after ${time}, ${isAtLeast ? 'at least ' : ''}${TIMES[times - 2] ?? `${times} times`} for one request`,
    /** Without HTTP, only the last exchange is timed. A timeout may cover several, such as those of a login. */
    gaveUpOnStep: (from: string, to: string, time: string, isRetried: boolean) =>
      `${from} gave up on ${to} after ${time} without an answer${isRetried ? ', and sent the statement again' : ''}; its timeout is longer if it includes earlier steps, such as a login`,
    took: (from: string, to: string, time: string) => `Calls from ${from} to ${to} took up to ${time}`,
    unanswered: (from: string, to: string, time: string) =>
      `Calls from ${from} to ${to} went unanswered for up to ${time}`,
    during: (finding: string, faults: readonly string[]) => `${finding} (during ${listed(faults)}).`,
    details: 'Links between services',
    summary: (n: number) => `calls, timeouts and traffic of ${plural(n, 'link')}`,
    columns: {
      link: 'Link',
      fault: 'Fault',
      requests: 'Users’ requests',
      calls: 'Calls',
      perRequest: 'Calls per request',
      failed: 'Failed',
      background: 'Background calls',
      givenUp: 'Given up',
      timeout: 'Timeout',
      connections: 'New connections',
      sent: 'Bytes sent',
      received: 'Bytes received',
      unseen: 'Unseen attempts',
      errors: 'Error codes',
    },
    unseenAttempts: { hanging: 'hung', refused: 'refused' },
    note: 'Failed: the answer had the status 5xx or 429 or a matching code of gRPC, a database refused a login or could not do its work, or the other side closed the connection. Given up: the caller closed it, or canceled the call. A timeout is named only if the caller gave up after about the same time again and again, while its own clients were still waiting. Where none is named, the caller may have one that the run didn’t reach.',
    charts: { calls: 'Calls', bytes: 'Bytes sent' },
    chartCaption: 'per request',
    seriesPer: (link: string, names: readonly string[]) => `${link} per ${listed(names, 'or')}`,
  },

  /** These replace the texts about the register and about clusters. */
  outcomes: {
    ok: 'the answer was as the description expects it',
    fail: 'the request had no effect, or it was a read without a good answer',
    unknown: 'a write without a good answer, which may have taken effect',
  },
  outcomeTerm:
    'The answer was as expected; it was not, and nothing changed; it was not, and a write may have taken effect.',
  goodputNote:
    'An attempt is one request of the load generator, including its own retries. Retries inside the system are not counted here.',
  reproduceNote:
    'Save the run’s plan as plan.yaml. The seed determines targets, arrivals and times of faults, but not the operating system’s scheduling.',
  timelineSummary: (faults: number, from: string, to: string) =>
    `${plural(faults, 'fault')}, nodes, requests, availability and response times from ${from} to ${to}`,
}
