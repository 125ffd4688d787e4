/** What the window needs for one's own system: its files, added requests, completion, and the lines of failed steps. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { SYSTEM_EXAMPLES, SYSTEM_TEMPLATES } from '@shared/api/systems'
import { all } from '@shared/languages/all'
import { firstPlan } from '@shared/plan/templates/first-plan'
import { namedRequestsOf } from '@shared/descriptions/description'
import { draftDescription } from '@shared/drafts/draft'
import { withRequests } from '@shared/drafts/more-requests'
import { completionsInDescription, helpInDescription } from '@shared/descriptions/editing/assist'
import { placeOfStep, type TrialStep } from '@shared/descriptions/trial'
import { parseSystem, shippedParts } from '../../../src-main/applications/loading/read-system'
import type { DataFolder } from '../../../src-main/lab/processes/paths'
import { SystemLibrary } from '../../../src-main/applications/loading/library'
import { stepOf } from '../../../src-main/applications/trial/steps'
import { inRoot } from '../../../src-main/setup/places.mjs'

const SHOP = readFileSync(inRoot('resources', 'systems', 'shop.yaml'), 'utf8')
const drafted = (text: string): string =>
  draftDescription('Shop', [{ name: 'Procfile', text, folder: '.', read: () => null }], shippedParts).text
const DRAFT = drafted('api: PORT=8081 node api.js\nfront: PORT=8080 API=http://localhost:8081 node front.js\n')

function requestsIn(text: string) {
  const { description, problems } = parseSystem(text)
  expect(problems).toEqual([])
  return namedRequestsOf(description!)
}

describe('the library of descriptions', () => {
  let folder: string
  let library: SystemLibrary
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'faultline-own-'))
    library = new SystemLibrary({ root: join(folder, 'data') } as DataFolder)
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  it('writes a draft beside its source once, and never over another file', async () => {
    cpSync(inRoot('resources', 'systems', 'shop', 'Procfile'), join(folder, 'Procfile'))
    const first = await library.draft([join(folder, 'Procfile')])
    expect(first.file).toBe(join(folder, 'system.yaml'))
    expect((await library.draft([join(folder, 'Procfile')])).file).toBe(first.file)
    library.save(first.id, '# mine\n', first.version)
    expect((await library.draft([join(folder, 'Procfile')])).file).toBe(join(folder, 'system-2.yaml'))
    expect(readFileSync(first.file, 'utf8')).toBe('# mine\n')
  })

  it('replaces a file that another program has changed only on request', () => {
    const { id, file, version } = library.fromTemplate('service', folder)
    writeFileSync(file, 'theirs')
    expect(() => library.save(id, 'mine', version)).toThrow(expect.objectContaining({ code: 'busy' }))
    expect(library.save(id, 'mine', null).text).toBe('mine')
  })

  it('writes only to files that it lists, and leaves a file that it forgets', () => {
    const { id, file, text } = library.fromTemplate('running', folder)
    library.forget(id)
    for (const unknown of [id, file]) expect(() => library.save(unknown, '', null)).toThrow('no longer in the list')
    expect([library.list(), readFileSync(file, 'utf8')]).toEqual([[], text])
  })

  it.each(SYSTEM_EXAMPLES)('copies %s with the programs that it runs', (example) => {
    const { file, text } = library.fromExample(example)
    const [, program] = /node (?:\$\{home\}\/)?(\S+\.mjs)/.exec(text)!
    expect(readFileSync(join(file, '..', program!), 'utf8')).toContain('import')
  })
})

describe('added requests', () => {
  it('replace the sample request of a draft, which goes to the service that nobody calls', () => {
    expect(requestsIn(DRAFT)).toMatchObject([{ name: 'home', to: 'front' }])
    const text = withRequests(DRAFT, 'post /orders {"item": "a, b", "password": "x"}\n\n/orders/${id}', 'front')
    expect(requestsIn(text)).toMatchObject([
      { name: 'post_orders', to: 'front', http: { method: 'POST', path: '/orders' }, keep: { id: {} } },
      { name: 'get_orders', http: { method: 'GET', path: '/orders/${id}' } },
    ])
    expect(text).toContain('json: { item: "a, b", password: "${env.PASSWORD}" }')
    expect(text).not.toContain('TODO')
  })

  it.each(
    Object.values(all).flatMap(({ ownSystems }) => SYSTEM_TEMPLATES.map((name) => ownSystems.templates[name]('X'))),
  )('replace the sample request of a template (%#)', (template) =>
    expect(requestsIn(withRequests(template, 'GET /a', 'web'))).toMatchObject([{ name: 'get_a' }]),
  )

  it('leave all that the user has written, and get names that are free', () => {
    const curl = `curl 'http://localhost:1/a' -H 'X-Note: a: b' -H 'Content-Type: text/plain' --data-raw 'one\ntwo'`
    const text = withRequests(withRequests(SHOP, curl, 'gateway'), curl, 'stock')
    const [upToRequests, rest] = SHOP.split(/(?=^promises:)/m)
    expect([text.startsWith(upToRequests!), text.endsWith(rest!)]).toEqual([true, true])
    expect(requestsIn(text).map(({ name }) => name)).toEqual(['order', 'view', 'browse', 'post_a', 'post_a_2'])
  })

  it('say what could not be copied', () => {
    expect(withRequests(DRAFT, 'curl -F a=@b localhost/c', 'front')).toMatch(/# TODO Uploads.*\n {2}post_c:/)
  })

  it('takes lines before, between and after curl commands, and passes over those of a script', () => {
    const typed = 'GET /a\nhead -n1 x\ncurl localhost/b \\\n -s | jq\nPOST /c {"n": 1}\ncurl localhost/d\n/e'
    const names = requestsIn(withRequests(DRAFT, typed, 'front')).map(({ name }) => name)
    expect(names).toEqual(['get_a', 'get_b', 'post_c', 'get_d', 'get_e'])
    expect(() => withRequests(DRAFT, `${typed}\nPOST /f {n: 1}`, 'front')).toThrow('line 8')
  })

  it.each([
    ['GET /a\norders', 'Line 2 is not a request'],
    ['POST /a {item: tea}', 'line 1 is not valid JSON'],
    ['GET /a\n'.repeat(101), 'at most 100 requests'],
  ])('are refused with the reason (%#)', (typed, reason) => {
    expect(() => withRequests(DRAFT, typed, 'front')).toThrow(reason)
  })
})

describe('the editor of descriptions', () => {
  const HEAD =
    'system: 1\nname: X\nsettings: { wait: 1s }\nrequests: { home: GET / }\nservices:\n  db: { use: valkey }\n'
  const offered = (rest: string) => completionsInDescription(HEAD + rest, (HEAD + rest).length, shippedParts)!.options

  it('offers the keys that a service lacks, each with its help', () => {
    const options = offered('  web:\n    run: a\n    re')
    expect(options.map(({ label }) => label)).toEqual(expect.arrayContaining(['ready', 'replicas', 'env']))
    expect(options.filter(({ label, help }) => label === 'run' || help === '')).toEqual([])
  })

  it('offers the parts, and the placeholders of the other services', () => {
    expect(offered('  cache:\n    use: v').map(({ label }) => label)).toContain('valkey')
    const labels = offered('  web:\n    run: a --db ${d').map(({ label }) => label)
    expect(labels).toEqual(expect.arrayContaining(['db', 'db.url', 'port', 'wait']))
    expect(labels).not.toContain('web')
  })

  it('explains a key', () => {
    expect(String(helpInDescription(SHOP, SHOP.indexOf('keep: id'), shippedParts)?.text)).toContain('later requests')
  })
})

it.each<[Parameters<typeof stepOf>[0], string]>([
  [{ step: 'request', node: 'gateway', request: 'view: GET /orders/1' }, '  view:'],
  [{ step: 'start', node: 'stock' }, 'run: node shop/stock.mjs'],
  [{ step: 'ready', node: 'orders' }, 'ready: GET /health'],
  [{ step: 'ready', node: 'cache' }, '  cache:'],
  [{ step: 'link', request: 'orders->payments' }, 'PAYMENTS_URL'],
])('a step of a trial points at its line (%#)', (given, line) => {
  const step: TrialStep = stepOf(given)
  const at = placeOfStep(SHOP, parseSystem(SHOP).description!, step)!
  expect(SHOP.slice(SHOP.lastIndexOf('\n', at), SHOP.indexOf('\n', at))).toContain(line)
})

it('a first plan lets one dependency hang, and answer 503 if it speaks HTTP', () => {
  const idsFor = (text: string) =>
    firstPlan(parseSystem(text).description!, 'x.yaml', 'X').match(/(?<=id: )\w+-(?:hangs|503)/g)
  expect(idsFor(SHOP)).toEqual(['payments-hangs', 'payments-503'])
  expect(idsFor(all.en.ownSystems.templates.service('X'))).toEqual(['cache-hangs'])
})
