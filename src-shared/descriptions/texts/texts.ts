/** Reads the texts of a description and checks their placeholders. */
import { isScalar, type Node } from 'yaml'
import { message } from '../../languages/message'
import { describeValue } from '../../yaml/field'
import { nearestWord } from '../../yaml/nearest'
import { type Source, writtenText } from '../../yaml/source'
import { argumentsOf, isComplete, shellSyntaxIn, withPort } from './command'
import { DOLLAR, namesIn, SECRET } from './placeholders'
import { usedVariables } from './secrets'

/** The names that placeholders can have, and the source that gets the problems. */
export interface PlaceholderNames {
  source: Source
  nodes: readonly string[]
  known: readonly string[]
  /** services with an error: placeholders that begin with their name are not checked */
  unchecked?: readonly string[]
}

/** Reads a text, which may be empty, and checks its placeholders. */
export function readText(path: string, node: Node | null, names: PlaceholderNames): string {
  const written = writtenText(node)
  if (written === null) {
    names.source.error(
      path,
      message.descriptions.texts.notText(describeValue(node), node !== null && !isScalar(node)),
      isScalar(node) || node === null ? '""' : null,
      node,
    )
    return ''
  }
  for (const name of namesIn(written).filter((one) => one !== DOLLAR)) {
    const [head = '', ...rest] = name.split('.')
    const isOfNode = rest.length > 0 && names.nodes.includes(head)
    const [prefix, word] = isOfNode ? [`${head}.`, rest.join('.')] : ['', name]
    if (names.known.includes(word) || SECRET.test(name) || names.unchecked?.includes(head)) continue
    const variable = /^([A-Z][A-Z\d_]+)(?::?-.*)?$/.exec(name)?.[1] // as a shell or a compose file has it
    const near = variable === undefined ? nearestWord(word, names.known) : `env.${variable}`
    names.source.error(path, message.descriptions.texts.unknownPlaceholder(name), near && `\${${prefix}${near}}`, node)
  }
  return written
}

/** Reads a command, and checks its quotes too. */
export function readCommand(path: string, node: Node | null, names: PlaceholderNames): string {
  const command = readText(path, node, names)
  if (command.includes('\0')) names.source.error(path, message.descriptions.texts.nul, null, node)
  else if (!isComplete(command)) names.source.error(path, message.descriptions.texts.openQuote, null, node)
  else {
    const word = shellSyntaxIn(names.known.includes('PORT') ? withPort(command) : command)
    if (word !== null) names.source.warn(path, message.descriptions.texts.shellSyntax(word))
    const [secret] = usedVariables(argumentsOf(command))
    if (secret !== undefined) names.source.warn(path, message.requests.secrets.inArgument(secret))
  }
  return command
}
