/** The shapes of plans and descriptions: their readers and specimens, and the few facts that a reader doesn't record. */
import { readFileSync } from 'node:fs'
import { parseAllDocuments } from 'yaml'
import { metricNames } from '@shared/plan/expectations/metrics'
import { faultKinds } from '@shared/plan/faults'
import { wholeOutlineOf } from '@shared/plan/parse'
import { SYSTEMS } from '@shared/plan/plan'
import { helpOfKey as helpInPlan } from '@shared/yaml/key-help'
import { servicesIn } from '@shared/descriptions/compose/found'
import { ProjectSecrets } from '@shared/descriptions/compose/secrets'
import { helpOfKey as helpInDescription } from '@shared/descriptions/editing/key-help'
import { outlineOfDescription } from '@shared/descriptions/parse'
import { partsByName, withOwnParts } from '@shared/descriptions/sections/parts'
import { SHIPPED_SYSTEMS } from '@shared/descriptions/shipped'
import { shippedParts } from '../../src-main/applications/loading/read-system'
import { inRoot } from '../../src-main/setup/places.mjs'
import { choices } from './markdown'
import { MAP, QUANTITY, TEXT } from './schema'
import { type Format, type Remark, type Shape, shapeOf } from './shape'

const VERSION: Remark = { type: ['`1`', { enum: [1, '1'] }] }
const FAULT: Remark = { type: ['a [fault](faults.md)', { enum: faultKinds.map(({ kind }) => kind) }] }
const SETTINGS: Remark = { type: ['map of names', { ...MAP, additionalProperties: TEXT }] }
const FIGURE: Remark['type'] = [
  'a metric, or a map as in [`expect`](#expect) without `is`',
  { type: ['string', 'object'] },
]
const PAIR = { type: 'array', items: QUANTITY, minItems: 2, maxItems: 2 }
const SPAN: Remark = { type: ['duration, or `[shortest, longest]`', { anyOf: [QUANTITY, PAIR] }] }
const systems = [...new Set([...SYSTEMS, ...SHIPPED_SYSTEMS])]
const parts = [...partsByName(shippedParts()).keys()]
/** A pattern of JSON Schema has no flag for ignoring case. */
const PART_IN_ANY_CASE = {
  type: 'string',
  pattern: `^(${parts.join('|').replace(/[a-z]/g, (letter) => `[${letter}${letter.toUpperCase()}]`)})$`,
}
const FILE = { type: 'string', pattern: String.raw`[\\/.]` }

const entryRemarks = (path: string): Record<string, Remark> => ({
  [path]: { isFault: true },
  [`${path}.fault`]: FAULT,
  [`${path}.target`]: { initial: 'all client groups for a traffic fault; others need one' },
})

const timelineRemarks = (path: string): Record<string, Remark> => ({
  ...entryRemarks(path),
  [`${path}.at`]: { initial: 'required without `when`' },
  // `for: good` is the earlier name of `until: end`.
  [`${path}.for`]: { type: ['duration', { anyOf: [QUANTITY, { const: 'good' }] }], initial: 'until the phase ends' },
})

const plans: Format = {
  specimens: 'plans.yaml',
  read: (text) => wholeOutlineOf(text, () => null)!.source,
  helpOf: helpInPlan,
  remarks: {
    '': { ignored: '^x-' },
    faultline: VERSION,
    cluster: { ignored: '^outline$' },
    'cluster.system': { type: [`${choices(systems)}, or a path`, { anyOf: [{ enum: systems }, FILE] }] },
    'cluster.nodes': { initial: '`5`, or the nodes of the description' },
    'cluster.settings': { ...SETTINGS, initial: 'those of the description' },
    'drill.changes.was': SETTINGS,
    'drill.scale': {
      type: ['a number for each service', { type: 'object', additionalProperties: { type: 'integer' } }],
    },
    'cluster.env': {
      type: [
        'map of services to maps of variables',
        { ...MAP, additionalProperties: { ...MAP, additionalProperties: TEXT } },
      ],
      initial: 'those of the description',
    },
    'cluster.raft.electionTimeout': { type: ['two durations', PAIR] },
    'cluster.raft.timers': { initial: '`fixed`' },
    'blastRadius.nodes': {
      type: ['integer, up to the number of voters', { type: ['integer', 'string'], minimum: 0 }],
      initial: 'the largest minority; all with `allowQuorumLoss`',
    },
    'load.mix': { initial: '`{ put: 50, get: 50 }`; for named requests, their `weight`' },
    ...timelineRemarks('timeline'),
    ...timelineRemarks('drill.steps'),
    ...entryRemarks('monkey.faults'),
    'monkey.gap': SPAN,
    'monkey.faults.for': SPAN,
    'callByCall.requests': { initial: 'those of the usual mix' },
    'callByCall.faults': { initial: 'each call in turn' },
    'callByCall.faults.as': { initial: '`reset`' },
    alerts: { initial: 'the [standard rules](slos.md)' },
    'slos.alerts': { initial: 'those of the plan' },
    'expect.metric': { type: ['a [metric](plan-sections.md#metrics)', { enum: metricNames }] },
    'expect.during': { initial: '`fault-and-after`' },
    'variants.NAME': { type: ['map from paths to values', MAP] },
    'compare.vary': { type: ['map, or list of maps', { type: ['object', 'array', 'null'] }], initial: 'the variants' },
    'compare.by': { type: FIGURE },
    'compare.against': { type: FIGURE, initial: '`availability`; `response.p99` if more of `by` is better' },
    'compare.difference': {
      type: ['duration; with `by` or `find`, a value in that unit', TEXT],
      initial: '`20ms`; with `by` or `find`, it depends on the unit',
    },
  },
}

