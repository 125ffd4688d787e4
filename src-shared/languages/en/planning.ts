/** The text of a new plan, and the preview of what a run will do. */

export const planning = {
  cleanup: {
    undoFaults: 'undo every active fault, the last one first',
    resume: (nodes: readonly string[]) => `resume every stopped process (${nodes.join(', ')})`,
    resetProxies: (proxies: number, count: number, count2: number) =>
      `remove every toxic and enable every proxy (${proxies}: ${count} peer links, ${count2} client paths)`,
    removeFolder: 'remove the temporary folder',
    endProcesses: (nodes: number) =>
      `end ${nodes === 1 ? 'the node' : `all ${nodes} nodes`}, the load generator, Toxiproxy and the janitor`,
  },
  cleanupHeading: 'Cleanup, however the run ends:',
  newPlan: `faultline: 1
title: New plan
hypothesis: The cluster answers again within 2 s of a leader crash.
seed: 42 # the same seed repeats the same experiment
cluster: { nodes: 3 }
load: { rate: 200/s }
phases: { warmup: 2s, baseline: 3s, faults: 10s, recovery: 8s }
slos: # later answers count as failures
  - { name: availability, objective: 99%, good: { within: 500ms } }
timeline: # \`at\` counts from the start of the phase \`faults\`
  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }
expect: # these decide whether the hypothesis held
  - { metric: recovery, is: "<= 2s" }
  - { metric: linearizable, is: "ok" }
`,
  isDefault: (help: string) => `${help} (default)`,
  withCaution: (help: string, caution: string | null) => (caution === null ? help : `${help}. ${caution}`),
  fault: (fault: string, id: string, target: string) => `${fault} ${id} on ${target}`,
  apply: (call: string) => `apply  ${call}`,
  undo: (call: string) => `undo   ${call}`,
  when: (condition: string, seconds: number) => `when ${condition}, for ${seconds.toFixed(1)} s`,
  callAt: (time: string, call: string) => `at ${time}: ${call}`,
  callLater: (time: string, call: string) => `${time} later: ${call}`,
}
