/** Explains errors that come from how a plan was typed, copied or filled in, rather than from its values. */
import { type Document, LineCounter } from 'yaml'
import { message } from '../languages/message'
import type { Message, Text } from '../languages/text'
import type { Problem, Source } from './source'
import { withVariablesHidden } from './template'

const SYNTAX_PROBLEMS_MAX = 20
/** Characters of a line that are searched for the cause of an error. */
const ROW_MAX = 1000
/** One for each entry of the longest timeline. */
const ALIASES_MAX = 500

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
 * @param hasPlaceholders whether `${…}` is part of the format, as in system descriptions. In `cluster.env` it always is
 * @returns null if there are none
 */
export function causesOf(planText: string, problems: readonly Problem[], hasPlaceholders = false): Problem[] | null {
  const rows = planText.split(/\r?\n/)
  const templateRows = hasPlaceholders ? [] : withVariablesHidden(planText).split(/\r?\n/)
  const byLine = new Map(
    problems
      .filter(({ severity }) => severity === 'error')
      .toReversed()
      .map((problem) => [problem.line, problem]),
  )
  const found = [...byLine.values()].toReversed().flatMap(({ line, path }) => {
    const row = (rows[line - 1] ?? '').slice(0, ROW_MAX)
    const cause =
      placeholder((templateRows[line - 1] ?? '').slice(0, ROW_MAX)) ??
      [unquotedPlaceholder, ...causes].map((find) => find(row)).find((one) => one !== null)
    if (!cause) return []
    const { at, length, message, suggestion, text = String(suggestion ?? '') } = cause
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
  message: Message
  suggestion: Text | null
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
      message: message.planSyntax.yaml.placeholder(match[0]),
    }
  )
}

/** In a map or list in brackets, YAML reads the braces of an unquoted placeholder as syntax. */
function unquotedPlaceholder(row: string): Cause | null {
  const unquoted = withoutComment(row).replace(/"[^"]*"|'[^']*'/g, (quoted) => '"'.repeat(quoted.length))
  const match =
    /^(.*(?<!\$)[{[](?:.*,)?\s*(?:[\w.-]+:\s+)?)([^\s",{}[\]]*(?: +[^\s",{}[\]]+)* *(?:\$\{[^",{}]*\}[^",{}\]]*?)+(?=[,}\]]|$))/.exec(
      unquoted,
    )
  if (!match) return null
  const text = match[2]!.trimEnd()
  return {
    at: match[1]!.length,
    length: text.length,
    suggestion: JSON.stringify(text),
    message: message.planSyntax.yaml.braces(text),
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
      message: message.planSyntax.yaml.unquotedCondition(condition),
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
        message: message.planSyntax.yaml.curlyQuote(match[0][0]!),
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
          suggestion: message.planSyntax.yaml.ordinarySpace,
          text: ' ',
          message: message.planSyntax.yaml.specialSpace,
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
      message: message.planSyntax.yaml.spaceMissing(key),
    }
  },

  function colonInText(row) {
    const match = /^(\s*(?:- )?[\w.]+: +)([^\s"'[{&*|>#][^#]*: [^#]*?)\s*(?:#.*)?$/.exec(row)
    return (
      match && {
        at: match[1]!.length,
        length: match[2]!.length,
        suggestion: JSON.stringify(match[2]),
        message: message.planSyntax.yaml.colonInText,
      }
    )
  },

  function fence(row) {
    return row.startsWith('```')
      ? {
          at: 0,
          length: row.length,
          suggestion: message.planSyntax.yaml.emptyLine,
          text: '',
          message: message.planSyntax.yaml.markdown,
        }
      : null
  },
]

const withoutComment = (row: string): string => row.replace(/(^|\s)#.*/, '')

function sentence(code: string, reason: string): Message {
  if (code === 'TAB_AS_INDENT') return message.planSyntax.yaml.tabs
  if (code === 'BLOCK_AS_IMPLICIT_KEY') return message.planSyntax.yaml.nestedMap
  if (code === 'MULTIPLE_DOCS') return message.planSyntax.yaml.secondDocument
  if (code === 'TAG_RESOLVE_FAILED') return message.planSyntax.yaml.tags
  return message.planSyntax.yaml.invalid(reason)
}

/** Sorts problems by their places in the text. */
export const sortProblems = (problems: readonly Problem[]): Problem[] =>
  problems.toSorted((a, b) => a.line - b.line || a.column - b.column)

export const problemAt = (line: number, column: number, message: Message, suggestion: Text | null = null): Problem => ({
  severity: 'error',
  line: Math.max(1, line),
  column: Math.max(1, column),
  path: '',
  message,
  suggestion,
})

/** Checks that there are not too many aliases and that each has an anchor. */
export function areAliasesValid(source: Source): boolean {
  const { aliases } = source
  if (aliases.length > ALIASES_MAX) {
    source.error('', message.planSyntax.plan.tooManyAliases(ALIASES_MAX), null, aliases[ALIASES_MAX]!)
    return false
  }
  const loose = aliases.filter((alias) => source.resolve(alias) === null)
  for (const alias of loose) source.error('', message.planSyntax.plan.noAnchor(alias.source), null, alias)
  return loose.length === 0
}

/** Counts lines without the YAML library, which stops counting at a syntax error although other errors may follow. */
export function countLines(planText: string): LineCounter {
  const lines = new LineCounter()
  lines.addNewLine(0)
  for (let at = planText.indexOf('\n'); at >= 0; at = planText.indexOf('\n', at + 1)) lines.addNewLine(at + 1)
  return lines
}
