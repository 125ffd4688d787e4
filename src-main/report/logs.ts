/** Writes the log lines of a result as plain text, for `grep` and for the artifacts of a CI job. */
import { texts } from '@shared/languages'
import { omissionsOf } from '@shared/result/words/logs'
import { seconds } from '@shared/result/words/numbers'
import { IN_RESULT, type ProcessLogs } from '@shared/run/records/logs'

const say = texts.course.logs
const TIME_CHARS = 11

export function renderLogs(logs: ProcessLogs): string {
  const head = [`Faultline: ${say.file(IN_RESULT.lines, IN_RESULT.bytes / 1_000)}`, ...omissionsOf(logs), say.legend]
  const nameChars = Math.max(...logs.lines.map(({ process }) => process.length))
  const rows = logs.lines.map(({ atMs, process, text, isArrival, novelty }) => {
    const time = `${isArrival ? '~' : ''}${seconds(atMs, 3)}`
    return `${time.padStart(TIME_CHARS)} ${novelty === undefined ? ' ' : '+'} ${process.padEnd(nameChars)}  ${text}`
  })
  return [...head.map((line) => `# ${line}`), ...rows, ''].join('\n')
}
