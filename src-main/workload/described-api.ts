/**
 * A described system, as a client uses it. Patterns are matched against `STATUS BODY` for HTTP, else against the text
 * that arrived.
 */
import type { ClientRequests } from '@shared/system/description'
import { hasNodeFailed, lostVerdict, type ServiceApi, unansweredOutcome } from './api'
import type { Attempt, Exchange } from './attempt'
import type { ClientRequest, Verdict } from './outcome'

const ERROR_CHARS = 40

const textOf = ({ status, body }: Extract<Attempt, { kind: 'answer' }>): string =>
  status === 0 ? body : `${status} ${body}`

export function describedApi({ write, read, elsewhere }: Omit<ClientRequests, 'kind'>): ServiceApi {
  const patternOf = (pattern: string | null): RegExp | null => (pattern === null ? null : new RegExp(pattern, 's'))
  const [stored, found, absent, away] = [write.ok, read?.ok ?? null, read?.absent ?? null, elsewhere].map(patternOf)

  function exchangeOf({ op, key, value }: ClientRequest, _isLocal: boolean, signal?: AbortSignal): Exchange {
    const { ask } = op === 'get' ? read! : write
    const filled = (text: string, change: (part: string) => string = String): string =>
      text.replaceAll('${key}', () => change(key)).replaceAll('${value}', () => change(value ?? ''))
    if (ask.kind === 'text')
      return {
        method: '',
        path: '',
        headers: {},
        body: null,
        text: {
          send: filled(ask.send),
          isWhole: (text) =>
            [away, ...(op === 'get' ? [found, absent] : [stored])].some((pattern) => pattern?.test(text)),
        },
        signal,
      }
    const { method, path, headers, body } = ask
    const content = filled(body)
    const length = content === '' && method === 'GET' ? {} : { 'content-length': Buffer.byteLength(content) }
    return {
      method,
      path: filled(path, encodeURIComponent),
      headers: { ...headers, ...length },
      body: content === '' ? null : content,
      signal,
    }
  }

  function verdictOf(op: ClientRequest['op'], attempt: Attempt): Verdict {
    if (attempt.kind === 'lost') return lostVerdict(op, attempt)
    const text = textOf(attempt)
    const error = attempt.status === 0 ? text.slice(0, ERROR_CHARS) : String(attempt.status)
    if (away?.test(text)) return { outcome: 'fail', isTimedOut: false, error }
    if (op === 'get' && absent?.test(text)) return { outcome: 'ok', isTimedOut: false, result: null }
    const answer = (op === 'get' ? found : stored)?.exec(text)
    if (!answer) return { outcome: unansweredOutcome(op), isTimedOut: false, error }
    return { outcome: 'ok', isTimedOut: false, ...(op === 'get' && { result: answer[1] ?? '' }) }
  }

  const redirectOf = (last: Attempt): 'elsewhere' | null =>
    (last.kind === 'lost' ? hasNodeFailed(last) : away?.test(textOf(last))) ? 'elsewhere' : null
  return { exchangeOf, verdictOf, redirectOf, isServedByAll: false, hasSessions: false }
}
