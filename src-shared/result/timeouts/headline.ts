/** A run that measured timeouts in a few words, for its result, the list of runs and the live screen. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { isUsable } from '../../run/evidence'
import type { Report } from '../../run/report'
import type { FlagTally } from '../../run/run-summary'
import type { Timeouts } from '../../timeouts/timeouts'
import { type Tone, toneSigns } from '../document'

const say = message.timeoutReport

/** Returns the timeouts of a run; null = it measured none, or can't be relied on. */
export const conclusiveTimeouts = (report: Report): Timeouts | null =>
  report.timeouts?.inconclusive === null && isUsable(report) ? report.timeouts : null

/** Whether an expectation was not met that the count of flags doesn't explain, as it does the template's. */
export const hasOtherUnmet = ({ expectations }: Report): boolean =>
  expectations.some(
    ({ metric, expected, held }) => held !== true && (metric !== 'timeouts.flags' || expected !== '== 0'),
  )

/** Returns null for a run without conclusive timeouts, and for one whose verdict has to be told. */
export function tallyFlags(report: Report): FlagTally | null {
  const timeouts = conclusiveTimeouts(report)
  if (!timeouts || hasOtherUnmet(report)) return null
  return { flags: timeouts.flags.length, is_complete: report.blind_spots === undefined }
}

/** A measurement has succeeded whatever it has flagged, so the count of its flags takes the place of the verdict. */
export function flagsHeadline({ flags, is_complete }: FlagTally): { text: Message; tone: Tone; sign: string } {
  const tone = flags === 0 && is_complete ? 'good' : 'weak'
  return { text: say.headline(flags, is_complete), tone, sign: toneSigns[tone] }
}

const countLinks = (flags: Timeouts['flags']): number => new Set(flags.map(({ link }) => link)).size

/** The flags of a measurement that has ended early hold all the same. */
export const flaggedSoFar = ({ flags }: Timeouts): Message[] =>
  flags.length > 0 ? [say.flaggedSoFar(flags.length, countLinks(flags))] : []

export const measuredSentence = ({ links, flags, took_ms, longest_wait_ms }: Timeouts): Message =>
  say.measured(links.length, countLinks(flags), took_ms, longest_wait_ms)
