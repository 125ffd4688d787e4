/**
 * The messages between page, shell and the processes behind it. Each channel is described here once: who handles it,
 * its request and its response. The shell validates requests of the page, and responses of the processes.
 */
import { z } from 'zod'
import { FaultlineError, errorText, type Untrusted } from '../failure'
import { textSchema } from '../languages/schema'
import type { Text } from '../languages/text'
import { COMPARED_MAX } from '../result/charts/chart'
import type { ListEntry } from '../result/runs'
import type { Document } from '../result/document'
import { documentFormatNames, repeatFormatNames, reportFormatNames } from '../result/formats'
import type { RepeatModel } from '../result/studies/repeat'
import type { ProcessLogs } from '../run/records/logs'
import type { ReportModel } from '../run/report'
import type { RunSummary } from '../run/run-summary'
import type { CheckupMoment, CheckupProgress } from '../checkup/checkup'
import { REPEATS_MAX } from '../plan/variants/run-comparison'
import type { ComparisonOutcome, ComparisonProgress } from '../run/studies/comparison'
import { checkupChannels, continuable } from './checkups'
import { drillChannels } from './drills'
import { handbookChannels } from './handbook'
import { postmortemChannels } from './postmortems'
import type { LiveFrame } from '../run/live'
import { planChannels } from './plans'
import { questionChannels } from './questions'
import { settingsChannels } from './settings'
import { systemChannels } from './systems'

/** An expected failure: what happened, and what to do (null = nothing in particular). */
export interface Failure extends Partial<Untrusted> {
  code: string
  message: Text
  remedy: Text | null
}
export type Result<T> = { ok: true; value: T } | { ok: false; error: Failure }

/** Returns an error as the page gets it. The code is 'internal' for an unexpected one. */
export function failureOf(error: unknown): Failure {
  if (!(error instanceof FaultlineError)) return { code: 'internal', message: errorText(error), remedy: null }
  const { code, text, remedy, untrusted } = error
  return { code, message: text, remedy, ...untrusted }
}

export const PAGE_ERROR_LENGTH_MAX = 8_000
const errorPart = z.string().max(PAGE_ERROR_LENGTH_MAX)

const runId = z
  .string()
  .min(1)
  .max(64)
  .regex(/^[\w-]+$/)

/** Accepts an object of another module's type. It comes from our own engine, so only its outline is validated. */
const ours = <T extends object>(...keys: (keyof T & string)[]) =>
  z.custom<T>(
    (value) => typeof value === 'object' && value !== null && keys.every((key) => key in value),
    `an object with ${keys.join(', ')} is expected`,
  )

const runSummary = ours<RunSummary>('run', 'title')
const reportModel = ours<ReportModel>('report', 'timeline')

/** What people write about a run. Tags are words or short phrases without commas. */
export const runLabels = z.object({
  note: z.string().trim().max(2_000),
  tags: z
    .array(
      z
        .string()
        .trim()
        .min(1)
        .max(40, 'A tag can have at most 40 characters.')
        .regex(/^[^,]+$/),
    )
    .max(20, 'A run can have at most 20 tags.'),
})

/** A file that is missing from a list because it can't be read. */
const unreadableFile = z.object({ file: z.string(), reason: textSchema })
export type UnreadableFile = z.infer<typeof unreadableFile>

/** The state of the engine process. `gone`: it ended unexpectedly. */
const engineStatus = z.object({
  state: z.enum(['running', 'stopping', 'gone']),
  pid: z.number().nullable(),
  /** exit code, if it is gone */
  code: z.number().nullable(),
  signal: z.string().nullable(),
  /** the last lines of its log, and the path of the whole log */
  lastLines: z.array(z.string()),
  logPath: z.string(),
})
export type EngineStatus = z.infer<typeof engineStatus>

const scenario = z.object({
  id: z.string(),
  number: z.number(),
  title: z.string(),
  incident: z.object({ what: z.string(), when: z.string(), source: z.array(z.string()) }),
  /** how the plan differs from the incident; null = it doesn't */
  unlike: z.string().nullable(),
  watch: z.array(z.string()),
  operator: z.array(z.string()),
  faults: z.array(z.string()),
  metrics: z.array(z.string()),
  /** paths of the plan values that differ between the configurations */
  differs: z.array(z.string()),
  configurations: z.array(
    z.object({
      which: z.enum(['bad', 'good']),
      /** for `run:start` */
      plan: z.string(),
      /** the configuration in a few words */
      what: z.string(),
      hypothesis: z.string().nullable(),
      durationMs: z.number(),
      text: z.string(),
      wanted: z.enum(['HELD', 'NOT_HELD', 'INCONCLUSIVE']),
      /** the newest run of this configuration */
      last: runSummary.nullable(),
    }),
  ),
})
export type ScenarioEntry = z.infer<typeof scenario>

