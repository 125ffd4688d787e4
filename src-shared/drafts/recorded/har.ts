/** Reads HAR 1.2, the format in which browsers, Playwright and proxies save traffic. */
import { z } from 'zod'
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { jsonOf } from '../../text'
import { type DraftReader, SOURCE_BYTES_MAX } from '../types'
import { type RecordedExchange, type HeaderList, headerOf, isPage } from './exchange'
import { requestsOfExchanges } from './requests'

const { problems, leftOut } = message.recordings

/** Tools differ in what they leave out, and write null for some of it. */
const text = z.string().optional().catch(undefined)
const pairs = z.array(z.object({ name: z.string(), value: z.string().catch(''), fileName: text })).catch([])
const content = z.object({ mimeType: text, text, encoding: text, params: pairs }).optional().catch(undefined)
const entry = z.object({
  startedDateTime: text,
  request: z.object({ method: z.string(), url: z.string(), headers: pairs, cookies: pairs, postData: content }),
  response: z.object({ status: z.number(), headers: pairs, redirectURL: text, content }).optional().catch(undefined),
})
const harFile = z.object({ log: z.object({ entries: z.array(entry) }) })

type Content = z.infer<typeof content>

const TEXT = /^$|^text\/(?!css|javascript)|json|xml|form/i
/** Chrome removes them, unless it is told to export sensitive data. */
const SENSITIVE = /^(?:cookie|set-cookie|authorization)$/i

export const harReader: DraftReader = {
  recognizes: (start) => /^\s*\{\s*"log"\s*:/.test(start),
  charsMax: SOURCE_BYTES_MAX,
  read({ name, text: json }) {
    const parsed = jsonOf(json)
    if (parsed === null) throw new FaultlineError('usage', problems.notJson(name))
    const { data, error } = harFile.safeParse(parsed)
    if (error) throw new FaultlineError('usage', problems.notHar(name, z.core.toDotPath(error.issues[0]!.path)))
    // oxlint-disable-next-line no-restricted-globals -- it reads the time of the file, not the clock
    const startOf = ({ startedDateTime = '' }): number => Date.parse(startedDateTime) || 0
    const exchanges = data.log.entries.toSorted((a, b) => startOf(a) - startOf(b)).map(exchangeOf)
    const hasSensitive = (headers: HeaderList = []): boolean => headers.some(([header]) => SENSITIVE.test(header))
    const lacksCookies = !exchanges.some(
      ({ headers, answer }) => hasSensitive(headers) || hasSensitive(answer?.headers),
    )
    const found = requestsOfExchanges(exchanges, { lacksCookies, hasOtherSites: true })
    if (found.requests.length === 0)
      throw new FaultlineError(
        'usage',
        problems.noRequests(name),
        found.leftOut.length > 0 ? message.grammar.sentences(found.leftOut) : undefined,
      )
    const bodiless = exchanges.filter(lacksBody).length
    return {
      services: [],
      requests: found.requests,
      leftOut: [...found.leftOut, ...(bodiless > 0 ? [leftOut.noBodies(bodiless)] : [])],
    }
  },
}

function exchangeOf({ request, response }: z.infer<typeof entry>): RecordedExchange {
  const { method, url, postData, cookies } = request
  const cookie = cookies.map(({ name, value }) => `${name}=${value}`).join('; ')
  const body = textOf(postData) ?? formOf(postData)
  const isRebuilt = body !== null && !postData?.text
  const sent = request.headers.filter(({ name }) => !isRebuilt || name.toLowerCase() !== 'content-type')
  const type = isRebuilt ? 'application/x-www-form-urlencoded' : postData?.mimeType
  return {
    method,
    url,
    headers: headersOf(sent, { cookie, 'content-type': type }),
    body,
    answer:
      response && response.status > 0
        ? {
            status: response.status,
            headers: headersOf(response.headers, {
              'content-type': response.content?.mimeType,
              location: response.redirectURL,
            }),
            body: textOf(response.content),
          }
        : null,
  }
}

/**
 * Firefox joins the values of a repeated header with line ends.
 * @param others what the entry says outside its headers; it counts if they don't have it
 */
function headersOf(written: z.infer<typeof pairs>, others: Record<string, string | undefined>): HeaderList {
  const headers = written.flatMap(({ name, value }) => value.split('\n').map((one) => [name, one] as const))
  const missing = Object.entries(others).filter(([name]) => headerOf({ headers }, name) === undefined)
  return [...headers, ...missing.flatMap(([name, value]) => (value ? [[name, value] as const] : []))]
}

function textOf(body: Content): string | null {
  if (!body?.text) return null
  if (body.encoding !== 'base64') return body.text
  if (!TEXT.test(body.mimeType ?? '')) return null
  try {
    return new TextDecoder().decode(Uint8Array.from(atob(body.text), (char) => char.charCodeAt(0)))
  } catch {
    return null // it is not base64
  }
}

/** The format lets a form have its fields in place of its text. */
function formOf(body: Content): string | null {
  if (!body?.params.length || body.params.some(({ fileName }) => fileName)) return null
  return String(new URLSearchParams(body.params.map(({ name, value }) => [name, value])))
}

/** Whether an answer had HTML or JSON that the file lacks. */
const lacksBody = ({ method, answer }: RecordedExchange): boolean =>
  answer?.body === null &&
  method !== 'HEAD' &&
  [200, 201].includes(answer.status) &&
  headerOf(answer, 'content-length') !== '0' &&
  (isPage(answer) || /json/.test(headerOf(answer, 'content-type') ?? ''))
