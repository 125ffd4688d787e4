/** A wrong answer claims success, but is not what the request expects. Users take it for a good one. */
import { LATE } from './impact'

/**
 * Returns the error that is recorded for a wrong answer, such as `200, but id is missing`.
 *
 * @param status null = a client program answered, which has none
 */
export const wrongAnswerError = (status: number | null, why: string): string => `${status ?? 'ok'}, but ${why}`

/** @param failure of a request that was not good */
export const isWrongAnswer = ({ status = 0, error }: { status?: number | undefined; error?: unknown }): boolean =>
  (status >= 200 && status < 300 && error !== undefined && error !== LATE) ||
  String(error).startsWith(wrongAnswerError(null, ''))
