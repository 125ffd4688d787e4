/** The checks that a description declares: their keys, problems in them, and their results. */
import { plural } from './grammar'
import { duration } from './numbers'

const count = (n: number): string => n.toLocaleString('en')
const times = (firstMs: number, lastMs: number): string => {
  const [first, last] = [firstMs, lastMs].map((ms) => `${(ms / 1_000).toFixed(2)} s`)
  return first === last ? `at ${first}` : `from ${first} to ${last}`
}

export const declaredChecks = {
  help: {
    checks: 'what has to be true of the data after the load, by name',
    each: 'the request whose effect is checked',
    then: 'what has to hold for each acknowledged request: the name of a request, a request, or a query',
    within: 'how long after the end of the load the system may still work on it',
    by: 'the worker whose work this checks; a fault on it then counts as exercised',
    finally: 'what has to hold after the load: the name of a request, a request, a query or a command',
    atMostOnce: 'a call or a row that no request may cause twice',
    link: 'the link of the call, such as orders->payments',
    call: 'a route such as POST /charges, or the beginning of a statement',
    sql: 'a query for PostgreSQL or MySQL; its placeholders are passed as parameters',
    redis: 'a Redis command that only reads',
    mongodb: 'a query as in MongoDB’s shell, such as db.orders.countDocuments({ state: "open" })',
    in: 'the service that has the data',
    command: 'a command that exits with 0 if the check holds, and with 1 if it is violated',
    is: 'the expected value: a number, a comparison such as ">= 1", a text, or null',
    metric: 'the verdict of a check that the description declares: ok, violated or unknown',
    name: 'the name of a check in the description',
  },

  read: {
    noKind: 'a check needs each with then, each with atMostOnce, or finally',
    notBeside: (key: string, other: string) => `${key} can't be used together with ${other}`,
    empty: (key: string) => `${key} is empty`,
    needsRequests: 'checks need named requests; add the key requests',
    needsServices: (key: string) => `${key} needs a description with services; use a request instead`,
    notOurStore: (store: string) =>
      `Faultline reads only databases that it has started, and ${store} runs elsewhere. Use a request or a command`,
    noSuchRequest: (name: string) => `there is no request named "${name}"`,
    notRead: (name: string) =>
      `${name} may change data, and a check sends its request repeatedly. If it only reads, give it read: true`,
    noSuchLink: (link: string) => `there is no link ${link}`,
    commandForEach: 'a command runs only once, under finally. For each request, use a request or a query',
    callsOfLoad:
      'calls are counted only while the load runs, so within has no effect; lengthen phases.recovery instead',
    oneValue: 'this query returns a single value, so it can’t show a second row. Let it list the rows, or count them',
    notWorker: (name: string) => `${name} is not a worker, which is a service with port: none`,
    notLeft: (value: string, request: string) => `${request} neither sends nor keeps \${${value}}`,
    ofNoRequest: (value: string) => `\${${value}} belongs to a single request; use each and then instead of finally`,
    sameForAll: (request: string) =>
      `this asks the same for every ${request}. Use a value that ${request} sends or keeps, such as \${id}, or use finally`,
  },

  verdicts: { ok: 'ok', violated: 'violated', unknown: 'unknown' },
  reading: 'reading the checks',

  /** what one reading has found */
  found: {
    noRow: 'the query finds nothing',
    otherValue: 'the query returns another value',
    isFalse: 'the query returns false',
    unclear:
      'the query returns a value such as 0, NULL or false, which may or may not count as found. Add is to say what you expect',
    unclearRows:
      'the query returns a computed value that may stand for several rows. Select a column of the table, or only count(*)',
    rows: (rows: number) => plural(rows, 'row'),
    exited: (code: number) => `the command exited with ${code}`,
    otherOutput: 'the command prints something else',
    elsewhere: 'queries and commands run only on a system that Faultline has started',
    nullResult: 'the result is null. Say with `has` what it has to be',
    neverSendable: 'its request needs a value that no request of this plan keeps',
    afterNewLogin: (answer: string) => `${answer}, but only after a new login, which may be that of another user`,
    sharedValues: 'several requests had the same values, so their rows can’t be told apart',
    tooMany: 'there were too many requests to follow what others have deleted',
  },

  result: {
    held: (lateMs: number | null) =>
      lateMs === null ? 'It held after the load.' : `It held ${duration(lateMs)} after the load, but not at first.`,
    notHeld: (waitedMs: number, found: string) => `It did not hold ${duration(waitedMs)} after the load: ${found}.`,
    notRead: (why: string) => `It could not be read: ${why}.`,
    all: (requests: number, each: string, lateMs: number | null) =>
      `${requests === 1 ? `The one acknowledged ${each} request had its` : `All ${count(requests)} acknowledged ${each} requests had their`} effect ${lateMs === null ? 'when read' : duration(lateMs)} after the load.`,
    notTimed: 'The time that each one took was not measured.',
    missing: (missing: number, of: number, each: string, waitedMs: number, found: string) =>
      `${count(missing)} of ${plural(of, `acknowledged ${each} request`)} still lacked ${missing === 1 ? 'its' : 'their'} effect ${duration(waitedMs)} after the load (${found}).`,
    late: (late: number, of: number, each: string, waitedMs: number, found: string) =>
      `${count(late)} of ${plural(of, `acknowledged ${each} request`)} still lacked ${late === 1 ? 'its' : 'their'} effect ${duration(waitedMs)} after the answer (${found}).`,
    lostLater: (lost: number, of: number, each: string, found: string) =>
      `${count(lost)} of ${plural(of, `acknowledged ${each} request`)} had ${lost === 1 ? 'its' : 'their'} effect at first, but no longer at the end (${found}).`,
    readOnce: (requests: number) =>
      `${plural(requests, 'effect was', 'effects were')} not read again at the end, so a later loss would not show.`,
    allWhenRead: (requests: number, each: string) =>
      `No effect was missing for ${plural(requests, `acknowledged ${each} request`)}.`,
    countedTwice: (doubled: number, of: number, each: string, found: string) =>
      `For ${count(doubled)} of ${plural(of, `acknowledged ${each} request`)}, a count that should be 1 was higher (${found}).`,
    mayExpire: (missing: number, of: number, each: string) =>
      `${count(missing)} of ${plural(of, `acknowledged ${each} request`)} could no longer be read, but nothing shows that a fault was the cause: such things may expire or be deleted. If they have to stay, declare this check in the description.`,
    noneAcknowledged: (each: string) => `No ${each} request was acknowledged, so there was nothing to check.`,
    unread: (unread: number, of: number, why: string) =>
      `${count(unread)} of ${plural(of, 'request')} could not be checked: ${why}.`,
    reissued: (requests: number) =>
      `${plural(requests, 'id was', 'ids were')} given again to a later request, which never happened before the fault. The earlier effect may be lost.`,
    excused: (requests: number) =>
      `${plural(requests, 'request is', 'requests are')} left out, because the effect may have been deleted or changed on purpose.`,
    stopped: 'the run ended early',
    noReadings: 'the records have no reading',
    noTime: 'the limits of time or memory for reading were reached',

    doubled: (doubled: number, of: number, each: string) =>
      `${count(doubled)} of ${plural(of, `${each} request`)} had more than one row.`,
    noneDoubled: (of: number, each: string) => `None of ${plural(of, `${each} request`)} had more than one row.`,
    noRows: (each: string) => `The query finds no row for any ${each} request, so it shows nothing. Correct the query.`,
    withoutId: (requests: number) =>
      `${plural(requests, 'request')} with an unknown outcome could not be looked up, because the query needs a value from the answer.`,

    calls: (calls: number, call: string, link: string, requests: number, each: string) =>
      `${call} was accepted ${plural(calls, 'time')} on ${link}, for ${plural(requests, `${each} request`)}.`,
    tooMany: (calls: number) => `At least ${plural(calls, 'call was a repeat', 'calls were repeats')}.`,
    oneTooMany: 'more calls than requests so far',
    moreWithoutFault:
      'There were more calls than requests even without a fault, so something else may make this call too.',
    unanswered: (calls: number) =>
      `${plural(calls, 'more call')} got no answer or an error. If they took effect, there were repeats; a check of the rows can tell.`,
    someMadeNone: 'Some requests made no call, which can hide a repeat of another one; a check of the rows can tell.',
    withoutRequest: (calls: number, firstMs: number) =>
      `${plural(calls, 'call')} came when no open request lacked one, first ${times(firstMs, firstMs)}. That may be a repeat or a late call; a check of the rows can tell.`,
    onlyTotals:
      'The calls could not be matched with open requests, so only the totals were compared. A lost call could hide a repeat.',
    noCalls: (call: string, link: string) => `No ${call} was seen to be accepted on ${link}.`,
    callsElsewhere: 'Calls between services are seen only on a system that Faultline has started.',

    acknowledged: (requests: number, firstMs: number, lastMs: number, place: string) =>
      `${plural(requests, 'was', 'were')} acknowledged ${times(firstMs, lastMs)}, ${place}.`,
    ended: (requests: number, firstMs: number, lastMs: number, place: string) =>
      `${count(requests)} ended ${times(firstMs, lastMs)}, ${place}.`,
    excess: (calls: number, firstMs: number, lastMs: number, place: string) =>
      `${count(calls)} came ${times(firstMs, lastMs)}, ${place}.`,
    before: (fault: string, ms: number) => `in the ${duration(ms)} before ${fault}`,
    during: (fault: string) => `during ${fault}`,
    after: (fault: string, ms: number) => `in the ${duration(ms)} after ${fault}`,
    withoutFault: 'without any fault',
  },

  section: {
    title: 'Checks',
    details: 'Effects of requests',
    columns: {
      check: 'Check',
      verdict: 'Verdict',
      seen: 'What was seen',
      request: 'Request',
      call: 'Call',
      acknowledged: 'Acknowledged',
      time: 'Time',
      fault: 'Nearest fault',
      found: 'Found',
    },
    affected: (hasMore: boolean): string => (hasMore ? 'The first affected requests' : 'Affected requests'),
    when: {
      before: (fault: string) => `before ${fault}`,
      during: (fault: string) => `during ${fault}`,
      after: (fault: string) => `after ${fault}`,
    },
    violations: (check: string, shown: number, all: number) =>
      `Violations of ${check}${shown < all ? ` (${count(shown)} of ${count(all)})` : ''}`,
    implied:
      'A check such as order-stays follows from an id that one request keeps and another one reads. It affects the verdict only if the plan expects it.',
    counted:
      'Calls are counted, not matched with their requests. Calls with the same idempotency key count once, and the times are those at which the surplus grew.',
    inLane: (violations: number) => plural(violations, 'violation'),
    ofRuns: (check: string) => `Check ${check}`,
    change: (check: string, values: string) => `check ${check} ${values}`,
    next: 'Open “Effects of requests” first: something was lost or done twice.',
  },

  trial: {
    onlyInRuns: 'not tried: calls are counted only in a run',
    nothingToRead: 'No request was left to check. A run reads it for its own requests.',
    fails: (check: string) =>
      `The check fails without any fault. Correct checks.${check}, or give it more time with within.`,
    unreadable: 'The check can’t be read, so a run would call it unknown. Correct its request, query or command.',
  },

  file: {
    written: (file: string) => `The readings of the checks are in ${file}. Keep it beside the history.`,
    ofOtherHistory: (file: string) => `${file} belongs to another history, so the checks are unknown.`,
    notReading: 'this is not a reading that faultline load has written',
  },

  plan: {
    onlyForCheck: (metric: string) => `check names a check for the metric check, not for ${metric}`,
    none: 'this system has no checks; declare them under checks in its description',
    unknown: (name: string, known: readonly string[]) => `there is no check named "${name}" (${known.join(', ')})`,
  },
}
