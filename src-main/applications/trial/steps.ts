/** What the trials of `system try` share: their lab, common steps, and asking a node until its answer matches. */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Ask, Pattern } from '@shared/descriptions/description'
import { shellSyntaxIn } from '@shared/descriptions/texts/command'
import { patternFor, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { Configured } from '@shared/descriptions/texts/contexts'
import type { TrialStep } from '@shared/descriptions/trial'
import { Lab } from '../../lab/lab'
import { logEnd, logTail } from '../../lab/processes/logs'
import type { DataFolder } from '../../lab/processes/paths'
import { type NodeAnswer, answerText, askNode, askedText } from '../nodes/ask'
import { type CommandToRun, commandLine } from '../nodes/commands'
import type { NodeProcesses } from '../nodes/node-processes'

export const ANSWER_WITHIN_MS = 2_000
export const ASK_EVERY_MS = 100
/** Links report several times a second. */
export const REPORTED_WITHIN_MS = 300
export const VALUES = { key: 'faultline', value: 'tried1' }
export const LOG_LINES = 8
const LOGS_EVERY_MS = 500

export type GivenStep = Partial<TrialStep> & Pick<TrialStep, 'step'>

/** Completes a step. Without `ok` or `warning`, it has failed. */
export function stepOf({ step, ...given }: GivenStep): TrialStep {
  const empty = { node: null, request: null, answer: null, pattern: null, ok: false, warning: false, remedy: null }
  return { step, ...empty, ...given }
}

/** @param written the command as it stands in the description, which no shell will read */
export function startStep(command: CommandToRun, written: string): GivenStep {
  const word = shellSyntaxIn(written)
  const warning = word !== null && { warning: true, remedy: message.descriptions.texts.shellSyntax(word) }
  return { step: 'start', node: command.node, request: commandLine(command), ok: true, ...warning }
}

/** Returns a step for each node that has ports which other computers can reach. */
export async function openPortSteps(processes: NodeProcesses, nodes: readonly string[]): Promise<GivenStep[]> {
  const { openPorts, listenLocally: remedy } = message.systems.trial
  const steps: GivenStep[] = []
  for (const node of nodes) {
    const ports = await processes.portsOpenToOthers(node)
    if (ports.length > 0)
      steps.push({ step: 'addresses', node, answer: openPorts(ports.join(', ')), ok: true, warning: true, remedy })
  }
  return steps
}

/** @param left the processes that could not be ended */
export const stopStep = (left: Text): GivenStep => ({
  step: 'stop',
  answer: message.systems.trial.stillRunning(left),
  remedy: message.systems.trial.endByHand,
})

export interface TrialOptions extends Configured {
  data: DataFolder
  onStep(step: TrialStep): void
  /** for a compose project: says what takes time between two steps, such as the build of an image */
  onProgress?(doing: Text): void
  /** gets the end of each node's output, again and again */
  onLogs?(logs: Record<string, string>): void
  isAborted(): boolean
  /** starts the databases as a run that goes call by call does */
  followsCommits?: boolean
  /** for services: sends requests when they are ready, in place of those of the description */
  sendRequests?(running: RunningServices): Promise<SentTo[]>
}

export interface RunningServices {
  /** Returns the port on which the first replica listens. */
  portOf(service: string): number
  /** the lab's. The cleanup after a crash ends the processes that have it in their environment */
  token: string
}

export interface SentTo {
  to: string | null
  /** such as `GET /health` */
  route: string
}

/** Runs a trial in a lab of its own, and passes on what the nodes print. */
export async function inLab<T>(
  options: TrialOptions,
  nodes: readonly string[],
  run: (lab: Lab) => Promise<T>,
): Promise<T> {
  const lab = new Lab(options.data)
  const tell = (): void => options.onLogs?.(Object.fromEntries(nodes.map((id) => [id, logEnd(lab.logFile(id))])))
  const timer = setInterval(tell, LOGS_EVERY_MS)
  try {
    return await run(lab)
  } finally {
    clearInterval(timer)
    tell()
    await lab.close()
  }
}

/** Ends the steps: the others depend on the one that failed. */
export class Failed extends Error {}

export class TrialSteps {
  /** the first process that has ended by itself */
  exit: { node: string; name: string; how: Text; explanation: Message | null } | null = null
  private deadlineMs = 0

  constructor(
    readonly context: PlaceholderContext,
    readonly lab: Lab,
    private readonly listener: Pick<TrialOptions, 'onStep' | 'isAborted'>,
  ) {}

  /** Gives the next steps the time that the system may take to start. */
  beginWaiting(): void {
    this.deadlineMs = Date.now() + this.context.description.readyWithinMs
  }

  /** Repeats a request until its answer matches and has no other problem. */
  async until(
    step: TrialStep['step'],
    node: string,
    asked: Ask,
    patterns: [key: string, pattern: Pattern][],
    problemOf: (answer: NodeAnswer) => Message | null = () => null,
    values = VALUES,
  ): Promise<void> {
    for (;;) {
      const answer = await this.ask(
        asked,
        node,
        patterns.map(([, pattern]) => pattern),
        values,
      )
      const matching =
        answer.text === ''
          ? undefined
          : patterns.find(([, pattern]) => patternFor(pattern, this.context, node, values).test(answer.text))
      const problem = matching ? problemOf(answer) : null
      const isDone = matching !== undefined && problem === null
      if (isDone || this.isOver()) {
        const remedy = isDone ? null : (problem ?? this.remedyFor(node, answer))
        this.report({
          step,
          node,
          request: askedText(asked, this.context, node, values),
          answer: answerText(answer),
          pattern: (matching ? [matching] : patterns).map((pair) => pair.join(' ')).join(', '),
          ok: isDone,
          remedy,
        })
        if (isDone) return
        throw new Failed()
      }
      await delay(ASK_EVERY_MS)
    }
  }

  ask(asked: Ask, node: string, patterns: readonly Pattern[], values = VALUES): Promise<NodeAnswer> {
    return askNode(
      asked,
      this.context,
      node,
      values,
      (text) => patterns.some((pattern) => patternFor(pattern, this.context, node, values).test(text)),
      ANSWER_WITHIN_MS,
    )
  }

  /** Whether waiting is in vain: a process has exited, the time is up, or a person has stopped the trial. */
  isOver(): boolean {
    return this.exit !== null || Date.now() > this.deadlineMs || this.listener.isAborted()
  }

  isAborted(): boolean {
    return this.listener.isAborted()
  }

  /** Says which process has exited, or that a person has stopped the trial; null if neither has happened. */
  interruption(): Message | null {
    if (this.exit === null) return this.listener.isAborted() ? message.systems.trial.stopped : null
    const { node, name, how, explanation } = this.exit
    return explanation ?? message.systems.trial.exited(node, name, how, this.outputOf(node))
  }

  remedyFor(node: string, answer: NodeAnswer): Message {
    return (
      this.interruption() ??
      (answer.text === ''
        ? message.systems.trial.noAnswer(answer.why ?? message.processes.closed, node, this.outputOf(node))
        : message.systems.trial.changePattern)
    )
  }

  outputOf(node: string): Text {
    return logTail(this.lab.logFile(node), LOG_LINES)
  }

  report(given: GivenStep): void {
    this.listener.onStep(stepOf(given))
  }
}
