/**
 * A described system, as a client uses it. Patterns are matched against `STATUS BODY` for HTTP, else against the text
 * that arrived.
 */
import type { NodeRequests } from '@shared/descriptions/client/client'
import type { ClientRequests } from '@shared/descriptions/description'
import { filledHeaders, literally } from '@shared/descriptions/texts/placeholders'
import { hasNodeFailed, lostVerdict, type ServiceApi, unansweredOutcome } from './api'
import type { ExchangeResult, Exchange } from './attempt'
import './linear-patterns'
import type { ClientRequest, Verdict } from './outcome'

const ERROR_CHARS = 40
const OF_REQUEST = /\$\{(key|value)\}/g

type Values = Pick<ClientRequest, 'key' | 'value'>
const NO_REQUEST: Values = { key: '', value: null }

const answerText = ({ status, body }: Extract<ExchangeResult, { kind: 'answer' }>): string =>
  status === 0 ? body : `${status} ${body}`

export function describedApi({ byNode = {}, ...requests }: Omit<NodeRequests, 'kind'>): ServiceApi {
  const apis = new Map(Object.entries(byNode).map(([node, own]) => [node, apiOf(own)]))
  return { ...apiOf(requests), of: (node) => apis.get(node) }
}

function apiOf({ write, read, elsewhere }: Omit<ClientRequests, 'kind'>): ServiceApi {
  const [stored, found, absent] = [write.ok, read?.ok ?? null, read?.absent ?? null].map(matcherOf)
  const away = elsewhere === null ? null : new RegExp(elsewhere, 's')

  function exchangeOf(request: ClientRequest, _isLocal: boolean, signal?: AbortSignal): Exchange {
    const { op } = request
    const { ask } = op === 'get' ? read! : write
    const filled = (text: string): string => filledFor(request, text)
    if (ask.kind === 'text')
      return {
        method: '',
        path: '',
        headers: {},
        body: null,
        text: {
          send: filled(ask.send),
          isWhole: (text) =>
            away?.test(text) || (op === 'get' ? [found, absent] : [stored]).some((match) => match?.(text, request)),
        },
        signal,
      }
    const { method, path, headers, body } = ask
    const content = filled(body)
    const length: Exchange['headers'] =
      content === '' && method === 'GET' ? {} : { 'content-length': Buffer.byteLength(content) }
    return {
      method,
      path: filledFor(request, path, encodeURIComponent),
      headers: { ...filledHeaders(headers, filled), ...length },
      body: content === '' ? null : content,
      signal,
    }
  }

  function verdictOf(op: ClientRequest['op'], attempt: ExchangeResult, request: Values = NO_REQUEST): Verdict {
    if (attempt.kind === 'lost') return lostVerdict(op, attempt)
    const text = answerText(attempt)
    const error = attempt.status === 0 ? text.slice(0, ERROR_CHARS) : String(attempt.status)
    if (away?.test(text)) return { outcome: 'fail', isTimedOut: false, error }
    if (op === 'get' && absent?.(text, request)) return { outcome: 'ok', isTimedOut: false, result: null }
    const answer = (op === 'get' ? found : stored)?.(text, request)
    if (!answer) return { outcome: unansweredOutcome(op), isTimedOut: false, error }
    return { outcome: 'ok', isTimedOut: false, ...(op === 'get' && { result: answer[1] ?? '' }) }
  }

  const redirectOf = (last: ExchangeResult): 'elsewhere' | null =>
    (last.kind === 'lost' ? hasNodeFailed(last) : away?.test(answerText(last))) ? 'elsewhere' : null
  return { exchangeOf, verdictOf, redirectOf, isServedByAll: false, hasSessions: false }
}

/** @param change applied to the key and the value */
const filledFor = (request: Values, text: string, change: (part: string) => string = String): string =>
  text.replace(OF_REQUEST, (_, name: keyof Values) => change(request[name] ?? ''))

/** Returns a function that matches an answer. Only a pattern that names key or value is compiled for each request. */
function matcherOf(pattern: string | null): ((text: string, request: Values) => RegExpExecArray | null) | null {
  if (pattern === null) return null
  const fixed = pattern.search(OF_REQUEST) < 0 ? new RegExp(pattern, 's') : null
  return (text, request) => (fixed ?? new RegExp(filledFor(request, pattern, literally), 's')).exec(text)
}
