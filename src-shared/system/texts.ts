/** Reads the texts of a description and checks their placeholders. */
import { isScalar, type Node } from 'yaml'
import { described } from '../plan/field'
import { nearestWord } from '../plan/nearest'
import { type Source, writtenText } from '../plan/source'
import { isComplete, shellSyntaxIn } from './command'
import { namesIn } from './placeholders'

/** The names that placeholders can have, and the source that gets the problems. */
export interface Names {
  source: Source
  nodes: readonly string[]
  known: readonly string[]
}

/** Reads a text, which may be empty, and checks its placeholders. */
export function readText(path: string, node: Node | null, names: Names): string {
  const written = writtenText(node)
  if (written === null) {
    names.source.error(
      path,
      `${described(node)} where a text was expected`,
      isScalar(node) || node === null ? '""' : 'quote the text: ${…} in braces needs quotes',
      node,
    )
    return ''
  }
  for (const name of namesIn(written)) {
    const [head = '', ...rest] = name.split('.')
    const isOfNode = rest.length > 0 && names.nodes.includes(head)
    const [prefix, word] = isOfNode ? [`${head}.`, rest.join('.')] : ['', name]
    if (names.known.includes(word)) continue
    const near = nearestWord(word, names.known)
    names.source.error(
      path,
      `\${${name}} has no value: there is no such port, setting or value`,
      near && `\${${prefix}${near}}`,
      node,
    )
  }
  return written
}

/** Reads a command, and checks its quotes too. */
export function readCommand(path: string, node: Node | null, names: Names): string {
  const command = readText(path, node, names)
  if (command.includes('\0')) names.source.error(path, "a command can't contain the character NUL", null, node)
  else if (!isComplete(command))
    names.source.error(
      path,
      'the command has a quote that is not closed, or ends with a backslash. Write an apostrophe as in a shell: "Bob\'s"',
      null,
      node,
    )
  else {
    const word = shellSyntaxIn(command)
    if (word !== null) names.source.warn(path, shellSyntaxText(word))
  }
  return command
}

export const shellSyntaxText = (word: string): string =>
  `no shell runs this command, so the program gets ${word} as an argument. Use sh -c '…' for a shell, or quote the word`
