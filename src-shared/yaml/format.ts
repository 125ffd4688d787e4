/** Opens a file in a format of its own, such as a system description, with the means and the messages of plans. */
import { type Wanted, wrongKindOf } from '../file-kinds'
import { isAbout, message } from '../languages/message'
import type { Message } from '../languages/text'
import { describeValue } from './field'
import { openMap, type PlanMap } from './map'
import { type Problem, Source, writtenText } from './source'
import { areAliasesValid, causesOf, sortProblems, countLines, problemAt, syntaxProblems } from './syntax'
import { readYaml } from './yaml'

export interface Format {
  /** the key that holds the version, which is the first line of the file */
  key: string
  /** the version that this code reads */
  version: number
  /** what the file is, with its article: `a system description` */
  what: Message
  /** tells it from files of other kinds */
  kind: Wanted
  keys: readonly string[]
  bytesMax: number
}

export interface Opened<T> {
  /** null when there is an error */
  value: T | null
  /** in the order of the text */
  problems: Problem[]
}

/** @param read reads the values, and reports their problems to the source of the map */
export function readFormat<T>(
  written: string,
  { key, version, what, kind, keys, bytesMax }: Format,
  read: (root: PlanMap) => T,
): Opened<T> {
  const ownText = written.replace(/^\uFEFF/, '')
  const refused = (problems: readonly Problem[]): Opened<T> => ({
    value: null,
    problems: sortProblems(causesOf(ownText, problems, true) ?? problems),
  })
  const atStart = (message: Message): Opened<T> => ({ value: null, problems: [problemAt(1, 1, message)] })
  const wrongKind = wrongKindOf(ownText, kind)
  if (wrongKind !== null) return atStart(wrongKind)
  if (ownText.length > bytesMax) return atStart(message.planSyntax.file.tooLarge(what, bytesMax / 1024))
  const document = readYaml(ownText)
  if (document === null) return atStart(message.planSyntax.file.tooDeep(what))
  const lines = countLines(ownText)
  const syntax = syntaxProblems(document, lines)
  if (syntax.length > 0) return refused(syntax)
  const source = new Source(document, lines)
  if (!areAliasesValid(source)) return refused(source.problems)
  if (document.contents === null) return atStart(message.planSyntax.file.empty(key, version))
  const root = openMap(source, '', document.contents, { known: keys, ignored: /^x-/ })
  if (root === null || isOther(root)) return refused(source.problems)
  const value = read(root)
  return source.hasErrors() ? refused(source.problems) : { value, problems: source.problems }

  /** Whether this is another version, which gets no further errors. */
  function isOther(root: PlanMap): boolean {
    if (root.has(key)) {
      if (writtenText(root.node(key)) === String(version)) return false
      source.refuse(
        key,
        message.planSyntax.file.unknownVersion(describeValue(root.node(key)), what, version),
        String(version),
        root.node(key),
      )
      return true
    }
    missing(root, key, message.planSyntax.file.version, `${key}: ${version}`)
    return false
  }
}

/** Reports a missing key, unless it is there with a misspelt name. */
export function missing(map: PlanMap, key: string, what: Message, example: string): void {
  if (
    !map.source.problems.some(
      ({ message, suggestion }) => suggestion === key && isAbout(message, 'planSyntax.map.unknownKey'),
    )
  )
    map.source.error(map.at(key), message.planSyntax.map.missing(key, what), example)
}
