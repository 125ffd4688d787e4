/** What the processes of a system wrote during a run, on the run's clock. */

/** A line as the store keeps it. A record without a text says that lines of its process were left out. */
export interface LogRecord {
  atNs: number
  process: string
  text?: string
  /** the line had no usable time of its own, so `atNs` is when Faultline read it */
  isArrival?: true
}

export interface ProcessLine extends Pick<LogRecord, 'process' | 'isArrival'> {
  /** since load start */
  atMs: number
  text: string
  /**
   * only if its process wrote no line with this pattern during warm-up and baseline: a number that all lines of the
   * process with this pattern share
   */
  novelty?: number
}

export interface ProcessLogs {
  /** oldest first */
  lines: ProcessLine[]
  /** number of lines in the records, of which `lines` can be a selection */
  recorded: number
  /** processes that wrote more than a run records */
  thinned: string[]
}

export interface LogLimit {
  lines: number
  /** of all texts, in UTF-8 */
  bytes: number
}

/** A result has the lines round its faults, and so have its film and `logs.txt`. */
export const IN_RESULT: LogLimit = { lines: 2_000, bytes: 250_000 }
export const AROUND_FAULT_MS = { before: 2_000, after: 5_000 }
/** The window gets the lines of the whole run. */
export const IN_WINDOW: LogLimit = { lines: 50_000, bytes: 8_000_000 }

const WORD = /\w+(?:[-.:]\w+)*(?: ?ms\b)?/g
const ERROR_STATUS = /^(?:40[0134589]|429|50[0234])$/
const READ_CHARS = 1_000
const PATTERN_CHARS = 200

/**
 * Returns a line without what changes each time: words with a digit, such as times, ids and addresses, become `#`. The
 * common error statuses of HTTP stay, because they are all that tells an access log's failures from its successes.
 */
export const patternOf = (line: string): string =>
  line
    .slice(0, READ_CHARS)
    .replace(WORD, (word) => (/\d/.test(word) && !ERROR_STATUS.test(word) ? '#' : word))
    .slice(0, PATTERN_CHARS)

const TROUBLE =
  /error|fail|fatal|panic|exception|\bwarn|refused|timed out|unhealthy|unavailable|denied|\b50[0234]\b(?! ?ms)/i

/** Whether a line has a word with which programs report a problem. */
export const readsAsTrouble = ({ text }: Pick<ProcessLine, 'text'>): boolean => TROUBLE.test(text)

/** Returns the new lines by pattern, in the order in which the patterns first occur. */
export const novelties = (lines: readonly ProcessLine[]): ProcessLine[][] => [
  ...Map.groupBy(
    lines.filter(({ novelty }) => novelty !== undefined),
    ({ novelty }) => novelty,
  ).values(),
]
