/** A plan gives other values to the variables of services. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { withComparison } from '@shared/plan/editing/compare-edit'
import { outlineOf, parsePlan } from '@shared/plan/parse'
import type { PlanEnv } from '@shared/plan/plan'
import type { Search } from '@shared/plan/variants/run-comparison'
import { parseTemplate, setValues, wholePath } from '@shared/plan/variants/set'
import { timeoutsOf } from '@shared/plan/variants/timeout-costs'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { portable } from '../../../src-main/plans/plan-files'
import type { DataFolder } from '../../../src-main/lab/processes/paths'
import {
  loadPlanDescription,
  systemEntryOf,
  trustVersion,
  withTrustOfEnds,
} from '../../../src-main/applications/loading/located'
import { unusedSections } from '../../../src-main/export/exported'
import { newFolder } from '../../folder'

const DESCRIPTION = `system: 1
name: Shop
settings: { wait: 1s }
services:
  web:
    run: WORKERS=2 node web.js
    env:
      PAY_TIMEOUT_MS: \${wait.ms}
      PAYMENTS_URL: http://\${payments}
      NODE_OPTIONS: --no-warnings
      API_TOKEN: \${env.TOKEN}
      BACKUP_URL: ftp://backup
      WORKERS: 4
      DRY_RUN: true
      NODE_TLS_REJECT_UNAUTHORIZED: 1
      DISABLE_RATE_LIMIT: 0
      DB_PORT: 15432
      REDIS_DB: 15
      DB_POOL_SIZE: 5
      PATIENCE: 2s
      SAMPLED: 0.5
      PIN_PASSWORD: 1234
      SECRET_TTL: 60
      TOKEN_TTL: \${env.TOKEN_TTL}
      LOG_LEVEL: \${env.LOG_LEVEL}
      UPSTREAM: \${env.UPSTREAM_TOKEN}
  payments: { run: node payments.js, env: { PORT: 8123 } }
  cache: { use: valkey }
requests: { home: { to: web, http: GET / } }
`

function shop() {
  const folder = newFolder()
  const file = join(folder, 'shop.yaml')
  writeFileSync(file, DESCRIPTION)
  return { folder, file, systems: systemsFrom(folder), data: { root: join(folder, 'data') } as DataFolder }
}

const planWith = (env: PlanEnv = {}, system = './shop.yaml'): string =>
  `faultline: 1\ntitle: T\ncluster: { system: ${system}, env: ${JSON.stringify(env)} }\nload: { rate: 10/s }\n`

it('gives the value to the service, and leaves its other variables', () => {
  const { file, systems } = shop()
  const { plan } = parsePlan(planWith({ web: { PAYMENTS_URL: 'http://${payments}/v2' } }, file), systems)
  const [web] = loadPlanDescription(plan!.cluster.described!).description.services
  expect(web!.description.env).toMatchObject({
    PAYMENTS_URL: { others: 'http://${payments}/v2' },
    PAY_TIMEOUT_MS: { others: '${wait.ms}' },
  })
})

it.each<[PlanEnv, RegExp, string | null]>([
  [{ wbe: { PAY_TIMEOUT_MS: '1' } }, /not a service with run/, 'web'],
  [{ cache: { X: '1' } }, /not a service with run/, null],
  [{ web: { PAY_TIMOUT_MS: '1' } }, /has no PAY_TIMOUT_MS/, 'PAY_TIMEOUT_MS'],
  [{ web: { LD_PRELOAD: './x.so' } }, /has no LD_PRELOAD/, null],
  [{ web: { PAYMENTS_URL: 'http://127.0.0.1:8123' } }, /link web->payments/, null],
  [{ web: { BACKUP_URL: 'ftp://backup/${env.TOKEN}' } }, /only use the placeholders/, null],
  [{ web: { BACKUP_URL: 'ftp://me:hunter2@backup' } }, /has a secret/, null],
  [{ web: { API_TOKEN: 'hunter2' } }, /has a secret/, null],
  [{ web: { PIN_PASSWORD: '987654' } }, /has a secret/, null],
  [{ web: { UPSTREAM: 'hunter2' } }, /has a secret/, null],
  [{ web: { WORKERS: '8' } }, /command of web decides/, null],
  [{ payments: { PORT: '8124' } }, /port or the command/, null],
])('refuses %j, also in a plan that was read without its description', (env, problem, suggestion) => {
  const { file, systems } = shop()
  const [first] = parsePlan(planWith(env), systems).problems
  expect([String(first!.message), first!.suggestion]).toEqual([expect.stringMatching(problem), suggestion])
  expect(String(first!.message)).not.toContain('hunter2')
  expect(() => loadPlanDescription({ reference: file, settings: {}, env })).toThrow(problem)
})

it.each(['etcd', 'http-service'])('is refused for %s, which has no services', (system) => {
  const [first] = parsePlan(planWith({ web: { A: '1' } }, system), shop().systems).problems
  expect(String(first!.message)).toContain('this system has none')
})

it('stays in the plan that a run stores, and an export says that it is not applied', () => {
  const stored = portable(planWith({ web: { PAY_TIMEOUT_MS: '300' } }), shop().folder)
  const { plan } = parsePlan(stored, noDescriptions)
  const note = unusedSections(plan!, 'Chaos Mesh').find(({ what }) => what === 'cluster.env')
  expect(String(note!.why)).toContain('web.PAY_TIMEOUT_MS: 300')
})

it('does not take the address of a link for the placeholder of a template', () => {
  const text = `${planWith({ web: { PAYMENTS_URL: 'http://${payments}/v2' } })}seed: \${SEED}\n`
  const errors = parseTemplate(text, shop().systems).problems.filter(({ severity }) => severity === 'error')
  expect(errors.map(({ message }) => String(message))).toEqual([expect.stringContaining('${SEED}')])
})

describe('a placeholder in the value of a variable', () => {
  const errorsOf = (text: string) =>
    parseTemplate(text, shop().systems).problems.flatMap((one) =>
      one.severity === 'error' ? [String(one.message)] : [],
    )
  const legal = planWith({ web: { PAYMENTS_URL: 'http://${payments}/v2' } })

  it.each([
    [planWith({ web: { BACKUP_URL: '${t}' } }), /only use the placeholders/],
    [`${planWith()}variants: { other: { cluster.env.web.BACKUP_URL: "\${t}" } }\n`, /only use the placeholders/],
    [legal.replace('env:', 'netwrok: {}, env:'), /netwrok/],
    [legal.replace('shop.yaml', 'gone.yaml'), /can't be read/],
    [`${legal}seed: \${payments}\n`, /\$\{payments\}/],
  ])('is no part of a template: %s', (text, problem) => {
    expect(errorsOf(text)).toEqual([expect.stringMatching(problem)])
  })

  it('gets quotation marks suggested', () => {
    const text = legal.replace(/env: .*/, 'env: { web: { PAYMENTS_URL: ${payments} } } }')
    expect(parseTemplate(text, shop().systems).problems).toMatchObject([{ suggestion: '"${payments}"' }])
  })
})

