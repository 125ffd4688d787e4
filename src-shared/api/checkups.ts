/** The channels of check-ups. Their progress arrives like that of a comparison. */
import { z } from 'zod'
import { textSchema } from '../languages/schema'
import { repeatFormatNames } from '../result/formats'
import type { Checkup } from '../checkup/checkup'
import type { Overview, SystemToday } from '../checkup/overview/overview'

const id = z.string().regex(/^[\w-]{1,64}$/)

const subject = z.object({
  system: z.string().min(1).max(4_096),
  set: z.array(z.string().max(1_000)).max(100),
  only: z.array(z.string().max(100)).max(500),
  budgetMs: z.number().positive().optional(),
})

const preview = z.object({
  experiments: z.array(
    z.object({ id: z.string(), name: textSchema, fault: z.string().nullable(), target: z.string().nullable() }),
  ),
  /** without confirmations, and for a system that starts and reacts at once */
  durationMs: z.number(),
  /** with the confirmations that a system usually needs */
  expectedMs: z.number(),
})
export type CheckupPreview = z.infer<typeof preview>

/** the fields of `Continuable` */
export const continuable = { can_continue: z.boolean().optional(), refusal: textSchema.optional() }

const entry = z.object({
  checkup: z.string(),
  title: z.string(),
  system: z.string(),
  started: z.string(),
  end: z.enum(['COMPLETED', 'CANCELED', 'ERRORED']).nullable(),
  summary: textSchema.nullable(),
  left_out: z.array(z.string()).optional(),
  is_recheck: z.literal(true).optional(),
  ...continuable,
})

const planOfSystem = {
  by: 'files',
  request: subject.pick({ system: true, set: true }),
  response: z.object({ text: z.string() }),
} as const

export const checkupChannels = {
  'checkup:preview': { by: 'files', request: subject, response: preview },
  /** the plan that breaks each call of this system in turn, for `run:start` */
  'call-by-call:plan': planOfSystem,
  /** the plan that measures its timeouts, for `run:start` */
  'timeouts:plan': planOfSystem,
  /** a plan on this system with the values of `set`, for `run:start` */
  'system:plan': { ...planOfSystem, request: planOfSystem.request.extend({ text: z.string().max(100_000) }) },
  /** The same check-up that was stopped continues. `study:stop` stops it. */
  'checkup:start': { by: 'engine', request: subject, response: z.object({ checkup: id }) },
  'checkup:continue': { by: 'engine', request: z.object({ checkup: id }), response: z.object({ checkup: id }) },
  /** Runs only what showed these weaknesses, which are given by their ids. */
  'checkup:again': {
    by: 'engine',
    request: subject
      .pick({ system: true, set: true })
      .extend({ weaknesses: z.array(z.string().max(2_000)).min(1).max(500) }),
    response: z.object({ checkup: id }),
  },
  /** one for each choice of values with which the system was checked, the latest first */
  'system:overviews': {
    by: 'files',
    request: subject.pick({ system: true }),
    response: z.custom<Overview[]>(Array.isArray),
  },
  'checkups:list': { by: 'files', request: z.object({}), response: z.array(entry) },
  'checkup:result': {
    by: 'files',
    request: z.object({ checkup: id }),
    response: z.custom<Checkup>((value) => typeof value === 'object' && value !== null && 'rows' in value),
  },
  /** for each weakness in the order of the page, why it can't be played as a drill; null = it can */
  'checkup:drills': { by: 'files', request: z.object({ checkup: id }), response: z.array(textSchema.nullable()) },
  /** what is known today about the system of a check-up */
  'checkup:today': {
    by: 'files',
    request: z.object({ checkup: id }),
    response: z.custom<SystemToday>((value) => typeof value === 'object' && value !== null && 'links' in value),
  },
  /** `withToday`: the report opens with the state of the system today, as its page shows it */
  'checkup:save': {
    by: 'shell',
    request: z.object({ checkup: id, format: z.enum(repeatFormatNames), withToday: z.boolean().optional() }),
    response: z.object({ path: z.string().nullable() }),
  },
} as const
