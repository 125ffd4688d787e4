/** A team keeps parts of its own beside its description. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { fill } from '@shared/descriptions/texts/placeholders'
import { type Layout, contextsOf } from '@shared/descriptions/texts/contexts'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { checkDescription } from '../../../src-main/engine/doctor'
import { parseSystem, systemsFrom } from '../../../src-main/applications/loading/read-system'
import { portable } from '../../../src-main/plans/plan-files'
import type { DataFolder } from '../../../src-main/lab/processes/paths'
import { wiringOf } from '../../../src-main/applications/links/wiring'
import { SystemLibrary } from '../../../src-main/applications/loading/library'
import { loadPlanDescription, systemEntryOf, trustVersion } from '../../../src-main/applications/loading/located'
import { newFolder } from '../../folder'

const DESCRIPTION = `system: 1
name: Shop
settings: { webs: 1 }
services:
  web: { run: node web.js, replicas: "\${webs}", env: { CACHE: "\${cache.url}" } }
  worker: { run: node worker.js, env: { CACHE: "\${cache.hosts}" } }
  cache: { use: ./parts/burrow.yaml, settings: { size: 32 } }
requests: { home: { to: web, http: GET / } }
`
const PART = `system: 1
name: Burrow
nodes: 1
ports: [data]
programs: { burrowd: "Ask the platform team." }
settings: { size: 64 }
files: { burrow.conf: "size \${size}" }
run: { burrow: "burrowd --port \${data.port}" }
offers: { url: "burrow://\${address}" }
`
const PLAN = 'faultline: 1\ntitle: T\ncluster: { system: ./shop.yaml, settings: { webs: 2 } }\nload: { rate: 10/s }\n'

function team(part = PART) {
  const folder = newFolder()
  const [file, partFile] = [join(folder, 'shop.yaml'), join(folder, 'parts', 'burrow.yaml')]
  mkdirSync(join(folder, 'parts'))
  writeFileSync(file, DESCRIPTION)
  writeFileSync(partFile, part)
  return { folder, file, partFile, data: { root: join(folder, 'data') } as DataFolder }
}

it.each([
  ['as it is', PART],
  ['with a BOM and CRLF', `\uFEFF${PART.replaceAll('\n', '\r\n')}`],
])('is read %s', (_, part) => {
  expect(parseSystem(DESCRIPTION, team(part).folder).problems).toEqual([])
})

it('needs neither offers nor a client', () => {
  const { folder } = team(PART.replace(/^offers.*\n/m, ''))
  expect(parseSystem(DESCRIPTION.replace('cache.url', 'cache'), folder).problems).toEqual([])
})

it.each([
  [PART.replace('data.port', 'data.prot'), /burrow\.yaml has an error in line 8, column 16: .* → \$\{data\.port\}/],
  [DESCRIPTION, /burrow\.yaml has an error in line 4, column 1: .*can't have services/],
])('names the file and the line of its error, at the line that uses it', (part, problem) => {
  const { problems } = parseSystem(DESCRIPTION, team(part).folder)
  expect(problems.map(({ line, message }) => [line, String(message)])).toEqual([[7, expect.stringMatching(problem)]])
})

it('suggests the file that was meant', () => {
  const { problems } = parseSystem(DESCRIPTION.replace('burrow', 'burow'), team().folder)
  expect(problems).toMatchObject([{ line: 7, suggestion: './parts/burrow.yaml' }])
})

it('is reported as missing also beside a plan that uses it', () => {
  const { folder, file } = team()
  writeFileSync(file, DESCRIPTION.replace('parts/burrow', 'burrow'))
  writeFileSync(join(folder, 'plan.yaml'), PLAN)
  expect(String(parsePlan(PLAN, systemsFrom(folder)).problems[0]!.message)).toContain("burrow.yaml can't be read")
})

it('is shown in the question, and a change to it asks again', () => {
  const { file, partFile, data } = team()
  const entry = () => systemEntryOf(file, '', data, { nodes: [], settings: {} })
  const { runs, version } = entry()
  const shown = runs.flatMap(({ items }) =>
    items.map(({ name, text, lines = [] }) => `${name}: ${text}${lines.join('')}`),
  )
  expect(shown).toEqual(
    expect.arrayContaining([
      'cache burrow: burrowd --port ${data.port}',
      'cache burrow.conf: size 32',
      '${cache.url}: burrow://${address}',
    ]),
  )
  expect(shown.join()).not.toContain('${cache.hosts}:')
  trustVersion(file, version, data)
  expect(entry().isTrusted).toBe(true)
  writeFileSync(partFile, PART.replace('--port', '--other --port'))
  expect(entry().isTrusted).toBe(false)
  expect(() => trustVersion(file, version, data)).toThrow('has changed')
})

it('has its missing program named, with the way to get it', () => {
  const { ok, found, remedy } = checkDescription('shop.yaml', team().file)
  expect([ok, String(found), String(remedy)]).toEqual([
    false,
    'cache needs the program burrowd, which is not in PATH.',
    'Ask the platform team.',
  ])
})

it('is not needed to read the plan that a run has stored', () => {
  const { folder, partFile } = team()
  const stored = portable(PLAN, folder)
  rmSync(partFile)
  expect(parsePlan(stored, noDescriptions).plan!.cluster.services.map(({ name }) => name)).toContain('cache')
})

it('reaches the editor of the window, also before the text that uses it is saved', () => {
  const { file, data } = team()
  writeFileSync(file, 'system: 1\n')
  const library = new SystemLibrary(data)
  expect(library.partsOf(library.open(file).id, DESCRIPTION)).toMatchObject({
    './parts/burrow.yaml': { description: { name: 'Burrow' } },
  })
})

describe('an edit in the form of services', () => {
  const EDITED = `${DESCRIPTION}promises: { within: 9s }\n`

  function trusted() {
    const made = team()
    const library = new SystemLibrary(made.data)
    const { id, version } = library.open(made.file)
    const entry = () => systemEntryOf(made.file, '.', made.data)
    trustVersion(made.file, entry().version!, made.data)
    return { ...made, library, id, version, entry }
  }

  it.each([true, false])('keeps the trust, and one in the editor does not: %s', (isOfForm) => {
    const { library, id, version, entry } = trusted()
    library.save(id, EDITED, version, isOfForm)
    expect(entry()).toMatchObject({ isTrusted: isOfForm, found: { description: {} } })
  })

  it('gets no trust if another program has changed the description', () => {
    const { library, id, file, version, entry } = trusted()
    writeFileSync(file, `# theirs\n${DESCRIPTION}`)
    expect(() => library.save(id, EDITED, version, true)).toThrow(expect.objectContaining({ code: 'busy' }))
    library.save(id, EDITED, library.read(id).version, true)
    expect(entry().isTrusted).toBe(false)
  })

  it('gets no trust if a part has changed, or the file is overwritten', () => {
    const [changed, overwritten] = [trusted(), trusted()]
    writeFileSync(changed.partFile, `# theirs\n${PART}`)
    changed.library.save(changed.id, EDITED, changed.version, true)
    overwritten.library.save(overwritten.id, EDITED, null, true)
    expect([changed.entry().isTrusted, overwritten.entry().isTrusted]).toEqual([false, false])
  })
})

describe('a value with callers', () => {
  function placed(each: string) {
    const { folder, file } = team(`${PART}values: { all: { callers: "${each}", join: " " } }\n`)
    const { services } = parsePlan(PLAN, systemsFrom(folder)).plan!.cluster
    const configured = loadPlanDescription({ reference: file, settings: {} })
    const { addresses } = wiringOf(configured.description, services)
    const layout: Layout = {
      secrets: new Secrets(),
      portOf: (name) => 2000 + addresses.findIndex((one) => one.name === name),
      placeOf: (id, { ports }) => ({
        id,
        dir: '',
        ports: Object.fromEntries(ports.map((name, index) => [name, { own: 1000 + index, public: 0 }])),
      }),
    }
    const text = fill('${all}', contextsOf(configured, services, layout).at(-1)!, 'cache')
    return { text, ends: addresses.map(({ portName }) => portName) }
  }

  it('gives each replica of each caller a port, to which all its addresses lead', () => {
    expect(placed('${caller.number}:${caller.id}:${caller.port}=${caller.link}')).toEqual({
      text: '1:web1:1001=127.0.0.1:2000 2:web2:1002=127.0.0.1:2001 3:worker:1003=127.0.0.1:2002',
      ends: ['for:web1', 'for:web2', 'for:worker', 'for:worker'],
    })
  })

  it('leaves all links at the port for clients if it names no port', () => {
    expect(placed('${caller.link.port}')).toEqual({
      text: '2000 2001 2002',
      ends: [undefined, undefined, undefined, 'data'],
    })
  })
})
