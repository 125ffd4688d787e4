/** Runs the steps of a description (`once: true`), and says what each node and step waits for. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Scene } from '@shared/system/texts/placeholders'
import { sceneOf } from '@shared/system/texts/scenes'
import type { StartOrder } from '../../../cluster/system'
import type { Lab } from '../../../lab'
import { logTail } from '../../../processes/logs'
import { exited } from '../../../processes/processes'
import { commandsOf } from './commands'
import { prepareFolder } from './folders'
import type { NodeProcesses } from './node-processes'

const say = message.workers.step

const SHOWN_LINES = 8

export function startOrderOf(scenes: readonly Scene[], lab: Lab, processes: NodeProcesses): StartOrder {
  return {
    steps: scenes
      .filter(({ service }) => service!.kind === 'step')
      .map((scene) => ({ name: scene.service!.name, run: () => runStep(scene, lab, processes) })),
    before(name) {
      const { after } = sceneOf(scenes, name).service!
      return scenes.flatMap(({ service, places }) => (after.includes(service!.name) ? places.map(({ id }) => id) : []))
    },
  }
}

/** Whatever the command leaves running, such as the daemon of a build tool, ends with it. */
async function runStep(scene: Scene, lab: Lab, processes: NodeProcesses): Promise<void> {
  const { name } = scene.service!
  const { readyWithinMs } = scene.description
  prepareFolder(lab, scene, name)
  const [command] = commandsOf(scene, name)
  if (!command) throw new FaultlineError('usage', message.systems.noCommand(name), message.systems.addCommand)
  const child = processes.startOne(command)
  const isInTime = await exited(child, readyWithinMs)
  processes.signal(name, 'SIGKILL')
  const { exitCode, signalCode } = child
  if (exitCode === 0) return
  const output = logTail(lab.logFile(name), SHOWN_LINES)
  if (!isInTime) throw new FaultlineError('missing', say.notEnded(name, readyWithinMs, output), say.allowMore(name))
  const how = signalCode ?? message.processes.exitCode(exitCode)
  throw new FaultlineError('missing', processes.explainExit(command, exitCode) ?? say.failed(name, how, output))
}
