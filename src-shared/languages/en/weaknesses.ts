/** The weaknesses that a check-up names: their titles, what was seen, the usual remedies, and what was not examined. */
import type { FindingKind, WeaknessKind } from '../../vocabulary/checkup'
import { listed, plural } from './grammar'
import { duration, roughShare } from './numbers'

type Ending = 'late' | 'unanswered' | 'error'

const NAMES_MAX = 4
/** "a, b, c and 9 others" */
const few = (names: string[]): string =>
  listed(
    names.length > NAMES_MAX ? [...names.slice(0, NAMES_MAX - 1), `${names.length - NAMES_MAX + 1} others`] : names,
  )

/** The name of an experiment inside a sentence. The name of a service keeps its case. */
const inside = (experiment: string): string =>
  experiment.replace(/^(The|A|All|Only|No|Rolling) /, (word) => word.toLowerCase())

const symptoms: Record<FindingKind, string> = {
  'lost-writes': 'Acknowledged writes are lost',
  'done-twice': 'Work is done twice',
  'half-done': 'Work is left half done',
  'stale-reads': 'Reads are stale',
  'no-recovery': 'The system doesn’t recover',
  'wrong-answers': 'Answers are wrong',
  outage: 'Requests stop',
  degraded: 'Service is degraded',
}

