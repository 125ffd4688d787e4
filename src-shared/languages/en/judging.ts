/** What the judge stores in a result: why a run is invalid, a fault has no effect, or an alert stayed silent. */
import { plural } from './grammar'
import { duration } from './numbers'

export const judging = {
  silent: {
    /** the subject of the others */
    rule: (burn: number, windowMs: number) => `The rule for a burn rate of ${burn} over ${duration(windowMs)}`,
    blind: (rule: string, isCertain: boolean, why: string) =>
      `${rule} ${isCertain ? "can't fire" : 'can hardly fire'} in this plan: ${why}`,
    fewRequests: (rule: string, least: number, windowMs: number) =>
      `${rule} could not be evaluated during the outage: fewer than ${least} requests were settled within ${duration(windowMs)}`,
    runTooShort: (rule: string) => `${rule} was never evaluated: the run ended before its window was full`,
    overTooSoon: (rule: string, windowMs: number) =>
      `${rule} did not fire: by the time its long window burned too fast, the last ${duration(windowMs)} no longer did`,
    outageTooShort: (rule: string, neededMs: number, peak: number) =>
      `${rule} needs a full outage of more than ${duration(neededMs)}; the burn rate reached ${peak}`,
    noRule: 'the plan has no alert rule for this objective',
  },

  notShown: {
    afterRecords: 'it took effect after the last recorded request',
    beforeLoad: 'it took effect before the load began',
    beforeRecords: 'it ended before the first recorded request',
    weaker: 'it was weaker than configured',
    failed: 'it failed',
    notObserved: 'its effect was not observed',
    notAcknowledged: 'its calls were never acknowledged',
    notStarted: 'it never started',
  },
  runFailed: 'the run failed',
  term: (term: number) => `term ${term}`,

  history: {
    empty: 'nothing to check: the history is empty',
    unanswered: 'nothing to check: no operation was answered',
    outOfTime: (seconds: number, open: number, keys: number, first: string) =>
      `no verdict within ${seconds} s on ${open} of ${plural(keys, 'key')}, first ${first}`,
    violated: (operations: number, key: string, untilMs: number) =>
      `no order explains the ${plural(operations, 'operation')} on ${key} up to ${(untilMs / 1e3).toFixed(3)} s after load start`,
    cutOff: 'the run ended unexpectedly, and the requests in flight at that moment were not recorded',
  },

  invalid: {
    sentLate: (ms: number, limitMs: number) =>
      `Too many requests were sent late: by ${ms.toFixed(1)} ms or more, limit ${Number(limitMs.toFixed(1))} ms.`,
    notSent: (requests: number, limit: number) =>
      `${requests} ${requests === 1 ? 'request was' : 'requests were'} never sent, limit ${limit}.`,
    notSentBetween: (fromS: number, toS: number) => `They were due between ${fromS} s and ${toS} s.`,
    generatorStalled: (ms: number, limitMs: number) =>
      `The load generator stalled for ${Math.round(ms)} ms, limit ${limitMs} ms.`,
    engineStalled: (ms: number, limitMs: number) => `The engine stalled for ${Math.round(ms)} ms, limit ${limitMs} ms.`,
    linksStalled: (ms: number, limitMs: number) =>
      `Faultline held up connections of the cluster for ${Math.round(ms)} ms, limit ${limitMs} ms.`,
    suspended: (ms: number, limitMs: number) =>
      `The computer was suspended, or its clock was set: wall and monotonic clock drifted apart by ${Math.round(ms)} ms, limit ${limitMs} ms.`,
    calm: 'Close other programs or lower the rate, then run the plan again.',
    lowerRate: 'The load was too high for this computer. Lower the rate; `faultline doctor` shows the highest one.',
    keepAwake: 'Run the plan again, and keep the computer awake.',
  },
}
