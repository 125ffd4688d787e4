/** What follows a game day: status updates beside the truth, the postmortem, and game days in a team's report. */
import { capital, listed, plural } from './grammar'

const faultsNamed = (faults: string[]): string => `${faults.length === 1 ? 'this fault' : 'these faults'}`

export const postmortems = {
  title: 'Postmortem',
  named: (service: string) => `Postmortem: ${service}`,
  gameDay: 'Game day',
  drill: 'Drill',
  people: (names: string[]) => `Team: ${listed(names)}`,
  underASecond: 'less than 1 s',
  added: 'added by the game master',
  labFailed: (reason: string) => `The lab failed during this drill, so its figures may be wrong. ${reason}`,
  disturbed: (requests: number, reason: string) =>
    `Up to ${requests} of the bad requests may be due to this computer, not to the service. ${reason}`,
  noDrill: (run: string) => `The run ${run} was not a drill, so it has no postmortem.`,
  useReport: '`faultline report ID` exports the result of any run.',
  notes:
    'It has the texts that were written in the window, under Postmortem in the debrief. The others have their draft.',

  titles: {
    summary: 'Summary',
    impact: 'Impact',
    causes: 'Causes',
    detection: 'Detection',
    chronicle: 'Timeline',
    helped: 'What helped',
    unhelpful: 'What didn’t help',
    actions: 'Action items',
  },
  impact: {
    none: 'Requests met the objective throughout.',
    length: 'Users affected for',
    outages: (n: number): string => (n === 1 ? 'until the service recovered' : `in ${n} separate outages`),
    notOver: 'no lasting recovery was seen',
    bad: 'Bad requests',
    of: (all: string, share: string) => `${share} of the ${all} in that time`,
    userSeconds: 'user-seconds',
    columns: { name: 'Request', due: 'Requests', bad: 'Bad', share: 'Share', reason: 'Commonest reason' },
    note: (objective: string) =>
      `A bad request failed, took too long, or had data that a check found wrong. Users count as affected while less than ${objective} of the requests in a second are good.`,
  },
  detection: {
    sign: 'First sign for users',
    page: 'First page',
    message: 'First message',
    declaration: 'Declaration',
    none: 'none',
    after: (time: string) => `${time} after the first sign`,
    before: (time: string) => `${time} before the first sign`,
  },
  timeline: {
    columns: { time: 'Time', source: 'Source', what: 'What happened' },
    sources: {
      truth: 'Hidden',
      signal: 'Monitoring',
      message: 'Message',
      team: 'Team',
      update: 'Update',
      hint: 'Hint',
      note: 'Game master',
      end: 'End',
    },
    actors: {
      team: 'The team',
      commander: 'The commander',
      operator: 'The operator',
      communicator: 'The communicator',
    },
    note: 'Times count from the start of the load. The team could not see the hidden events or the game master’s notes.',
    caption: 'The faults, the alerts, and the team’s declaration and actions, above the requests of the users.',
    faultBegan: (fault: string) => `A fault began: ${fault}.`,
    faultEnded: (fault: string) => `A fault ended: ${fault}.`,
    faultUndone: (fault: string) => `The team’s action ended a fault: ${fault}.`,
    outageBegan: 'Requests began to miss the objective.',
    outageEnded: 'Requests met the objective again.',
    roles: (roles: string[]) => `The team assigned roles: ${listed(roles).toLowerCase()}.`,
    declaration: 'Declared',
    declared: (actor: string) => `${actor} declared an incident.`,
    severity: (actor: string, severity: number) => `${actor} set the severity to SEV${severity}.`,
    nothingWrong: 'The team found nothing wrong.',
    suspected: (what: string, text: string) => `The team suspected: ${what}.${text === '' ? '' : ` “${text}”`}`,
    acted: (actor: string, action: string) => `${actor} took the action “${action}”.`,
    actionEnded: (actor: string, action: string) => `${actor} ended the action “${action}”.`,
    wrote: (actor: string, text: string) => `${actor} wrote: “${text}”`,
    endedByTeam: 'The team ended the drill.',
  },
  actions: {
    columns: { what: 'What', owner: 'Owner', due: 'Due' },
    none: 'No action items yet.',
  },

  draft: {
    early: 'The drill ended before anything could happen.',
    calm: (service: string) => `Requests to “${service}” met the objective throughout.`,
    violated: (check: string, n: number) => `The check “${check}” found ${plural(n, 'violation')} in the data.`,
    affected: (service: string, time: string, outages: number) =>
      `Users of “${service}” were affected for ${time}${outages > 1 ? `, in ${outages} separate outages` : ''}.`,
    bad: (bad: number, all: number, share: string, hasHarm: boolean) =>
      `${bad.toLocaleString('en')} of ${plural(all, 'request')} (${share}) ${hasHarm ? 'failed, took too long or had wrong data' : 'failed or took too long'}.`,
    declared: 'The team declared an incident.',
    notDeclared: 'The team declared no incident.',
    declaredBefore: 'The team declared an incident before the first sign.',
    declaredAfter: (time: string) => `The team declared an incident ${time} after the first sign.`,
    severity: (severity: number) => `Its highest severity was SEV${severity}.`,
    recovered: (time: string) => `The service recovered ${time} after the first sign.`,
    notRecovered: 'No lasting recovery was seen before the drill ended.',
    fault: (fault: string, at: string) => `${fault}, from ${at}`,
    noFault: 'No fault was injected.',
    action: (action: string) => `“${action}”`,
    actionAt: (action: string, at: string) => `“${action}” (at ${at})`,
    lastOf: (actions: string) => `the last of ${actions}`,
    /** @param time since the action */
    seen: {
      recovered: (action: string, time: string) =>
        `${capital(time)} after ${action}, requests met the objective again.`,
      broke: (action: string, time: string) =>
        `${capital(time)} after ${action}, requests began to miss the objective.`,
      healthy: (action: string, time: string) =>
        `Requests met the objective before ${action}, and for ${time} after it.`,
      unseen: (action: string, time: string) => `Only ${time} could be observed after ${action}, too little to tell.`,
    },
    /** @param before share of good requests */
    changes: {
      better: (action: string, time: string, before: string, after: string) =>
        `Within ${time} after ${action}, good requests rose from ${before} to ${after}. The objective was still missed.`,
      worse: (action: string, time: string, before: string, after: string) =>
        `Within ${time} after ${action}, good requests fell from ${before} to ${after}.`,
      same: (action: string, time: string, before: string, after: string) =>
        `No clear change ${time} after ${action}: ${before} of the requests were good before, and ${after} then.`,
    },
    unprompted: (at: string, time: string) =>
      `At ${at}, requests met the objective again. The team had taken no action in the ${time} before.`,
    recoveredAt: (at: string) => `At ${at}, requests met the objective again.`,
    uncredited: 'So the records don’t show that an action of the team helped.',
    together: 'These actions came too close together to tell them apart.',
    lasting: (actions: string[]) => `${listed(actions)} ${actions.length === 1 ? 'was' : 'were'} still in effect.`,
    begun: (faults: string[]) => `Around that time, ${faultsNamed(faults)} began: ${faults.join('; ')}.`,
    ended: (faults: string[]) => `Around that time, ${faultsNamed(faults)} ended: ${faults.join('; ')}.`,
    refused: (action: string, reason: string) => `“${action}” was refused: ${reason}`,
  },

  window: {
    back: 'Debrief',
    blameless: 'Describe what happened and what made sense at the time, not who was at fault.',
    saving: 'Saving…',
    saved: 'Changes are saved as you type',
    notSaved: 'Not saved',
    retry: 'Save again',
    isDraft: 'Draft from the records',
    reset: 'Reset to the draft',
    undo: 'Restore my text',
    prompts: {
      summary: 'What happened, in two or three sentences?',
      causes: 'What made this possible? What made it worse?',
      detection: 'How did the team notice? What would have shown it sooner?',
      helped: 'What helped, and where was the team lucky?',
      unhelpful: 'What cost time? What was missing?',
    },
    add: 'Add an action item',
    item: (n: number) => `Action item ${n}`,
    remove: 'Remove',
    handBackText:
      'Send the file to whoever keeps the team’s results. It has the names and roles, the times, the severity and the number of updates.',
    noRoles: 'Nobody was given a role, so the file has no names.',
  },

  updates: {
    title: 'What the team said, and what was true',
    columns: { time: 'Time', said: 'The team said', gap: 'Since the last update', truth: 'True at that moment' },
    quoted: (text: string) => `“${text}”`,
    count: (n: number) =>
      n === 0 ? 'The team wrote no status update.' : `The team wrote ${plural(n, 'status update')}.`,
    first: (time: string) => `It wrote one ${time} after the first sign.`,
    longest: (time: string) => `While users were affected, the longest time without one was ${time}.`,
    after: (time: string) => `It wrote one ${time} after the recovery.`,
    noneAfter: 'None followed the recovery.',
    notAffected: 'Requests had met the objective so far.',
    affectedFor: (time: string) => `Users had been affected for ${time}.`,
    overFor: (time: string) => `The service had recovered ${time} before.`,
    good: (share: string) => `${share} of the requests were good.`,
    badOf: (name: string, bad: number, all: number) => `${name} (${bad} of ${all})`,
    failing: (requests: string[]) => `Bad: ${requests.join(', ')}.`,
    active: (faults: string[]) => `${faults.length === 1 ? 'Active fault' : 'Active faults'}: ${faults.join('; ')}.`,
    noFault: 'No fault was active.',
    note: (time: string) =>
      `Requests are those of up to ${time} before. The team could not see the faults, and its wording is not scored.`,
  },

  gameDays: {
    title: 'Game days',
    played: (n: number) => `The team played ${plural(n, 'game day')}.`,
    recovery: 'Time to recovery',
    severity: 'Severity',
    updates: 'Updates',
    void: 'void',
    noOutage: 'no outage',
    notRecovered: 'not recovered',
    note: 'Times count from the first sign that users were affected. A game day doesn’t count as one person’s attempt.',
    roles: 'Who has had which role',
    latest: 'Latest role',
    lacking: 'Not yet',
    rolesNote: 'The numbers count game days.',
    removeAll: 'All game days',
    needsName: (run: string) => `The drill ${run} was played alone, so its result needs a name.`,
    addName: 'Add `--name NAME`.',
  },
}