export const weaknesses = {
  title: {
    ofSymptom: (finding: FindingKind, experiment: string) => `${symptoms[finding]} (${inside(experiment)})`,
    missingEffects: (check: string, experiment: string) =>
      `Acknowledged requests fail the check ${check} (${inside(experiment)})`,
    died: (service: string, broken: string | null) =>
      `${service} dies ${broken ? `when ${broken} fails` : 'under load'}`,
    noRestart: (service: string) => `${service} doesn’t start again after it was stopped`,
    forgets: (service: string, isLoss: boolean) =>
      `${isLoss ? 'Acknowledged writes can’t be read' : 'Requests are refused'} after ${service} has restarted`,
    deadConnections: (caller: string, called: string) => `${caller} keeps dead connections to ${called}`,
    neverCallsAgain: (caller: string, called: string) => `${caller} doesn’t call ${called} again after a failure`,
    blocked: (caller: string, called: string) => `Requests get stuck in ${caller} after calls to ${called} have failed`,
    lastingOverload: 'Overload outlasts its cause',
    lastingRetries: (service: string) => `Retries keep ${service} overloaded after the cause has gone`,
    stampede: (cache: string, store: string) => `A restart of ${cache} causes a stampede on ${store}`,
    noStart: (service: string, called: string) => `${service} doesn’t start without ${called}`,
    neverConnects: (service: string, called: string) =>
      `${service} doesn’t connect to ${called} if it has started without it`,
    lostFeed: (caller: string, called: string) => `${caller} no longer gets the feed of ${called} after a fault`,
    stuckWorker: (service: string, experiment: string) =>
      `${service} stops working on its jobs (${inside(experiment)})`,
    lostJobs: (service: string) => `Jobs are lost when ${service} stops`,
    ignoresStop: (service: string) => `${service} doesn’t exit when it is told to stop`,
    noDrain: (service: string) => `${service} fails accepted requests while it shuts down`,
    readyTooEarly: (service: string) => `${service} counts as ready before it can serve`,
    dropsInDeployment: (service: string) => `Requests fail while ${service} is deployed`,
    abortedTransaction: (caller: string, called: string) =>
      `${caller} reuses connections to ${called} whose transaction has failed`,
    reconnectStorm: (caller: string, called: string) => `${caller} floods ${called} with new connections`,
    retryAfterIgnored: (caller: string, called: string) => `${caller} ignores the Retry-After of ${called}`,
    headOnlyTimeout: (caller: string, called: string) =>
      `The timeout of ${caller} for ${called} doesn’t cover the body of an answer`,
    unprotectedFallback: (caller: string, called: string) => `${caller} waits too long for its fallback ${called}`,
    innerTimeout: (caller: string, called: string) => `${caller} waits longer for ${called} than its own callers wait`,
    retryStorm: (caller: string, called: string) => `Retries multiply the calls from ${caller} to ${called}`,
    spreads: (service: string, names: string[]) => `A failure of ${service} spreads to ${few(names)}`,
    holdsPool: (caller: string, called: string, names: string[]) =>
      `Calls from ${caller} that wait for ${called} crowd out ${few(names)}`,
    longTimeout: (caller: string, called: string, ms: number) =>
      `${caller} waits ${duration(ms)} for ${called}, which is too long for users`,
    longRetries: (caller: string, called: string) => `${caller} retries ${called} for longer than users wait`,
    waitsFor: (service: string, isHang: boolean) => `Requests ${isHang ? 'hang' : 'are late'} when ${service} fails`,
    fallbackGap: (names: string[], service: string) =>
      `${few(names)} can do without ${service}, but not in every fault`,
    hardDependency: (names: string[], service: string) => `${few(names)} can’t do without ${service}`,
    newDependency: (request: string, service: string) => `${request} has a new hard dependency on ${service}`,
    badReplica: (service: string, state: 'down' | 'frozen' | 'slow') =>
      `Requests suffer for as long as one replica of ${service} is ${state}`,
    slowFailover: (service: string | null) => `The failover${service ? ` of ${service}` : ''} takes too long`,
    noFailover: (experiment: string) => `No other node takes over (${inside(experiment)})`,
    singlePoint: (service: string) => `${service} is a single point of failure`,
  },

  seen: {
    situation: (experiment: string) => `Experiment: ${inside(experiment)}.`,
    sentence: (clause: string) => `${clause}.`,
    /** @param least and `most`: the shares of bad requests */
    during: (names: string[], least: number, most: number, ending: Ending, error: string) => {
      const [from, to] = [roughShare(least), roughShare(most)]
      const part = least === 1 ? 'All' : `${from === to ? from : `${from} to ${to}`} of the`
      const how = { late: 'were too slow', unanswered: 'got no answer in time', error: `failed: “${error}”` }
      return `${part} ${few(names)} requests ${how[ending]}.`
    },
    /** @param isOver service was back after that time */
    after: (names: string[], isAll: boolean, ms: number, isOver: boolean, ending: Ending, error: string) => {
      const how = { late: 'answered too late', unanswered: 'hung without an answer', error: 'failed' }[ending]
      const when = isOver ? `${how} for another ${duration(ms)}` : `still ${how} ${duration(ms)} after the fault`
      return `${isAll ? few(names) : `Some ${few(names)} requests`} ${when}${ending === 'error' ? `: “${error}”` : ''}.`
    },
    logged: (service: string, line: string) => `${service} logged: “${line}”.`,
    exited: (node: string, ms: number, code: number | null, signal: string | null) =>
      `After ${duration(ms)}, ${node} ${signal ? `was ended by ${signal}, not by Faultline` : `exited by itself${code === null ? '' : ` with code ${code}`}`}.`,
    closedPort: (node: string, ms: number) =>
      `After ${duration(ms)}, ${node} closed its port, although its process or container kept running.`,
    outOfMemory: (node: string, ms: number) => `After ${duration(ms)}, ${node} ran out of memory and was killed.`,
    backBut: (service: string | null, ms: number, clause: string) =>
      `${service ? `${service} was back` : 'The fault was over'} after ${duration(ms)}, but ${clause}.`,
    /** From here to `stillBusy`, these are clauses for `backBut`. */
    neverCalled: (caller: string, called: string, ms: number | null) =>
      ms === null
        ? `${caller} never called ${called} again`
        : `${caller} called ${called} again only ${duration(ms)} later`,
    noCallArrived: (caller: string, called: string) => `no call of ${caller} reached ${called}`,
    keptSending: (caller: string, called: string) =>
      `${caller} kept sending to ${called} on connections that gave no answer, and opened no new one`,
    keptWaiting: (caller: string, called: string, calls: number) =>
      `${caller} went on waiting for ${plural(calls, 'earlier call')} to ${called}, and made no new one`,
    keptOpen: (caller: string, called: string) => `${caller} closed none of its dead connections to ${called}`,
    keptChannel: (caller: string, called: string) =>
      `${caller} kept its dead connection to ${called}, and opened no new one`,
    stillAborted: (link: string, count: number, code: string) =>
      `${plural(count, 'statement')} on ${link} still got the error ${code}, which means that their transaction had failed`,
    stillBusy: (link: string, factor: number) =>
      `${link} still carried ${factor} times as many calls as usual, and most of them failed or were given up`,
    onlyCallers: (names: string[], service: string) =>
      `Without a fault, only ${few(names)} requests were seen to call ${service}.`,
    undeclared: (request: string, service: string) => `The description doesn’t say that ${request} needs ${service}.`,
    elected: (ms: number) => `A new leader was elected after ${duration(ms)}.`,
    notElected: (ms: number) => `No new leader was seen in the ${duration(ms)} of the fault.`,
  },

  advice: {
    'no-start': 'Start without the dependency, connect in the background, and retry with a backoff.',
    'never-connects': 'Retry a connection that has failed at the start, instead of going on without it.',
    'lost-feed':
      'Subscribe again when the connection closes, and when nothing has arrived for longer than a heartbeat.',
    'stuck-worker':
      'Reconnect and subscribe again after an error, and give blocking reads a timeout or a heartbeat. Let the loop survive a job that fails.',
    'lost-jobs': 'Acknowledge a job only when it is done, and let the broker deliver it again after a timeout.',
    'ignores-stop':
      'Handle SIGTERM: close the listener and idle connections, finish the work in flight, and exit within a deadline.',
    'no-drain': 'On SIGTERM, stop accepting requests, and finish those in flight. Close pools and exit only then.',
    'ready-too-early': 'Report ready only when connections are open and caches are loaded.',
    'drops-in-deployment':
      'Fail the readiness check first, and go on serving until the balancer has noticed. Let it retry a failed connection on another replica.',
    'aborted-transaction': 'Roll back after each error, or close the connection, before it returns to the pool.',
    stampede: 'Let concurrent misses of one key share one query, and limit the queries that refill the cache.',
    'reconnect-storm': 'Pause between attempts to connect, with a growing backoff and jitter, and limit their number.',
    'retry-after-ignored': 'Wait for as long as Retry-After or gRPC’s retry pushback says, or pass the error on.',
    'head-only-timeout': 'Use a deadline that lasts until the body has been read, not only until the headers arrive.',
    'unprotected-fallback': 'Give the fallback a timeout and a limit of its own, as for the call that it replaces.',
    'inner-timeout':
      'Make each timeout, with all its retries, shorter than that of the caller. Or pass the deadline on, and cancel calls with their request.',
    died: 'Handle the errors of the client library, also those of idle connections, and reconnect instead of exiting.',
    'no-restart':
      'Make the start cope with what a crash leaves behind, such as lock files and files that are half written.',
    forgets:
      'Keep sessions and records in a store that survives a crash. If they are still there, look for an error that was cached as “not found”.',
    'dead-connections':
      'Give each call a timeout, and close the connection when it expires. Turn on keepalive probes, and check idle connections before using them.',
    'never-calls-again':
      'Look for a pool whose slots are not released after a failed call, a circuit breaker that never tries again, or a client that doesn’t reconnect.',
    blocked:
      'Release each slot of a pool, semaphore or lock also when its call fails. Limit how long a request waits for a slot.',
    'lasting-overload':
      'Limit retries with a budget and a backoff. Bound the queues, and drop work for which nobody waits any more.',
    'retry-storm':
      'Retry in one layer only, at most two or three times, with a backoff and jitter. Add a retry budget or a circuit breaker.',
    spreads:
      'Keep dependencies out of the health checks that take a whole service out of use, and give each dependency a circuit breaker of its own.',
    'crowds-out':
      'Limit the concurrent calls to each dependency (a bulkhead). Don’t hold a shared worker, connection or lock during a call.',
    'long-wait':
      'Give the call one deadline that covers connecting, the whole answer and all retries, and that is shorter than users wait.',
    'fallback-gap':
      'Use the fallback for every kind of failure: refused connections, timeouts, error statuses and broken answers.',
    'hard-dependency':
      'If the requests can’t work without the service, declare that need in the description. Otherwise, give them a fallback.',
    'new-dependency': 'Give the request a fallback. If the dependency is intended, declare it in the description.',
    'bad-replica-used':
      'Take a replica out of use when its calls or health checks fail, and retry a failed connection on another one.',
    'slow-failover':
      'Shorten the time until a failure is detected, and let clients find the new node at once. If this time is acceptable, allow a longer outage in the description.',
    'no-failover':
      'Let a leader step down when it can’t serve or reach a majority, and check its health on the path that clients use.',
    'single-point': 'Run a second replica, and let callers switch to it.',
    'lost-writes':
      'Acknowledge a write only when it is durable: on disk, on a majority of the replicas, or in a queue that redelivers it. If the data is there, look for a cached “not found”, or a job that was given up or stays claimed.',
    'done-twice':
      'Let the receiver drop repeats. It can recognize them by an id or idempotency key that is the same in each try.',
    'half-done': 'Make the steps one transaction, or record them in an outbox and finish or undo them later.',
    'stale-reads': 'Read from a leader that has confirmed its role with a majority, or promise freshReads: false.',
    'no-recovery':
      'Look for state that the fault leaves behind: cached errors or addresses, broken connections, and backlogs.',
    'wrong-answers':
      'Check the status and the whole body of each call. Answer with an error instead of an empty or partial result.',
    outage: 'Open the run to see where requests waited or failed.',
    degraded: 'Open the run to see where requests waited or failed.',
  } satisfies Record<WeaknessKind, string>,

  notExamined: {
    experiments: (ids: string[], why: string) => `${few(ids)}: ${why}`,
    notRun: 'Not run yet.',
    moreExperiments: (ids: string[]) => `${few(ids)}: No result either; the table of experiments says why.`,
    unread: (links: string[]) =>
      `Single calls on ${listed(links)} could not be read, so retries and wasted calls there went unnoticed.`,
    onlyInFaults: (links: string[], ids: string[]) =>
      `${listed(links)} carried traffic only during faults (${few(ids)}), so the usual faults were not tried there.`,
    feeds: (links: string[]) =>
      `${listed(links)} ${links.length === 1 ? 'carries a feed' : 'carry feeds'}. Whether users get outdated data while a feed is broken, or miss events afterwards, shows only if a request or a check tests that.`,
    unsent: (names: string[]) => `No ${listed(names, 'or')} request was sent.`,
    setup: (names: string[]) =>
      `${listed(names)} only prepared other requests, and got no load of ${names.length === 1 ? 'its' : 'their'} own.`,
    unchecked: (names: string[]) =>
      `No check shows whether the effects of ${listed(names)} are kept, or happen twice. A description can declare checks.`,
    unreadable: 'The data was not checked, because no request reads it back.',
    faults:
      'A check-up never tries full or slow disks, lack of memory, wrong clocks, DNS, expired certificates, bad configurations, mixed versions, or damage that takes minutes to build up.',
  },
}