describe('trust', () => {
  const use = (web: Record<string, string>) => ({ nodes: [], settings: {}, env: { web } })

  it('covers other amounts, and any other text only after a person has seen it', () => {
    const { file, data } = shop()
    const entryWith = (web: Record<string, string>) => systemEntryOf(file, '', data, use(web))
    trustVersion(file, entryWith({}).version, data)
    const code = { NODE_OPTIONS: '--require ./x.js' }
    const others = [{ NODE_OPTIONS: '1' }, { PAY_TIMEOUT_MS: '1;x' }, code]
    expect(entryWith({ PAY_TIMEOUT_MS: '300' }).isTrusted).toBe(true)
    expect(others.map((web) => entryWith(web).isTrusted)).toEqual([false, false, false])

    const { runs, version } = entryWith(code)
    const item = runs.find(({ section }) => section === 'env')!.items.find(({ name }) => name === 'web NODE_OPTIONS')!
    expect([item.text, String(item.note)]).toEqual(['--require ./x.js', 'set by the plan or by --set'])
    trustVersion(file, version, data, use(code))
    expect(others.map((web) => entryWith(web).isTrusted)).toEqual([false, false, true])
  })

  it.each([
    ['DB_POOL_SIZE', '50', false],
    ['PATIENCE', '300ms', false],
    ['SECRET_TTL', '5', false],
    ['PATIENCE', '64MiB', true],
    ['PATIENCE', '0', true],
    ['PAY_TIMEOUT_MS', '1s', true],
    ['DRY_RUN', 'false', true],
    ['NODE_TLS_REJECT_UNAUTHORIZED', '0', true],
    ['DISABLE_RATE_LIMIT', '1', true],
    ['DB_PORT', '5432', true],
    ['REDIS_DB', '0', true],
    ['TOKEN_TTL', '5', true],
    ['LOG_LEVEL', 'debug', true],
  ])('asks about %s=%s: %s', (name, value, isAsked) => {
    const { file, data } = shop()
    const entryWith = (web: Record<string, string>) => systemEntryOf(file, '', data, use(web))
    expect(entryWith({ [name]: value }).newValues).toEqual([]) // the file itself is new
    trustVersion(file, entryWith({}).version, data)
    expect(entryWith({ [name]: value })).toMatchObject({
      isTrusted: !isAsked,
      newValues: isAsked ? [`web.${name}`] : [],
    })
  })

  it('covers the values of a search once both its ends are accepted', () => {
    const { file, data, systems } = shop()
    const text = `${planWith({}, file)}expect: [{ metric: availability, is: ">= 90%" }]
compare: { find: cluster.env.web.TOKEN_TTL, between: [1, 100] }`
    const search = withTrustOfEnds(parsePlan(text, systems).comparison as Search, data)
    const entryAt = (value: number) => systemEntryOf(file, '', data, use({ TOKEN_TTL: String(value) }))
    const accept = (value: number) =>
      trustVersion(file, entryAt(value).version, data, use({ TOKEN_TTL: String(value) }))
    const mayTry = (value: number) => search.at(value) !== null && entryAt(value).isTrusted
    accept(1)
    expect([10, 100].map(mayTry)).toEqual([false, false])
    accept(100)
    expect([10, 101].map(mayTry)).toEqual([true, false])
  })

  it('is needed for a text even if the description ships', () => {
    const entry = systemEntryOf('shop', '', shop().data, {
      nodes: [],
      settings: {},
      env: { orders: { PAY_TIMEOUT_MS: 'x' } },
    })
    expect(entry).toMatchObject({ isTrusted: false, newValues: ['orders.PAY_TIMEOUT_MS'] })
  })
})

