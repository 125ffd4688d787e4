/** The messages about plans: the user's own ones, and the examples that ship with Faultline. */
import { z } from 'zod'
import { textSchema } from '../languages/schema'

/** A plan in the data folder, or a file elsewhere that the user opened. */
export const ownPlan = z.object({
  id: z.string(),
  /** file name without its extension */
  name: z.string(),
  /** null = the plan has errors */
  title: z.string().nullable(),
  durationMs: z.number().nullable(),
  errors: z.number(),
  changedMs: z.number(),
  /** full path of a file outside the data folder; null = inside */
  outside: z.string().nullable(),
  /** why the file can't be read; null = it can */
  unreadable: textSchema.nullable(),
})
export type OwnPlan = z.infer<typeof ownPlan>

export const ownPlanText = ownPlan.extend({
  text: z.string(),
  /** changes with every change of the text */
  version: z.string(),
})
export type OwnPlanText = z.infer<typeof ownPlanText>

const id = z.string().min(1).max(120)
const name = z.string().min(1).max(200)
/** as much as the parser accepts */
const text = z.string().max(1024 * 1024)

export const planChannels = {
  /**
   * simulated time without a leader after its crash, in ms; null for a plan with errors or with fewer than three voters
   */
  'plan:forecast': {
    by: 'files',
    request: z.object({ text }),
    response: z.object({ medianMs: z.number(), p95Ms: z.number() }).nullable(),
  },
  'library:list': { by: 'files', request: z.object({}), response: z.array(ownPlan) },
  'library:read': { by: 'files', request: z.object({ id }), response: ownPlanText },
  'library:create': { by: 'files', request: z.object({ name, text }), response: ownPlanText },
  /**
   * `version`: the one that the text is based on; null = overwrite. Fails with the code 'busy' if the file has changed
   * since
   */
  'library:save': {
    by: 'files',
    request: z.object({ id, text, version: z.string().nullable() }),
    response: ownPlanText,
  },
  'library:rename': { by: 'files', request: z.object({ id, name }), response: ownPlanText },
  'library:remove': { by: 'files', request: z.object({ id }), response: z.void() },
  'library:restore': { by: 'files', request: z.object({ id }), response: ownPlanText },
  /** opens a plan file that the user chooses in a dialog; null = the dialog was canceled */
  'library:choose': { by: 'shell', request: z.object({}), response: ownPlanText.nullable() },
  /** opens a plan file outside the data folder; its path was chosen in a dialog */
  'library:open': {
    by: 'files',
    isPrivate: true,
    request: z.object({ path: z.string().min(1) }),
    response: ownPlanText,
  },
} as const
