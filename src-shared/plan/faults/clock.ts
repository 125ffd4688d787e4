/** Faults of a node's clocks and timers. */
import { message } from '../../languages/message'
import { duration, integer, percentage } from '../../yaml/field'
import { faultsWith } from './fault'
import { withFailpoint } from './node-calls'

const DAY_MS = 86_400_000

const define = faultsWith({ family: 'clock', needs: ['failpoints'] })

export const clockFaults = {
  'clock-step': define({
    help: message.faultHelp.clockStep.help,
    everyday: message.faultHelp.clockStep.everyday,
    caution: message.faultHelp.clockStep.caution,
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
        help: message.faultHelp.clockStep.step,
        min: -365 * DAY_MS,
        max: 365 * DAY_MS,
        usual: 's',
      }),
    },
    conflict: ({ step }) =>
      step === 0 ? { parameter: 'step', message: message.faultHelp.clockStep.noStep, suggestion: '1s' } : null,
    calls: (context) => withFailpoint(context, { kind: 'clock-step', stepMs: context.values.step }),
  }),

  'clock-drift': define({
    help: message.faultHelp.clockDrift.help,
    everyday: message.faultHelp.clockDrift.everyday,
    caution: message.faultHelp.clockDrift.caution,
    alsoCalled: ['drift', 'clock-rate', 'slow-clock', 'fast-clock', 'clock-strobe'],
    parameters: {
      ppm: integer({ help: message.faultHelp.clockDrift.ppm, min: -900_000, max: 9_000_000 }),
    },
    conflict: ({ ppm }) =>
      ppm === 0 ? { parameter: 'ppm', message: message.faultHelp.clockDrift.noDrift, suggestion: '500' } : null,
    calls: (context) => withFailpoint(context, { kind: 'clock-drift', ppm: context.values.ppm }),
  }),

  'timer-rate': define({
    help: message.faultHelp.timerRate.help,
    everyday: message.faultHelp.timerRate.everyday,
    caution: message.faultHelp.timerRate.caution,
    alsoCalled: ['timers', 'timer-speed', 'slow-timers', 'fast-timers'],
    parameters: {
      rate: percentage({ help: message.faultHelp.timerRate.rate, min: 0.1, max: 10 }),
    },
    conflict: ({ rate }) =>
      rate === 1 ? { parameter: 'rate', message: message.faultHelp.timerRate.noChange, suggestion: '200%' } : null,
    calls: (context) => withFailpoint(context, { kind: 'timer-rate', factor: context.values.rate }),
  }),
}