/** A plan is at most 1 MiB; the parser checks its bytes. */
const planText = z.string().max(1_048_576)

const forecast = z.object({
  configurations: z.array(
    z.object({
      name: z.string(),
      settings: z.record(z.string(), z.unknown()),
      /** simulated times from the crash of the leader to the next one, ascending */
      timesMs: z.array(z.number()),
    }),
  ),
  /** how long measuring with the plan's number of trials will take; null = nobody has measured this system here */
  durationMs: z.number().nullable(),
  /** what a user should know about the configurations, such as values that etcd rounds */
  warnings: z.array(textSchema),
})
export type ComparisonForecast = z.infer<typeof forecast>

const comparisonSummary = z.object({
  comparison: z.string(),
  title: z.string(),
  started: z.string(),
  /** null = in progress, or cut off */
  end: z.enum(['COMPLETED', 'CANCELED', 'ERRORED']).nullable(),
  /** planned for each configuration */
  trials: z.number(),
  /** the answer; null = not measured to the end */
  sentence: textSchema.nullable(),
  ...continuable,
})

export type ComparisonSummary = z.infer<typeof comparisonSummary>

const savedFile = z.object({ path: z.string().nullable() })

/** Describes a channel. */
export interface ChannelSpec {
  /** The files process handles everything that would disturb a run. Both processes behind the shell handle `both`. */
  by: 'shell' | 'engine' | 'files' | 'both'
  /** a page can't send it */
  isPrivate?: true
  /** longest time for the response, if it isn't the usual one */
  withinMs?: number
  request: z.ZodType
  response: z.ZodType
}

