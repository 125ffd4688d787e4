/** A described system whose requests a client program makes. */
import { hasNodeFailed, lostVerdict, type ServiceApi, unansweredOutcome } from './api'

const ERROR_CHARS = 40

export const programApi: ServiceApi = {
  exchangeOf: ({ op, key, value }, _isLocal, signal) => ({
    method: '',
    path: '',
    headers: {},
    body: null,
    program: op === 'get' ? { op: 'read', key } : { op: 'write', key, value: value! },
    signal,
  }),
  verdictOf(op, attempt) {
    if (attempt.kind === 'lost') return lostVerdict(op, attempt)
    const answer = attempt.ofProgram!
    if (answer.outcome === 'ok')
      return { outcome: 'ok', isTimedOut: false, ...(op === 'get' && { result: answer.value }) }
    const outcome = answer.outcome === 'fail' ? 'fail' : unansweredOutcome(op)
    return { outcome, isTimedOut: false, error: (answer.error ?? answer.outcome).slice(0, ERROR_CHARS) }
  },
  // After any other answer, the next operation tries another node.
  redirectOf: (last) =>
    (last.kind === 'answer' ? last.ofProgram!.outcome !== 'ok' : hasNodeFailed(last)) ? 'elsewhere' : null,
  isServedByAll: false,
  hasSessions: false,
}
