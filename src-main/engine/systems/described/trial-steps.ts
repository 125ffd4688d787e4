/** What the steps of `system try` share: asking a node until its answer matches, and reporting the result. */
import { setTimeout as delay } from 'node:timers/promises'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Ask, Pattern } from '@shared/system/description'
import { patternFor, type Scene } from '@shared/system/placeholders'
import type { TrialStep } from '@shared/system/trial'
import type { Lab } from '../../lab'
import { logEnd, logTail } from '../../processes/logs'
import { type Answer, answerText, ask, askedText } from './ask'

export const ANSWER_WITHIN_MS = 2_000
export const ASK_EVERY_MS = 100
export const VALUES = { key: 'faultline', value: 'tried1' }
export const LOG_LINES = 8
const LOGS_EVERY_MS = 500

/** Completes a step. Without `ok` or `warning`, it has failed. */
export function stepOf({ step, ...given }: Partial<TrialStep> & Pick<TrialStep, 'step'>): TrialStep {
  const empty = { node: null, request: null, answer: null, pattern: null, ok: false, warning: false, remedy: null }
  return { step, ...empty, ...given }
}

export interface TrialListener {
  onStep(step: TrialStep): void
  /** gets the end of each node's output, again and again */
  onLogs?(logs: Record<string, string>): void
  isAborted(): boolean
}

/** Tells the listener what the nodes print. Call the returned function before the lab closes, for the last lines. */
export function followLogs(lab: Lab, nodes: readonly string[], listener: TrialListener): () => void {
  const tell = (): void => listener.onLogs?.(Object.fromEntries(nodes.map((id) => [id, logEnd(lab.logFile(id))])))
  const timer = setInterval(tell, LOGS_EVERY_MS)
  return () => {
    clearInterval(timer)
    tell()
  }
}

/** Ends the steps: the others depend on the one that failed. */
export class Failed extends Error {}

export class TrialSteps {
  /** the first process that has ended by itself */
  exit: { node: string; name: string; how: Text; explanation: Message | null } | null = null
  private deadlineMs = 0

  constructor(
    readonly scene: Scene,
    readonly lab: Lab,
    private readonly listener: TrialListener,
  ) {}

  /** Gives the next steps the time that the system may take to start. */
  beginWaiting(): void {
    this.deadlineMs = Date.now() + this.scene.description.readyWithinMs
  }

  /** Repeats a request until its answer matches and has no other problem. */
  async until(
    step: TrialStep['step'],
    node: string,
    asked: Ask,
    patterns: [key: string, pattern: Pattern][],
    problemOf: (answer: Answer) => Message | null = () => null,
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
          : patterns.find(([, pattern]) => patternFor(pattern, this.scene, node, values).test(answer.text))
      const problem = matching ? problemOf(answer) : null
      const isDone = matching !== undefined && problem === null
      if (isDone || this.isOver()) {
        const remedy = isDone ? null : (problem ?? this.remedyFor(node, answer))
        this.report({
          step,
          node,
          request: askedText(asked, this.scene, node, values),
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

  ask(asked: Ask, node: string, patterns: readonly Pattern[], values = VALUES): Promise<Answer> {
    return ask(
      asked,
      this.scene,
      node,
      values,
      (text) => patterns.some((pattern) => patternFor(pattern, this.scene, node, values).test(text)),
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

  remedyFor(node: string, answer: Answer): Message {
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

  report(given: Parameters<typeof stepOf>[0]): void {
    this.listener.onStep(stepOf(given))
  }
}
