// Prints the messages of the set-up scripts to stderr. Stdout is for the output of the user's command.
import { message } from './message.mjs'

// The reader may have gone (`| head`, or a `tee` that Ctrl-C ended). The set-up then continues without messages.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {})

/** @param {string} line */
export const say = (line) => void process.stderr.write(`faultline: ${line}\n`)

const remedies = new Map([
  ['EACCES', message.getAccess],
  ['EPERM', message.getAccess],
  ['EROFS', message.otherFolders],
  ['ENOTDIR', message.otherFolders],
  ['EEXIST', message.otherFolders],
  ['EISDIR', message.otherFolders],
  ['ENOSPC', message.freeSpace],
  ['EDQUOT', message.freeSpace],
  ['EMFILE', message.raiseFileLimit],
  ['ENFILE', message.closeFiles],
  ['EAGAIN', message.endProcesses],
  ['ENOMEM', message.freeMemory],
])

/**
 * Explains an error of the operating system, such as a missing permission or a full disk. It needs no stack trace.
 * @param {unknown} error
 * @returns {{ message: string, remedy: import('./message.mjs').Message } | null} null for every other error
 */
export function explainRefusal(error) {
  if (!(error instanceof Error) || !('syscall' in error) || !('code' in error)) return null
  const remedy = remedies.get(String(error.code))
  return remedy === undefined ? null : { message: error.message, remedy }
}

/**
 * Turns an error of the operating system into a sentence; made for `catch`.
 * @param {unknown} error
 * @returns {string}
 * @throws all other errors
 */
export function refusalText(error) {
  const refusal = explainRefusal(error)
  if (refusal === null) throw error
  return `${refusal.message}; ${refusal.remedy}`
}

/** @param {number} sinceMs a Date.now() @returns {string} such as "2.4 s" */
export const lasted = (sinceMs) => `${((Date.now() - sinceMs) / 1000).toFixed(1)} s`