export const contract = {
  'app:info': {
    by: 'shell',
    request: z.object({}),
    response: z.object({ version: z.string(), dataDir: z.string(), platform: z.string() }),
  },
  'engine:status': { by: 'shell', request: z.object({}), response: engineStatus },
  /** starts a new engine after the old one ended unexpectedly; the old one's janitor cleans up */
  'engine:restart': { by: 'shell', request: z.object({}), response: engineStatus },
  /** logs an exception of the page */
  'app:error': {
    by: 'shell',
    request: z.object({ name: errorPart, message: errorPart, stack: errorPart }),
    response: z.object({}),
  },
  /** the results of `doctor` */
  'app:doctor': {
    by: 'files',
    request: z.object({}),
    response: z.object({
      ok: z.boolean(),
      checks: z.array(
        z.object({
          name: textSchema,
          found: textSchema.nullable(),
          ok: z.boolean(),
          /** what is wrong, as a headline */
          problem: textSchema.nullable(),
          /** whether runs can't work without it */
          needed: z.boolean(),
          remedy: textSchema.nullable(),
        }),
      ),
    }),
  },
  /** the bundled plans; the first one is the sample */
  'plans:list': {
    by: 'files',
    request: z.object({}),
    response: z.object({
      plans: z.array(
        z.object({
          id: z.string(),
          title: z.string(),
          hypothesis: z.string().nullable(),
          durationMs: z.number(),
          text: z.string(),
        }),
      ),
      unreadable: z.array(unreadableFile),
    }),
  },
  /** incidents with a bad and a good configuration, and their last verdicts */
  'scenarios:list': {
    by: 'files',
    request: z.object({}),
    response: z.object({ scenarios: z.array(scenario), unreadable: z.array(unreadableFile) }),
  },
  ...planChannels,
  ...checkupChannels,
  ...drillChannels,
  ...handbookChannels,
  ...postmortemChannels,
  ...questionChannels,
  ...systemChannels,
  ...settingsChannels,
  /**
   * asks for the turn to measure, which the page needs before it starts anything; responds with for whom it waits, or
   * null. The page chooses the id, and asks again until it gets null
   */
  'turn:ask': {
    by: 'engine',
    request: z.object({ id: runId, title: z.string().max(1_000), lengthMs: z.number().positive().optional() }),
    response: z.object({ waiting: textSchema.nullable() }),
  },
  /** how long the runs of a plan, its comparison or a check-up are expected to take; null = that is not known */
  'turn:length': {
    by: 'files',
    request: z.union([
      z.object({ text: planText, runs: z.number().int().positive().optional() }),
      z.object({ checkup: checkupChannels['checkup:preview'].request }),
    ]),
    response: z.object({ lengthMs: z.number().nullable() }),
  },
  /** leaves the queue, or ends the turn once a run has the computer; null = all places, as after a reload */
  'turn:leave': { by: 'engine', request: z.object({ id: runId.nullable() }), response: z.void() },
  /**
   * starts a plan by its id from `plans:list` or `scenarios:list`, a plan by its text, or a playground; frames follow
   * on `live`. `repeat`: how many runs, each with its own seed
   */
  'run:start': {
    by: 'engine',
    request: z.union([
      z.object({ plan: z.string().max(128) }),
      z.object({ text: z.string().max(1024 * 1024), repeat: z.number().int().min(1).max(REPEATS_MAX).optional() }),
      z.object({
        playground: z.object({
          nodes: z.number().int().min(1).max(9),
          /** as in a plan */ system: z.string().min(1).max(4_096),
        }),
      }),
    ]),
    response: z.object({ run: z.string() }),
  },
  /** injects a fault into the current run; values are written as in a plan */
  'run:inject': {
    by: 'engine',
    request: z.object({
      fault: z.string().max(40),
      target: z.string().max(100),
      values: z.record(z.string().max(40), z.string().max(100)),
    }),
    response: z.object({ id: z.string() }),
  },
  /** ends a fault that was injected by hand */
  'run:end-fault': { by: 'engine', request: z.object({ id: z.string().max(100) }), response: z.void() },
  /** stops the run, cleans up, and responds when all faults are undone */
  'run:stop': {
    by: 'engine',
    request: z.object({}),
    response: z.object({ cleanup: z.object({ done: z.number(), of: z.number() }) }),
  },
  /** the run and the kind of study in progress, for a window that was reloaded or is about to close */
  'run:current': {
    by: 'engine',
    request: z.object({}),
    response: z.object({ run: z.string().nullable(), study: z.string().nullable() }),
  },
  /** how much of the disk the data folder uses, with the copies of the database from before an update */
  'runs:space': {
    by: 'files',
    request: z.object({}),
    response: z.object({
      usedBytes: z.number(),
      freeBytes: z.number(),
      copies: z.array(z.object({ path: z.string(), bytes: z.number() })),
    }),
  },
  /** studies and single runs, newest first */
  'runs:list': { by: 'files', request: z.object({}), response: z.array(ours<ListEntry>('run', 'title')) },
  /** replaces the note and the tags of a run */
  'run:label': { by: 'files', request: z.object({ run: runId, ...runLabels.shape }), response: runLabels },
  /**
   * deletes runs with their records and report files, or only the records; shrinks the database. The first deletion
   * rewrites one of an earlier version, which can have many gigabytes
   */
  'runs:delete': {
    by: 'files',
    withinMs: 30 * 60_000,
    request: z.object({ runs: z.array(runId).max(10_000), keepResults: z.boolean() }),
    response: z.object({ freedBytes: z.number() }),
  },
  /** reads the configurations of a plan's `compare` section and simulates them, in about 0.2 s each */
  'comparison:forecast': { by: 'files', request: z.object({ text: planText }), response: forecast },
  /** starts to measure a plan's configurations; its progress follows on `study` */
  'comparison:start': {
    by: 'engine',
    request: z.object({ text: planText }),
    response: z.object({ comparison: runId }),
  },
  /** why `comparison:values` would measure the link first; null = it wouldn't. Fails where that would refuse */
  'comparison:outlook': {
    by: 'files',
    request: z.object({ run: runId, link: z.string().max(200) }),
    response: z.object({ first: textSchema.nullable() }),
  },
  /** as `comparison:start`, for values of a link's timeout, which this run has measured; without values, the lab proposes three */
  'comparison:values': {
    by: 'engine',
    withinMs: 3 * 3_600_000,
    request: z
      .object({
        run: runId,
        link: z.string().max(200),
        latenciesMs: z.record(z.string().max(200), z.number().positive()),
        isLatencyAssumed: z.boolean().optional(),
        valuesMs: z.array(z.number().nonnegative()).max(100),
      })
      .refine(({ link, latenciesMs }) => Object.hasOwn(latenciesMs, link)),
    response: z.object({ comparison: runId }),
  },
  /** measures what an interrupted comparison lacks */
  'comparison:continue': {
    by: 'engine',
    request: z.object({ comparison: runId }),
    response: z.object({ comparison: runId }),
  },
  /** stops the comparison or check-up in progress and keeps what it has measured; responds after the cleanup */
  'study:stop': { by: 'engine', request: z.object({}), response: z.void() },
  /** the comparisons that ship and run a timeline of their own */
  'comparisons:examples': {
    by: 'files',
    request: z.object({}),
    response: z.array(z.object({ id: z.string(), title: z.string(), text: z.string() })),
  },
  'comparisons:list': { by: 'files', request: z.object({}), response: z.array(comparisonSummary) },
  'comparison:result': {
    by: 'files',
    request: z.object({ comparison: runId }),
    response: ours<ComparisonOutcome>('result', 'trials'),
  },
  'repeat:result': {
    by: 'files',
    request: z.object({ repeat: runId }),
    response: ours<RepeatModel>('result', 'tracks'),
  },
  /** compares two repeats, one with a run, or two check-ups; null = all of these are runs */
  'repeats:compare': {
    by: 'files',
    request: z.object({ runs: z.array(runId) }),
    response: ours<{ title: string; document: Document }>('title', 'document').nullable(),
  },
  'run:result': { by: 'files', request: z.object({ run: runId }), response: reportModel },
  /** the log lines of the whole run; null = its records have none */
  'run:logs': { by: 'files', request: z.object({ run: runId }), response: ours<ProcessLogs>('lines').nullable() },
  /**
   * judges an old run by today's rules; returns the result with what differs, or null if nothing has changed. This can
   * take a minute, and runs are judged one after the other
   */
  'run:judge-again': {
    by: 'files',
    withinMs: 10 * 60_000,
    request: z.object({ run: runId }),
    response: reportModel.nullable(),
  },
  /** writes the report to a file chosen in a dialog; null = the dialog was canceled */
  'report:save': {
    by: 'shell',
    request: z.object({ run: runId, format: z.enum(reportFormatNames) }),
    response: savedFile,
  },
  /** opens a file that this window has saved, or shows it in its folder */
  'saved:show': {
    by: 'shell',
    request: z.object({ path: z.string().max(4096), what: z.enum(['file', 'folder']) }),
    response: z.object({}),
  },
  /** as `report:save`, for two runs side by side */
  'runs:save-comparison': {
    by: 'shell',
    request: z.object({ runs: z.array(runId).min(2).max(COMPARED_MAX), format: z.enum(documentFormatNames) }),
    response: savedFile,
  },
  /** the same for a repeat */
  'repeat:save': {
    by: 'shell',
    request: z.object({ repeat: runId, format: z.enum(repeatFormatNames) }),
    response: savedFile,
  },
  /** the same for a comparison of configurations */
  'comparison:save': {
    by: 'shell',
    request: z.object({ comparison: runId, format: z.enum(documentFormatNames) }),
    response: savedFile,
  },
  /** stops the run in progress, cleans up, responds (null = there was no run), then exits */
  'engine:shutdown': {
    by: 'both',
    isPrivate: true,
    request: z.object({}),
    response: z.object({ cleanup: z.object({ done: z.number(), of: z.number() }).nullable() }),
  },
} as const satisfies Record<string, ChannelSpec>

