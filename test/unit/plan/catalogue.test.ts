/** The descriptions of the faults, and the targets that the handbook lists. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { faultKinds } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { configuredParameters, configuredText, shortText } from '@shared/plan/faults/configured'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { planOfContainers } from './faults/shop'
import { systemFor } from './system-for'

const PAGE = new URL('../../../resources/handbook/reference/faults.md', import.meta.url)

const NODES =
  'cluster: { nodes: [{ id: n1, zone: a }, { id: n2, zone: a }, { id: n3, zone: b }, { id: n4 }, { id: n5 }, { id: n6, spare: true }] }'
const HEAD = `faultline: 1\ntitle: T\n${NODES}\nblastRadius: { nodes: 5, allowQuorumLoss: true }\nexpect: [{ metric: lost_writes, is: "== 0" }]\n`

describe('the catalogue of faults', () => {
  it.each(catalogue().map(({ fault, example }) => [fault, example]))('%s has a valid example: %s', (fault, example) => {
    const head = HEAD.replace('nodes:', `system: ${systemFor(fault)}, nodes:`)
    const { problems } =
      systemFor(fault) === null
        ? planOfContainers(example, ['broker-error', 'redelivery'].includes(fault) ? 'broker' : 'db')
        : parsePlan(`${head}timeline:\n  - ${example}\n`, noDescriptions)
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  })

  it('describes each fault and each parameter in one line', () => {
    for (const { help, caution, parameters } of catalogue()) {
      for (const words of [
        help,
        ...(caution === null ? [] : [caution]),
        ...parameters.map((parameter) => parameter.help),
      ]) {
        expect(words).toMatch(/^\S[^\n]{5,240}$/)
      }
    }
  })
})

describe('the page of faults in the handbook', () => {
  const page = readFileSync(PAGE, 'utf8')
  const firstCells = (heading: string): string[] => {
    const from = page.indexOf(heading)
    const part = page.slice(from, page.indexOf('\n## ', from + 1))
    return [...part.matchAll(/^\| (`.*?`) \|/gm)].flatMap(([, cell = '']) =>
      [...cell.matchAll(/`([^`]+)`/g)].map((match) => match[1]!),
    )
  }

  it('lists valid targets only', () => {
    const targets = firstCells('## Targets')
    expect(targets.length).toBeGreaterThan(20)
    for (const target of targets) {
      const earlier = '{ id: crash-1, at: 0s, for: 500ms, fault: crash, target: n1 }' // for `same as crash-1`
      const entry = `{ id: f, at: 1s, for: 1s, fault: ${target.includes('->') ? 'latency, latency: 5ms' : 'pause'}, target: "${target}" }`
      const { problems } = parsePlan(
        `${HEAD.replace('{ id: n4 }', '{ id: n4, learner: true }').replace('nodes: 5', 'nodes: 4')}timeline:\n  - ${earlier}\n  - ${entry}\n`,
        noDescriptions,
      )
      expect(
        problems.filter(({ severity }) => severity === 'error'),
        target,
      ).toEqual([])
    }
  })
})

it('the text of a configured fault has the parameters that differ from their defaults', () => {
  expect(configuredText('latency', { latency: 100, jitter: 20, path: 'peer' })).toBe('latency 100ms, jitter 20ms')
  expect(shortText('latency', { latency: 100, jitter: 0, path: 'client' })).toBe('100ms')
  expect(configuredText('crash', { restart: null })).toBe('')
  expect(
    configuredParameters('latency', { latency: 1500, jitter: 0, path: 'peer' }).map(({ name, value, isDefault }) => [
      name,
      value,
      isDefault,
    ]),
  ).toEqual([
    ['latency', '1500ms', false],
    ['jitter', '0ms', true],
    ['path', 'peer', true],
  ])
})

it('every parameter of every fault has a text', () => {
  for (const { kind, parameters } of faultKinds) {
    const values = Object.fromEntries(
      Object.entries(parameters).map(([name, { initial, min, options }]) => [
        name,
        initial ?? min ?? options?.[0] ?? null,
      ]),
    )
    for (const { value, help } of configuredParameters(kind, values))
      expect(
        [value, String(help)].every((text) => text.length > 0 && !/undefined|NaN|object/.test(text)),
        kind,
      ).toBe(true)
  }
})
