/** The messages about drills. The truth stays in the engine until the debrief. */
import { z } from 'zod'
import { textSchema } from '../languages/schema'
import { documentFormatNames } from '../result/formats'
import { type DrillEntry, drillMove, drillReference } from '../run/drills/drill'
import { drillResult, traineeName } from '../run/drills/drill-result'
import { masterMove } from '../run/drills/game-day'
import { handedResult } from '../run/drills/game-day-result'
import { drillBrief } from '../run/drills/live'
import { RESULTS_MAX } from '../run/drills/team'

/** The system of a sealed drill that is not on this computer. `path` is the author's; `name` null = it isn't known. */
const missingSystem = z.object({ name: z.string().nullable(), path: z.string() })
export type MissingSystem = z.infer<typeof missingSystem>
const openedDrill = z.union([z.object({ brief: drillBrief }), z.object({ missing: missingSystem })])
export type OpenedDrill = z.infer<typeof openedDrill>

/**
 * The drill to play: one that ships with Faultline or was opened from a file, the weakness with this number in a
 * check-up, a recorded run, or any plan.
 */
export const drillSource = z.union([
  z.object({ drill: z.string().max(128) }),
  z.object({ checkup: z.string().max(64), finding: z.number().int().min(1) }),
  z.object({ run: z.string().max(64) }),
  z.object({ text: z.string().max(1024 * 1024) }),
])
export type DrillSource = z.infer<typeof drillSource>

/** extension of sealed files */
export const SEALED_EXTENSION = 'drill'

const drillStart = z.object({
  source: drillSource,
  seed: z.number().int().min(0).max(Number.MAX_SAFE_INTEGER).nullable(),
  /** its author tries it, and doesn't wait a minute for the fault */
  isTrial: z.boolean().optional(),
  /** a team plays it, and a game master leads it */
  isGameDay: z.boolean().optional(),
})
const startedRun = z.object({ run: z.string() })
const savedFile = z.object({ path: z.string().nullable() })
const namedFile = z.object({ name: z.string(), content: z.string() })
const unreadable = z.array(z.object({ file: z.string(), reason: textSchema }))
/** `trainee`: absent for a game day, which has the names of its team */
const handedBack = z.object({ run: drillResult.shape.run, trainee: traineeName.optional() })

/** What became of the result files that a trainer opened. `known`: these attempts had been opened before. */
const openedResults = z.object({ added: z.number(), known: z.number(), unreadable })
export type OpenedResults = z.infer<typeof openedResults>

/** How far the measuring of a drill's references is. Its times are since the load began. */
const measuring = z.object({ which: z.enum(['unattended', 'by-the-book']), nowMs: z.number() })
export type Measuring = z.infer<typeof measuring>

/** What the game master knows. It never reaches the team's window. Times are since the load began. */
const masterView = z.object({
  /** of the plan, which tells what happens */
  title: z.string(),
  cause: z.string().nullable(),
  remedy: z.string().nullable(),
  lesson: z.string().nullable(),
  isStarted: z.boolean(),
  /** `fromMs` of one that is planned: null before the start */
  faults: z.array(
    z.object({
      id: z.string(),
      fault: z.string(),
      /** its most important parameter; '' = it has none */
      label: z.string(),
      targets: z.array(z.string()),
      state: z.enum(['planned', 'active', 'over', 'failed']),
      /** why it failed; '' = it didn't */
      reason: textSchema,
      fromMs: z.number().nullable(),
      isAdded: z.boolean(),
    }),
  ),
  /** the drill's own, which have not been given or sent yet. `afterMs` counts from the first fault */
  hints: z.array(textSchema),
  messages: z.array(z.object({ afterMs: z.number(), from: z.string(), text: z.string() })),
  /** all that has been said and done, oldest first */
  entries: z.array(z.custom<DrillEntry & { atMs: number }>()),
})
export type MasterView = z.infer<typeof masterView>

/** What a game master reads of a drill before choosing it. */
const scenario = masterView.omit({ isStarted: true, entries: true }).extend({ brief: drillBrief })
export type DrillScenario = z.infer<typeof scenario>

