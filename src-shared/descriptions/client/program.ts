/**
 * The protocol of client programs. A program reads one request a line from standard input, and answers each with a line
 * on standard output.
 * Both are JSON. `resources/handbook/reference/nodes.md` explains it to those who write one.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { nearestWord } from '../../yaml/nearest'
import { jsonOf } from '../../text'

/** A client program that was found on this computer. */
export interface StartableProgram extends Omit<ClientProgram, 'command'> {
  program: string
  args: string[]
  env: Record<string, string>
  dir: string
}

/** A program makes the requests. */
export interface ClientProgram {
  kind: 'program'
  command: string
  /** how many of it run for each client group */
  copies: number
  /** requests that one copy works on at the same time */
  atOnce: number
}

export interface ProgramRequest {
  /** counts from 1 in each copy of the program */
  id: number
  /** `write` or `read` for the register; otherwise the name of the request */
  op: string
  /** only for the register */
  key?: string
  /** only for a named request: its `json` with all values filled in, as a JSON text. The program gets it as a value */
  input?: string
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
  | { outcome: 'ok'; value: string | null }
  | { outcome: 'fail' | 'unknown'; error: string | null }

/** A request without an answer. The answer to a named one can have any `value`, which its own checks read. */
export type Unanswered = Pick<ProgramRequest, 'op'> & { isNamed?: boolean }

/** Returns the line that a program reads. `input` is copied as it is, so that long numbers keep their digits. */
export function requestLine({ input, ...request }: ProgramRequest): string {
  const line = JSON.stringify(request)
  return input === undefined ? `${line}\n` : `${line.slice(0, -1)},"input":${input}}\n`
}

const OUTCOMES = ['ok', 'fail', 'unknown'] as const
const SHOWN_CHARS = 200

/**
 * Reads a line of the program's output.
 *
 * @param waiting the requests without an answer, by id. With only one, the answer needs no id
 * @param scrub removes secrets from a line that is shown
 */
export function readAnswer(
  line: string,
  waiting: ReadonlyMap<number, Unanswered>,
  scrub: (text: string) => string = String,
): { id: number; answer: ProgramAnswer } | { problem: Message } {
  const written = objectIn(line)
  const wrong = (why: Message): { problem: Message } => {
    const text = scrub(line)
    const shown = text.length > SHOWN_CHARS ? `${text.slice(0, SHOWN_CHARS)}…` : text
    return { problem: message.systems.program.wrote(shown, why) }
  }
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
  const isRead = request.op === 'read' && !request.isNamed
  if (isRead && typeof value !== 'string' && value !== null) return wrong(message.systems.program.noValue)
  return { id, answer: { outcome, value: isRead ? (value as string | null) : null } }
}

function objectIn(line: string): Record<string, unknown> | null {
  const json = jsonOf(line)
  return typeof json === 'object' && !Array.isArray(json) ? (json as Record<string, unknown> | null) : null
}
