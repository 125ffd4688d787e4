/** The weaknesses that single requests show in a check-up. Those that a flag of the timeouts shows use its sentence. */
import type { BadAnswerKind, FailureKind } from '../../vocabulary/timeouts'
import { listed, plural } from './grammar'
import { duration } from './numbers'

type Got = 'usual' | 'other' | 'wrong' | 'error' | 'none'

const withStatus = (status: number | null): string => (status === null ? '' : ` with status ${status}`)

export const checkupFacts = {
  title: {
    noTimeoutSeen: (caller: string, called: string, ms: number) =>
      `${caller} doesn’t time out on ${called} within ${duration(ms)}`,
    noConnectTimeout: (caller: string, called: string) =>
      `The timeout of ${caller} for ${called} doesn’t cover connecting`,
    noReconnect: (caller: string, called: string) => `${caller} doesn’t reconnect to ${called}`,
    noRecovery: (caller: string, called: string) => `${caller} doesn’t recover from a failed call to ${called}`,
    cachesFailure: (caller: string, called: string) => `${caller} caches a failure of ${called}`,
    wrongAnswers: (caller: string, called: string) => `${caller} gives wrong answers when ${called} fails`,
    needless: (requests: string[], service: string) =>
      `${listed(requests)} ${requests.length === 1 ? 'fails' : 'fail'} needlessly when ${service} fails`,
  },
  /** Each is a clause. `call` is such as `POST /charges on payments`, or the name of a service. */
  fault: {
    reset: (call: string) => `the connection for ${call} was reset`,
    error: (call: string) => `${call} returned an error`,
    throttled: (call: string) => `${call} was throttled`,
    silence: (call: string) => `${call} gave no answer`,
    cut: (call: string) => `the answer of ${call} was cut short`,
    garbled: (call: string) => `${call} answered 200 with an error in the body`,
    stall: (call: string) => `the answer of ${call} stalled`,
  } satisfies Record<FailureKind | BadAnswerKind | 'stall', (call: string) => string>,
  /** a clause */
  idleClosed: (service: string) => `an idle connection to ${service} was closed`,
  /** a clause */
  user: (request: string, got: Got, status: number | null, afterMs: number | null) => {
    const what = {
      usual: 'got its usual answer',
      other: 'got a good answer',
      wrong: `got a wrong answer${withStatus(status)}`,
      error: `failed${withStatus(status)}`,
      none: 'got no answer',
    }[got]
    return `${request} ${what}${afterMs === null ? '' : ` ${got === 'none' ? 'within' : 'after'} ${duration(afterMs)}`}`
  },
  when: (fault: string, clause: string) => `When ${fault}, ${clause}.`,
  meanwhile: (clause: string) => `As a result, ${clause}.`,
  requests: (requests: string[]) => `This affects ${listed(requests)}.`,
  alsoRequests: (requests: string[]) => `This also affects ${listed(requests)}.`,
  exited: (service: string) => `the process of ${service} exited`,
  lasts: (fault: string, watchedMs: number, clause: string) =>
    `After ${fault}, only a restart helped: ${duration(watchedMs)} after the fault had ended, ${clause}.`,
  outlastsRestart: (fault: string, watchedMs: number, clause: string) =>
    `After ${fault}, the same read kept failing without making that call, and a restart didn’t help: ${duration(watchedMs)} after the fault had ended, ${clause}.`,
  cacheNoFailures:
    'Tell a failed call from an answer of “not found”, and cache only the answer. If you cache errors, keep them for a second or two.',
  noCall: (caller: string, called: string) => `${caller} no longer called ${called}.`,
  stillError: (called: string, code: string) => `Its calls to ${called} failed with ${code}.`,
  waited: (caller: string, call: string, timeoutMs: number, attempts: number) =>
    `${caller} waits ${duration(timeoutMs)} for ${call}${attempts > 1 ? `, in each of ${attempts} attempts` : ''}.`,
  promised: (key: string, ms: number, isStated: boolean) =>
    `${isStated ? 'The description allows' : 'By default, users may wait'} ${duration(ms)} for ${key === 'waits' ? 'an error' : 'an answer'}.`,
  fallbackOf: (call: string) => `It is the fallback for ${call}.`,
  sent: (caller: string, call: string, attempts: number) => `${caller} sent ${call} ${plural(attempts, 'time')}`,
  retriedEarly: (caller: string, call: string, retries: number, pauseMs: number, askedMs: number) =>
    `${call} asked for a pause of ${duration(askedMs)}. ${caller} repeated it ${plural(retries, 'time')} without waiting that long, first after ${duration(pauseMs)}.`,
  /** Each says why a failure is needless. */
  needless: {
    isCache: (cache: string, origin: string) => `${cache} acts as a cache: after a miss, the request calls ${origin}.`,
    onlyIfDown: (service: string, fallback: string) =>
      `It falls back on ${fallback} only if ${service} refuses connections.`,
    isLate: (service: string) => `Without a fault, its answer doesn’t wait for ${service}.`,
  },
  gaveUp: (outer: string, ms: number) => `${outer} had given up after ${duration(ms)}.`,
  leaveTime:
    'Give the call a timeout of its own, which leaves its fallback time to finish before the outer caller gives up.',
  ifIntended: (request: string, service: string) =>
    `If ${request} can’t work without ${service}, declare that need in the description.`,
  underLoad: (command: string) => `Few users may notice it, and no load has shown it yet. To try that, run: ${command}`,
}
