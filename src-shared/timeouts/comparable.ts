/**
 * The part of measured timeouts that a comparison reads. Teams commit such files, so one from any version is accepted
 * if it has these fields.
 */
import { z } from 'zod'
import { textSchema } from '../languages/schema'

const ms = z.number().nonnegative()
const wait = z.object({ ms: ms.nullable(), watched_ms: ms, seen: z.string() })
const reaction = z.object({
  attempts: z.number().nullable(),
  cut_short: z.string().optional(),
  pauses_ms: z.array(z.number()),
  opens_breaker: z.boolean().optional(),
})
const call = z.object({
  call: z.string().nullable(),
  kind: z.string().nullable(),
  waits: z.record(z.string(), wait.optional()),
  after: z.record(z.string(), reaction.optional()),
})
const link = z.object({
  link: z.string(),
  idle: z
    .object({
      closed_by: z.enum(['caller', 'server', 'neither', 'not-kept', 'never-idle']),
      after_ms: ms.nullable(),
      is_discarded: z.literal(true).optional(),
    })
    .optional(),
  calls: z.array(call),
})

export const comparableTimeouts = z.object({
  links: z.array(link),
  flags: z.array(
    z.object({
      kind: z.string(),
      link: z.string(),
      call: z.string().optional(),
      outer: z.string().optional(),
      sentence: textSchema,
    }),
  ),
  not_measured: z.array(z.object({ link: z.string().optional() })),
})

export type ComparableTimeouts = z.infer<typeof comparableTimeouts>
export type ComparableLink = z.infer<typeof link>
export type ComparableCall = z.infer<typeof call>
export type ComparableWait = z.infer<typeof wait>
export type ComparableReaction = z.infer<typeof reaction>
