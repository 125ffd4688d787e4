/**
 * All verbs, in the order of `faultline --help`. To add one, add its file and its entry here. A command loads only the
 * verb that it names.
 */
import type { Verb } from '../verb'

const files = {
  doctor: async () => (await import('./doctor')).doctor,
  open: async () => (await import('./open')).open,
  run: async () => (await import('./run')).run,
  plans: async () => (await import('./plans')).plans,
  new: async () => (await import('./new')).newPlan,
  plan: async () => (await import('./plan')).plan,
  faults: async () => (await import('./faults')).faults,
  up: async () => (await import('./up')).up,
  system: async () => (await import('./system')).system,
  runs: async () => (await import('./runs')).runs,
  show: async () => (await import('./show')).show,
  report: async () => (await import('./report')).report,
  compare: async () => (await import('./compare')).compare,
  gate: async () => (await import('./gate')).gate,
  baseline: async () => (await import('./baseline')).baseline,
  check: async () => (await import('./check')).check,
  scenarios: async () => (await import('./scenarios')).scenarios,
  drill: async () => (await import('./drill')).drill,
  export: async () => (await import('./export')).exportPlan,
  load: async () => (await import('./load')).load,
  judge: async () => (await import('./judge')).judge,
  sim: async () => (await import('./sim')).sim,
  clean: async () => (await import('./clean')).clean,
  handbook: async () => (await import('./handbook')).handbook,
  completion: async () => (await import('./completion')).completion(allVerbs),
} satisfies Record<string, () => Promise<Verb>>

export type VerbName = keyof typeof files

export const verbNames = Object.keys(files) as VerbName[]

export const verbNamed = (name: VerbName): Promise<Verb> => files[name]()

export function allVerbs(): Promise<Verb[]> {
  return Promise.all(verbNames.map(verbNamed))
}
