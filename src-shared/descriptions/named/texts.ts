/** Reads the texts of named requests, and checks their placeholders. */
import type { Node } from 'yaml'
import { message } from '../../languages/message'
import { nearestWord } from '../../yaml/nearest'
import { type Source, writtenText } from '../../yaml/source'
import { namesIn } from '../texts/placeholders'
import { variableOf } from '../texts/secrets'
import { readText } from '../texts/texts'

export interface RequestNames {
  source: Source
  known: readonly string[]
  /** lists in files, whose columns are checked when the file is read */
  files: readonly string[]
}

export function readRequestText(path: string, node: Node | null, { source, known, files }: RequestNames): string {
  const written = writtenText(node) ?? readText(path, node, { source, nodes: [], known })
  for (const name of namesIn(written)) {
    if (known.includes(name) || variableOf(name) !== null || files.includes(name.split('.')[0]!)) continue
    const near = /^[A-Z][A-Z\d_]*$/.test(name) ? `env.${name}` : nearestWord(name, [...known, ...files])
    const column = known.find((one) => one.startsWith(`${name}.`))
    const meant = column ?? near
    source.error(path, message.requests.read.unknownPlaceholder(name), meant && `\${${meant}}`, node)
  }
  return written
}
