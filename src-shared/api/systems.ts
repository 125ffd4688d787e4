/** The messages about systems that files describe. */
import { z } from 'zod'
import { textSchema } from '../languages/schema'
import type { FoundProject } from '../descriptions/compose/found'
import type { ProjectSurvey } from '../descriptions/compose/survey'
import { disclosure } from '../descriptions/disclosure'
import type { FoundSystem } from '../descriptions/in-plan'
import type { FoundPart } from '../descriptions/sections/own-parts'
import type { Part } from '../descriptions/sections/parts'
import type { TrialState } from '../descriptions/trial'

const reference = z.string().min(1).max(4_096)
/** id of an own plan, to whose folder a path is relative; null = the user's home folder */
const plan = z.string().max(120).nullable()

/** What a plan adds to a description: its nodes, its settings as they are written, and variables by service. */
const systemUse = z.object({
  nodes: z.array(z.string()),
  settings: z.record(z.string(), z.string()),
  env: z.record(z.string(), z.record(z.string(), z.string())).optional(),
})
export type SystemUse = z.infer<typeof systemUse>

/** The description that a plan names, and what keeps it from running. */
export const systemEntry = z.object({
  reference: z.string(),
  /** full path of the description */
  file: z.string(),
  /** name of the system; null = the description can't be used */
  name: z.string().nullable(),
  /** for the plan's checks; it comes from our own engine, so only its outline is validated */
  found: z.custom<FoundSystem>(
    (value) => typeof value === 'object' && value !== null && ('description' in value || 'problem' in value),
  ),
  /** empty unless the request has `use` */
  runs: disclosure,
  /** the list that a person last read and accepted for this file; null = there is none, or the request lacks `use` */
  lastShown: disclosure.nullable(),
  /** whether a person has accepted these commands, or the description ships */
  isTrusted: z.boolean(),
  /** the variables whose values are the only reason to ask, such as `web.DB_PORT` */
  newValues: z.array(z.string()),
  /** changes with the file, its place, its own parts, and the free texts of `use` */
  version: z.string(),
  /** the first program that is missing, and how to get it; null = all are there */
  missing: z.object({ message: textSchema, remedy: textSchema.nullable() }).nullable(),
})
export type SystemEntry = z.infer<typeof systemEntry>

/** A description that the user edits in the window. */
const ownSystem = z.object({ id: z.string(), file: z.string(), name: z.string(), changedMs: z.number() })
export type OwnSystem = z.infer<typeof ownSystem>
const ownSystemText = ownSystem.extend({
  text: z.string(),
  /** changes with every change of the text */
  version: z.string(),
  /** `file` is a compose file, and `text` the description that it stands for. Saving that creates a file beside it */
  isComposeFile: z.boolean(),
})
export type OwnSystemText = z.infer<typeof ownSystemText>

export const SYSTEM_TEMPLATES = ['service', 'running'] as const
export type SystemTemplate = (typeof SYSTEM_TEMPLATES)[number]
/** Descriptions that ship and can be copied. Only the ticket shop needs anything installed: PostgreSQL and Redis. */
export const SYSTEM_EXAMPLES = ['shop', 'ticket-shop', 'http-service'] as const
export type SystemExample = (typeof SYSTEM_EXAMPLES)[number]

const id = z.string().min(1).max(120)
/** a description, a compose file to run as it is, files to draft from, or a template, for which a folder is chosen */
const from = z.enum(['description', 'compose', 'source', ...SYSTEM_TEMPLATES])
const trialState = z.custom<TrialState>((value) => typeof value === 'object' && value !== null && 'steps' in value)

