/** Runs the steps of a description (`once: true`), and says what each node and step waits for. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { contextOf } from '@shared/descriptions/texts/contexts'
import type { StartOrder } from '../../cluster/system'
import type { Lab } from '../../lab/lab'
import { logTail } from '../../lab/processes/logs'
import { endingOf, exited, hasExited, type Running } from '../../lab/processes/processes'
import { commandsOf } from './commands'
import { prepareFolder } from './folders'
import type { NodeProcesses } from './node-processes'

const say = message.workers.step

const SHOWN_LINES = 8

export function startOrderOf(
  contexts: readonly PlaceholderContext[],
  runStep: (context: PlaceholderContext) => Promise<void>,
): StartOrder {
  return {
    steps: contexts
      .filter(({ service }) => service!.kind === 'step')
      .map((context) => ({ name: context.service!.name, run: () => runStep(context) })),
    before(name) {
      const { after } = contextOf(contexts, name).service!
      return contexts.flatMap(({ service, places }) =>
        after.includes(service!.name) ? places.map(({ id }) => id) : [],
      )
    },
  }
}

/** Whatever the command leaves running, such as the daemon of a build tool, ends with it. */
export async function runCommandStep(context: PlaceholderContext, lab: Lab, processes: NodeProcesses): Promise<void> {
  const { name } = context.service!
  const { readyWithinMs } = context.description
  prepareFolder(lab, context, name)
  const [command] = commandsOf(context, name)
  if (!command) throw new FaultlineError('usage', message.systems.noCommand(name), message.systems.addCommand)
  const child = processes.startOne(command)
  await exited(child, readyWithinMs)
  processes.signal(name, 'SIGKILL')
  if (child.exitCode === 0) return
  const explanation = hasExited(child) ? processes.explainExit(command, child.exitCode) : null
  if (explanation) throw new FaultlineError('missing', explanation)
  throw stepFailure(name, child, lab.logFile(name), readyWithinMs, say.allowMore(name))
}

/** Says how a step has failed, with the end of its output. @param ifLate the remedy if it still runs */
export function stepFailure(
  name: string,
  step: Running,
  logFile: string,
  withinMs: number,
  ifLate: Message,
): FaultlineError {
  const output = logTail(logFile, SHOWN_LINES)
  if (!hasExited(step)) return new FaultlineError('missing', say.notEnded(name, withinMs, output), ifLate)
  const how = endingOf({ code: step.exitCode, signal: step.signalCode, ...step.exit })
  return new FaultlineError('missing', say.failed(name, how, output))
}
