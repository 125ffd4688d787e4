/**
 * The plan of a comparison that is set up as a table: a row for each configuration, a column for each value that
 * differs.
 */
import { has } from '@shared/plan/capabilities'
import { outlineOf } from '@shared/plan/parse'
import { asYaml } from '@shared/yaml/edit'
import { parseDuration } from '@shared/yaml/units'
import { NOISE } from '@shared/vocabulary/studies'
import type { Description } from '@shared/descriptions/description'
import { likeDefault } from '@shared/descriptions/sections/settings'

/** How a value is edited: a range of times, a time in ms with the slider's limits and steps, or one of a few words. */
export type ValueEditor =
  | { kind: 'range' }
  | { kind: 'time'; min: number; max: number; step: number }
  | { kind: 'choice'; options: readonly string[] }
  | { kind: 'text' }

/** The values that the window offers by name. Any other one can be added by its path. */
export const OFFERED: Readonly<Record<string, { initial: string; control: ValueEditor }>> = {
  'cluster.raft.electionTimeout': { initial: '[150ms, 300ms]', control: { kind: 'range' } },
  'cluster.raft.heartbeat': { initial: '50ms', control: { kind: 'time', min: 5, max: 250, step: 5 } },
  'cluster.raft.preVote': { initial: 'true', control: { kind: 'choice', options: ['true', 'false'] } },
  'cluster.raft.checkQuorum': { initial: 'true', control: { kind: 'choice', options: ['true', 'false'] } },
  'cluster.nodes': { initial: '5', control: { kind: 'choice', options: ['3', '5', '7'] } },
  'cluster.network.latency': { initial: '0ms', control: { kind: 'time', min: 0, max: 200, step: 1 } },
}

export const TIMEOUT = 'cluster.raft.electionTimeout'
export const HEARTBEAT = 'cluster.raft.heartbeat'
export const ROWS_MAX = 10
/** Upper limit of the shortest election timeout. The longest can be twice as long. */
export const SHORTEST_MS_MAX = 1_000
const STEP_MS = 50

/** Values without a name in the window are typed as in a plan. */
export const controlOf = (path: string): ValueEditor => OFFERED[path]?.control ?? { kind: 'text' }

export interface Setup {
  /** paths of the plan values that differ; empty while the user has not named one yet */
  paths: string[]
  /** the values of each configuration as written in a plan, in the order of `paths` */
  rows: string[][]
  /** as in a plan */
  system: string
  /** 0 = as many as the description of the system has */
  nodes: number
  latencyMs: number
  trials: number
  differenceMs: number
  /** how long healthy processes are stopped while needless elections are counted; absent = as in plans */
  stallMs?: number
}

/** How a comparison begins: with three election timeouts. */
export const initialSetup = (system = 'faultline'): Setup => ({
  paths: [TIMEOUT],
  rows: [['[50ms, 100ms]'], ['[150ms, 300ms]'], ['[500ms, 1000ms]']],
  ...{ system, nodes: 5, latencyMs: 0, trials: 30, differenceMs: 20 },
})

const SETTINGS = 'cluster.settings.'
/** Each of these trials starts its own cluster, which takes long. */
const FEW_TRIALS = 6
const DIFFERENCE_MS = 500

/** The paths of the settings that a description has, with their defaults. */
export const settingPaths = ({ settings }: Description): Map<string, string> =>
  new Map(Object.entries(settings).map(([name, setting]) => [SETTINGS + name, setting.text]))

/** Whether a described system has a leader to crash, and settings to vary. */
export function suitsTrials(system: string, description: Description): boolean {
  const plan = outlineOf(`faultline: 1\ncluster: { system: ${asYaml(system)} }`, () => ({ description }))?.plan
  return !!plan && has(plan, 'quorum') && has(plan, 'leader') && settingPaths(description).size > 0
}

/** How a comparison of a described system begins: with two values of its first setting. */
export function describedSetup(system: string, description: Description): Setup {
  const [first] = settingPaths(description)
  const setting = Object.entries(description.settings)[0]
  const other = !setting
    ? ''
    : typeof setting[1].initial === 'number'
      ? likeDefault(setting[1], 2 * setting[1].initial || 1)
      : String(setting[1].options[1] ?? !setting[1].initial)
  return {
    paths: [first?.[0] ?? ''],
    rows: [[first?.[1] ?? ''], [other]],
    system,
    nodes: 0,
    latencyMs: 0,
    trials: FEW_TRIALS,
    differenceMs: DIFFERENCE_MS,
  }
}

