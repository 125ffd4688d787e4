/** Faults of a node's clocks and timers. */
import { duration, integer, percentage } from '../field'
import { faultsWith } from './fault'
import { withFailpoint } from './node-calls'

const DAY_MS = 86_400_000

const define = faultsWith({ family: 'clock' })

export const clockFaults = {
  'clock-step': define({
    help: "moves the node's wall clock forward or (negative) back until the fault ends",
    everyday: ['wrong time', 'clock jumps'],
    caution: "Simulated in the node's process. Only log lines use the wall clock, so nothing else should change",
    alsoCalled: [
      'clock',
      'clock-jump',
      'time-jump',
      'leap-second',
      'clock-skew',
      'skew',
      'ntp-step',
      'time',
      'time-skew',
      'time-offset',
      'time-travel',
      'time-chaos',
      'time-change',
      'bump-clock',
    ],
    parameters: {
      step: duration({
        help: 'size of the step, e.g. 1h, or -500ms',
        min: -365 * DAY_MS,
        max: 365 * DAY_MS,
        usual: 's',
      }),
    },
    conflict: ({ step }) =>
      step === 0 ? { parameter: 'step', message: 'a step of 0ms changes nothing', suggestion: '1s' } : null,
    calls: (scene) => withFailpoint(scene, { kind: 'clock-step', stepMs: scene.values.step }),
  }),

  'clock-drift': define({
    help: "makes the node's wall clock and monotonic clock run fast or (negative) slow",
    everyday: ['clock too fast', 'clock too slow'],
    caution:
      "Simulated in the node's process. Lease reads can be stale above 1000 ppm between nodes. Afterwards the wall clock is corrected, and the monotonic clock continues",
    alsoCalled: ['drift', 'clock-rate', 'slow-clock', 'fast-clock', 'clock-strobe'],
    parameters: {
      ppm: integer({ help: 'microseconds gained per second, e.g. 500, or -200000', min: -900_000, max: 9_000_000 }),
    },
    conflict: ({ ppm }) =>
      ppm === 0 ? { parameter: 'ppm', message: 'a drift of 0 ppm changes nothing', suggestion: '500' } : null,
    calls: (scene) => withFailpoint(scene, { kind: 'clock-drift', ppm: scene.values.ppm }),
  }),

  'timer-rate': define({
    help: "speeds up or slows down the node's timers: elections, heartbeats, leases and request timeouts",
    everyday: ['slow timers', 'early timeouts'],
    caution: 'Timers that already run keep their end',
    alsoCalled: ['timers', 'timer-speed', 'slow-timers', 'fast-timers'],
    parameters: {
      rate: percentage({ help: 'speed of the timers: at 200% a timeout expires in half the time', min: 0.1, max: 10 }),
    },
    conflict: ({ rate }) =>
      rate === 1 ? { parameter: 'rate', message: 'a rate of 100% changes nothing', suggestion: '200%' } : null,
    calls: (scene) => withFailpoint(scene, { kind: 'timer-rate', factor: scene.values.rate }),
  }),
}
