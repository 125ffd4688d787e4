/**
 * Compares a hypothesis with the expectations, which alone decide the verdict. A hypothesis is free text, so only its
 * commonest claim is recognized: that a share of the requests succeeds.
 */
import { message } from '../../languages/message'
import { metrics } from '../expectations/metrics'
import { requestsMeantBy, requestsSent } from '../../workload/workload'
import type { Expectation, Plan } from '../plan'
import type { Source } from '../../yaml/source'

interface Claim {
  /** as written */
  text: string
  percent: number
  /** `read`, `write` or the name of a request; null = all requests */
  op: string | null
}

/** "99 % of the writes", "99% 的写入", "99.9 % availability" */
const SHARE =
  /(?<![\d.,])(\d{2,3}(?:[.,]\d{1,4})?) ?[%％] ?(?:of (?:the |all |our )?|的)?(写入?|读取?|请求|可用性|[\w-]+)/gi
/** What follows a share that is not one of good requests: "all fail", "are slowed down". */
const NOT_GOOD = /^[^,.;，。；]{0,12}?(fail|time out|lost|dropped|delayed|refused|slow|失败|超时|丢)/i
const TIME_LIMIT = /\d ?(ms|s|seconds?)\b|\d ?毫?秒/

const OPS: readonly (readonly [RegExp, string | null])[] = [
  [/^(writes|写)/i, 'write'],
  [/^(reads|读)/i, 'read'],
  [/^(requests|availability|请求|可用性)/i, null],
]

export function checkHypothesis(plan: Plan, source: Source): void {
  const claim = source.hasErrors() ? undefined : uncheckedClaimOf(plan)
  if (!claim) return
  const op = claim.op === null ? '' : ` op: ${claim.op},`
  source.warn(
    'hypothesis',
    message.intent.unchecked(claim.text),
    `{ metric: availability,${op} phase: faults, is: ">= ${claim.percent}%" }`,
    { addsTo: 'expect' },
  )
}

/** Returns the first share in the hypothesis that the plan could miss while all its expectations are met. */
export const uncheckedClaimOf = (plan: Plan): Claim | undefined =>
  claimsOf(plan).find((claim) => !isChecked(claim, plan))

/** One expectation about the same requests checks a claim, and so does one about each of them. */
function isChecked(claim: Claim, plan: Plan): boolean {
  const isExpected = (op: string | null): boolean =>
    plan.expect.some((expectation) => isCheckedBy(expectation, { ...claim, op }, plan))
  const meant = requestsSent(plan).filter(
    ({ name }) => claim.op === null || requestsMeantBy(claim.op, plan.workload).includes(name),
  )
  return (
    isExpected(claim.op) || meant.every(({ name, isRead }) => isExpected(name) || isExpected(isRead ? 'read' : 'write'))
  )
}

function claimsOf({ hypothesis, workload }: Plan): Claim[] {
  return [...(hypothesis ?? '').matchAll(SHARE)].flatMap(({ 0: text, 1: number = '', 2: noun = '', index, input }) => {
    const percent = Number(number.replace(',', '.'))
    const named = workload.requests.find(({ name }) => noun === name || noun === `${name}s`)
    const op = named?.name ?? OPS.find(([word]) => word.test(noun))?.[1]
    const isOfGood = percent > 50 && percent <= 100 && !NOT_GOOD.test(input.slice(index + text.length))
    return op !== undefined && isOfGood ? [{ text, percent, op }] : []
  })
}

function isCheckedBy({ metric, op, slo, relation, value }: Expectation, claim: Claim, plan: Plan): boolean {
  const isEnough = (ratio: number): boolean => ratio * 100 >= claim.percent - 1e-9
  if (op !== claim.op) return false
  if (metric === 'slo') return plan.slos.some(({ name, objective }) => name === slo && isEnough(objective))
  if (metrics[metric].unit === 'ratio') return ['>', '>=', '=='].includes(relation) && isEnough(Number(value))
  // "99 % of the requests are answered within 250 ms" is a percentile.
  return /^(latency|response)\./.test(metric) && TIME_LIMIT.test(plan.hypothesis ?? '')
}
