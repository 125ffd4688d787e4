/** A file in the wrong place gets one sentence that says what it is, and what to do. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type Wanted, wrongKindOf } from '@shared/file-kinds'
import { parseTemplate } from '@shared/plan/variants/set'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parseDescription } from '@shared/descriptions/parse'
import { Handbook } from '../../src-main/files/handbook'
import { readInPieces, readPlan, readFileOrStdin } from '../../src-main/cli/plan-file'
import { parseProxyTarget } from '../../src-main/export/proxy-target'
import { inRoot } from '../../src-main/setup/places.mjs'
import { newFolder } from '../folder'

const WANTED: Wanted[] = ['plan', 'description', 'target', 'history', 'journal', 'baseline', 'cluster']
const written = (...path: string[]): string => readFileSync(inRoot('test/unit/files/earlier', ...path), 'utf8')

const foreign: [name: string, text: string][] = [
  ['a Chaos Mesh experiment', 'kind: PodChaos\napiVersion: chaos-mesh.org/v1alpha1\nspec: { action: pod-kill }\n'],
  [
    'a Chaos Mesh experiment',
    'apiVersion: v1\nkind: Namespace\n---\napiVersion: chaos-mesh.org/v1alpha1\nkind: Schedule',
  ],
  ['a Chaos Mesh experiment', '{"apiVersion":"chaos-mesh.org/v1alpha1","kind":"Workflow"}'],
  ['a Chaos Mesh experiment', written('mesh', 'workflow.yaml')],
  ['a LitmusChaos experiment', 'apiVersion: litmuschaos.io/v1alpha1\nkind: ChaosEngine\n'],
  ['an OpenSLO file', '\uFEFFapiVersion: openslo/v1\r\nkind: SLO\r\n'],
  ['an OpenSLO file', '- apiVersion: openslo.com/v2alpha\n  kind: SLO\n'],
  ['a Kubernetes manifest', '# The store\n---\napiVersion: apps/v1\nkind: StatefulSet\n'],
  ['a Kubernetes manifest', '{{- if .Values.on }}\napiVersion: v1\nkind: Service\n{{- end }}\n'],
  ['a Kubernetes manifest', '{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"Pod"}]}'],
  ['a Chaos Toolkit experiment', '{\n "title": "Kill",\n "method": []\n}'],
  ['a Chaos Toolkit experiment', written('toolkit', 'experiment.yaml')],
  ['a Toxiproxy configuration', '[{"name":"db","listen":"127.0.0.1:1","upstream":"127.0.0.1:2"}]'],
  ['a Jepsen history', '{:index 0, :time 12, :type :invoke, :process 0, :f :read, :value nil}\n'],
  ['a Jepsen history', '[{:process 0 :type :invoke :f :write :value 1}\n {:process 0 :type :ok :f :write :value 1}]'],
  ['a Jepsen history', '; a register\n#jepsen.history.Op{:index 0, :type :invoke, :f :read}\n'],
  ['a Jepsen history', '3\t:invoke\t:cas\t[1 2]\n3\t:fail\t:cas\t[1 2]\n'],
  ['a Jepsen history', '{"type":"invoke","f":"read","process":0}\n{"type":"ok","f":"read","process":0}\n'],
  ['a k6 script', "import http from 'k6/http'\nexport default function () {\n  http.get(url)\n}\n"],
  ['a k6 script', 'import {\n  sleep,\n} from "k6";\n'],
  [
    'a k6 result',
    '{"type":"Metric","data":{"name":"vus"},"metric":"vus"}\n{"type":"Point","data":{},"metric":"vus"}\n',
  ],
  ['a k6 result', '{\n"root_group": {},\n"metrics": {}\n}'],
  ['a k6 result', 'metric_name,timestamp,metric_value\nvus,1,1\n'],
  ['a Dockerfile', 'FROM node:24\nCMD ["node", "server.js"]\n'],
  ['a Procfile', 'web: bundle exec puma\n'],
  ['a Procfile', '# three members\nkv1: bin/kv --name one\nkv2: bin/kv --name two\n'],
]

const own: [name: string, wanted: Wanted | null, text: string][] = [
  ['a plan', 'plan', 'faultline: 1\ntitle: A\n'],
  ['a plan', 'plan', 'title: Without a version\ncluster: { nodes: 3 }\n'],
  ['a plan', 'plan', '{"faultline":1,"title":"A"}'],
  ['a system description', 'description', 'system: 1\nname: A\nservices: { a: { command: x } }\n'],
  ['a system description', 'description', 'name: A\nports: [http]\nrun: { a: ./a }\n'],
  ['the target of an export', 'target', written('toolkit', 'target.yaml')],
  ['a history of requests', 'history', written('load', 'history.jsonl')],
  [
    'a history of requests',
    'history',
    '{"client":"c","op":"get","outcome":"ok","cluster":"a","type":1,"f":1,"process":1}',
  ],
  ['a journal of faults', 'journal', '{"cluster":"staging","faults":[]}'],
  ['a journal of faults', 'journal', '{"experiment":{"method":[]},"run":[]}'],
  ['a journal of faults', 'journal', '{"items":[{"apiVersion":"chaos-mesh.org/v1alpha1","kind":"WorkflowNode"}]}'],
  ['a journal of faults', 'journal', '{"apiVersion":"v1","kind":"List","items":[]}'],
  ['a journal of faults', 'journal', '{"apiVersion":"v1","kind":"List","items":[{"spec":{"templateName":"a"}}]}'],
  ['a Docker Compose file', null, 'name: shop\nservices:\n  db:\n    image: postgres:${TAG}\n'],
  ['a Docker Compose file', null, 'x-node: &node { build: . }\nservices: { a: *node }\n'],
  ['a Docker Compose file', null, 'x-node: &node { image: etcd }\nservices:\n  a:\n    <<: *node\n'],
  [
    'a Docker Compose file',
    null,
    `x-a: &a { image: a }\nservices:\n  db:\n    image: b\n${Array.from({ length: 200 }, (_, i) => `  s${i}: *a\n`).join('')}`,
  ],
  ['a saved baseline', 'baseline', '{"baseline":1,"plans":[]}'],
  ['the output of `faultline up`', 'cluster', '{"nodes":[],"admin":"","token":""}'],
  ['the result of a run', null, written('run', 'report.json')],
  ['the result of a run', null, written('gate', 'gate.json')],
  ['the result of a run', null, written('gate', 'Tiny', 'repeat.json')],
]

function expectSentence(sentence: string | null, start: string): void {
  expect(sentence?.english.slice(0, start.length)).toBe(start)
  const page = /\(see `faultline handbook ([\w-]+)`\)$/.exec(sentence!)?.[1]
  expect(new Handbook(inRoot('resources/handbook')).names).toContain(page)
}

it.each(foreign)('%s is recognized by every reader: %j', (name, text) => {
  for (const wanted of WANTED)
    expectSentence(wrongKindOf(text, wanted), `this is ${name}, which Faultline can't import: `)
})

it.each(own)('%s is accepted only as a %s: %j', (name, right, text) => {
  for (const wanted of WANTED)
    if (wanted === right) expect(wrongKindOf(text, wanted)).toBeNull()
    else expectSentence(wrongKindOf(text, wanted), `this is ${name}`)
})

it.each(['', 'title: Restart with --force\n', 'faultlin: 1\ntitle: A\n', 'a: *b', '[[[', 'null', '"text"', 'hello'])(
  'an unknown or unfinished file is left to its reader: %j',
  (text) => expect(WANTED.map((wanted) => wrongKindOf(text, wanted))).toEqual(WANTED.map(() => null)),
)

it('no text makes it throw', () => {
  fc.assert(fc.property(fc.oneof(fc.string(), fc.json()), (text) => void wrongKindOf(text, 'history')))
})

it('a plan or description that ships is not taken for something else when its version is missing', () => {
  for (const [folder, wanted] of [
    ['plans', 'plan'],
    ['drills', 'plan'],
    ['systems', 'description'],
  ] as const)
    for (const name of readdirSync(inRoot('resources', folder)).filter((one) => one.endsWith('.yaml'))) {
      const text = readFileSync(inRoot('resources', folder, name), 'utf8').replace(/^(faultline|system): 1.*/m, '')
      expect(wrongKindOf(text, wanted), name).toBeNull()
    }
})

