/** Reads the headers Cookie and Set-Cookie. Values stay as they are written, since a client sends them back so. */
import { parseCookie, parseSetCookie } from 'cookie'

export interface SetCookie {
  name: string
  value: string
  /** whether the server wants the client to drop it */
  isCleared: boolean
}

const AS_WRITTEN = { decode: (value: string) => value }
/** Servers clear a cookie with a year before this one. The clock is not asked, because a recording may be old. */
const LONG_AGO = 2010

export const cookiesIn = (header: string): Map<string, string> =>
  new Map(Object.entries(parseCookie(header, AS_WRITTEN)).map(([name, value = '']) => [name, value]))

export function setCookieOf(header: string): SetCookie {
  const { name, value = '', maxAge, expires } = parseSetCookie(header, AS_WRITTEN)
  const isExpired = maxAge === undefined ? (expires?.getUTCFullYear() ?? Infinity) < LONG_AGO : maxAge <= 0
  return { name, value, isCleared: isExpired || value === '' }
}