/** Returns the times in a value, such as 150 and 300 for `[150ms, 300ms]`. */
export const timesIn = (value: string): number[] => (value.match(/\d+/g) ?? []).map(Number)

/**
 * Reads typed times in ms: `150-300`, `1 s to 2 s`, `1–2s`. A number without a unit has that of the last one, or ms.
 * Returns null for anything else.
 */
export function typedTimes(typed: string): number[] | null {
  const parts = typed
    .replace(/[[\]]/g, '')
    .trim()
    .split(/\s*(?:[-–~～]|to|,|\.\.)\s*/)
  const unit = /[a-z]+$/i.exec(parts.at(-1)!)?.[0] ?? 'ms'
  const times = parts.map((part) => parseDuration(/\d$/.test(part) ? part + unit : part))
  return times.every((time) => time.ok) ? times.map((time) => Math.round(time.value)) : null
}

/** Returns the longest possible heartbeat interval in ms: two have to fit into the shortest election timeout. */
function longestHeartbeatMs(paths: readonly string[], values: readonly string[]): number {
  const [shortestMs = 0] = timesIn(values[paths.indexOf(TIMEOUT)] ?? OFFERED[TIMEOUT]!.initial)
  return Math.floor(shortestMs / 2)
}

const isHeartbeatPossible = (paths: readonly string[], values: readonly string[]): boolean =>
  !paths.includes(HEARTBEAT) || timesIn(values[paths.indexOf(HEARTBEAT)]!)[0]! <= longestHeartbeatMs(paths, values)

/** Changes a value. The heartbeat interval becomes shorter if it no longer fits into the election timeout. */
export function setComparisonValue({ paths, rows }: Setup, row: number, column: number, value: string): void {
  const values = rows[row]!
  values[column] = value
  if (!isHeartbeatPossible(paths, values)) values[paths.indexOf(HEARTBEAT)] = `${longestHeartbeatMs(paths, values)}ms`
}

/** Adds a configuration like the last one, with a longer election timeout, or the longest one that the table lacks. */
export function addRow({ paths, rows }: Setup): void {
  const values = [...rows.at(-1)!]
  const timeout = paths.indexOf(TIMEOUT)
  if (timeout >= 0) {
    const isUsed = (ms: number): boolean => rows.some((row) => timesIn(row[timeout]!)[0] === ms)
    let shortestMs = Math.min(timesIn(values[timeout]!)[1]!, SHORTEST_MS_MAX)
    while (isUsed(shortestMs) && shortestMs > STEP_MS) shortestMs -= STEP_MS
    values[timeout] = `[${shortestMs}ms, ${2 * shortestMs}ms]`
  }
  rows.push(values)
}

/** @param initial for values that the window doesn't offer by name */
export function addColumn(setup: Setup, path: string, initial = ''): void {
  setup.paths.push(path)
  for (const [row, values] of setup.rows.entries())
    setComparisonValue(setup, row, values.length, OFFERED[path]?.initial ?? initial)
}

/** Removes a column, and the rows that only differed in it. */
export function removeColumn(setup: Setup, column: number): void {
  for (const values of [setup.paths, ...setup.rows]) values.splice(column, 1)
  const different = [...new Map(setup.rows.map((values) => [values.join('\n'), values])).values()]
  if (different.length > 1) setup.rows = different
}

/** Returns a row for each possible combination of the values in the table. Two columns give a grid. */
export function combinations({ paths, rows }: Setup): string[][] {
  const all = paths.reduce<string[][]>(
    (before, _, column) => {
      const values = [...new Set(rows.map((row) => row[column]!))]
      return before.flatMap((row) => values.map((value) => [...row, value]))
    },
    [[]],
  )
  return all.filter((values) => isHeartbeatPossible(paths, values))
}

export function comparisonPlan(
  { paths, rows, system, nodes, latencyMs, trials, differenceMs, stallMs = NOISE.stallMs }: Setup,
  title: string,
): string {
  const maps = rows.map(
    (values) =>
      `    - { ${paths.flatMap((path, column) => (path === '' || values[column] === '' ? [] : [`${JSON.stringify(path)}: ${values[column]}`])).join(', ')} }`,
  )
  return `faultline: 1
title: ${JSON.stringify(title)}
cluster: { system: ${asYaml(system)},${nodes === 0 ? '' : ` nodes: ${nodes},`} network: { latency: ${latencyMs}ms } }
compare:
  vary:
${maps.join('\n')}
  trials: ${trials}
  difference: ${differenceMs}ms
  stall: ${stallMs}ms
`
}