export const drillChannels = {
  'drills:list': {
    by: 'files',
    request: z.object({}),
    response: z.object({
      drills: z.array(drillBrief),
      unreadable,
    }),
  },
  /** `seed`: null = a new one. Frames follow on `live`, with `drill` */
  'drill:start': { by: 'shell', request: drillStart, response: startedRun },
  /**
   * `text`: the hint, or what the trainee looked at; null = the move shows nothing. `command` shows the same in a
   * terminal; null = there is none
   */
  'drill:move': {
    by: 'engine',
    request: drillMove,
    response: z.object({ text: textSchema.nullable(), command: z.string().nullable() }),
  },
  /** null = no game day is on */
  'master:view': { by: 'engine', request: z.object({}), response: masterView.nullable() },
  'master:move': { by: 'engine', request: masterMove, response: z.void() },
  /** the drills that ship, by level. A sealed one stays secret */
  'master:scenarios': { by: 'files', request: z.object({}), response: z.array(scenario) },
  /** opens the game master's window on the scenarios, beginning with this drill's */
  'drill:read': { by: 'shell', request: z.object({ drill: z.string().max(128) }), response: z.void() },
  'master:hide': { by: 'shell', request: z.object({}), response: z.void() },
  /** saves a drill as a sealed file, for somebody else to play; null = the dialog was canceled */
  'drill:seal': {
    by: 'shell',
    request: z.object({ source: drillSource }),
    response: savedFile,
  },
  /** opens a sealed file; its drill is in the list until the window closes. null = the dialog was canceled */
  'drill:choose': { by: 'shell', request: z.object({}), response: drillBrief.nullable() },
  /** starts a drill whose file the shell has opened, if `sealed` is its content */
  'drill:begin': {
    by: 'engine',
    isPrivate: true,
    request: drillStart.extend({ sealed: z.string().optional() }),
    response: startedRun,
  },
  /** returns the content of a sealed file, and the name of its service */
  'drill:sealed': {
    by: 'files',
    isPrivate: true,
    request: z.object({ source: drillSource }),
    response: namedFile,
  },
  /** `system`: the description that the user has chosen for it */
  'drill:open': {
    by: 'files',
    isPrivate: true,
    request: z.object({ path: z.string().min(1), system: z.string().min(1).optional() }),
    response: openedDrill,
  },
  /** returns the plan of a drill that ships, or of one of the user's own plans, with whole paths. A sealed one stays secret */
  'drill:plan': {
    by: 'files',
    request: z.union([z.object({ drill: z.string().max(128) }), z.object({ plan: z.string().max(120) })]),
    response: z.object({ text: z.string() }),
  },
  /** returns the measured references of a drill */
  'drill:references': { by: 'files', request: z.object({ source: drillSource }), response: z.array(drillReference) },
  /** measures and stores a reference, which takes two incidents; null = `run:stop` has stopped it */
  'drill:measure': {
    by: 'engine',
    withinMs: 3 * 3_600_000,
    request: z.object({ source: drillSource }),
    response: drillReference.nullable(),
  },
  /** null = nothing is being measured */
  'drill:measuring': { by: 'engine', request: z.object({}), response: measuring.nullable() },
  /** saves the result of a drill as a file for the trainer; null = the dialog was canceled */
  'drill:hand-back': { by: 'shell', request: handedBack, response: savedFile },
  'drill:result-file': { by: 'files', isPrivate: true, request: handedBack, response: namedFile },
  /** the results that the trainer has opened */
  'team:list': {
    by: 'files',
    request: z.object({}),
    response: z.object({ results: z.array(handedResult), unreadable }),
  },
  /** opens the result files that the user chooses; null = the dialog was canceled */
  'team:choose': { by: 'shell', request: z.object({}), response: openedResults.nullable() },
  'team:add': {
    by: 'files',
    isPrivate: true,
    request: z.object({ paths: z.array(z.string()) }),
    response: openedResults,
  },
  /** removes the copies of results; the files that were opened stay */
  'team:remove': {
    by: 'files',
    request: z.object({ runs: z.array(drillResult.shape.run).max(RESULTS_MAX) }),
    response: z.void(),
  },
  /** saves the team's report; null = the dialog was canceled */
  'team:save': { by: 'shell', request: z.object({ format: z.enum(documentFormatNames) }), response: savedFile },
} as const