type Contract = typeof contract
export type Channel = keyof Contract
export type RequestOf<C extends Channel> = z.infer<Contract[C]['request']>
export type ResponseOf<C extends Channel> = z.infer<Contract[C]['response']>
/** the channels that a page can use */
export type PageChannel = { [C in Channel]: Contract[C] extends { isPrivate: true } ? never : C }[Channel]

type HandledBy<P> = { [C in Channel]: Contract[C]['by'] extends P ? C : never }[Channel]
/**
 * What a process has to provide: a function for each channel that it handles. It throws a `FaultlineError` for an
 * expected failure.
 */
export type Handlers<P extends ChannelSpec['by']> = {
  [C in HandledBy<P | 'both'>]: (request: RequestOf<C>) => ResponseOf<C> | Promise<ResponseOf<C>>
}

/** What the shell sends to a process behind it. Each request gets one response. */
export interface ProcessRequest {
  id: number
  channel: Channel
  request: unknown
}

/** The progress of a study, with its result so far. */
export type StudyFrame = ComparisonProgress | CheckupProgress | CheckupMoment

/** What a process sends to the shell. When the connection ends, it cleans up and exits. */
export type ProcessMessage = { id: number; result: Result<unknown> } | { live: LiveFrame } | { study: StudyFrame }

/** The API that the preload script provides as `window.faultline`. Subscriptions return a function that ends them. */
export interface Bridge {
  call<C extends PageChannel>(channel: C, request: RequestOf<C>): Promise<Result<ResponseOf<C>>>
  /** The page rejects frames of another version. */
  onLive(listener: (frame: unknown) => void): () => void
  onStudy(listener: (progress: StudyFrame) => void): () => void
  onEngine(listener: (status: EngineStatus) => void): () => void
}
