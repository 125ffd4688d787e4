/**
 * Keeps the last errors of command line, engine and window in `errors.log`, for `faultline doctor --report`.
 *
 * The text of an error can quote a plan, a path or a password, and no filter finds all of these. So no text is kept:
 * an entry has only ids of messages, fixed words from the lists in this file, and positions in Faultline's code.
 */
import { appendFileSync, readFileSync, renameSync, statSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { z } from 'zod'
import { errorText } from '@shared/failure'
import { isMessage, isText, mapMessages, type Text } from '@shared/languages/text'
import { VERSION } from '@shared/version'
import { root } from '../../setup/places.mjs'
import { dataFolder } from './paths'

export const ERROR_SOURCES = ['command line', 'engine', 'window'] as const
export type ErrorSource = (typeof ERROR_SOURCES)[number]

const loggedError = z.object({
  at: z.iso.datetime(),
  version: z.string(),
  source: z.enum(ERROR_SOURCES),
  /** ids of messages and fixed words, such as `reading.cannotWrite` and `ENOSPC` */
  what: z.array(z.string()),
  /** the innermost call first */
  stack: z.array(z.string()),
})
export type LoggedError = z.infer<typeof loggedError>

/** Then the log becomes the previous one. */
const LOG_BYTES_MAX = 128 * 1024
const WORDS_MAX = 12
const FRAMES_MAX = 8
/** Only the start of a longer text is searched for fixed words. */
const TEXT_LENGTH_MAX = 10_000

const logsIn = (folder: string) => ({
  previous: join(folder, 'errors-previous.log'),
  current: join(folder, 'errors.log'),
})

/**
 * Appends an error to the log. It never throws, and never creates the data folder.
 * @param error an exception or a text
 */
export function logError(source: ErrorSource, error: unknown, folder = dataFolder().root): void {
  try {
    const { previous, current } = logsIn(folder)
    const entry: LoggedError = { at: new Date().toISOString(), version: VERSION, source, ...outlineOf(error) }
    if ((statSync(current, { throwIfNoEntry: false })?.size ?? 0) > LOG_BYTES_MAX) renameSync(current, previous)
    appendFileSync(current, `${JSON.stringify(entry)}\n`, { mode: 0o600 })
  } catch {
    // The caller reports the error itself, and a full or missing folder must not replace it.
  }
}

/** Also logs the exceptions that nothing in this process catches. They still end it. */
export function logUncaught(source: ErrorSource): void {
  process.on('uncaughtExceptionMonitor', (error) => logError(source, error))
}

/** Returns the logged errors, the oldest first. It skips lines that were cut off. */
export const loggedErrors = (folder: string): LoggedError[] =>
  Object.values(logsIn(folder))
    .flatMap(linesOf)
    .flatMap((line) => loggedError.safeParse(jsonOf(line)).data ?? [])

const FIXED_WORDS = new RegExp(
  `\\b(${[
    ...Object.keys(constants.errno),
    ...Object.keys(constants.signals),
    'ENOTFOUND|EAI_AGAIN|SQLITE_(BUSY|CANTOPEN|CONSTRAINT|CORRUPT|ERROR|FULL|IOERR|LOCKED|NOTADB|READONLY)',
    '(Type|Range|Reference|Syntax|Abort|Timeout|Zod)Error',
    'Cannot (read|set) properties of (undefined|null)|is not (a function|iterable|defined)|Maximum call stack size',
    'out of memory|abnormal-exit|launch-failed|crashed|killed|oom',
  ].join('|')})\\b`,
  'g',
)

/** Returns the words of a text that are the same for all users: codes of the system, and errors of JavaScript. */
export const fixedWordsIn = (text: string): string[] => text.slice(0, TEXT_LENGTH_MAX).match(FIXED_WORDS) ?? []

function outlineOf(error: unknown): Pick<LoggedError, 'what' | 'stack'> {
  const text = isText(error) ? error : errorText(error)
  const kind = error instanceof Error ? `${error.name} ${'code' in error ? String(error.code) : ''}` : ''
  const words = [...idsIn(text), ...fixedWordsIn(`${kind} ${isMessage(text) ? text.english : text}`)]
  return { what: [...new Set(words)].slice(0, WORDS_MAX), stack: error instanceof Error ? framesOf(error) : [] }
}

/** Returns the ids of a message and of those inside it, without the ones that only join sentences. */
function idsIn(text: Text | readonly unknown[]): string[] {
  const ids: string[] = []
  mapMessages(text, ({ $message, values }) => ids.push($message, ...idsIn(values)))
  return ids.filter((id) => !id.startsWith('grammar.'))
}

/** Returns the calls in Faultline's files and its page, each as `function file:line:column`. */
function framesOf({ stack = '', message }: Error): string[] {
  const calls = stack.replace(message, '') // a message can look like calls
  return [...calls.matchAll(/^ +at (?:async )?(?:(.+?) \()?(.+):(\d+):(\d+)\)?$/gm)]
    .flatMap(([, name, address, line, column]) => {
      const file = ownFile(address!)
      const caller = /[A-Za-z_$][\w$]*$/.exec(name ?? '')?.[0]
      return file === null ? [] : `${caller === undefined ? '' : `${caller} `}${file}:${line}:${column}`
    })
    .slice(0, FRAMES_MAX)
}

/** Returns the path inside the installation; null = the file is not part of it. */
function ownFile(address: string): string | null {
  const path = address.startsWith('file:///') ? fileURLToPath(address) : address
  const folder = [`${root}/`, `${root.replace(/\.unpacked$/, '')}/`, 'app://lab/'].find((one) => path.startsWith(one))
  return folder === undefined ? null : path.slice(folder.length)
}

function linesOf(file: string): string[] {
  try {
    return readFileSync(file, 'utf8').split('\n')
  } catch {
    return [] // the checks of `doctor` report a data folder that can't be read
  }
}

function jsonOf(line: string): unknown {
  try {
    return JSON.parse(line)
  } catch {
    return null
  }
}
