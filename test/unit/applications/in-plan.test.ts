/** `plan check` with the description at hand: positions, suggestions, and what the system can't do. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { applyEdit } from '@shared/yaml/edit'
import { fixesOf } from '@shared/plan/editing/fix'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { portable } from '../../../src-main/plans/plan-files'
import { newFolder } from '../../folder'

const DESCRIPTION = `system: 1
name: Orders
nodes: [n1, n2, lb]
ports: [http]
settings: { timeout: 5s, cache: 16MiB, replicas: 2, durable: true, mode: [async, sync] }
run: { server: { lb: "./balance \${n1.http}", n1: ./serve, n2: ./serve } }
status: { http: GET /status, leader: lead, follower: follow }
client: { write: { http: "PUT /\${key}/\${value}", ok: "^200" }, read: { http: "GET /\${key}", ok: "^200 (.*)$" } }
`
const folder = newFolder()
writeFileSync(join(folder, 'ours.yaml'), DESCRIPTION)
writeFileSync(join(folder, 'broken.yaml'), DESCRIPTION.replace('ports', 'prots'))
writeFileSync(join(folder, 'flat.yaml'), DESCRIPTION.replace(/^status.*\n/m, '').replace(/, read: .*/, ' }'))

const START = 'faultline: 1\ntitle: t\nexpect: [{ metric: availability, is: ">= 50%" }]\n'
const check = (cluster: string, rest = '') => parsePlan(`${START}cluster: ${cluster}\n${rest}`, systemsFrom(folder))
const errorsOf = (cluster: string, rest = ''): string[] =>
  check(cluster, rest).problems.map(
    ({ line, column, message, suggestion }) => `${line}:${column} ${message} (${suggestion})`,
  )
const withSettings = (settings: string): string[] => errorsOf(`{ system: ./ours.yaml, settings: { ${settings} } }`)

it.each([
  ['timeot: 1s', '4:45 unknown key "timeot" (timeout)'],
  ['Timeout: 1s', '4:45 unknown key "Timeout" (timeout)'],
  ['timeout: 3MiB', '4:54 "3MiB" is not a duration (a number and one of µs, ms, s, m, h, e.g. 5ms) (null)'],
  ['timeout: 1', '4:54 "1" has no unit: a duration is written like 1s (1s)'],
  ['timeout: 100', '4:54 "100" has no unit: a duration is written like 100ms (100ms | 100s)'],
  ['timeout: 2 Sec', '4:54 "2 Sec" is not a duration (a number and one of µs, ms, s, m, h, e.g. 5ms) (2s)'],
  ['cache: 32', '4:52 "32" has no unit: a size is written like 32MiB (32MiB)'],
  ['replicas: two', '4:55 "two" is not a whole number (null)'],
  ['durable: yes', '4:54 "yes" is neither true nor false (true)'],
  ['mode: Sync', '4:51 "Sync" is not one of async, sync (sync)'],
])('%s: names place and remedy', (settings, error) => {
  expect(withSettings(settings)).toEqual([error])
})

it('reads different ways to write a value as the same, and fills in the defaults', () => {
  const { plan, problems } = check('{ system: ./ours.yaml, settings: { timeout: 1000ms } }')
  expect(problems).toEqual([])
  expect(plan!.cluster.described!.settings).toEqual({
    timeout: '1s',
    cache: '16MiB',
    replicas: '2',
    durable: 'true',
    mode: 'async',
  })
  expect(plan!.cluster.nodes.map(({ id }) => id)).toEqual(['n1', 'n2', 'lb'])
})

it('corrects a number without a unit by one click if it can mean one thing', () => {
  const text = `${START}cluster:\n  system: ./ours.yaml\n  settings:\n    timeout: 1\n`
  const [problem] = parsePlan(text, systemsFrom(folder)).problems
  const [fix] = fixesOf(text, problem!)
  expect(applyEdit(text, fix!.edit)).toContain('timeout: 1s\n')
})

it.each([
  ['a missing file', './our.yaml', "4:20 the description ./our.yaml can't be read: it does not exist (./ours.yaml)"],
  [
    'a broken file',
    './broken.yaml',
    '4:20 ./broken.yaml has an error in line 4, column 1: unknown key "prots" (and 1 more; `faultline system try ./broken.yaml` lists them) (null)',
  ],
])('says what is wrong with %s', (_what, file, error) => {
  expect(errorsOf(`{ system: ${file} }`)).toEqual([error])
})

it("says nothing about the nodes while their description can't be read", () => {
  const rest = `blastRadius: { nodes: 6 }
zones: { links: {} }
timeline:
  - { id: a, at: 1s, for: 2s, fault: crash, target: lb }
  - { id: b, at: 4s, for: 2s, fault: latency, latency: 10ms, target: lb->api }
`
  expect(check('{ system: ./broken.yaml }', rest).problems.map(({ path }) => path)).toEqual(['cluster.system'])
})

it('refuses nodes, targets and requests that the system does not have', () => {
  const crash = 'timeline: [{ id: c, at: 1s, for: 2s, fault: crash, target: leader }]\n'
  expect(errorsOf('{ system: ./ours.yaml, nodes: 4 }')).toEqual([
    '4:40 Orders has no command for n3, n4: leave out nodes to use n1, n2, lb (null)',
  ])
  expect(errorsOf('{ system: ./flat.yaml }', crash)).toEqual([
    '1:1 clients of Orders can only write, because its description has no read ({ put: 100, get: 0 })',
    '5:60 "leader": no node of Orders leads (any | n1)',
  ])
  expect(
    errorsOf('{ system: ./flat.yaml }', 'load: { mix: { put: 100 } }\nguards: [{ when: elections > 3, then: stop }]\n'),
  ).toEqual(['6:18 no node of Orders leads, so there are no elections (availability)'])
})

it('makes a text that means the same elsewhere, and changes nothing else in it', () => {
  const text = `${START}# ours\ncluster: { system: ./ours.yaml } # here\nvariants: { a: { cluster.system: ./ours.yaml }, b: { cluster.system: etcd } }\n`
  const moved = portable(text, folder)
  expect(moved).toContain(
    `cluster: { system: "${folder}/ours.yaml", nodes: [{ id: n1 }, { id: n2 }, { id: lb }] } # here`,
  )
  expect(moved).toContain(`a: { cluster.system: "${folder}/ours.yaml" }, b: { cluster.system: etcd }`)
  expect(parsePlan(moved, noDescriptions).plan!.cluster.nodes).toEqual(
    check('{ system: ./ours.yaml }').plan!.cluster.nodes,
  )
})

it('warns of a write that never sends the value, which would make every write look lost', () => {
  writeFileSync(join(folder, 'no-value.yaml'), DESCRIPTION.replace('/${value}', ''))
  expect(check('{ system: ./no-value.yaml }').problems).toMatchObject([
    { severity: 'warning', message: expect.stringContaining('the request has no ${value}') },
  ])
})
