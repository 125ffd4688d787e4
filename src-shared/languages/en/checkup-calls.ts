/** The search call by call, as a part of a check-up. */
import { listed, plural } from './grammar'

export const checkupCalls = {
  name: 'Each call is lost in turn',
  timeouts: 'Each call fails in several ways',
  measured: (links: number, requests: number) =>
    `Calls on ${plural(links, 'link')} were reset, refused and left waiting, for ${plural(requests, 'request')}.`,
  /** The condition of a finding ends its sentence, and a title has no full stop. */
  title: (headline: string, condition: string) => `${headline} ${condition.replace(/\.$/, '')}`,
  tally: (links: number, faults: number, weaknesses: number) =>
    `Single requests met ${listed([
      ...(links > 0 ? [`failing calls on ${plural(links, 'link')}`] : []),
      ...(faults > 0 ? [`${plural(faults, 'fault')} call by call`] : []),
    ])}, and showed ${weaknesses === 0 ? 'no weakness' : plural(weaknesses, 'weakness', 'weaknesses')}.`,
  ofRequest: (request: string) => `A single call of ${request} fails`,
  ofRestart: (request: string, service: string) => `${service} restarts just after ${request}`,
  dismissed: (request: string, call: string) =>
    `After a fault on ${call}, ${request} seemed to leave other effects than usual, but not on two fresh systems. Retries that come many seconds later were not followed.`,
  ran: (faults: number, findings: number) => `${plural(faults, 'fault')}, ${plural(findings, 'finding')}`,
  nothingFound: (faults: number, requests: string[]) =>
    `${plural(faults, 'fault')} hit single calls of ${listed(requests)}. Nothing was seen to be lost, done twice or answered wrongly.`,
  inconclusive: (why: string) => `Call by call may have missed something, because ${why}.`,
  unfinished: (requests: string[]) =>
    `Not every call of ${listed(requests)} was broken. Call by call on its own has more time, and says what it can’t judge.`,
}
