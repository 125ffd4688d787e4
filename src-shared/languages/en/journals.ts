/** Experiments that ran elsewhere: their journal of faults, and whether it fits the history of requests. */
import { listed } from './grammar'

export const journals = {
  unknownFormat: 'The journal has neither `run`, `items` nor `faults`.',
  seeHandbook: '`faultline handbook beyond` shows what each engine reports.',
  notJson: (reason: string) => `The journal is not JSON: ${reason}`,
  notObject: 'The journal is not a JSON object.',
  unknownFault: (id: string) => `The journal has a fault ${id}, which is not in the plan.`,
  planFaults: (ids: readonly string[]) => `The plan's faults are ${ids.join(', ')}.`,
  twice: (id: string, first: string, second: string) => `The journal has ${id} twice: at ${first} and at ${second}.`,
  keepOne: 'Keep the entry that belongs to this history.',
  endsBeforeStart: (id: string, ended: string, began: string) =>
    `In the journal, ${id} ended at ${ended}, before it began at ${began}.`,
  checkOrder: 'Check the order of both times, and their time zones.',
  noId: (place: string) => `The journal has no fault with an id in ${place}.`,
  writeFault:
    'Write each fault like `{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}`.',
  unknownKey: (key: string, place: string) => `The journal has the unknown key "${key}" in ${place}.`,
  callItEnded: 'Call it `ended`.',
  time: {
    missing: (place: string) => `The journal has no time in ${place}.`,
    ambiguous: (written: string, place: string) =>
      `The journal has ${written} in ${place}, where day and month could be in either order.`,
    noOffset: (written: string, place: string) =>
      `The journal has ${written} in ${place}, which names a time zone without its offset.`,
    invalid: (written: string, place: string) =>
      `The journal has ${written} in ${place}, which is not a valid date with a time.`,
    remedy: 'Write times like 2026-12-24T10:00:05Z.',
  },
  workflow: {
    noNodes: 'The journal has no WorkflowNodes.',
    saveEarlier: 'Save it before the Workflow is deleted: `kubectl get workflownodes,events -n NAMESPACE -o json`.',
    several: (history: string, found: readonly string[]) =>
      `The history covers ${history}, and several Workflows of this plan ran then: ${found.join(', ')}.`,
    none: (history: string, wanted: string, found: readonly string[]) =>
      `The history covers ${history}, and the journal has no Workflow ${wanted}, only ${found.join(', ')}.`,
    nameIt: 'Use the journal of this experiment, or name its Workflow with --workflow NAME.',
  },
  outside: (journal: string, history: string) =>
    `The faults lie outside the history: the journal covers ${journal}, and the history ${history}.`,
  addZone: (zone: string) =>
    `Times without a time zone are read as UTC. If the journal has local times, add their zone, probably ${zone}.`,
  checkClocks: 'Use the journal and the history of the same experiment, and check the clocks of both computers.',
  /** why a history is not complete */
  incomplete: {
    short: (history: string, experiment: string) => `the history covers ${history}, and the experiment ${experiment}`,
    noWrites: 'the plan has writes, and the history has none',
    gap: (history: string, gap: string) => `the history covers ${history}, but has no request in ${gap}`,
  },
  /** what shows that a fault acted, or speaks against it */
  evidence: {
    stated: 'the journal states it',
    actionSucceeded: (name: string) => `the action "${name}" succeeded`,
    actionFailed: (name: string, output: string) => `the action "${name}" failed: ${output}`,
    actionExited: (name: string, code: number) => `the action "${name}" ended with exit code ${code}`,
    actionInterrupted: (name: string) => `the action "${name}" was interrupted, or only a dry run`,
    finderUnfinished: 'the task that labels the leader did not finish',
    finderLacksRights: (code: number) =>
      `the task that labels the leader ended with exit code ${code}; it needs the rights in rights.yaml`,
    finderFailed: (code: number, output: string) =>
      `the task that labels the leader ended with exit code ${code}: ${output}`,
    noStep: (step: string) => `the journal lacks its step ${step}`,
    savedEarly: 'the journal was saved before its step had ended',
    onlyScheduled:
      'the journal shows only that its turn came; the proof is its event Applied in the output of `kubectl get workflownodes,events -o json`, within an hour',
    noPod: 'Chaos Mesh applied it to no pod before its deadline',
    reported: (text: string) => `Chaos Mesh reports: ${text}`,
    missed: (pods: readonly string[]) => `Chaos Mesh did not apply it to ${pods.join(', ')}`,
    applied: (pods: readonly string[]) => `Chaos Mesh applied it to ${pods.join(', ')}`,
    outageSeen: 'clients saw an outage begin during this step',
    afterHistory: (fault: string, history: string) => `it lasted ${fault}, after the history of ${history}`,
    noBaseline: (fault: string, history: string) =>
      `it lasted ${fault}, and the history of ${history} has no baseline before it`,
    tooShort: (lasted: string, planned: string) => `it lasted only ${lasted} of the planned ${planned}`,
    stillServed: (requests: number) =>
      `it stops every node, but all ${requests} requests in its time were answered at once`,
    serviceStillServed: (services: readonly string[], requests: number) =>
      `it stops every replica of ${listed(services)}, but all ${requests} requests to these replicas in its time were answered at once`,
  },
  settingsUnchecked: (settings: readonly string[]) =>
    `Faultline could not check that the services ran with ${listed(settings)}.`,
  clientIsProgram: 'The clients of this system are a program, which connects only to clusters on this computer.',
  describeRequests: 'Describe the requests of a client instead.',
}
