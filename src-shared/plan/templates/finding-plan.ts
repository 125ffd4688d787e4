/** Makes the plan of a finding: only its request and its faults, and the expectation that nothing is found. */
import { message } from '../../languages/message'
import { translated } from '../../languages/translated'
import type { EffectFinding, EffectQuestion } from '../../call-by-call/effects'
import type { FaultOnCall } from '../../call-by-call/settings'
import { addItem, applyEdits, removeValue, setBelow, setValue, valueAt } from '../../yaml/edit'
import { TITLE_LENGTH_MAX } from '../plan'
import { inLine, NO_FINDING } from './call-by-call'

const say = message.footprints.plan

/** These say how the system is watched, so the finding needs the same values. */
const KEPT = ['timeout', 'settle', 'repair']

const NO_QUESTION = '{ metric: effects.questions, is: "== 0" }'

export const planFileOf = ({ id }: Pick<EffectFinding, 'id'>): string => `${id}.yaml`

/** Whether a plan tries only given faults. Its findings need no further plan, because it repeats them itself. */
export const namesItsFaults = (text: string): boolean => valueAt(text, 'callByCall.faults') !== null

/**
 * Returns a plan that doesn't hold while the bug is there, and holds once it is fixed. That of a question also holds
 * once the description declares the difference as intended.
 *
 * @param text the plan of the run that has made the finding. Its `cluster` stays, without the outline of a stored plan
 */
export function findingPlan(
  text: string,
  found: Pick<EffectFinding, 'request' | 'faults' | 'headline' | 'condition'> &
    Partial<Pick<EffectQuestion, 'question'>>,
): string {
  const { request, faults, headline, condition, question } = found
  const sentence = translated(message.callReport.verdict.one(headline, condition))
  const title = sentence.length <= TITLE_LENGTH_MAX ? sentence : translated(say.title(headline))
  const kept = KEPT.flatMap((key) => {
    const value = valueAt(text, `callByCall.${key}`)
    return value === null ? [] : [`  ${key}: ${value}`]
  })
  const section = [
    `  requests: [${inLine(request)}]`,
    '  faults:',
    ...faults.map(faultLine),
    '  orSimilar: true',
    ...kept,
  ]
  const removed = ['cluster.outline', 'title', 'hypothesis', 'callByCall', 'expect', 'variants']
  const expected = question === undefined ? [NO_FINDING] : [NO_FINDING, NO_QUESTION]
  return applyEdits(text, [
    ...removed.map((path) => (now: string) => removeValue(now, path)),
    (now) => setBelow(now, 'title', JSON.stringify(title), 'faultline'),
    (now) => setBelow(now, 'hypothesis', JSON.stringify(translated(say.hypothesis(request))), 'title'),
    (now) => setValue(now, 'callByCall', `\n${section.join('\n')}`),
    ...expected.map((one) => (now: string) => addItem(now, 'expect', one)),
  ])
}

const faultLine = ({ link, call, nth, fault, as }: FaultOnCall): string =>
  `    - { link: ${link}, call: ${JSON.stringify(call)}, nth: ${nth}, fault: ${fault}${as ? `, as: ${as}` : ''} }`
