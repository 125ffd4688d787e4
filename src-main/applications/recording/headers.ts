/**
 * The headers that a recorder changes. `local` is the recorder's origin. `remote` is that of a service which needs its own
 * name, and null for any other.
 */
import type { IncomingHttpHeaders } from 'node:http'
import type { HeaderList } from '@shared/drafts/recorded/exchange'

type Header = HeaderList[number]

/** Without them, a service sends its whole answer instead of a 304, with the values that later requests use. */
const CONDITIONS = /^if-(?:none-match|modified-since)$/i

/** @returns nothing for a header that is dropped */
export function headerForService(
  [name, value]: Header,
  method: string,
  local: string,
  remote: string | null,
): Header[] {
  if (method === 'GET' && CONDITIONS.test(name)) return []
  if (remote === null) return [[name, value]]
  if (/^host$/i.test(name)) return [[name, new URL(remote).host]]
  return [[name, /^(?:origin|referer)$/i.test(name) ? withOrigin(value, local, remote) : value]]
}

export function headerForClient([name, value]: Header, local: string, remote: string | null): Header {
  if (remote === null) return [name, value]
  // Browsers treat localhost as secure, but refuse a cookie for another domain.
  if (/^set-cookie$/i.test(name)) return [name, value.replace(/; *domain=[^;]*/gi, '')]
  return [name, /^location$/i.test(name) ? withOrigin(value, remote, local) : value]
}

export const isLocalUrl = ({ hostname }: URL): boolean => /^(?:127\.0\.0\.1|(?:[\w-]+\.)*localhost)$/.test(hostname)

/** Whether a page from another computer has made the browser send a request. It must not get into a description. */
export function isFromOtherSite({ 'sec-fetch-site': site, origin, referer }: IncomingHttpHeaders): boolean {
  const page = URL.parse(origin ?? referer ?? '')
  return site === 'cross-site' && (page === null || !isLocalUrl(page))
}

/** Returns the head of a message as it is sent. Node has decoded its bytes as Latin-1. */
export const headBytes = (firstLine: string, headers: HeaderList): Buffer =>
  Buffer.from([firstLine, ...headers.map((header) => header.join(': ')), '', ''].join('\r\n'), 'latin1')

const withOrigin = (url: string, from: string, to: string): string =>
  URL.parse(url)?.origin === from ? url.replace(/^\w+:\/\/[^/?#]*/, to) : url
