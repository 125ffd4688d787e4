/** The JSON Schemas that ship accept what Faultline accepts, and reject typical mistakes. Ajv is the validator. */
import { readFileSync } from 'node:fs'
import { Ajv } from 'ajv'
import { describe, expect, it } from 'vitest'
import { parse, parseDocument } from 'yaml'
import { faultKinds } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { parsePlan } from '@shared/plan/parse'
import type { Field } from '@shared/yaml/field'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parseDescription } from '@shared/descriptions/parse'
import { inRoot } from '../../src-main/setup/places.mjs'
import { descriptionShape, planShape } from '../reference/formats'
import { fieldSchema } from '../reference/schema'
import { isOpen, shapesIn } from '../reference/shape'
import { filesIn } from '../shown-commands'

const read = (file: string): string => readFileSync(inRoot(file), 'utf8')

const ajv = new Ajv({ allErrors: true, strictTypes: false, strictTuples: false, allowMatchingProperties: true })
ajv.addKeyword('patternErrorMessage')

function validatorOf(name: string): (text: string) => string[] {
  const validate = ajv.compile(JSON.parse(read(`resources/schemas/${name}.schema.json`)) as object)
  return (text) =>
    validate(parse(text, { merge: true }))
      ? []
      : validate.errors!.map(
          ({ instancePath, message, params }) => `${instancePath} ${message} ${JSON.stringify(params)}`,
        )
}

const files = ['resources', 'test/bench', 'test/records', 'test/services']
  .flatMap(filesIn)
  .filter((file) => file.endsWith('.yaml'))
const filesWith = (key: string): string[] => files.filter((file) => new RegExp(`^${key}: 1$`, 'm').test(read(file)))

describe('the schema of plans', () => {
  const errorsOf = validatorOf('plan')
  const plan = (rest: string): string => `faultline: 1\ntitle: T\n${rest}`
  const entry = (rest: string): string => `timeline: [{ id: a, at: 1s, target: leader, ${rest} }]`

  it('accepts every plan, comparison, scenario and drill', () => {
    const all = filesWith('faultline')
    for (const kind of ['plans', 'comparisons', 'scenarios', 'drills'])
      expect(all.filter((file) => file.startsWith(`resources/${kind}`)).length, kind).toBeGreaterThan(5)
    expect(all.flatMap((file) => errorsOf(read(file)).map((error) => `${file}: ${error}`))).toEqual([])
  })

  it('accepts the example of every fault', () => {
    expect(
      errorsOf(
        plan(
          `timeline: [${catalogue()
            .map(({ example }) => example)
            .join(', ')}]`,
        ),
      ),
    ).toEqual([])
  })

  it('accepts the name of a request wherever the register has its operations', () => {
    const rest = 'load: { mix: { order: 1 } }\nexpect: [{ metric: availability, op: order, is: ">= 99%" }]'
    expect(errorsOf(plan(`cluster: { system: shop }\n${rest}`))).toEqual([])
  })

  it.each([
    'cluster:\nload:\ntimeline:\nalerts:',
    'hypothesis: 42\nseed: "7"',
    'x-crash: &crash { fault: crash, target: leader, for: 1s }\ntimeline: [{ <<: *crash, id: 1, at: 1s }]',
    'timeline: [{ id: a, at: 1m30s, for: good, fault: pause, target: [n1, n2] }]\nphases: { faults: 2m }',
    'timeline: [{ id: a, when: leader elected, for: 1s, fault: spike, rate: 3x }]',
    'load: [{ name: a, mix: { put: 20%, get: 80% } }, { name: b, client: { retry: } }]',
    'phases: { recovery: until recovered or 20s }',
    'cluster: { raft: { timers: fixed, snapshot: { entries: never, age: never } } }',
    'monkey: { gap: 2s, faults: [{ fault: crash, target: any, for: 1s }] }',
    'variants: { same:, other: { cluster.nodes: 3 } }',
  ])('accepts what Faultline accepts: %j', (rest) => {
    expect(parsePlan(plan(rest), noDescriptions).problems.filter(({ severity }) => severity === 'error')).toEqual([])
    expect(errorsOf(plan(rest))).toEqual([])
  })

  it.each([
    ['a misspelt section', 'timelime: []', 'timelime'],
    ['a misspelt key', 'cluster: { raft: { heartbeet: 50ms } }', 'heartbeet'],
    ['a misspelt key in a list', 'load: [{ rat: 5/s }]', '"rat"'],
    ['a misspelt key of compare', 'compare: { trails: 5 }', 'trails'],
    ['an unknown fault', entry('fault: crush'), '/timeline/0/fault'],
    ['a parameter of another fault', entry('fault: crash, latency: 5ms'), '"latency"'],
    ['a key of the monkey in the timeline', entry('fault: crash, weight: 2'), '"weight"'],
    ['a missing parameter', entry('fault: latency'), "required property 'latency'"],
    ['a wrong choice', entry('fault: partition, mode: block'), '/timeline/0/mode'],
    ['a number without a unit', entry('fault: latency, latency: 100'), '/timeline/0/latency'],
    ['an unknown metric', 'expect: [{ metric: uptime, is: "> 1" }]', '/expect/0/metric'],
    ['a missing key', 'expect: [{ metric: availability }]', "required property 'is'"],
    ['too many nodes', 'cluster: { nodes: 10 }', '<= 9'],
    ['an unknown system', 'cluster: { system: etdc }', '/cluster/system'],
  ])('rejects %s, as Faultline does', (_, rest, error) => {
    expect(parsePlan(plan(rest), noDescriptions).plan).toBeNull()
    expect(errorsOf(plan(rest)).join('\n')).toContain(error)
  })
})

