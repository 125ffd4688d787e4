/** The message that answers a question of call by call. */
import { z } from 'zod'
import { textSchema } from '../languages/schema'

const id = z.string().min(1).max(200)

const answer = z.object({ question: id, isBug: z.boolean(), reason: z.string().max(10_000) })
export type Answer = z.infer<typeof answer>

export const questionChannels = {
  /** saves the answer in the description that the run has used, and says so */
  'question:answer': { by: 'files', request: answer.extend({ run: id }), response: textSchema },
} as const
