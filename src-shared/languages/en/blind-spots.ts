/** What a result could not judge, and how to let it judge that. */
import type { BlindSpotKind } from '../../vocabulary/runs'
import { listed, plural } from './grammar'

const declareChecks =
  'Declare a check that finds the effect of each such request, and expect it in your plans; `faultline handbook effects` shows how. If a request changes nothing, mark it with `read: true`.'

const declareContent =
  'Say what a good answer has, with `has`, `lacks` or `contains`. A fallback that passes these checks counts as good.'

export const blindSpots = {
  notJudged: (sentences: string) => `Not everything was judged. ${sentences}`,
  inShort: (subject: string, more: number) => `Not judged: ${subject}${more > 0 ? `, and ${more} more` : ''}.`,
  subjects: {
    'failed-checks': 'a failed check',
    'open-questions': 'open questions',
    'stopped-calls': 'calls to outside hosts',
    'undelivered-writes': 'the effects of writes',
    'unjudged-content': 'the content of answers',
    'unchecked-writes': 'the effects of writes',
    'unsent-requests': 'unsent requests',
    'unread-links': 'unreadable links',
    'changed-answers': 'changed answers',
    'unseen-effects': 'some of the data',
    'inconclusive-search': 'single calls',
    'unmeasured-timeouts': 'some timeouts',
    'withheld-requests': 'unsent requests',
    other: 'a part of the result',
  } satisfies Record<BlindSpotKind | 'other', string>,
  more: (count: number) => `${count} more ${count === 1 ? 'is' : 'are'} listed under “Not examined”.`,
  failedChecks: (checks: readonly string[]) =>
    `${listed(checks)} failed, but the verdict ignores a check that the plan doesn’t expect.`,
  undelivered: (requests: readonly string[], caller: string, called: string) =>
    `${listed(requests)} requests were confirmed while calls from ${caller} to ${called} failed or got no answer, and no check shows that their effects exist.`,
  unchecked: (requests: readonly string[], service: string) =>
    `No check shows that the effects of confirmed ${listed(requests)} requests still existed after ${service} had been down.`,
  unsent: (requests: readonly string[], login: string) =>
    `While ${login} failed, ${listed(requests)} requests could not be sent. They count as failures of ${login}, and say nothing about their own routes.`,
  withheld: (requests: readonly string[], more: number) =>
    `Requests with the weight 0 were not sent: ${listed(more > 0 ? [...requests, `${more} more`] : requests)}.`,
  unreadKeys: (keys: number, example: string) =>
    `No answer shows the value of ${plural(keys, 'written key')}, such as ${example}, so a lost write there would go unnoticed.`,
  changed: (request: string, how: string) =>
    `Successful answers to ${request} changed after a fault began: ${how}. That may be a fallback or a wrong answer; they counted as good.`,
  uncompared: (request: string, link: string) =>
    `Calls on ${link} got an error in a 200, and the content of the answers to ${request} could not be compared with earlier ones.`,
  departed: (request: string, departed: number, answers: number, how: string) =>
    `In ${departed} of ${plural(answers, 'successful answer')} to ${request}, ${how}, unlike before the faults.`,
  departures: {
    missing: (field: string) => `${field} was missing`,
    type: (field: string) => `${field || 'the body'} had another type`,
    null: (field: string) => `${field || 'the body'} was null`,
    undefined: (field: string) => `${field || 'the body'} showed a word such as undefined or NaN`,
    blank: (field: string) => `${field || 'the body'} was 0 or empty`,
  },
  next: {
    'failed-checks': 'Add `{ metric: check, check: NAME, is: ok }` to the expectations of the plan.',
    'open-questions':
      'Answer each question: is the difference intended, or a bug? The description keeps your answer, so you are asked only once.',
    'stopped-calls':
      'If the load may reach such a host, list it in `allow` under `compose` in the description. Otherwise give the service a test double; `faultline handbook compose` shows both.',
    'unjudged-content': declareContent,
    'changed-answers': declareContent,
    'undelivered-writes': declareChecks,
    'unchecked-writes': declareChecks,
    'unseen-effects': 'If this data matters, declare a check of it, and run a check-up.',
    'unsent-requests':
      'Find out why the login failed. A 401 logs users out, so answer 503 if a token can’t be checked.',
    'unread-links': 'Break these links as a whole, in a check-up or a plan, and declare checks of the data.',
    'inconclusive-search':
      'Run `faultline calls system.yaml` with your own file. It says in detail what it can’t judge. If you can’t change that, list the weakness `inconclusive-search` under `accepted`.',
    'unmeasured-timeouts': 'Read why they were not measured. A link usually lacks a request that uses it.',
    'withheld-requests':
      'Remove `weight: 0` from each request that is safe to repeat on this system, and delete the others from the description.',
    other: 'Read what was not judged before you rely on this result.',
  } satisfies Record<BlindSpotKind | 'other', string>,
}
