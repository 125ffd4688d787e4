/** What users see of a run that goes call by call: its result, its verb and its screen. */
import { plural } from './grammar'

export const callReport = {
  name: 'Call by call',
  title: (system: string) => `${system}, call by call`,
  /** between the headline of a finding and its condition */
  beforeCondition: ' ',

  verdict: {
    one: (headline: string, condition: string) => `${headline} ${condition}`,
    several: (findings: number) => `Breaking single calls showed ${plural(findings, 'finding')}.`,
    none: (faults: number) =>
      `No finding: Faultline broke calls in ${plural(faults, 'way')}, and saw nothing lost, half done or done twice.`,
    noneCounted: (faults: number) =>
      `No finding: Faultline broke calls in ${plural(faults, 'way')}. The differences that it saw were intended or not confirmed.`,
  },

  figures: {
    hit: 'Faults hit',
    hitNote: (attempts: number, time: string) => `${plural(attempts, 'attempt')} in ${time}`,
    notHitNote: 'their call was not made',
    notTriedNote: 'out of budget, or stopped',
  },

  finding: {
    /** @param number null = it is the only one */
    title: (number: number | null, sentence: string) => `Finding${number === null ? '' : ` ${number}`}: ${sentence}`,
    calls: 'Calls under the fault',
    remedy: 'Usual remedy:',
    repeat: 'Repeat it:',
    data: 'Data',
    dataSummary: 'what the request left, with and without the fault',
    columns: { effect: 'What the request left', expected: 'Without a fault', found: 'With the fault' },
    /** below the row of a number that has changed */
    value: (before: number) => `… its value, which was ${before}`,
    also: 'Other faults',
    alsoSummary: (faults: number) => `${faults} more with the same cause`,
    plan: 'Plan',
    planNote:
      'This plan fails while the bug is there, and holds once it is fixed. The run has saved it beside its report.json.',
  },

  sequence: {
    columns: { at: 'Time', call: 'Call' },
    user: 'user',
    repeat: 'The user tries again',
    success: (status: number | null) => (status === null ? 'success' : `success (${status})`),
    error: (status: number | null) => (status === null ? 'error' : `error (${status})`),
    unexpected: (status: number) => `unexpected answer (${status})`,
    noAnswer: 'no answer',
    neverArrives: 'never arrives',
    answerLost: 'the answer is lost',
    killed: (service: string) => `${service} is killed before it gets the answer`,
    killedBefore: (service: string) => `is never sent: ${service} is killed`,
    killedBeforeAck: (service: string) => `${service} is killed before it acknowledges the message`,
    refused: 'is refused',
    heldBack: 'is held back',
    acknowledged: 'acknowledged',
    ackLost: 'the acknowledgement is lost',
    redelivered: '(delivered again)',
    restarted: (service: string) => `${service} is killed and restarted`,
    unanswered: '(no answer)',
    housekeeping: (calls: number) => `… ${plural(calls, 'housekeeping call')}`,
    folded: (calls: number, changing: number) =>
      `… ${calls} other calls${changing === 0 ? '' : `, ${changing} of them with a change`}`,
  },

  effects: {
    added: (name: string, at: string) => `New in ${name} (${at})`,
    removed: (name: string, at: string) => `Deleted from ${name} (${at})`,
    updated: (name: string, at: string) => `Updated in ${name} (${at})`,
    increments: (name: string, at: string) => `Changes of ${name} (${at})`,
    shown: (name: string, at: string) => `Shown by ${at}${name && `: ${name}`}`,
    calls: (name: string, at: string) => `Accepted: ${name} (${at})`,
  },

  tried: {
    title: 'Faults tried',
    summary: (faults: number, attempts: number, time: string) =>
      `${plural(faults, 'fault')} hit in ${plural(attempts, 'attempt')}, in ${time}`,
    columns: {
      request: 'Request',
      fine: 'Fine',
      failedCleanly: 'Failed cleanly',
      failedButDone: 'Failed but done',
      completedByRepeat: 'Completed by a repeat',
      found: 'Finding',
      unconfirmed: 'Unconfirmed',
      unknown: 'Unknown',
      notHit: 'Not hit',
      notTried: 'Not tried',
    },
    legend:
      'Fine: a success, and the whole footprint. Failed cleanly: an error, and nothing left. Failed but done: an error, although the work was done. Completed by a repeat: an error and a part of the footprint, until the user tried again. Unconfirmed: it looked like a finding, but not again. Unknown: the result could not be read. Not tried: the run ended first.',
  },

  footprints: {
    title: 'Footprints',
    summary: 'What each request does without a fault',
    calls: (request: string) => `Calls of ${request}`,
    of: (request: string) => `Footprint of ${request}`,
    nothing: (request: string) => `No change was seen that ${request} makes every time.`,
    columns: { effect: 'What the request leaves', count: 'Count' },
  },

  intended: {
    title: 'Intended',
    text: 'The description declares these as intended, so they are not findings.',
    why: (reason: string) => `Reason: ${reason}`,
  },
  notHit: { title: 'Not hit', text: 'The call was not made while its fault was armed, so these faults show nothing.' },
  background: { title: 'Background calls', text: 'These calls are also made without a request.' },
  notSeen: 'What could not be seen or judged',
  reproduceNote: 'Save the run’s plan as plan.yaml. To repeat only one finding, run the plan of that finding.',

  next: {
    found: 'Fix the cause of a finding, and run its plan again: it holds once the bug is gone.',
    open: 'Read what could not be seen or was not hit, correct that, and run again.',
    none: 'Add the requests that the description lacks, and keep this run in CI.',
  },

  moved: {
    taken: (named: string, found: string) => `${named} does not exist, so the plan uses ${found}.`,
    otherClone: (named: string, own: string) =>
      `The plan tests ${named}, but its own project has ${own}. To test that one, give cluster.system a relative path.`,
  },

  junit: {
    caseName: (request: string) => `${request}, call by call`,
    notJudged: 'Not all faults on this request were tried and judged.',
  },

  progress: (attempts: number, faults: number, findings: number, questions: number) =>
    `${plural(attempts, 'attempt')}, ${plural(faults, 'fault')} hit, ${plural(findings, 'finding')}${questions === 0 ? '' : `, ${plural(questions, 'question')}`}`,

  verb: {
    summary: 'break each call of each request, and find what is lost or done twice',
    notes:
      'It really sends each request many times. Exit codes: 99 for a finding; 98 if the run could not tell. See `faultline handbook call-by-call`.',
    argument: 'the name of a built-in description, a description file, a compose file, or a folder that has one',
    set: 'change a setting of the system, or a plan value, e.g. outbox=true or callByCall.settle=10s',
    only: 'only these requests',
    budget: 'begin no attempt after this time, e.g. 90s (default: 10m)',
    out: 'write report.json, an HTML report, and the plan of each finding to DIR',
    found: (sentence: string) => `Found: ${sentence}`,
  },

  preview: { requests: 'Requests', faults: 'Faults', everyCall: 'each call in turn', budget: 'Budget' },

  screen: {
    hint: 'Breaks each call of each request in turn, and finds what is lost or done twice',
    findings: 'Findings',
    time: 'Time',
    none: 'No finding.',
    noneYet: 'No finding so far. Each appears here once it is confirmed.',
    attempts: 'Attempts',
    openPlan: (number: number, headline: string) => `Plan of finding ${number}: ${headline}`,
  },
}
