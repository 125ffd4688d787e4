/**
 * The file in which `faultline load` passes the readings of declared checks to `faultline judge`. It lies beside the
 * history. Its first line says which history it belongs to, and each further line is one reading.
 */
import { z } from 'zod'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type CheckReading, FOUND } from '@shared/run/records/check-reading'
import { jsonOf } from '@shared/text'
import type { RunElsewhere } from './history'

/** A history begins with its first request, which is due a moment after the start of the load. */
const LEAD_MS_MAX = 60_000

const head = z.object({ checks: z.literal(1), loadStartMs: z.number(), requests: z.number() })
const reading = z.object({
  name: z.string(),
  atNs: z.number(),
  waitedMs: z.number(),
  found: z.enum(FOUND),
  why: z.string().default(''),
  request: z
    .object({
      label: z.string(),
      outcome: z.enum(['ok', 'fail', 'unknown']),
      startNs: z.number(),
      settledNs: z.number(),
    })
    .optional(),
  missedNs: z.number().optional(),
  rows: z.number().optional(),
  isDoubled: z.literal(true).optional(),
  reissuedNs: z.number().optional(),
})

type Load = Pick<RunElsewhere, 'operations' | 'startedWallMs' | 'readings'>

/** `history.jsonl` has its readings in `history.checks.jsonl`. */
export const readingsFileOf = (history: string): string => `${history.replace(/\.jsonl$/, '')}.checks.jsonl`

export function readingLines({ operations, startedWallMs, readings = [] }: Load): string[] {
  const first: z.infer<typeof head> = { checks: 1, loadStartMs: startedWallMs, requests: operations.length }
  return [first, ...readings].map((line) => `${JSON.stringify(line)}\n`)
}

/**
 * Returns the readings on the clock of a history; null = they belong to another one.
 * @throws FaultlineError `usage` for a line that is not valid
 */
export function parseReadings(text: string, file: string, { operations, startedWallMs }: Load): CheckReading[] | null {
  const parsed = <T>(schema: z.ZodType<T>, line: string, index: number): T => {
    const read = schema.safeParse(jsonOf(line))
    if (read.success) return read.data
    throw new FaultlineError('usage', message.input.atLine(file, index + 1, message.declaredChecks.file.notReading))
  }
  const [first = '', ...lines] = text.trimEnd().split('\n')
  const { loadStartMs, requests } = parsed(head, first, 0)
  const leadMs = startedWallMs - loadStartMs
  if (requests !== operations.length || leadMs < -1 || leadMs > LEAD_MS_MAX) return null
  const shifted = (ns: number): number => Math.round(ns - leadMs * 1e6)
  return lines.map((line, index) => {
    const { atNs, missedNs, reissuedNs, request, ...rest } = parsed(reading, line, index + 1)
    return {
      ...rest,
      atNs: shifted(atNs),
      ...(missedNs !== undefined && { missedNs: shifted(missedNs) }),
      ...(reissuedNs !== undefined && { reissuedNs: shifted(reissuedNs) }),
      ...(request && {
        request: { ...request, startNs: shifted(request.startNs), settledNs: shifted(request.settledNs) },
      }),
    }
  })
}
