/** The key `intended` of a request: findings of call by call that are no bugs, and the answers to its questions. */
import { z } from 'zod'
import { message } from '../languages/message'
import { FINDING_KINDS } from '../vocabulary/call-by-call'
import { choice, flag, text } from '../yaml/field'
import type { PlanMap } from '../yaml/map'

const { help, tooWide } = message.footprints.intended

export const intendedSchema = z.object({
  finding: z.enum(FINDING_KINDS).optional(),
  /** patterns in which `*` stands for any text: an effect that may differ, a broken call, and an effect that undoes */
  effect: z.string().optional(),
  call: z.string().optional(),
  undoneBy: z.string().optional(),
  /** whether it shows only when the user sends the request again */
  byRepeat: z.boolean().optional(),
  /** true = it is a bug, so it is a finding and no longer a question */
  bug: z.boolean().optional(),
  because: z.string(),
})

/** An entry applies if all its keys do. Without `effect`, it covers the whole finding. */
export type Intended = z.infer<typeof intendedSchema>

export const REASON_LENGTH_MAX = 500

const PATTERNS = ['effect', 'call', 'undoneBy'] as const

export function readIntended(request: PlanMap): Intended[] {
  return request.maps('intended', ['finding', ...PATTERNS, 'byRepeat', 'bug', 'because']).map((map) => {
    const byRepeat = map.readOptional('byRepeat', flag({ help: help.byRepeat }))
    const isNarrow = byRepeat === true || ['finding', ...PATTERNS].some((key) => map.has(key))
    if (!isNarrow && !map.source.isBroken(map.path)) map.source.error(map.path, tooWide, 'effect: POST /events')
    const finding = map.readOptional('finding', choice({ help: help.finding, options: FINDING_KINDS }))
    const entry: Intended = {
      because: map.read('because', text({ help: help.because, maxLength: REASON_LENGTH_MAX })) ?? '',
    }
    for (const key of PATTERNS) {
      const pattern = map.readOptional(key, text({ help: help[key], maxLength: 500 }))
      if (pattern !== null) entry[key] = pattern
    }
    if (byRepeat !== null) entry.byRepeat = byRepeat
    const bug = map.readOptional('bug', flag({ help: help.bug }))
    if (bug !== null) entry.bug = bug
    return finding === null ? entry : { finding, ...entry }
  })
}

/** Whether two entries apply to the same case, whatever they answer. */
export const isSameCase = (a: Partial<Intended>, b: Partial<Intended>): boolean =>
  (['finding', ...PATTERNS, 'byRepeat'] as const).every((key) => a[key] === b[key])

/** Writes an entry as YAML in one line. */
export function intendedText(entry: Intended): string {
  const pairs = Object.entries(entry).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}: ${key === 'finding' ? String(value) : JSON.stringify(value)}`,
  )
  return `{ ${pairs.join(', ')} }`
}