describe('paths', () => {
  it('have a short form on the command line, with the nearest name for a typo', () => {
    const { systems } = shop()
    const problemsOf = (assignment: string) => {
      const set = setValues(planWith(), [assignment], systems)
      if (!('text' in set)) return set.suggestion
      return parsePlan(set.text, systems).problems.flatMap((one) => (one.severity === 'error' ? [one.suggestion] : []))
    }
    expect(wholePath('web.PAY_TIMEOUT_MS', planWith(), systems)).toBe('cluster.env.web.PAY_TIMEOUT_MS')
    expect(problemsOf('web.PAY_TIMEOUT_MS=300')).toEqual([])
    expect(problemsOf('web.PAY_TIMOUT_MS=300')).toEqual(['PAY_TIMEOUT_MS'])
    expect(problemsOf('wbe.PAY_TIMEOUT_MS=300')).toEqual(['web'])
    expect(problemsOf('laod.rate=5/s')).toBe('load.rate')
  })

  it('are offered to the editor and the window, with the value of the description', () => {
    const { values } = outlineOf(planWith(), shop().systems)!.source
    expect(values.get('cluster.env.web.PAY_TIMEOUT_MS')).toMatchObject({ kind: 'integer', initial: '1000' })
    expect(values.get('cluster.env.web.SAMPLED')).toMatchObject({ kind: 'text', initial: '0.5' })
    expect(values.has('cluster.env.payments.PORT')).toBe(false)
  })

  it('can be varied, and a name with a unit makes a number a timeout', () => {
    const vary = [['cluster.env.web.PAY_TIMEOUT_MS', ['200', '600']]] as const
    const { comparison } = parsePlan(withComparison(planWith(), { vary, by: 'availability' }), shop().systems)
    const { configurations } = comparison!
    expect(configurations.map(({ name }) => name)).toEqual(['web.PAY_TIMEOUT_MS 200', 'web.PAY_TIMEOUT_MS 600'])
    expect(timeoutsOf(configurations)).toMatchObject({ shortestMs: 200, longestMs: 600 })
  })
})
