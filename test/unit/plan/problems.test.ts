/**
 * Problems that `parsePlan` reports. Plans with mistakes are in `bad/`. Each file holds several, separated by `---`.
 * Under a wrong line, a comment gives the expected problem and suggestion; its ^ marks the column. `vitest --update`
 * rewrites these comments after a change of a message.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { Problem } from '@shared/yaml/source'

const folder = new URL('bad/', import.meta.url).pathname
const ANNOTATION = /^#.*\^ (error|warning): .*\n/gm

/** Added where a plan leaves them out, so that each plan shows only its mistakes. */
const REQUIRED = { faultline: '1', title: 'Bad', expect: '[{ metric: lost_writes, is: "== 0" }]' }

it.each(readdirSync(folder))('reports each mistake in %s at its place, with a suggestion', async (name) => {
  const plans = readFileSync(`${folder}${name}`, 'utf8')
    .replace(ANNOTATION, '')
    .split(/^---\n/m)
  await expect(plans.map(annotated).join('---\n')).toMatchFileSnapshot(`${folder}${name}`)
})

function annotated(plan: string): string {
  const missing = Object.entries(REQUIRED).filter(([key]) => !new RegExp(`^${key}:`, 'm').test(plan))
  const { problems } = parsePlan(plan + missing.map(([key, value]) => `${key}: ${value}\n`).join(''), noDescriptions)
  return plan
    .split('\n')
    .flatMap((line, index) => [line, ...problems.filter((problem) => problem.line === index + 1).map(annotation)])
    .join('\n')
}

/** For the first column, the ^ follows the #. */
function annotation({ severity, column, message, suggestion }: Problem): string {
  return `${'#'.padEnd(column - 1)}^ ${severity}: ${message}${suggestion === null ? '' : ` → ${suggestion}`}`
}

it('reports only the version if it is unknown', () => {
  expect(parsePlan('faultline: 2\nnovelty: true', noDescriptions)).toEqual({
    plan: null,
    variants: [],
    problems: [
      {
        severity: 'error',
        line: 1,
        column: 12,
        path: 'faultline',
        message: expect.stringContaining('only 1 is'),
        suggestion: '1',
      },
    ],
  })
})

it.each(['', '# nothing\n', 'null', '[]', 'hello', '---\nseed: 1\n---\nseed: 2\n'])(
  'refuses a text that is not a plan (%j)',
  (text) => {
    expect(parsePlan(text, noDescriptions)).toMatchObject({
      plan: null,
      problems: [{ severity: 'error', line: expect.any(Number), column: expect.any(Number) }],
    })
  },
)

it('requires faultline and title', () => {
  expect(
    parsePlan('seed: 1', noDescriptions)
      .problems.filter(({ severity }) => severity === 'error')
      .map(({ path }) => path),
  ).toEqual(['faultline', 'title'])
})

it('reports several mistakes once each, in the order of the text', () => {
  const { problems } = parsePlan(
    `faultline: 1
title: T
load: { rate: 5 }
timeline:
  - { id: a, at: 1, fault: crsh, target: n9 }
guards: [{ when: "x", then: go }]`,
    noDescriptions,
  )
  expect(problems.map(({ line, path }) => [line, path])).toEqual([
    [3, 'load.rate'],
    [5, 'timeline[0].at'],
    [5, 'timeline[0].fault'],
    [5, 'timeline[0].target'],
    [6, 'guards[0].when'],
    [6, 'guards[0].then'],
  ])
})

it('accepts a negative recovery from the heal, because service can be back before it', () => {
  const { plan } = parsePlan(
    `faultline: 1
title: T
timeline: [{ id: a, at: 1s, for: 1s, fault: crash, target: n1 }]
expect: [{ metric: recovery.from_heal, fault: a, is: "< -500ms" }]`,
    noDescriptions,
  )
  expect(plan!.expect[0]).toMatchObject({ relation: '<', value: -500 })
})

const HEAD = 'faultline: 1\ntitle: T\nexpect: [{ metric: lost_writes, is: "== 0" }]\n'

describe('a load above the capacity of the machine', () => {
  const CAPACITY_PER_S = 1_000
  const spike = (rate: string) => `timeline:\n  - { id: rush, at: 1s, for: 3s, fault: spike, rate: ${rate} }\n`
  it.each<[plan: string, path: string, message: string]>([
    ['load: { rate: ^3000/s }', 'load.rate', '3000/s is more than this machine sustains: above about 1000/s'],
    ['load: ^[{ name: a, rate: 600/s }, { name: b, rate: 600/s }]', 'load', '1200/s'],
    ['load: { rate: 300/s }\n' + spike('10x').replace('{', '^{'), 'timeline[0]', '3000/s'],
    ['load: { rate: 300/s }\n' + spike('2000/s').replace('{', '^{'), 'timeline[0]', '2000/s'],
  ])('has a warning at its position: %s', (marked, path, message) => {
    const before = (HEAD + marked).split('^')[0]!.split('\n')
    const { plan, problems } = parsePlan((HEAD + marked).replace('^', ''), noDescriptions, CAPACITY_PER_S)
    expect(plan).not.toBeNull()
    expect(problems).toMatchObject([
      { severity: 'warning', path, line: before.length, column: before.at(-1)!.length + 1 },
    ])
    expect(problems[0]!.message).toContain(message)
  })
  it('has no warning without a measured capacity, or if it equals the capacity', () => {
    expect(parsePlan(`${HEAD}load: { rate: 3000/s }`, noDescriptions).problems).toEqual([])
    expect(parsePlan(`${HEAD}load: { rate: 1000/s }\n${spike('1x')}`, noDescriptions, CAPACITY_PER_S).problems).toEqual(
      [],
    )
  })
})