export const systemChannels = {
  /** the descriptions that ship */
  'systems:list': { by: 'files', request: z.object({}), response: z.array(systemEntry) },
  'system:find': {
    by: 'files',
    request: z.object({ reference, plan, use: systemUse.optional() }),
    response: systemEntry,
  },
  /**
   * accepts the commands of a description. Fails with the code 'untrusted' if the file has changed since this version
   */
  'system:trust': {
    by: 'files',
    request: z.object({ file: reference, version: z.string(), use: systemUse.optional() }),
    response: z.void(),
  },
  /** asks for a description in a dialog and returns its path; null = the dialog was canceled */
  'system:choose': { by: 'shell', request: z.object({}), response: z.object({ path: z.string().nullable() }) },
  /** what a service can `use`, so that the window can check a description while it is typed */
  'systems:parts': {
    by: 'files',
    request: z.object({}),
    response: z.record(z.string(), z.custom<Part | null>()),
  },
  /** the team's own parts that a text of this description uses, by their paths as written */
  'own-system:parts': {
    by: 'files',
    request: z.object({ id, text: z.string().max(1024 * 1024) }),
    response: z.record(z.string(), z.custom<FoundPart>()),
  },
  /** the compose project that a text of this description names, and its survey; null = there is none */
  'own-system:project': {
    by: 'files',
    request: z.object({ id, text: z.string().max(1024 * 1024) }),
    response: z.object({ found: z.custom<FoundProject>().nullable(), survey: z.custom<ProjectSurvey>().nullable() }),
  },
  'own-systems:list': { by: 'files', request: z.object({}), response: z.array(ownSystem) },
  'own-system:read': { by: 'files', request: z.object({ id }), response: ownSystemText },
  /** `version`: the one that the text is based on; null = overwrite. Fails with the code 'busy' if the file has changed since */
  'own-system:save': {
    by: 'files',
    request: z.object({
      id,
      text: z.string().max(1024 * 1024),
      version: z.string().nullable(),
      /** all changes since that version were made in a form, so the text is trusted if that version is */
      keepsTrust: z.boolean().optional(),
    }),
    response: ownSystemText,
  },
  /** removes a description from the list, and leaves its file */
  'own-system:forget': { by: 'files', request: z.object({ id }), response: z.void() },
  'own-system:copy': { by: 'files', request: z.object({ example: z.enum(SYSTEM_EXAMPLES) }), response: ownSystemText },
  /** asks for a file or a folder in a dialog, and opens or creates the description; null = the dialog was canceled */
  'own-system:choose': { by: 'shell', request: z.object({ from }), response: ownSystemText.nullable() },
  'own-system:open': {
    by: 'files',
    isPrivate: true,
    request: z.object({ from: from.exclude(['source']), path: reference }),
    response: ownSystemText,
  },
  'own-system:draft': {
    by: 'files',
    isPrivate: true,
    request: z.object({ paths: z.array(reference).min(1).max(100) }),
    response: ownSystemText,
  },
  /** provides the images and the survey of a compose project, after a start has failed with the code 'unprepared' */
  'project:prepare': {
    by: 'engine',
    withinMs: 3 * 3_600_000,
    request: z.object({ file: reference, use: systemUse.optional() }),
    response: z.void(),
  },
  /** what `project:prepare` is doing; null = nothing yet */
  'project:progress': { by: 'engine', request: z.object({}), response: textSchema.nullable() },
  /** lets `project:prepare` fail with the code 'canceled' */
  'project:stop': { by: 'engine', request: z.object({}), response: z.void() },
  /** starts `system try`, or `record`. Fails with the code 'untrusted' until the commands of the description are accepted */
  'trial:start': {
    by: 'engine',
    request: z.object({ file: reference, isRecording: z.boolean().optional() }),
    response: trialState,
  },
  /** opens the address at which a service is recorded in the user's browser */
  'trial:browse': { by: 'shell', request: z.object({ service: z.string().max(120) }), response: z.object({}) },
  /** ends a recording, and saves its requests */
  'trial:finish': { by: 'engine', request: z.object({}), response: z.void() },
  /** the last trial; null = this engine has made none */
  'trial:state': { by: 'engine', request: z.object({}), response: trialState.nullable() },
  /** responds when its processes have ended */
  'trial:stop': { by: 'engine', request: z.object({}), response: z.void() },
} as const
