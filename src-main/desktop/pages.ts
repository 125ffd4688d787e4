/**
 * Serves the page's files at app://lab/, with a strict content security policy. Only known file types in one folder are
 * served.
 */
import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { extname, resolve, sep } from 'node:path'
import { texts } from '@shared/languages'
import { language } from '@shared/languages/language'

export const SCHEME = 'app'
export const ORIGIN = 'app://lab'

/** @param nonce of the page's own style elements; the text editor creates one */
const policyWith = (nonce: string): string =>
  [
    "default-src 'none'",
    "script-src 'self'",
    `style-src 'self' 'nonce-${nonce}'`,
    "img-src 'self' data:",
    "font-src 'self'",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ')

export const FILE_TYPES: Record<string, string> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.woff2': 'font/woff2',
}

/**
 * @param root absolute folder of the built page
 * @returns the file and its type; null for another origin, a path outside the folder, or an unknown file type
 */
export function locatePage(address: string, root: string): { path: string; type: string } | null {
  if (!URL.canParse(address)) return null
  const url = new URL(address)
  if (`${url.protocol}//${url.host}` !== ORIGIN) return null
  const name = decode(url.pathname === '/' ? '/index.html' : url.pathname)
  if (name === null || name.includes('\0')) return null
  const path = resolve(root, `.${sep}${name}`)
  const type = FILE_TYPES[extname(path)]
  return path.startsWith(root + sep) && type ? { path, type } : null
}

/** Handles a request of the custom protocol. */
export async function servePage(request: { url: string; method: string }, root: string): Promise<Response> {
  const found = request.method === 'GET' ? locatePage(request.url, root) : null
  if (!found) return refusal(404)
  try {
    const nonce = randomBytes(16).toString('base64')
    const file = await readFile(found.path)
    const body = found.path.endsWith('.html')
      ? file.toString('utf8').replace('{{nonce}}', nonce).replace('{{language}}', language)
      : new Uint8Array(file)
    return new Response(body, { headers: { ...headersWith(nonce), 'Content-Type': found.type } })
  } catch (error) {
    process.stderr.write(`${texts.shell.log.unreadablePage(found.path, String(error))}\n`)
    return refusal(404)
  }
}

const headersWith = (nonce: string): Record<string, string> => ({
  'Content-Security-Policy': policyWith(nonce),
  'X-Content-Type-Options': 'nosniff',
  'Referrer-Policy': 'no-referrer',
  'Cache-Control': 'no-cache',
})

function refusal(status: number): Response {
  return new Response('not found', {
    status,
    headers: { ...headersWith(randomBytes(16).toString('base64')), 'Content-Type': 'text/plain' },
  })
}

function decode(path: string): string | null {
  try {
    return decodeURIComponent(path)
  } catch (error) {
    if (error instanceof URIError) return null
    throw error
  }
}