const askRemarks = (path: string): Record<string, Remark> => ({ [`${path}.port`]: { initial: 'the first port' } })

const readyRemarks = (path: string): Record<string, Remark> => ({
  ...askRemarks(path),
  [path]: { initial: 'a port accepts connections' },
  [`${path}.on`]: { initial: '`all`' },
  [`${path}.ok`]: { initial: '`^2` with `http`; required with `send`' },
})

const DELAY: Remark = { type: ['duration, or a setting', TEXT], initial: '`0s`' }

const questionRemarks = (path: string): Record<string, Remark> => ({
  [`${path}.to`]: { initial: 'the service that no other one calls' },
  [`${path}.json`]: { type: ['any value', {}] },
  [`${path}.has`]: { type: ['a field, a map of fields to values, or a list of these', {}] },
  [`${path}.ok`]: { initial: '`2xx`, or `3xx` with `redirect`' },
  [`${path}.is`]: { type: ['number, text or `null`', { type: ['number', 'string', 'boolean', 'null'] }] },
})

/** The project of the specimens. */
const resolved = { name: 'a', services: { NAME1: { image: 'a', expose: ['1'] }, NAME2: { image: 'a' } } }
const services = servicesIn(resolved, new ProjectSecrets(resolved))
const withProject = withOwnParts(
  shippedParts,
  () => null,
  ({ files }) => ({ project: { name: 'a', files, version: '', services } }),
)

const descriptions: Format = {
  specimens: 'descriptions.yaml',
  read: (text) => outlineOfDescription(text, withProject)!.source,
  helpOf: helpInDescription,
  remarks: {
    '': { ignored: '^x-' },
    system: VERSION,
    name: { unless: 'compose', initial: 'required without `compose`, else the name of the project' },
    ports: { initial: 'required without `services` and `compose`' },
    run: { initial: 'required without `services` and `compose`' },
    'rules.is': { initial: 'required' },
    'values.NAME.join': { initial: '`,`' },
    'offers.NAME.join': { initial: '`,`' },
    'knownAs.service': { initial: 'the name of the part' },
    ...readyRemarks('ready'),
    ...readyRemarks('services.NAME.ready'),
    ...askRemarks('status'),
    ...askRemarks('client'),
    'client.write.port': { initial: '`client.port`' },
    'client.read.port': { initial: '`client.port`' },
    'client.https': { initial: '`false`' },
    'client.insecure': { initial: '`false`' },
    'services.NAME': { ignored: '^x-' },
    'services.NAME.use': {
      type: [`${choices(parts)}, or a path`, { anyOf: [{ enum: parts }, PART_IN_ANY_CASE, FILE] }],
    },
    'services.NAME.settings': { ...SETTINGS, initial: 'those of the part' },
    'services.NAME.cwd': { initial: '`.`' },
    'services.NAME.port': { initial: 'a free port; for a container, the one that it listens on' },
    'services.NAME.speaks': {
      initial:
        '`http` if it is called or checked over HTTP, `grpc` if it was seen to get only such calls, otherwise `tcp`',
    },
    'services.NAME.readyWithin': { initial: 'that of the description' },
    'services.NAME.delay': DELAY,
    'services.NAME.answers.NAME.delay': { ...DELAY, initial: 'that of the service' },
    'services.NAME.answers.NAME.json': { type: ['any value', {}] },
    'requests.NAME.to': { initial: 'the service that no other one calls' },
    'requests.NAME.http': { initial: 'required without `client.program`' },
    'requests.NAME.json': { type: ['any value', {}] },
    'requests.NAME.has': { type: ['a field, a map of fields to values, or a list of these', {}] },
    'requests.NAME.ok': { initial: '`2xx`, or `3xx` with `redirect`' },
    'requests.NAME.weight': { initial: '`1`' },
    'requests.NAME.forget': { initial: 'for DELETE, the kept value that ends its path' },
    'requests.NAME.read': { initial: 'by the method' },
    'requests.NAME.idempotent': { initial: '`true` for reads, PUT, DELETE, and with the header Idempotency-Key' },
    'requests.NAME.setup': { initial: '`false`' },
    ...questionRemarks('checks.NAME.then'),
    ...questionRemarks('checks.NAME.finally'),
    'remedies.settings': SETTINGS,
  },
}

export const planShape = (): Shape => shapeFrom(plans)
export const descriptionShape = (): Shape => shapeFrom(descriptions)

function shapeFrom(format: Format): Shape {
  const specimens = parseAllDocuments(read(`test/reference/${format.specimens}`)).map((one): unknown => one.toJS())
  return shapeOf(format, specimens)
}

function read(file: string): string {
  return readFileSync(inRoot(file), 'utf8')
}
