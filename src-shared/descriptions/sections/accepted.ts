/** The key `accepted` of a description: weaknesses that a team knows, and that don't fail its check-up. */
import { isMap, isNode, isScalar, parseDocument } from 'yaml'
import { message } from '../../languages/message'
import { choice, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { type FindingKind, FINDINGS } from '../../vocabulary/checkup'

const { help, twice } = message.checkupReport.description

export const ACCEPTED_LENGTH_MAX = 500

const KEY = 'accepted'
/** Bounds the search in a file that ends with many comments. */
const ENDINGS_MAX = 8
const fields = {
  weakness: text({ help: help.weakness, maxLength: 500 }),
  finding: choice<FindingKind>({ help: help.finding, options: FINDINGS }),
  because: text({ help: help.because, maxLength: ACCEPTED_LENGTH_MAX }),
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

/** Writes an entry as YAML in one line. */
export function acceptanceText({ weakness: id, finding, because }: Acceptance): string {
  const weakness = /^\w[\w:>.+/-]*\w$/.test(id) ? id : JSON.stringify(id)
  return `{ weakness: ${weakness},${finding ? ` finding: ${finding},` : ''} because: ${JSON.stringify(because)} }`
}

/**
 * Returns a valid description without the lines of `accepted`, without the comments and empty lines above them or at
 * the end of the file, and with a last line end. None of this changes what runs, so trust and stopped studies don't
 * depend on it.
 *
 * Lines stay if another value depends on them, as it can through an anchor.
 */
export const withoutAccepted = (written: string): string => equivalentsOf(written).next().value ?? written

/**
 * Yields the texts that a description may have had before `accepted` was added, beginning with `withoutAccepted`. All
 * have the same values as the description, except for `accepted`.
 */
export function* equivalentsOf(written: string): Generator<string, undefined> {
  const [before, after] = aroundAccepted(written)
  const lineEnd = written.includes('\r\n') ? '\r\n' : '\n'
  const texts = endingsOf(before)
    .flatMap((head) => endingsOf(head + after))
    .flatMap((text) => (text.endsWith('\n') ? [text, text.replace(/\r?\n$/, '')] : [text + lineEnd, text]))
  let values: string | null | undefined
  for (const text of new Set(texts)) {
    if (text !== written) values ??= otherValuesOf(written)
    if (text === written || (values !== null && values === otherValuesOf(text))) yield text
  }
}

/** Returns the text before the lines of `accepted`, and the text after them. */
function aroundAccepted(written: string): [string, string] {
  const contents = written.includes(KEY) ? parse(written).contents : null
  const pair = isMap(contents) ? contents.items.find(({ key }) => isScalar(key) && key.value === KEY) : undefined
  if (!pair || !isNode(pair.value)) return [written, '']
  const lineEnd = written.indexOf('\n', pair.value.range[1] - 1)
  return [written.slice(0, pair.key.range[0]), lineEnd < 0 ? '' : written.slice(lineEnd + 1)]
}

/** Returns a text without the comments and empty lines at its end, and then with more and more of them. */
function endingsOf(whole: string): string[] {
  const lines = whole.split(/(?<=\n)/)
  const least = lines.findLastIndex((line) => !/^(#.*)?\s*$/.test(line)) + 1
  const longer = Array.from({ length: lines.length - least }, (_, more) => least + more + 1).slice(-ENDINGS_MAX)
  return [least, ...longer].map((length) => lines.slice(0, length).join(''))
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

/** An entry of `accepted` in a description. */
export interface Acceptance {
  /** its id */
  weakness: string
  /** the worst symptom that is accepted; absent = the one in the id, or else any that is not severe */
  finding?: FindingKind
  because: string
}