describe('the sentence is all that is said about', () => {
  const COMPOSE = own.find(([name]) => name === 'a Docker Compose file')![2]
  const SENTENCE = 'this is a Docker Compose file'
  const saved = (text: string): string => {
    const file = join(newFolder(), 'given')
    writeFileSync(file, text)
    return file
  }

  it.each([
    ['a plan', (text: string) => parseTemplate(text, noDescriptions)],
    ['a description', parseDescription],
    ['a target', parseProxyTarget],
  ])('%s', (_, parse) => {
    expect(parse(COMPOSE).problems).toMatchObject([{ message: expect.stringContaining(SENTENCE), suggestion: null }])
  })

  it('a plan with --set', () => {
    expect(() => readPlan(saved(COMPOSE), ['cluster.nodes=3'])).toThrow(SENTENCE)
  })

  it('a journal or a baseline', () => {
    expect(() => readFileOrStdin(saved(COMPOSE), 'journal')).toThrow(SENTENCE)
  })

  it('a long history, or one that is too long for a plan', () => {
    const file = saved('{:type :invoke, :f :read, :value nil, :process 0}\n'.repeat(50_000))
    expect(() => [...readInPieces(file)]).toThrow('this is a Jepsen history')
    expect(() => readPlan(file, [])).toThrow('this is a Jepsen history')
  })
})
