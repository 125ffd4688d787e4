/** Gives a server what it needs before callers may use it: it runs the `setup` of its part, then loads the seed files. */
import { once } from 'node:events'
import { dirname, join } from 'node:path'
import { errorText } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { withFile } from '@shared/descriptions/texts/contexts'
import type { Lab } from '../../lab/lab'
import { logTail } from '../../lab/processes/logs'
import { commandFrom } from './commands'
import type { NodeProcesses } from './node-processes'
import { plainFileOf, type SeedFile } from './seed-files'

const say = message.parts

export interface PreparationStep {
  /** what the node waits for meanwhile */
  doing: Message
  /** Resolves with what went wrong, or with null. */
  run(): Promise<Message | null>
}

export function preparationOf(
  lab: Lab,
  context: PlaceholderContext,
  node: string,
  processes: NodeProcesses,
  seed: readonly SeedFile[],
): PreparationStep[] {
  const { setup, loaders } = context.description
  const place = context.places.find(({ id }) => id === node)!
  const log = `${node}-setup`
  /** Resolves with the end of the output if the command has failed. */
  const execute = async (text: string, own: PlaceholderContext, dir: string): Promise<Text | null> => {
    const command = commandFrom('setup', text, own, node)
    if (command === null) return null
    const [code, signal] = await once(processes.startOne({ ...command, dir }, log), 'exit')
    return code === 0 ? null : logTail(lab.logFile(log)) || (signal ?? message.processes.exitCode(code))
  }
  const settingUp = (command: string): PreparationStep => ({
    doing: say.settingUp,
    run: () =>
      execute(command, context, place.dir)
        .catch(errorText)
        .then((problem) => (problem === null ? null : say.setupFailed(node, problem))),
  })
  // The command runs in the folder of the file, where a script finds the files that it includes.
  const loading = (file: SeedFile): PreparationStep => ({
    doing: say.loading(file.name),
    run: () =>
      plainFileOf(file, join(place.dir, 'seed'))
        .then((path) => execute(loaders[file.extension]!, withFile(context, path), dirname(file.path)))
        .catch(errorText)
        .then((problem) => (problem === null ? null : say.seedFailed(context.service!.name, file.name, problem))),
  })
  return [...(setup === null ? [] : [settingUp(setup)]), ...seed.map(loading)]
}
