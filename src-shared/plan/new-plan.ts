import { translated } from '../languages/translated'
import { applyEdits, removeValue } from './edit'

/** The text that a new plan begins with on the command line. */
export const NEW_PLAN = translated(`faultline: 1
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
`)

/** The text that a new plan begins with in the window, where faults and what to expect of them are chosen next. */
export const emptyPlan = (): string =>
  applyEdits(
    NEW_PLAN,
    ['timeline[0]', 'expect[0]', 'hypothesis'].map((path) => (text: string) => removeValue(text, path)),
  )
