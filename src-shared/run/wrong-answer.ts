/** A wrong answer claims success, but is not what the request expects. Users take it for a good one. */
import { LATE } from './impact'

/** @param failure of a request that was not good. A client program has no status, and its error begins with `ok` */
export const isWrongAnswer = ({ status = 0, error }: { status?: number | undefined; error?: unknown }): boolean =>
  (status >= 200 && status < 300 && error !== undefined && error !== LATE) || String(error).startsWith('ok, but ')
