/** How a result opens: what happened, which expectations were not met, and what to do. */
import { capital, listed, plural } from './grammar'
import { duration } from './numbers'

const RELATIONS = {
  '<=': 'at most ',
  '<': 'less than ',
  '>=': 'at least ',
  '>': 'more than ',
  '==': '',
  '!=': 'anything but ',
}

const some = (bad: number, all: number, name = ''): string =>
  `${bad === all && all > 1 ? 'all' : `${bad.toLocaleString('en')} of`} ${plural(all, `${name && `${name} `}request`)}`
const were = (count: number): string => (count === 1 ? 'was' : 'were')

export const opening = {
  noFault: 'No fault was injected.',
  worstOf: (faults: number, told: string) => `Of ${faults} injected faults, this one hurt the most requests: ${told}`,
  blamedOf: (faults: number, told: string) =>
    `Of ${faults} injected faults, this one has an expectation that was not met: ${told}`,
  several: (faults: number) => `The lab injected ${faults} faults.`,
  atOnce: (told: string) => `At the same time: ${told}`,
  alsoInForce: (faults: number) => `${plural(faults, 'further fault was', 'further faults were')} in force too.`,
  tookOver: (node: string) => `${node} took over as the leader.`,
  exited: (node: string) => `${node} exited unexpectedly, and did not come back.`,
  closedPort: (node: string) => `${node} closed its port unexpectedly, and did not come back.`,
  unconfirmed: (reasons: string[]) => `But ${reasons.join('; ')}.`,
  badBefore: 'Requests were already failing before that.',
  inRun: (seed: number, account: string) => `The run with seed ${seed}: ${account}`,

  /** the line beside the badge */
  line: {
    endedEarly: 'The run ended early.',
    invalid: 'The figures of this run can’t be relied on.',
    noEffect: 'A fault had no confirmed effect.',
    badBefore: 'Requests were already failing before the fault.',
    unanswered: (open: number, all: number) => `${open} of ${plural(all, 'expectation')} could not be judged.`,
    noConclusion: 'The run allows no conclusion.',
    missed: (missed: number, all: number) => `${missed} of ${plural(all, 'expectation')} ${were(missed)} not met.`,
    bad: (bad: number, all: number) => `${capital(some(bad, all))} failed or took too long.`,
    outage: (name: string, bad: number, all: number, others: number) =>
      `Outage during the fault: ${some(bad, all, name)} failed or took too long${others > 0 ? `, like ${plural(others, 'other kind')}` : ''}.`,
    violated: (check: string) => `The check ${check} failed.`,
    noFinding: (faults: number) => `No finding after breaking calls in ${plural(faults, 'way')}.`,
    noFlag: (links: number) => `Measured ${plural(links, 'link')}, and flagged none.`,
    flag: (kind: string, link: string) => `${kind} on ${link}.`,
    firstOf: (count: number, first: string) => `First of ${count}: ${first}`,
    inRun: (seed: number, line: string) => `Seed ${seed}: ${line}`,
  },

  users: {
    meanwhile: (hurt: string[], working: string[]) =>
      `Meanwhile, ${listed(hurt)}${working.length === 0 ? '' : `; ${listed(working)} kept working`}.`,
    late: (name: string, bad: number, all: number, limitMs: number | null = null) =>
      `${some(bad, all, name)} ${limitMs ? `took longer than the limit of ${duration(limitMs)}` : `${were(bad)} answered too late`}`,
    failedWith: (name: string, bad: number, all: number, error: string) =>
      `${some(bad, all, name)} failed with “${error}”`,
    bad: (name: string, bad: number, all: number) => `${some(bad, all, name)} failed or took too long`,
    others: (kinds: number) => `${plural(kinds, 'other kind')} of request ${kinds === 1 ? 'was' : 'were'} affected too`,
    otherKinds: (kinds: number) => `${kinds} other kinds of request`,
    inAll: (bad: number, all: number) => `In the whole run, ${some(bad, all)} failed or took too long.`,
    notGood: (bad: number, all: number) => `In the whole run, ${some(bad, all)} got no good answer.`,
    noneFailed: (all: number) => `None of the ${plural(all, 'request')} failed.`,
    onlySlow: (all: number, ms: number) =>
      `None of the ${plural(all, 'request')} failed, but the slowest took ${duration(ms)}.`,
  },

  recovery: {
    after: (ms: number) => `Service was back after ${duration(ms)}.`,
    failedAgain: 'It failed again before the fault ended.',
    strays: (bad: number) => `${plural(bad, 'more request')} got no good answer after that.`,
    withEnd: 'Service was back when the fault ended.',
    late: (ms: number) => `Service came back ${duration(ms)} after the fault had ended.`,
    never: (ms: number) => `Requests still failed ${duration(ms)} after the fault had ended.`,
    unconfirmed: 'No lasting recovery was seen before the observation ended.',
  },

  data: {
    lost: (writes: number) =>
      writes === 0
        ? 'No acknowledged write was lost.'
        : `${plural(writes, 'acknowledged write')} ${were(writes)} lost.`,
    inconsistent: 'Clients saw inconsistent data, such as a stale read.',
    violated: (check: string, seen: string) => `The check ${check} failed: ${seen}`,
    held: 'The checks of the data passed.',
  },

  expectations: {
    title: 'Expectations',
    tally: (met: number, all: number) => `${met} of ${plural(all, 'expectation')} met`,
    /** @param scope such as "for order" */
    name: (metric: string, scope: string[]) => [metric, ...scope].join(' '),
    during: (fault: string) => `during ${fault}`,
    after: (fault: string) => `after ${fault} began`,
    afterEnd: (fault: string) => `after ${fault} ended`,
    theFault: 'the fault',
    inPhase: (phase: string) => `in the phase “${phase}”`,
    heading: (name: string) => capital(name),
    limit: (relation: keyof typeof RELATIONS, value: string) => `${RELATIONS[relation]}${value}`,
    missed: (name: string, observed: string, limit: string) =>
      `The ${name} was ${observed}, but the plan expects ${limit}.`,
    missedWithout: (name: string) => `The expectation about the ${name} was not met.`,
    item: (name: string, observed: string, limit: string) => `${capital(name)}: ${observed}, expected ${limit}`,
    more: (count: number) => `${count} more ${count === 1 ? 'is' : 'are'} listed under “Expectations” in the report.`,
    metrics: {
      availability: 'share of good answers',
      'availability.slices': 'share of good seconds',
      'availability.uptime': 'share of time with service',
      'latency.p50': 'median response time',
      'latency.p90': 'P90 response time',
      'latency.p95': 'P95 response time',
      'latency.p99': 'P99 response time',
      'latency.p999': 'P99.9 response time',
      'latency.max': 'longest response time',
      'response.p50': 'median response time',
      'response.p90': 'P90 response time',
      'response.p95': 'P95 response time',
      'response.p99': 'P99 response time',
      'response.p999': 'P99.9 response time',
      'response.max': 'longest response time',
      recovery: 'time to recover',
      'recovery.from_heal': 'time to recover',
      caught_up: 'time to catch up',
      'unavailability.longest': 'longest outage',
      'leaderless.longest': 'longest time without a leader',
      'leaderless.total': 'total time without a leader',
      elections: 'number of elections',
      goodput: 'rate of good answers',
      attempts: 'number of attempts per request',
      calls: 'number of calls per request',
      connections: 'number of new connections per request',
      early_retries: 'number of retries that came too early',
      abandoned_calls: 'number of calls that nobody waited for',
      wrong_answers: 'number of wrong answers',
      failures: 'number of failed requests',
      exits: 'number of unexpected exits',
      'exits.final': 'number of processes that stayed down',
      'shutdown.dropped': 'number of calls dropped by a shutdown',
      'shutdown.killed': 'number of processes that had to be killed',
      'startup.errors': 'number of errors just after a start',
      'startup.time': 'time to start',
      'feeds.resumed': 'time until the feeds resumed',
      'workers.resumed': 'time until the workers resumed',
      lost_writes: 'number of lost writes',
      linearizable: 'consistency of the data',
      'effects.findings': 'number of findings',
      'effects.lost': 'number of lost effects',
      'effects.half_done': 'number of half-done requests',
      'effects.done_twice': 'number of effects done twice',
      'effects.wrong_answers': 'number of wrong answers',
      'effects.questions': 'number of open questions',
      'timeouts.flags': 'number of flags',
      check: 'check',
      slo: 'objective',
    },
  },

  advice: {
    again: 'After a change, run the plan again with the same seed.',
    general: (advice: string) => `${advice} (General advice, not tested here.)`,
    onLinks: (links: string[], advice: string) => `Look at the calls on ${listed(links)}. ${advice}`,
    fallback: 'If the requests can do without what was broken, give them a fallback.',
    delayedCalls: (limitMs: number) =>
      `Give the delayed calls a deadline below ${duration(limitMs)} and a fallback. If a request makes several in a row, make fewer.`,
    spare: 'Otherwise, add a spare that can take over.',
    died: (nodes: string[]) => `Find out from the log why ${listed(nodes)} died.`,
    heldButDied: (nodes: string[]) =>
      `The plan held, but ${listed(nodes)} died and did not come back. Add an expectation about exits, and look for the cause in the log.`,
    stopped: (caller: string, called: string) => `Find out why ${caller} no longer calls ${called}.`,
    failover:
      'Shorten the time until a failure is detected, and let clients find the new leader at once. A comparison shows which timeout is best.',
    overload: 'Reject requests beyond the capacity at once, bound the queues, and limit retries with a budget.',
    stale: 'Read only from a leader that has confirmed its role with a majority.',
    regression: 'Find the change that has made it worse. If that is intended, save a new baseline.',
    notExpected:
      'The plan held, but service did not recover. Add an expectation about the recovery, and look for the cause.',
    repeatOpen: 'Remove the reason that the runs give, and repeat the plan to its end.',
    gatePassed: 'Nothing. These plans don’t stand in the way of the change.',
    gateOpen: 'Remove the reason in the table, or allow more runs. Then run the gate again.',
    repeatHeld: 'Nothing needs fixing. More runs would make the result more certain.',
  },
}
