/** Finds answers that counted as good, although nothing shows that their content was. */
import { message } from '@shared/languages/message'
import type { BlindSpot } from '@shared/run/blind-spots'
import { firstIndex } from '@shared/stats/search'
import type { TimedCall, TimedRun } from '../timed-run'
import type { BlindSpotRecords } from './records'

const say = message.blindSpots

export function unjudgedAnswers({ run }: BlindSpotRecords): BlindSpot[] {
  const compared = run.events.filter((event) => event.kind === 'answers')
  const garbled = compared.length === 0 ? [] : garbledCalls(run)
  return compared.flatMap(({ op, fault, unjudged, departures }): BlindSpot[] => {
    const calls = garbled.filter((call) => call.fault === fault)
    const met = callWithin(op, calls, run)
    // A price of 0 is what an unread error becomes. Under any other fault, it is more likely a count that has run out.
    const departure = departures.find(({ how }) => how !== 'blank' || met)
    if (departure) {
      const sentence = say.changed(op, say.departures[departure.how](departure.field))
      return [{ kind: calls.length > 0 ? 'unjudged-content' : 'changed-answers', names: [op], sentence }]
    }
    if (unjudged === 0 || !met) return []
    return [{ kind: 'unjudged-content', names: [op], link: met.link, sentence: say.uncompared(op, met.link) }]
  })
}

/** Returns the calls that a fault has answered with a success and an error as its body, in order. */
function garbledCalls({ calls }: TimedRun): TimedCall[] {
  const garbled: TimedCall[] = []
  for (const call of calls) if (call.ending === 'injected' && (call.status ?? Infinity) < 300) garbled.push(call)
  return garbled.sort((a, b) => a.atMs - b.atMs)
}

/** Returns one of the calls that was made while a successful request of this name was open. */
function callWithin(op: string, calls: readonly TimedCall[], { requests }: TimedRun): TimedCall | undefined {
  for (const request of calls.length > 0 ? requests : []) {
    if (request.op !== op || request.outcome !== 'ok') continue
    const call = calls[firstIndex(calls.length, (index) => calls[index]!.atMs >= request.sentMs)]
    if (call && call.atMs < request.settledMs) return call
  }
  return undefined
}
