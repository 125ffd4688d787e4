/**
 * All verbs, grouped and ordered as in `faultline --help`. To add one, add its file, its entry here and its summary in
 * the catalogue `help`. A command loads only the verb that it names.
 */
import type { Verb } from '../verb'

const groups = {
  start: {
    run: async () => (await import('./run')).run,
    checkup: async () => (await import('./checkup')).checkup,
    open: async () => (await import('./open')).open,
    plans: async () => (await import('./plans')).plans,
    handbook: async () => (await import('./handbook')).handbook,
  },
  write: {
    new: async () => (await import('./new')).newPlan,
    record: async () => (await import('./record')).record,
    plan: async () => (await import('./plan')).plan,
    faults: async () => (await import('./faults')).faults,
    system: async () => (await import('./system')).system,
  },
  results: {
    runs: async () => (await import('./runs')).runs,
    show: async () => (await import('./show')).show,
    report: async () => (await import('./report')).report,
    compare: async () => (await import('./compare')).compare,
  },
  ci: {
    calls: async () => (await import('./calls')).calls,
    answer: async () => (await import('./answer')).answer,
    timeouts: async () => (await import('./timeouts')).timeouts,
    gate: async () => (await import('./gate')).gate,
    baseline: async () => (await import('./baseline')).baseline,
  },
  train: {
    drill: async () => (await import('./drill')).drill,
    postmortem: async () => (await import('./postmortem')).postmortem,
    team: async () => (await import('./team')).team,
  },
  learn: {
    scenarios: async () => (await import('./scenarios')).scenarios,
    up: async () => (await import('./up')).up,
    sim: async () => (await import('./sim')).sim,
  },
  elsewhere: {
    export: async () => (await import('./export')).exportPlan,
    load: async () => (await import('./load')).load,
    judge: async () => (await import('./judge')).judge,
    check: async () => (await import('./check')).check,
  },
  maintain: {
    doctor: async () => (await import('./doctor')).doctor,
    clean: async () => (await import('./clean')).clean,
    schema: async () => (await import('./schema')).schema,
    completion: async (): Promise<Verb> => (await import('./completion')).completion(loaders),
  },
}

type Group = keyof typeof groups
export type VerbName = { [G in Group]: keyof (typeof groups)[G] }[Group]

const loaders = Object.assign({}, ...Object.values(groups)) as Record<VerbName, () => Promise<Verb>>

export const verbGroups = Object.entries(groups).map(([group, verbs]) => ({
  group: group as Group,
  names: Object.keys(verbs) as VerbName[],
}))

export const verbNames = Object.keys(loaders) as VerbName[]

export const verbNamed = (name: VerbName): Promise<Verb> => loaders[name]()
