import { readHistory, sortByStart } from '@shared/run/records/history'
import type { Operation } from '@shared/run/records/operation'

/**
 * @returns the operations of a whole `history.jsonl` by ascending `start_ns`, or the error in its first malformed line
 */
export function parseHistory(text: string): { operations: Operation[] } | { error: { line: number; message: string } } {
  const operations: Operation[] = []
  const error = readHistory([text], (operation) => operations.push(operation))
  if (error) return { error }
  sortByStart(operations)
  return { operations }
}
