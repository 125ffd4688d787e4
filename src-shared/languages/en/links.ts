/** Links between services: faults on single calls, faults that no call has met, and fixed ports. */
import { listed, plural } from './grammar'

export const links = {
  calls: {
    share: 'probability for each call',
    route:
      'only calls of this path, such as /charges, GET /orders/*, POST /graphql Gene or /shop.Cart/Add; default: all',
    statement: 'only statements that begin like this, such as COMMIT or INSERT INTO orders; default: all',
    first: 'only the first calls that fit, counted over all replicas of a link',
    nth: 'only one of the calls that fit: 2 is the second, counted over all replicas of a link',
    oneOf: (one: string, other: string) => `"${other}" cannot be combined with "${one}". Remove one of them`,
    notStatement: (written: string) =>
      `${written} is not a valid statement: write its first words, such as COMMIT or INSERT INTO orders`,
    notRoute: (written: string) =>
      `"${written}" is not a valid route: write a path without a query, optionally after a method`,
    otherProtocol: (
      fault: string,
      reason: string | null,
      protocols: readonly string[],
      target: string,
      known: readonly string[],
    ) =>
      `${fault}${reason === null ? '' : ` with "${reason}"`} acts on ${listed(protocols)} calls, and ${target} carries or receives none. ${known.length === 0 ? 'This system has no link with such calls' : `It can act on ${listed(known)}`}`,
    notInToxiproxy: 'Toxiproxy passes bytes, and cannot act on a single call',
  },
  httpError: {
    help: 'answers calls between services with an HTTP error',
    everyday: ['a dependency returns errors', 'too many requests', 'service unavailable'],
    caution: 'The called service never gets these calls. A gRPC call gets the matching code',
    status: 'status of the answer, such as 500, 503 or 429',
    retryAfter: 'value of the header Retry-After, in whole seconds; default: no such header',
    wholeSeconds: 'Retry-After counts whole seconds',
  },
  grpcError: {
    help: 'answers gRPC calls between services with an error code',
    everyday: ['a gRPC method fails', 'a gRPC server is unavailable'],
    caution: 'The called service never gets these calls',
    code: 'name of the code, such as UNAVAILABLE, INTERNAL or RESOURCE_EXHAUSTED',
  },
  lostCall: {
    help: 'loses calls between services before they arrive',
    everyday: ['a request gets lost', 'a statement never reaches the database'],
    caution:
      'Later calls on the same connection are lost too, except in HTTP/2. A silent connection stays silent after the fault',
    as: 'what the caller gets',
    evidence: (link: string, hit: number, matched: number) => `${link}: ${hit} of ${plural(matched, 'call')} lost`,
    sizeName: 'calls lost',
  },
  lostAnswer: {
    help: 'lets calls between services arrive and act, and loses their answers',
    everyday: ['the confirmation never arrives', 'a retry charges twice', 'a commit with an unknown outcome'],
    caution: 'A silent connection stays silent after the fault. 504 and 200 are only for HTTP and gRPC',
    onlyHttp: (status: string) => `${status} is a status of HTTP, so it cannot answer a statement`,
    as: 'what the caller gets; a status comes with an error message as its body',
    evidence: (link: string, hit: number, matched: number) => `${link}: ${hit} of ${plural(matched, 'answer')} lost`,
    sizeName: 'answers lost',
  },
  stalledAnswer: {
    help: 'passes on the head of an answer, and then nothing more',
    everyday: ['a download hangs', 'the body never arrives'],
    caution: 'The call has acted. Its connection stays silent after the fault',
    evidence: (link: string, hit: number, matched: number) => `${link}: ${hit} of ${plural(matched, 'answer')} stalled`,
    sizeName: 'answers stalled',
  },
  cutAnswer: {
    help: 'passes on the head of an answer, and then closes the connection',
    everyday: ['an answer is cut off', 'an incomplete response'],
    caution: 'The call has acted',
    evidence: (link: string, hit: number, matched: number) => `${link}: ${hit} of ${plural(matched, 'answer')} cut off`,
    sizeName: 'answers cut off',
  },
  databaseError: {
    help: 'fails statements or logins with an error of PostgreSQL, MySQL, Redis or MongoDB',
    everyday: [
      'the database reports a deadlock',
      'a write reaches a read-only replica',
      'the database has too many clients',
    ],
    caution: 'The database never executes these statements',
    error: 'the error; too-many-connections refuses new connections, and the others fail statements',
    refusesLogins: 'too-many-connections refuses new connections, so it fails no statement. Remove "statement"',
    evidence: (link: string, hit: number, matched: number, error: string) =>
      `${link}: ${hit} of ${plural(matched, 'call')} failed with ${error}`,
  },
  brokerError: {
    help: 'makes a message broker refuse publishes, block its publishers, or close connections',
    everyday: ['a queue is full', 'the broker has a memory alarm', 'the broker shuts down'],
    caution: 'Only for AMQP, and in AMQP 1.0 only shutdown. A publisher without confirms never learns of a nack',
    error: 'nack refuses a publish, blocked holds the connection until the fault ends, and shutdown closes it with 320',
    evidence: (link: string, hit: number, matched: number, error: string) =>
      `${link}: ${hit} of ${plural(matched, 'call')} met the broker error “${error}”`,
    sizeName: 'calls that met the error',
  },
  redelivery: {
    help: 'makes the broker deliver a message again that its consumer has acknowledged',
    everyday: ['a message is delivered twice', 'an acknowledgement does not reach the broker'],
    caution: 'Each message comes once more. Only for AMQP, and not with automatic acknowledgement',
    evidence: (link: string, hit: number, matched: number) =>
      `${link}: ${hit} of ${plural(matched, 'acknowledged message')} went back to the queue`,
    sizeName: 'messages requeued',
  },
  effects: {
    answered: (link: string, injected: number, matched: number, status: number | string) =>
      `${link}: ${injected} of ${plural(matched, 'call')} answered with ${status}`,
    noMoreErrors: (names: readonly string[]) => `${names.join(', ')}: calls are passed on again`,
    roundTrip: (link: string, ms: number) => `${link}: round trip of ${ms.toFixed(1)} ms`,
    errorShare: 'calls answered with the error',
  },
  unexercised: {
    noData: (names: readonly string[]) =>
      `Not exercised: no call used ${listed(names)} while the fault was in force. Check whether the load uses this link, and whether a breaker was open or a pool was waiting`,
    noClose: (names: readonly string[]) =>
      `Not exercised: no connection on ${listed(names)} was closed while the fault was in force`,
    noCall: (names: readonly string[]) =>
      `Not exercised: ${listed(names)} carried data, but no call that this fault can hit began while it was in force`,
    noRoute: (names: readonly string[], pattern: string) =>
      `Not exercised: no call on ${listed(names)} matched ${pattern} while the fault was in force`,
    otherCalls: (names: readonly string[], pattern: string, others: readonly string[]) =>
      `Not exercised: the fault met no call on ${listed(names)} that matched ${pattern}. These calls did pass: ${others.join('; ')}`,
    notReached: (nth: number, calls: number) =>
      `Not exercised: the fault met ${plural(calls, 'matching call')}, but not number ${nth}. Lower nth, or make the fault longer`,
    nthUnanswered: (nth: number) => `Not exercised: no answer to call number ${nth} arrived in time`,
    firstUnanswered: (first: number) =>
      `Not exercised: no answer to the first ${first === 1 ? 'call' : `${first} calls`} arrived in time`,
    noneDrawn: (calls: number) =>
      `Not exercised: the draw chose none of ${plural(calls, 'call')}. Raise the share, or make the fault longer`,
    noneMatched: (calls: number) => `Not exercised: none of ${plural(calls, 'call')} met the conditions of the fault`,
    noAnswer: (names: readonly string[], pattern: string | null) =>
      `Not exercised: no call${pattern === null ? '' : ` that matches ${pattern}`} on ${listed(names)} was answered in time while the fault was in force`,
    unreadable: (names: readonly string[]) =>
      `Not exercised: ${listed(names)} carried TLS or another protocol, in which Faultline cannot see single calls`,
  },
  fixedPorts: {
    taken: (port: number, link: string) => `Port ${port} for the link ${link} is in use by another program.`,
    freeIt: (port: number) =>
      `End the program that listens on 127.0.0.1:${port}, or choose another port under "calls" and in the settings of the calling service.`,
    held: (port: number, pid: number) => `Port ${port} is already held by "faultline system links" (pid ${pid}).`,
    stopHolder: 'Keep using that command, or stop it first.',
    inUseByRun: (pid: number) => `Another run or trial is using the ports of "faultline system links" (pid ${pid}).`,
    waitForRun: 'Wait until it has ended.',
    notAnswering: (pid: number) =>
      `"faultline system links" (pid ${pid}) holds a fixed port, but did not hand it over.`,
    restartHolder: 'Stop that command and start it again.',
    holderEnded: (pid: number) => `"faultline system links" (pid ${pid}) ended while the run was using its ports`,
    none: (name: string) => `${name} has no fixed ports.`,
    addOne: 'Give a service that already runs a port for each service that it calls, such as "calls: { db: 15432 }".',
    passes: (link: string, port: number, to: string) => `${link}: 127.0.0.1:${port} passes connections on to ${to}`,
    refuses: (link: string, port: number, service: string) =>
      `${link}: 127.0.0.1:${port} refuses connections until a run starts ${service}`,
    holding: 'Runs use these ports without closing their connections. Press Ctrl-C to stop.',
    takenOver: 'A run is using the ports.',
    givenBack: 'The run has ended. Traffic passes without faults.',
    help: 'keep the fixed ports of services that already run open between runs',
  },
}
