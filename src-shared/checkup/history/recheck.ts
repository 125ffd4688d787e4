/** The answer of a recheck: a check-up that runs only what showed some weaknesses. */
import { message } from '../../languages/message'
import { isSevere, type Presence } from '../../vocabulary/checkup'
import type { Checkup } from '../checkup'
import type { Weakness } from '../weaknesses'
import type { EarlierWeakness } from './history'

export const isRecheck = ({ subject }: Pick<Checkup, 'subject'>): boolean => subject.again !== undefined

export const askedIn = ({ earlier = [] }: Checkup): EarlierWeakness[] => earlier.filter(({ is_asked }) => is_asked)

/** Returns the weaknesses that a recheck has met beside those it looked for: new ones, and those that are back. */
export function metIn({ weaknesses = [], earlier = [], new_weaknesses: added = [] }: Checkup): Weakness[] {
  const back = earlier.filter(({ is_back, is_asked }) => is_back && !is_asked).map(({ id }) => id)
  return weaknesses.filter(({ id, accepted }) => [...added, ...back].includes(id) && accepted === undefined)
}

/** Whether a weakness that a recheck has met would fail any check-up. */
export const failsRecheck = ({ confirmed, finding }: Weakness, { strict }: Checkup): boolean =>
  confirmed && (strict === true || (finding !== null && isSevere(finding)))

/** It fails if a weakness is still there, or if it meets a failing one. Other known weaknesses don't count. */
export function conclusionOfRecheck(checkup: Checkup): Pick<Checkup, 'answer' | 'summary'> {
  const asked = askedIn(checkup)
  const count = (...answers: Presence[]): number => asked.filter(({ answer }) => answers.includes(answer)).length
  const [gone, still, unknown] = [count('gone'), count('still-there'), count('unknown', 'obsolete')]
  const met = metIn(checkup)
  const hasFailing = met.some((one) => failsRecheck(one, checkup))
  return {
    answer: still > 0 || hasFailing ? 'failed' : unknown > 0 ? 'open' : 'passed',
    summary: message.recheck.tally({ gone, still, unknown, added: met.length }),
  }
}
