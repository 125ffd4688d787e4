/** The warm-up that lasts until the system is steady: what it waits for, and how it ended. */
import { duration, roughShare } from './numbers'

export const warming = {
  noFaults: 'a warm-up that lasts until steady can have no faults: choose a later phase, or give warmup a duration',
  mayDelay: (ms: number) =>
    `The warm-up lasts until the system is steady. If it is not steady at once, all times are up to ${duration(ms)} later.`,
  plusDelay: (ms: number) => `plus up to ${duration(ms)} until steady`,
  exported: (engine: string, ms: number) =>
    `${engine} doesn't wait until the system is steady, so the warm-up lasts ${duration(ms)}`,

  trouble: {
    late: (share: number, request: string, withinMs: number) =>
      `${roughShare(share)} of the ${request} requests took longer than ${duration(withinMs)}`,
    failed: (share: number, request: string, error: string) =>
      `${roughShare(share)} of the ${request} requests failed, most often with "${error}"`,
    both: (share: number, request: string, withinMs: number, error: string) =>
      `${roughShare(share)} of the ${request} requests failed or took longer than ${duration(withinMs)}, and the commonest error was "${error}"`,
  },

  waiting: (limitMs: number, reason: string) =>
    `Waiting up to ${duration(limitMs)} until the system is steady: ${reason}`,
  waitsFor: {
    answers: 'too few requests have been answered',
    falling: (fromMs: number, toMs: number) =>
      `response times are still falling, from ${duration(fromMs)} to ${duration(toMs)}`,
    rising: (fromMs: number, toMs: number) =>
      `response times are rising, from ${duration(fromMs)} to ${duration(toMs)}`,
    backlog: 'requests have piled up, so the load pauses until they are answered',
  },
  trying: (perS: number) => `The warm-up tries ${perS} requests/s.`,

  ended: {
    steady: (ms: number) => `The system was steady after ${duration(ms)} of warm-up.`,
    unsettled: (ms: number) =>
      `The system was not yet steady after ${duration(ms)} of warm-up, so the baseline may differ from its usual service.`,
    cut: (ms: number) => `The warm-up was ended after ${duration(ms)}, before the system was seen to be steady.`,
    bad: (service: string | null, ms: number, perS: number, trouble: string) =>
      `${service ?? 'The system'} was still bad before any fault, after ${duration(ms)} of warm-up: at ${perS} requests/s, ${trouble}.`,
  },
  next: 'Fix the bad requests, or lower the rate. If the system only needs more time, raise the limit, as in `warmup: until steady or 3m`.',
  lowered: (fromPerS: number, toPerS: number, answeredPerS: number, trouble: string) =>
    `The load was lowered to ${toPerS} requests/s. At ${fromPerS} requests/s, the system served ${answeredPerS} a second, and ${trouble}.`,
}
