/** Explains errors that come from how a plan was typed, copied or filled in, rather than from its values. */
import type { Document, LineCounter } from 'yaml'
import type { Text } from '../languages/text'
import type { Problem } from './plan'

const SYNTAX_PROBLEMS_MAX = 20
/** Characters of a line that are searched for the cause of an error. */
const ROW_MAX = 1000

/** Returns the syntax errors of YAML, one for each line. */
export function syntaxProblems(document: Document, lines: LineCounter): Problem[] {
  const problems = new Map<number, Problem>()
  for (const error of [...document.errors, ...document.warnings]) {
    const { line, col } = lines.linePos(error.pos[0])
    if (!problems.has(line)) problems.set(line, problemAt(line, col, sentence(error.code, error.message)))
    if (problems.size >= SYNTAX_PROBLEMS_MAX) break
  }
  return [...problems.values()]
}

/**
 * Looks for mistakes of typing in the lines with errors. One such mistake can cause errors in many places, so the
 * others are left out.
 *
 * @param hasPlaceholders whether `${…}` is part of the format, as in system descriptions
 * @returns null if there are none
 */
export function causesOf(planText: string, problems: readonly Problem[], hasPlaceholders = false): Problem[] | null {
  const rows = planText.split(/\r?\n/)
  const byLine = new Map(
    problems
      .filter(({ severity }) => severity === 'error')
      .toReversed()
      .map((problem) => [problem.line, problem]),
  )
  const found = [...byLine.values()].toReversed().flatMap(({ line, path }) => {
    const row = (rows[line - 1] ?? '').slice(0, ROW_MAX)
    const cause = [hasPlaceholders ? unquotedPlaceholder : placeholder, ...causes]
      .map((find) => find(row))
      .find((one) => one !== null)
    if (!cause) return []
    const { at, length, message, suggestion, text = suggestion ?? '' } = cause
    return [
      {
        ...problemAt(line, at + 1, message, suggestion),
        path,
        ...(suggestion === null ? {} : { replacement: { length, text } }),
      },
    ]
  })
  return found.length > 0 ? found : null
}

interface Cause {
  /** index in the line */
  at: number
  message: Text
  suggestion: string | null
  /** the characters to replace, and by what if it is not the suggestion itself */
  length: number
  text?: string
}

function placeholder(row: string): Cause | null {
  const match = /\$\{[^}]*\}|\{\{.*?\}\}|<%.*?%>|\$[A-Z_]+\b/.exec(withoutComment(row))
  return (
    match && {
      at: match.index,
      length: match[0].length,
      suggestion: null,
      message: `${match[0]} is a placeholder without a value: fill in the template first, for example with envsubst`,
    }
  )
}

/** In a map or list in brackets, YAML reads the braces of an unquoted placeholder as syntax. */
function unquotedPlaceholder(row: string): Cause | null {
  const unquoted = withoutComment(row).replace(/"[^"]*"|'[^']*'/g, (quoted) => '"'.repeat(quoted.length))
  const match =
    /^(.*(?<!\$)[{[](?:.*,)?\s*(?:[\w.-]+:\s+)?)([^\s",{}[\]]*(?: +[^\s",{}[\]]+)*\$\{[^",]*\}[^",}\]]*)/.exec(unquoted)
  if (!match) return null
  const text = match[2]!.trimEnd()
  return {
    at: match[1]!.length,
    length: text.length,
    suggestion: JSON.stringify(text),
    message: `${text} is not quoted, and YAML would read the braces as syntax`,
  }
}

const causes: readonly ((row: string) => Cause | null)[] = [
  /** YAML reads `is: >= 95%` as the start of a block of text. */
  function unquotedCondition(row) {
    const match = /^(.*?[\s{,]is:\s+)([<>=!][^"',}#]*)/.exec(` ${row}`)
    if (!match) return null
    const condition = match[2]!.trim()
    return {
      at: match[1]!.length - 1,
      length: condition.length,
      suggestion: `"${condition}"`,
      message: `${condition} is not quoted, and YAML would read > or ! as syntax`,
    }
  },

  /** Around a text without syntax, they are read as quotation marks. */
  function typographicQuotes(row) {
    const match = /[“”„]([^“”„"]*)"|[“”„]([^“”„"]*[,:#[\]{}][^“”„"]*)[“”]/.exec(row)
    return (
      match && {
        at: match.index,
        length: match[0].length,
        suggestion: `"${match[1] ?? match[2]}"`,
        message: `${match[0][0]} is a typographic quotation mark, which YAML reads as a letter`,
      }
    )
  },

  /** Text that was copied from a web page or a chat has them. */
  function specialSpace(row) {
    const at = row.search(/[\u00A0\u2007\u202F\u3000\u200B]/)
    return at < 0
      ? null
      : {
          at,
          length: 1,
          suggestion: 'an ordinary space',
          text: ' ',
          message: 'this is a special space character, which YAML reads as a letter',
        }
  },

  function missingSpace(row) {
    const match = /((?:^|[{,]|- )\s*)([A-Za-z][\w.]*):([^\s:/,}][^\s,}]*)/.exec(withoutComment(row))
    if (!match) return null
    const [, before = '', key = '', value = ''] = match
    return {
      at: match.index + before.length,
      length: key.length + 1 + value.length,
      suggestion: `${key}: ${value}`,
      message: `a space is missing after ${key}:`,
    }
  },

  function colonInText(row) {
    const match = /^(\s*(?:- )?[\w.]+: +)([^\s"'[{&*|>#][^#]*: [^#]*?)\s*(?:#.*)?$/.exec(row)
    return (
      match && {
        at: match[1]!.length,
        length: match[2]!.length,
        suggestion: JSON.stringify(match[2]),
        message: 'this text contains ": ", which YAML reads as a key: quote the text',
      }
    )
  },

  function fence(row) {
    return row.startsWith('```')
      ? {
          at: 0,
          length: row.length,
          suggestion: 'an empty line',
          text: '',
          message: 'this is a mark of Markdown around the plan: remove it',
        }
      : null
  },
]

const withoutComment = (row: string): string => row.replace(/(^|\s)#.*/, '')

function sentence(code: string, message: Text): string {
  if (code === 'TAB_AS_INDENT') return "YAML can't be indented with tabs: use spaces"
  if (code === 'BLOCK_AS_IMPLICIT_KEY')
    return 'this value contains ": " or is indented like a map: quote it, or correct the indentation'
  if (code === 'MULTIPLE_DOCS') return 'a plan is a single document, but there is a second one after ---'
  if (code === 'TAG_RESOLVE_FAILED') return 'tags (words that begin with !) are not allowed in a plan'
  return `this is not valid YAML: ${message}`
}

/** Sorts problems by their places in the text. */
export const inOrder = (problems: readonly Problem[]): Problem[] =>
  problems.toSorted((a, b) => a.line - b.line || a.column - b.column)

export const problemAt = (line: number, column: number, message: Text, suggestion: string | null = null): Problem => ({
  severity: 'error',
  line: Math.max(1, line),
  column: Math.max(1, column),
  path: '',
  message,
  suggestion,
})
