/** A declared check as plans and the judge see it, and the verdicts that a check can have. */
import { z } from 'zod'

/** What a plan and the judge know of a check that a description declares. `descriptions/checks/kinds.ts` explains the fields. */
export const planCheck = z.object({
  name: z.string(),
  kind: z.enum(['effect', 'finally', 'one-row', 'one-call']),
  each: z.string().optional(),
  withinMs: z.number().min(0),
  later: z.object({ readIn: z.string().optional(), by: z.string().optional() }).optional(),
  isImplied: z.literal(true).optional(),
  link: z.string().optional(),
  call: z.string().optional(),
})
export type PlanCheck = z.infer<typeof planCheck>

/** For an implied check, a thing has to outlive a missing one by this much to show that the other has not expired. */
export const EXPIRY_MARGIN_MS = 500

export const CHECK_VERDICTS = ['ok', 'violated', 'unknown'] as const
export type CheckVerdict = (typeof CHECK_VERDICTS)[number]