describe('the schema of descriptions', () => {
  const errorsOf = validatorOf('description')
  const system = (service: string, request = 'GET /', rest = ''): string =>
    `system: 1\nname: S\nservices: { web: { ${service} } }\nrequests: { home: ${request} }\n${rest}`

  it('accepts every description', () => {
    const all = filesWith('system')
    expect(all.filter((file) => file.startsWith('resources/')).length).toBeGreaterThan(5)
    expect(all.flatMap((file) => errorsOf(read(file)).map((error) => `${file}: ${error}`))).toEqual([])
  })

  it.each([
    system('run: a, x-note: b, env: { PORT: 8080, DEBUG: true }'),
    system('run: a, env: [A=b], ready: [{ send: a, ok: 1 }], replicas: "${n}"', 'GET /', 'settings: { n: 2 }'),
    system('at: "localhost:80"', '{ http: POST /, json: [1, { a: null }], ok: [200, 4xx], has: [id, { a: 1 }] }'),
    system('run: a', '{ http: GET /, headers: { A: null }, basicAuth: null }', 'client: { headers: { A: 1 } }'),
    system('run: a', 'GET /', 'lists: { a: a.csv, b: [1, 2], c: [{ d: true }] }\npromises:\nremedies:'),
  ])('accepts what Faultline accepts: %j', (text) => {
    expect(parseDescription(text).problems.filter(({ severity }) => severity === 'error')).toEqual([])
    expect(errorsOf(text)).toEqual([])
  })

  it('accepts a compose project without a name and requests, and knows the keys of its map', () => {
    expect(errorsOf('system: 1\ncompose: ./compose.yaml\nservices: { web: { replicas: 2, calls: [db] } }')).toEqual([])
    expect(errorsOf('system: 1\ncompose: { files: [a.yaml], profiles: jobs, without: [a], empty: [./b] }')).toEqual([])
    expect(errorsOf('system: 1\ncompose: { file: a.yaml }').join('\n')).toContain('"file"')
  })

  it.each([
    ['a misspelt section', system('run: a', 'GET /', 'setings: {}'), 'setings'],
    ['a key of a compose file', system('run: a, depends_on: [db]'), 'depends_on'],
    ['an unknown part', system('use: oracle'), '/services/web/use'],
    ['a misspelt key of a request', system('run: a', '{ http: GET /, header: { A: b } }'), '"header"'],
    ['a word for a flag', system('run: a', 'GET /', 'promises: { keepsWrites: maybe }'), 'boolean'],
    ['a missing name', system('run: a').replace('name: S\n', ''), "required property 'name'"],
  ])('rejects %s, as Faultline does', (_, text, error) => {
    expect(parseDescription(text).description).toBeNull()
    expect(errorsOf(text).join('\n')).toContain(error)
  })
})

it('the schema of each single value accepts all that its field accepts', () => {
  const written = [
    ...['0', '1', '3', '"3"', '-5', '503', '50%', '0.5 %', '100ppm', '100 ppm', 'true', 'false', 'never', 'n1', '/a'],
    ...[
      '0ms',
      '0.5s',
      '2 s',
      '1m30s',
      '-1h',
      '500µs',
      '200/s',
      '60/min',
      '3x',
      '2×',
      '1KiB',
      '1KB/s',
      'until recovered',
    ],
  ]
  const fields: Field<unknown>[] = [
    ...[planShape(), descriptionShape()].flatMap(shapesIn).flatMap((shape) => (shape.type ? [] : shape.fields)),
    ...faultKinds.flatMap(({ parameters }) => Object.values(parameters)),
  ].filter((field) => !isOpen(field))
  expect(fields.length).toBeGreaterThan(150)
  const rejected = fields.flatMap((field) => {
    const validate = ajv.compile(fieldSchema(field))
    return [...written, ...(field.options ?? [])]
      .filter((text) => field.read(parseDocument(text).contents).ok && !validate(parse(text)))
      .map((text) => `${field.help}: ${text}`)
  })
  expect(rejected).toEqual([])
})
