/** What people write in the postmortem of a drill. All its other parts come from the result. */
import { z } from 'zod'
import { PERSON_LENGTH_MAX, TEXT_LENGTH_MAX } from './game-day'

export const PART_LENGTH_MAX = 10_000
export const ACTION_ITEMS_MAX = 50

export const writtenParts = ['summary', 'causes', 'detection', 'helped', 'unhelpful'] as const
export type WrittenPart = (typeof writtenParts)[number]

const actionItem = z.object({
  what: z.string().max(TEXT_LENGTH_MAX),
  owner: z.string().max(PERSON_LENGTH_MAX),
  /** a day, such as `2026-11-23`; '' = none */
  due: z.iso.date().or(z.literal('')),
})
export type ActionItem = z.infer<typeof actionItem>

export const postmortem = z.object({
  /** A part that is absent has its draft, in the reader's language. */
  texts: z.partialRecord(z.enum(writtenParts), z.string().max(PART_LENGTH_MAX)),
  actionItems: z.array(actionItem).max(ACTION_ITEMS_MAX),
})
export type Postmortem = z.infer<typeof postmortem>

export const unwritten = (): Postmortem => ({ texts: {}, actionItems: [] })

export const postmortemFormatNames = ['html', 'pdf', 'md'] as const
export type PostmortemFormat = (typeof postmortemFormatNames)[number]
