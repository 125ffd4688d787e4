/** The key `accepted` of a description: weaknesses that a team knows, and that don't fail its check-up. */
import { isMap, isNode, isScalar, parseDocument } from 'yaml'
import { message } from '../../languages/message'
import { choice, text } from '../../plan/reading/field'
import type { PlanMap } from '../../plan/reading/map'
import { type FindingKind, FINDINGS } from '../../run/studies/findings'
import type { Acceptance } from '../../run/studies/weaknesses'

const { help, twice } = message.checkupReport.description

const KEY = 'accepted'
const fields = {
  weakness: text({ help: help.weakness, maxLength: 500 }),
  finding: choice<FindingKind>({ help: help.finding, options: FINDINGS }),
  because: text({ help: help.because, maxLength: 500 }),
}

export function readAccepted(root: PlanMap): Acceptance[] {
  const seen = new Set<string>()
  return root.maps(KEY, Object.keys(fields)).flatMap((map) => {
    const weakness = map.read('weakness', fields.weakness)
    const finding = map.readOptional('finding', fields.finding)
    const because = map.read('because', fields.because)
    if (weakness === undefined || because === undefined) return []
    if (seen.has(weakness)) root.source.error(map.at('weakness'), twice(weakness), null, map.node('weakness'))
    seen.add(weakness)
    return [{ weakness, ...(finding !== null && { finding }), because }]
  })
}

/**
 * Returns a valid description without the lines of `accepted`, and without the comments and empty lines above them.
 * They change nothing that runs, so trust and stopped studies don't depend on them.
 *
 * The text is returned whole if another value depends on these lines, as it can through an anchor.
 */
export function withoutAccepted(written: string): string {
  if (!written.includes(KEY)) return written
  const { contents } = parse(written)
  const pair = isMap(contents) ? contents.items.find(({ key }) => isScalar(key) && key.value === KEY) : undefined
  if (!pair || !isNode(pair.value)) return written
  const before = written.slice(0, pair.key.range[0]).split(/(?<=\n)/)
  while (before.length > 0 && /^(#.*)?\s*$/.test(before.at(-1)!)) before.pop()
  const lineEnd = written.indexOf('\n', pair.value.range[1] - 1)
  const rest = before.join('') + (lineEnd < 0 ? '' : written.slice(lineEnd + 1))
  const others = otherValuesOf(written)
  return others !== null && others === otherValuesOf(rest) ? rest : written
}

/** Every value stays the text that was typed. */
const parse = (written: string) =>
  parseDocument(written, { schema: 'failsafe', prettyErrors: false, logLevel: 'silent' })

/** Returns all values but those of `accepted` as JSON; null = the text can't be read. */
function otherValuesOf(written: string): string | null {
  const document = parse(written)
  if (document.errors.length > 0) return null
  try {
    return JSON.stringify({ ...document.toJS(), [KEY]: undefined })
  } catch (error) {
    if (error instanceof ReferenceError) return null // an alias has lost its anchor, or there are too many
    throw error
  }
}
