/** What a result could not judge, and how to let it judge that. */
import type { BlindSpotKind } from '../../run/blind-spots'
import { listed, plural } from './grammar'

const declareChecks =
  'Declare a check that finds the effect of each such request; `faultline handbook effects` shows how. If a request changes nothing, mark it with `read: true`.'

export const blindSpots = {
  notJudged: (sentences: string) => `Not everything was judged. ${sentences}`,
  more: (count: number) => `${count} more ${count === 1 ? 'is' : 'are'} listed under “Not examined”.`,
  undelivered: (requests: readonly string[], caller: string, called: string) =>
    `${listed(requests)} requests were confirmed while calls from ${caller} to ${called} failed or got no answer, and no check shows that their effects exist.`,
  unchecked: (requests: readonly string[], service: string) =>
    `No check shows that the effects of confirmed ${listed(requests)} requests still existed after ${service} had been down.`,
  unreadKeys: (keys: number, example: string) =>
    `No answer shows the value of ${plural(keys, 'written key')}, such as ${example}, so a lost write there would go unnoticed.`,
  next: {
    'undelivered-writes': declareChecks,
    'unchecked-writes': declareChecks,
    'unseen-effects': 'If this data matters, declare a check of it, and run a check-up.',
    'unread-links': 'Break these links as a whole, in a check-up or a plan, and declare checks of the data.',
    'inconclusive-search': 'Run `faultline calls` on this system. It says in detail what it can’t judge.',
    other: 'Read what was not judged before you rely on this result.',
  } satisfies Record<BlindSpotKind | 'other', string>,
}
