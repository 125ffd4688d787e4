/**
 * What a result could not judge, although a failure may be hidden there. A good verdict says nothing about such a blind
 * spot. So runs, repeats, gates and check-ups name it before their good news, and never say that nothing needs fixing.
 *
 * To add a kind, list it here, give it its subject and its advice in `languages/en/blind-spots.ts`, and find it in
 * `src-main/judge/blind-spots`.
 */
import { message } from '../languages/message'
import type { Message, Text } from '../languages/text'
import { BLIND_SPOT_KINDS, type BlindSpotKind } from '../vocabulary/runs'

export interface BlindSpot {
  kind: BlindSpotKind
  /** the requests, links or services that it is about */
  names: string[]
  /** the link on which it lies; absent = on none */
  link?: string
  /** names them, and says why they were not judged. It has no figures, so that it is the same in each run */
  sentence: Text
}

/** A result. The field is absent if it has none, and in results of earlier versions. */
export interface WithBlindSpots {
  blind_spots?: BlindSpot[]
}

/** Returns the field of a result: each blind spot once, the gravest first. */
export function blindSpotsField(found: readonly BlindSpot[]): WithBlindSpots {
  const rankOf = ({ kind }: BlindSpot): number => BLIND_SPOT_KINDS.indexOf(kind)
  const distinct = new Map(found.map((one) => [String(one.sentence), one]))
  return found.length === 0 ? {} : { blind_spots: [...distinct.values()].sort((a, b) => rankOf(a) - rankOf(b)) }
}

/** Returns the field of a result that combines these. */
export const joinBlindSpots = (results: readonly WithBlindSpots[]): WithBlindSpots =>
  blindSpotsField(results.flatMap(({ blind_spots = [] }) => blind_spots))

/** Returns the one notice that names all blind spots of a result; empty = it has none. */
export const blindSpotNotices = ({ blind_spots: spots = [] }: WithBlindSpots): Message[] =>
  spots.length === 0
    ? []
    : [message.blindSpots.notJudged(message.grammar.sentences(spots.map(({ sentence }) => sentence)))]

/** Names the gravest blind spot in a few words, for the line that opens a result; empty = it has none. */
export const blindSpotsInShort = ({ blind_spots: spots = [] }: WithBlindSpots): Message[] =>
  spots
    .slice(0, 1)
    .map((gravest) => message.blindSpots.inShort(message.blindSpots.subjects[kindOf(gravest)], spots.length - 1))

/** Returns the sentences of a result with its blind spots, which come before good news and after bad news. */
export function tellWithBlindSpots(result: WithBlindSpots, news: readonly Text[], isGood: boolean): Message {
  const told = blindSpotNotices(result)
  return message.grammar.sentences(isGood ? [...told, ...news] : [...news, ...told])
}

/** Returns the color of a verdict. A good one with a blind spot is not green. */
export const toneWithBlindSpots = <Tone>(result: WithBlindSpots, tone: Tone): Tone | 'weak' =>
  tone === 'good' && result.blind_spots ? 'weak' : tone

/** Returns how to remove the gravest blind spot; null = the result has none. */
export const blindSpotAdvice = ({ blind_spots: [gravest] = [] }: WithBlindSpots): Message | null =>
  gravest ? message.blindSpots.next[kindOf(gravest)] : null

/** Another version may have stored the result. */
const kindOf = ({ kind }: BlindSpot): BlindSpotKind | 'other' => (BLIND_SPOT_KINDS.includes(kind) ? kind : 'other')
