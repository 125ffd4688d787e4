/** A run that goes call by call: its section of a plan, and what the engine says while it makes attempts. */
import { listed, plural } from './grammar'

export const attempts = {
  help: {
    section: 'sends one request at a time and breaks each of its calls in turn, in place of a load and a timeline',
    requests: 'the requests whose calls are broken',
    faults: 'only these faults are tried, together, on a single request',
    also: 'further faults, each of which is tried alone after those of `faults`',
    late: 'links whose answers are also lost in silence, so that the caller’s timeout ends the call',
    as: 'what a caller notices of a lost call or answer; with `silence`, each fault lasts until a timeout',
    timeout: 'how long the user waits for an answer',
    repair: 'how long a service that polls a store may take to make up for a fault, if that is longer than `settle`',
    settle: 'how long work that is done later may take before it counts as lost',
    budget: 'ends the search early; the result says what was not tried',
    time: 'no attempt begins after this time',
    attempts: 'the highest number of attempts',
    link: 'the link of the call, such as `orders->payments`',
    call: 'the name of the call as a result shows it, such as `POST /charges` or `COMMIT`',
    nth: 'which of the calls with this name is hit, counted from the start of the request',
    fault:
      'the call or its answer is lost, or a publish is refused; the caller is killed just before or after it; the called service is restarted after the request. The last four are for the delivery of a message',
    faultAs: 'what the caller notices of the lost call or answer',
  },
  plan: {
    excludesLoad: (section: string, key: string) =>
      `a plan with ${section} sends one request at a time, so it can't have ${key}; remove one of the two`,
    lacksServices: (section: string) =>
      `${section} needs a description with \`services\` and \`requests\`; name one in cluster.system`,
    unknownRequest: (name: string, names: readonly string[]) =>
      `there is no request ${name}; the description has ${listed(names)}`,
    noRequest: 'name at least one request',
    oneRequest: 'faults are tried on a single request; name it in `requests`',
    alsoAlone: '`also` needs `faults`. Without both, the search tries each call.',
    noFault: 'name at least one fault, or remove `faults` to break each call in turn',
    tooManyFaults: (most: number) => `at most ${most} faults can be tried together`,
    sameCall: (call: string) => `another fault already hits this ${call}; give one of them another nth`,
    noLoss: 'only a fault that loses something has `as`; remove it',
    unknownLink: (link: string, links: readonly string[]) =>
      `there is no link ${link}; ${links.length === 0 ? 'no service calls another one' : `the links are ${listed(links)}`}`,
    notOurs: (service: string) => `Faultline doesn't start ${service}, so it can't kill it`,
    metricNeedsLoad: (metric: string, section: string) =>
      `${metric} is measured on a load, and a plan with ${section} has none`,
    metricNeedsSection: (metric: string, section: string) => `${metric} needs a plan with ${section}`,
  },
  run: {
    idle: 'watching the idle system',
    plain: (request: string) => `sending ${request} without a fault`,
    broken: (request: string, faults: readonly string[]) => `${request}, if ${listed(faults)}`,
    budgetUsed: (count: number) =>
      `The budget is used up after ${plural(count, 'attempt')}. To try the rest, raise callByCall.budget.`,
    restarting: (nodes: readonly string[], request: string) =>
      `${request} didn't work as before after a fault. Restarting ${listed(nodes)}.`,
    notBack: (node: string, why: string) => `${node} didn't become ready again, so no further call was broken: ${why}`,
    during: (attempt: string, what: string) => `While trying ${attempt}: ${what}`,
    notHealthy: (request: string, faults: readonly string[]) =>
      `${request} keeps failing if ${listed(faults)}, even without further faults, so no further call was broken. The logs of the run may show why. To go on without it, name the other requests in callByCall.requests.`,
  },
}
