/** The messages about systems that files describe. */
import { z } from 'zod'
import { textSchema } from '../languages/schema'
import type { FoundSystem } from '../system/in-plan'

const reference = z.string().min(1).max(4_096)
/** id of an own plan, to whose folder a path is relative; null = the user's home folder */
const plan = z.string().max(120).nullable()

/** What a plan adds to a description: its nodes, and its settings as they are written. */
const systemUse = z.object({ nodes: z.array(z.string()), settings: z.record(z.string(), z.string()) })
export type SystemUse = z.infer<typeof systemUse>

/** All texts are filled in and escaped. */
const disclosedItem = z.object({
  /** with the nodes, unless it is the same for all: `server (n1, n2)` */
  name: z.string(),
  text: z.string(),
  /** the content of a file */
  lines: z.array(z.string()).optional(),
  /** a remark by Faultline */
  note: textSchema.optional(),
})
export type DisclosedItem = z.infer<typeof disclosedItem>

/** Everything that a description runs on this computer. */
const disclosure = z.array(
  z.object({
    section: z.enum(['commands', 'programs', 'env', 'files', 'values', 'settings', 'requests']),
    items: z.array(disclosedItem),
  }),
)
export type Disclosure = z.infer<typeof disclosure>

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
  /** whether a person has accepted these commands, or the description ships */
  isTrusted: z.boolean(),
  /** changes with every change of the file, and with its place */
  version: z.string(),
  /** the first program that is missing, and how to get it; null = all are there */
  missing: z.object({ message: textSchema, remedy: textSchema.nullable() }).nullable(),
})
export type SystemEntry = z.infer<typeof systemEntry>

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
  'system:trust': { by: 'files', request: z.object({ file: reference, version: z.string() }), response: z.void() },
  /** asks for a description in a dialog and returns its path; null = the dialog was canceled */
  'system:choose': { by: 'shell', request: z.object({}), response: z.object({ path: z.string().nullable() }) },
} as const
