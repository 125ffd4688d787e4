/** Reads the end of a process's log, which can have any size. */
import { existsSync } from 'node:fs'
import { stripVTControlCharacters } from 'node:util'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import { readLogEnds } from '../janitor/log-limit'

const TAIL_BYTES = 64 * 1024
const SHOWN_LINES = 200
const LINE_CHARS_MAX = 300
/** An error that is further from the end is unlikely to be the cause. */
const SEARCHED_LINES = 40
const ERROR = /error|exception|fatal|panic|alert|denied|cannot|can't|failed/i
/** A program that rejects an argument prints its whole usage afterwards. */
const WRONG_ARGUMENT =
  /flag provided but not defined|\b(?:unknown|unrecognized|invalid|illegal|bad) (?:option|flag|argument)/i
/** empty lines, brackets, stack frames, and the version that Node prints after an uncaught error */
const NOISE = /^(?:[\s{}[\]^~,]*|\s+at .*|Node\.js v[\d.]+)$/

/** by the variables that they have; the environment of a process doesn't change */
const hidden = new Map<string, Secrets>()
/** They are replaced first, because a credential can be made of a secret of the environment. */
const ofLabs = new Set<Secrets>()

/** Keeps the secrets of a description out of all output of programs that this process shows or stores from now on. */
export const hide = (variables: readonly string[], secrets: Secrets): void => void hidden.set(variables.join(), secrets)

/** The same for the credentials that a lab sends, until the returned function is called. */
export function hideForNow(secrets: Secrets): () => void {
  ofLabs.add(secrets)
  return () => void ofLabs.delete(secrets)
}

export const withoutSecrets = (text: string): string =>
  [...ofLabs, ...hidden.values()].reduce((left, secrets) => secrets.scrub(left), text)

/** Returns a log without colours and secrets. Cut it only afterwards, because half a secret is not recognized. */
export const readableLog = (logFile: string): string =>
  withoutSecrets(stripVTControlCharacters(readLogEnds(logFile).toString('utf8')))

/** Returns the last lines of a log as they were printed, without colours. A process that never started has none. */
export function logEnd(logFile: string): string {
  if (!existsSync(logFile)) return ''
  return readableLog(logFile).slice(-TAIL_BYTES).trimEnd().split(/\r?\n/).slice(-SHOWN_LINES).join('\n')
}

/** Returns the last lines of a log as one line of a message. The last error comes first if it is not among them. */
export function logTail(logFile: string, count = 3): Text {
  let text: string
  try {
    text = readableLog(logFile).slice(-TAIL_BYTES)
  } catch (error) {
    return message.processes.unreadableLog(logFile, messageOf(error))
  }
  const lines = text
    .split(/\r?\n/)
    .filter((line) => !NOISE.test(line))
    .map((line) => (line.length > LINE_CHARS_MAX ? `…${line.slice(-LINE_CHARS_MAX)}` : line.trim()))
  const isCause = (line: string, index: number): boolean => index >= lines.length - SEARCHED_LINES && ERROR.test(line)
  const isUsage = lines.some((line) => /^usage\b/i.test(line))
  const argumentAt = isUsage ? lines.findLastIndex((line) => WRONG_ARGUMENT.test(line)) : -1
  const errorAt = argumentAt >= 0 ? argumentAt : lines.findLastIndex(isCause)
  const isAbove = errorAt >= 0 && errorAt < lines.length - count
  return [...(isAbove ? [lines[errorAt], '…'] : []), ...lines.slice(-count)].join(' | ')
}
