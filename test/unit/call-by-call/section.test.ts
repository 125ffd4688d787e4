/** The section `callByCall` of a plan. */
import { expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parseDescription } from '@shared/descriptions/parse'
import { parsedWith, planWith } from './model-service'

const errorsOf = ({ problems }: ReturnType<typeof parsePlan>): string[] =>
  problems.flatMap(({ severity, message, suggestion }) => (severity === 'error' ? `${message} → ${suggestion}` : []))

const faults = (...all: string[]): string => `{ requests: [order], faults: [${all.map((one) => `{ ${one} }`).join()}] }`
const CHARGE = 'link: web->pay, call: POST /charges'

it('takes all requests, and has no phases', () => {
  const { callByCall, phases } = planWith('{}')
  expect(callByCall).toMatchObject({ requests: ['order', 'refund'], faults: null, as: 'reset', settleMs: 3_000 })
  expect(callByCall!.budget).toEqual({ timeMs: 600_000, attempts: 5_000 })
  expect(Object.values(phases)).toEqual([0, 0, 0, 0])
})

it('reads faults, which hit the first call unless they say otherwise', () => {
  const plan = planWith(faults(`${CHARGE}, fault: lost-call, as: silence`, `${CHARGE}, nth: 2, fault: kill-caller`))
  expect(plan.callByCall!.faults).toEqual([
    { link: 'web->pay', call: 'POST /charges', nth: 1, fault: 'lost-call', as: 'silence' },
    { link: 'web->pay', call: 'POST /charges', nth: 2, fault: 'kill-caller' },
  ])
})

it.each([
  ['{ requests: [ordr] }', /no request ordr.* → order$/],
  ['{ requests: [] }', /at least one request/],
  ['{ requests: [{ a: 1 }] }', /text/],
  ['{ setle: 1s }', / → settle$/],
  ['{ settle: 1ms }', /100 ?ms/],
  ['{ as: timeout }', /reset.*silence/],
  ['{ budget: { attempts: 0 } }', /0/],
  [`{ faults: [{ ${CHARGE}, fault: lost-call }] }`, /single request.* → requests: \[order\]/],
  [faults(), /at least one fault/],
  [faults(CHARGE), /fault is missing/],
  [faults(`${CHARGE}, fault: crash`), /crash/],
  [faults(`${CHARGE}, nth: 0, fault: lost-call`), /0/],
  [faults(`${CHARGE}, fault: kill-caller, as: silence`), /only a fault that loses something/],
  [faults(`${CHARGE}, fault: lost-call`, `${CHARGE}, fault: lost-answer`), /another nth/],
  [faults('link: web->pai, call: GET /, fault: lost-call'), /no link web->pai.* → web->pay$/],
  [faults(...Array.from({ length: 9 }, (_, at) => `${CHARGE}, nth: ${at + 1}, fault: lost-call`)), /at most 8/],
])('says once what is wrong with %s', (section, why) => {
  expect(errorsOf(parsedWith(section))).toEqual([expect.stringMatching(why)])
})

it.each([
  ['load: { rate: 10/s }', /can't have load/],
  ['expect: [{ metric: availability, is: ">= 99%" }]', /measured on a load/],
])('refuses %s', (more, why) => expect(errorsOf(parsedWith('{}', more))).toEqual([expect.stringMatching(why)]))

it('needs a description with services', () => {
  const parsed = parsePlan('faultline: 1\ntitle: T\ncallByCall: {}\n', noDescriptions)
  expect(errorsOf(parsed)).toEqual([expect.stringMatching(/needs a description with `services`/)])
})

it.each([
  ['', false],
  ['byRepeat: false,', false],
  ['byRepeat: true,', true],
  ['byRepeat: false, finding: lost,', true],
  ['undoneBy: POST /refunds,', true],
])('an entry of intended with "%s" is narrow enough: %s', (keys, isValid) => {
  const { problems } = parseDescription(`system: 1
name: Model
services: { web: { run: web } }
requests:
  order: { http: POST /orders, intended: [{ ${keys} because: it is on purpose }] }
`)
  expect(problems.map(({ message }) => message)).toEqual(isValid ? [] : [expect.stringContaining('would hide')])
})
