/** Judges the recorded search of test/services/bakery anew. Each of its requests has one flaw, or none. */
import { beforeAll, expect, it } from 'vitest'
import type { Effects } from '@shared/call-by-call/effects'
import { translated } from '@shared/languages/translated'
import { judgeRecord } from '../../records/judged'

let effects: Effects
beforeAll(() => {
  effects = judgeRecord('call-by-call/bakery').report.effects!
}, 60_000)

it.each([
  ['unconfirmed', 'lost', 'counter publishes without confirms', 'Turn on publisher confirms in counter'],
  ['unheeded', 'lost', 'queue did not confirm the message', 'Let counter wait for the confirm'],
  ['transient', 'lost', 'The message is not persistent', 'delivery mode 2'],
  ['automatic', 'lost', 'baker consumes with automatic acknowledgement', 'Turn off automatic acknowledgement'],
  ['early', 'lost', 'baker acknowledged the message although', 'only after its work is stored'],
  ['repeated', 'done-twice', 'queue delivered the message to baker again', 'let baker store that id'],
])('%s has one finding, which names its flaw', (request, kind, evidence, remedy) => {
  const own = effects.findings.filter((one) => one.request === request)
  expect(own.map((one) => [one.kind, translated(one.evidence), translated(one.remedy)])).toEqual([
    [kind, expect.stringContaining(evidence), expect.stringContaining(remedy)],
  ])
})

it.each(['sound', 'waiting'])('%s survives each fault', (request) => {
  const { faults, not_tried: left } = effects.requests.find(({ name }) => name === request)!
  expect({ ...faults, left }).toMatchObject({ found: 0, unconfirmed: 0, unknown: 0, left: 0 })
  expect(faults.fine).toBeGreaterThan(5)
})
