/**
 * The protocol of client programs. A program reads one request a line from standard input, and answers each with a line
 * on standard output.
 * Both are JSON. `resources/handbook/systems.md` explains it to those who write one.
 */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { nearestWord } from '../plan/nearest'
import { jsonOf } from '../text'

export interface ProgramRequest {
  /** counts from 1 in each copy of the program */
  id: number
  op: 'write' | 'read'
  key: string
  /** only for a write */
  value?: string
  node: string
  /** where clients reach the node: `127.0.0.1:PORT` */
  address: string
  /** how long the client waits for the answer */
  withinMs: number
}

/** `fail`: the request certainly had no effect. `unknown`: it may have had one. */
export type ProgramAnswer =
  { outcome: 'ok'; value: string | null } | { outcome: 'fail' | 'unknown'; error: string | null }

const OUTCOMES = ['ok', 'fail', 'unknown'] as const
const SHOWN_CHARS = 200

/**
 * Reads a line of the program's output.
 *
 * @param waiting the requests without an answer, by id. With only one, the answer needs no id
 */
export function readAnswer(
  line: string,
  waiting: ReadonlyMap<number, Pick<ProgramRequest, 'op'>>,
): { id: number; answer: ProgramAnswer } | { problem: Message } {
  const shown = line.length > SHOWN_CHARS ? `${line.slice(0, SHOWN_CHARS)}…` : line
  const written = objectIn(line)
  const wrong = (why: Message): { problem: Message } => ({ problem: message.systems.program.wrote(shown, why) })
  if (!written) return wrong(message.systems.program.notJson)
  const { outcome: word, value, error } = written
  const id =
    written['id'] === undefined ? (waiting.size === 1 ? [...waiting.keys()][0] : undefined) : Number(written['id'])
  if (id === undefined)
    return wrong(waiting.size === 0 ? message.systems.program.noRequest : message.systems.program.noId)
  const request = waiting.get(id)
  if (!request) return wrong(message.systems.program.unknownId(JSON.stringify(written['id'])))
  const outcome = OUTCOMES.find((one) => one === word)
  if (!outcome) {
    const near = typeof word === 'string' ? nearestWord(word, OUTCOMES) : null
    return wrong(message.systems.program.unknownOutcome(OUTCOMES, near))
  }
  if (outcome !== 'ok')
    return { id, answer: { outcome, error: error === undefined || error === null ? null : String(error) } }
  if (request.op === 'read' && typeof value !== 'string' && value !== null)
    return wrong(message.systems.program.noValue)
  return { id, answer: { outcome, value: request.op === 'read' ? (value as string | null) : null } }
}

function objectIn(line: string): Record<string, unknown> | null {
  const json = jsonOf(line)
  return typeof json === 'object' && !Array.isArray(json) ? (json as Record<string, unknown> | null) : null
}
