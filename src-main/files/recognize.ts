/**
 * Recognizes Faultline's files by their content, where a folder has no list of them: earlier versions wrote none, and
 * copies of a folder often lack hidden files. In doubt, a file is the user's.
 */
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { jsonOf } from '@shared/text'
import { readFileStart } from './disk'
import { textOrNothing } from './read'

/** What a file was written for. A file replaces only one with the same purpose. */
export type FilePurpose =
  /** the result of a run, a repeat, a comparison or a check-up */
  | 'result'
  | 'gate'
  /** may be replaced even if it was edited, because that is how a new baseline is accepted */
  | 'baseline'
  /** the history that `load` records */
  | 'load'
  | 'export'
  | 'prometheus'
  /** traces and logs that `up` appends to */
  | 'telemetry'
  /** the folder with the data of a node */
  | 'node'
  /** the table of `scenarios` */
  | 'table'

type Test = (path: string, dir: string) => boolean

/** Larger files are not parsed. */
const JSON_BYTES_MAX = 64 * 1024 * 1024

const begins =
  (pattern: RegExp): Test =>
  (path) =>
    pattern.test(readFileStart(path))
const has =
  (shape: z.ZodType): Test =>
  (path) =>
    shape.safeParse(jsonOf(textOrNothing(path, JSON_BYTES_MAX))).success
/** For files whose own content proves too little: Faultline's `name` has to be in the same folder. */
const beside =
  (name: string, purpose: FilePurpose, test: Test): Test =>
  (path, dir) =>
    statSync(join(dir, name), { throwIfNoEntry: false })?.isFile() === true &&
    isRecognized(dir, name, purpose) &&
    test(path, dir)

const ID = z.string().regex(/^\d{8}-\d{6}-\w{4}$/)
const isTelemetry = begins(/^\{"resource(?:Spans|Logs)":.*"faultline/)
const isTrials = beside('comparison.json', 'result', begins(/^configuration,trial,order,(leaderless_ms|run),/))
const isExported = begins(/^# .*, exported by Faultline\n/)

/** Whether the generator made the history: its values end with a checksum. Only `load` counts time from 1970. */
const isHistory =
  (purpose: 'result' | 'load'): Test =>
  (path) => {
    const start = readFileStart(path)
    const digits = /^\{"client":.*"intended_ns":-?\d+,"start_ns":-?(\d+)/.exec(start)?.[1]?.length
    if (digits === undefined) return false
    return purpose === 'load' ? digits > 18 && /"value":"k\d+:[^"]*:[\da-f]{8};"/.test(start) : digits <= 18
  }

/** The target for the Chaos Toolkit, as long as nothing was added to it. */
const UNEDITED_TARGET = new RegExp(
  [
    /^# Where the exported faults act\..*/,
    /target: 1/,
    /toxiproxy: http:\/\/127\.0\.0\.1:\d+ +# .*/,
    /status: +# .*(?:\n {2}\w+: http:\/\/127\.0\.0\.1:\d+\/status)+/,
    /commands: +# .*(?:\n {2}[A-Z]+: kill -[A-Z]+ \$PID){4}/,
    / {2}START: >-/,
    / {4}curl --fail --silent .*\/nodes\/\$NODE\/start\n$/,
  ]
    .map(({ source }) => source)
    .join('\n'),
)

/** For each purpose, the test for each name, or one test for all names. */
const tests: Record<FilePurpose, Record<string, Test> | Test> = {
  result: {
    'report.json': has(z.object({ run: ID, plan: z.object({ title: z.string() }) })),
    'repeat.json': has(z.object({ repeat: ID, title: z.string() })),
    'checkup.json': has(z.object({ checkup: ID, title: z.string() })),
    'comparison.json': has(z.object({ comparison: ID, title: z.string() })),
    'report.html': begins(
      /^<!doctype html>\n<html lang="[\w-]+">\n<head>\n.*\n<meta http-equiv="Content-Security-Policy" content="default-src \S+none\S+ style-src \S+unsafe-inline\S+ img-src data:[";]/,
    ),
    'history.jsonl': beside('report.json', 'result', isHistory('result')),
    'traces.jsonl': beside('report.json', 'result', isTelemetry),
    'logs.jsonl': beside('report.json', 'result', isTelemetry),
    'logs.txt': beside('report.json', 'result', begins(/^# Faultline: /)),
    'trials.csv': isTrials,
    'control.csv': isTrials,
  },
  gate: {
    'gate.json': has(z.object({ answer: z.string(), summary: z.string(), plans: z.array(z.object({ repeat: ID })) })),
    'junit.xml': begins(/^<\?xml .*\n<testsuites name="faultline"/),
    'summary.md': beside('gate.json', 'gate', begins(/^# .*\n\n[^]*\n\| \**[✓✕?] /)),
  },
  baseline: (path) =>
    begins(/^\s*\{\s*"baseline":\s*\d+,\s*"plans":/)(path, '') ||
    has(z.object({ baseline: z.number(), plans: z.array(z.object({ planText: z.string() })) }))(path, ''),
  load: isHistory('load'),
  export: {
    'workflow.yaml': isExported,
    'rights.yaml': begins(/^# Lets the Workflow label the leader's pod\./),
    'run.sh': begins(/^#!.*\n# Runs workflow\.yaml to its end/),
    'experiment.yaml': isExported,
    'faults.json': has(z.object({ target: z.object({ toxiproxy: z.string() }), nodes: z.array(z.string()) })),
    'faults.py': begins(/^#!.*\n"""Applies the faults of `faults\.json`/),
    'target.yaml': begins(UNEDITED_TARGET),
  },
  prometheus: {
    'prometheus.yml': begins(/^# Watches the nodes while they run: /),
    'prometheus-rules.yml': beside('prometheus.yml', 'prometheus', begins(/^groups:\n {2}- name: cluster\n/)),
  },
  telemetry: isTelemetry,
  // The nodes of described systems and of etcd get a private folder. Built-in nodes have a write-ahead log.
  node: (path) => (statSync(path).mode & 0o077) === 0 || readdirSync(path).some((name) => /^wal-\d+\.log$/.test(name)),
  table: begins(/^\| (?:scenario \| measured|Fault .*\| Mean recovery) \|(?:.*\|\n)+$/),
}

export function isRecognized(dir: string, name: string, purpose: FilePurpose): boolean {
  const own = tests[purpose]
  const test = typeof own === 'function' ? own : Object.hasOwn(own, name) ? own[name]! : null
  return test !== null && test(join(dir, name), dir)
}
