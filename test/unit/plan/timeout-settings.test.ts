/** The variables and settings that may be behind a timeout, and the other values that they can get. */
import { describe, expect, it } from 'vitest'
import { parseDescription } from '@shared/descriptions/parse'
import { parsePlan } from '@shared/plan/parse'
import { settingsMatching, trialValues, withValue } from '@shared/plan/timeout-settings'
import { shippedParts } from '../../../src-main/applications/loading/read-system'
import { read, SHOP } from '../applications/compose/projects'

const SYSTEM = `system: 1
name: Shop
settings: { pay: 4s, pause: 2500ms, patience: 7, copies: 1, unused: 4s }
rules: ["pause < pay"]
services:
  web:
    run: FIXED_MS=1500 node web.mjs --pause \${pause}
    replicas: "\${copies}"
    env:
      PAY_TIMEOUT_MS: "\${pay.ms}"
      BANK_TIMEOUT: "\${patience}"
      COPIES_WAIT: "\${copies}"
      CACHE_TTL: 1500ms
      PAY_WAIT: 1500
      READ_TIMEOUT: 1.5
      FIXED_MS: 1500
      IDLE_S: 1500
      STOCK: PT2S
      LOCK_MINUTES: 2
      SHORT_MS: 100
      REDIS_DB: 1
      DEBUG: 1
      WORKERS: 1
      USE_TIMEOUT: 1
      NO_LIMIT_MS: 0
requests: { order: POST /orders }
`

function planned(choices = '', { description } = parseDescription(SYSTEM, shippedParts)) {
  const text = `faultline: 1\ntitle: T\ncluster: { system: ./shop.yaml, ${choices} }\n`
  return { description, plan: parsePlan(text, () => ({ description })).plan }
}

function found(ms, { description, plan } = planned()) {
  return settingsMatching(description, plan, 'web', ms)
}

const named = (ms, system?) => found(ms, system).map(({ name, value }) => `${name}=${value}`)
const variable = (value, value_ms, name = 'WAIT') => ({ kind: 'variable', service: 'web', name, value, value_ms })

describe('the candidates for a timeout', () => {
  it('have its value in any unit, and those that are named as one come first', () => {
    expect(named(1_520)).toEqual(['PAY_WAIT=1500', 'READ_TIMEOUT=1.5', 'CACHE_TTL=1500ms'])
    expect(found(2_000)).toEqual([variable('PT2S', 2_000, 'STOCK')])
    expect(named(120_000)).toEqual(['LOCK_MINUTES=2'])
  })

  it('are within 5 %, or 30 ms', () => {
    expect([1_580, 1_420, 131].flatMap((ms) => named(ms))).toEqual([])
    expect(named(129)).toEqual(['SHORT_MS=100'])
  })

  it('are no switches, databases, counts or replicas', () => {
    expect([...named(1_000), ...named(10)]).toEqual([])
  })

  it('are the settings themselves where a variable passes one on', () => {
    expect(found(4_000)).toEqual([{ kind: 'setting', service: 'web', name: 'pay', value: '4s', value_ms: 4_000 }])
    expect([...named(7_000), ...named(2_500)]).toEqual(['patience=7', 'pause=2500ms'])
  })

  it('have the values of the plan', () => {
    const system = planned('settings: { pay: 9s }, env: { web: { PAY_WAIT: 9000 } }')
    expect([named(9_000, system), named(4_000, system)]).toEqual([['PAY_WAIT=9000', 'pay=9s'], []])
  })

  it('include the variables of a container, but not its secrets', () => {
    const web = { ...SHOP.web, environment: { TIMEOUT_MS: '500', PASSWORD: '500ms' } }
    expect(named(500, planned('', read('', { ...SHOP, web })))).toEqual(['TIMEOUT_MS=500'])
  })
})

it.each([
  ['1500', 1_500, 300, '300'],
  ['1.5', 1_500, 300, '0.3'],
  ['15', 15_000, 2_000, '2'],
  ['15', 15_000, 300, undefined],
  ['1500ms', 1_500, 2_000, '2000ms'],
  ['2s', 2_000, 500, undefined],
  ['PT2S', 2_000, 1_000, 'PT1S'],
  ['15', 15_000, 0, undefined],
])('%s, which means %d ms, is written for %d ms as %s', (value, valueMs, ms, written) => {
  expect(withValue(variable(value, valueMs), ms)).toEqual(written ? variable(written, ms) : null)
})

it('a value that breaks a rule of the description is not offered', () => {
  const [pay] = found(4_000)
  expect([2_000, 3_000].map((ms) => withValue(pay, ms, planned())?.value)).toEqual([undefined, '3s'])
  expect(trialValues([pay, ...found(2_500)], planned()).map(({ value }) => value)).toEqual(['5s', '300ms'])
})

it('the values of a trial are short, and differ from each other and from all originals', () => {
  const [a, b] = [variable('15', 15_000, 'A'), variable('15', 15_000, 'B')]
  const others = [variable('1', 1_000, 'C'), variable('320', 320, 'D'), variable('1.5', 1_500, 'E')]
  expect(trialValues([a, b, a, ...others]).map(({ value }) => value)).toEqual(['2', '3', '4', '400', '0.5'])
})
