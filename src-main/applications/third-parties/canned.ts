/** The engine's side of a service of canned answers: the command and the file of its process, `canned-server.ts`. */
import { join } from 'node:path'
import type { CannedAnswer } from '@shared/descriptions/description'
import { fill, namesIn, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { entryPath } from '../../lab/processes/paths'
import { nodeRuntime } from '../../lab/processes/processes'

export interface CannedConfig {
  service: string
  port: number
  answers: (Omit<CannedAnswer, 'delay'> & { delayMs: number })[]
  /** the values of the settings that the answers name. The process reads secrets from its environment */
  constants: Record<string, string>
}

const FILE = 'answers.json'

/** Returns what starts the process of a node. */
export function cannedProgram(dir: string): { program: string; args: string[]; env: Record<string, string> } {
  const { command, env } = nodeRuntime()
  return { program: command, args: [entryPath('canned'), join(dir, FILE)], env }
}

/** Returns the files that this process needs in the node's folder, by name. Other services need none. */
export function cannedFiles(context: PlaceholderContext, node: string): [name: string, text: string][] {
  const { service, description, places } = context
  if (!service?.canned) return []
  const { answers } = service.canned
  const valueOf = (name: string): string => fill(`\${${name}}`, context, node)
  const settings = namesIn(JSON.stringify(answers)).filter((name) =>
    Object.hasOwn(description.settings, name.split('.')[0]!),
  )
  const config: CannedConfig = {
    service: service.name,
    port: places.find(({ id }) => id === node)!.ports[description.client.port]!.own,
    answers: answers.map(({ delay, ...answer }) => ({
      ...answer,
      delayMs: typeof delay === 'number' ? delay : Number(valueOf(`${delay.setting}.ms`)),
    })),
    constants: Object.fromEntries(settings.map((name) => [name, valueOf(name)])),
  }
  return [[FILE, JSON.stringify(config)]]
}
