/** What reaches a program: settings as they were typed, and the words that a shell would make of its command. */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import { setValues } from '@shared/plan/variants/set'
import { requestsOf } from '@shared/descriptions/client/client'
import type { ClientRequests } from '@shared/descriptions/description'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { parseDescription } from '@shared/descriptions/parse'
import { likeDefault } from '@shared/descriptions/sections/settings'
import { parseCommand } from '@shared/descriptions/texts/command'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { loadPlanDescription } from '../../../src-main/applications/loading/located'
import { settingsOf } from '../../../src-main/applications/loading/setting-texts'
import { describedApi } from '../../../src-main/load/described-api'
import { newFolder } from '../../folder'

const descriptionWith = (command: string): string => `system: 1
name: Echo
nodes: 2
ports: [http]
settings: { lease: 120s, mask: 0022, heap: 2000KB, mode: ["a: b", "007"] }
values: { none: "" }
run: { server: ${JSON.stringify(command)} }
client: { write: { http: "PUT /\${id}/\${key}", ok: "^200 \${id}$" } }
`
const SETTINGS = './echo ${lease} ${lease.ms} ${mask} ${heap} ${mode}'
const { description } = parseDescription(descriptionWith(SETTINGS))
const context: PlaceholderContext = {
  description: description!,
  home: "/home/Ann's lab",
  settings: settingsOf(description!, {}, String),
  places: ['n1', 'n2'].map((id) => ({ id, dir: `/my data/${id}`, ports: {} })),
}
const wordsOf = (command: string): string[] => parseCommand(command, context, 'n1')

function planWith(description: string, settings = '', more = '', sets: string[] = []) {
  const folder = newFolder()
  writeFileSync(join(folder, 'echo.yaml'), description)
  const cluster = `cluster: { system: ${join(folder, 'echo.yaml')}, settings: { ${settings} } }`
  const text = `faultline: 1\ntitle: t\n${cluster}\nload: { mix: { put: 1 } }\nexpect: [{ metric: availability, is: ">= 5%" }]`
  return parsePlan((setValues(`${text}\n${more}`, sets, noDescriptions) as { text: string }).text, systemsFrom(folder))
}

describe('a setting', () => {
  it.each([
    ['', '120s|120000|0022|2000KB|a: b'],
    ['lease: 0.5s, mask: 0077, heap: 1024KiB, mode: 007', '0.5s|500|0077|1024KiB|007'],
    ['lease: 2m', '2m|120000|0022|2000KB|a: b'],
    ['lease: 3 s', '3s|3000|0022|2000KB|a: b'],
  ])('of a plan with "%s" arrives as %s', (settings, args) => {
    const found = loadPlanDescription(planWith(descriptionWith(SETTINGS), settings).plan!.cluster.described!)
    expect(
      parseCommand(SETTINGS, { ...context, ...found }, 'n1')
        .slice(1)
        .join('|'),
    ).toBe(args)
  })

  it('stays as typed in a variant, in a comparison and with --set', () => {
    const more = `variants: { a: { cluster.settings.mask: 0007 } }
compare: { vary: { cluster.settings.lease: [60s, 1.5s] } }`
    const led = `${descriptionWith(SETTINGS)}status: { http: GET /, leader: a, follower: b }`
    const { variants, comparison, problems } = planWith(led, '', more, [
      'cluster.nodes=3',
      'cluster.settings.heap=01000KB',
    ])
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
    expect(
      [...variants, ...comparison!.configurations].map(({ plan }) => plan.cluster.described!.settings),
    ).toMatchObject([{ mask: '0007', heap: '01000KB' }, { lease: '60s' }, { lease: '1.5s' }])
  })

  it('is proposed in the unit of its default', () => {
    expect(likeDefault(description!.settings['lease']!, 240_000)).toBe('240s')
    expect(likeDefault(description!.settings['mask']!, 44)).toBe('44')
  })
})

describe('a command', () => {
  const ofShell = (words: string): string[] =>
    execFileSync('sh', ['-c', `printf '%s\\0' ${words}`], { encoding: 'utf8' })
      .split('\0')
      .slice(0, -1)

  it.skipIf(process.platform === 'win32')('has the words that sh finds in it', () => {
    const made = (...parts: string[]) =>
      fc.array(fc.constantFrom(...parts), { maxLength: 5 }).map((all) => all.join(''))
    const word = fc.oneof(
      made('a', '=', '\\ ', "\\'", '\\"', '\\\\', '\\$', 'b#', '\\\n').map((text) => `x${text}`),
      made('a', ' ', '"', '\\', '$', '>', '\n', '`').map((text) => `--x='${text}'`),
      made('a', ' ', "'", '\\"', '\\\\', '\\$', '\\`', '\\d', ';', '\n').map((text) => `"${text}"`),
    )
    const words = fc.array(word, { minLength: 1, maxLength: 8 }).map((all) => all.join(' '))
    fc.assert(fc.property(words, (text) => void expect(wordsOf(text)).toEqual(ofShell(text))))
  })

  it('keeps a folder with blanks in one word, and an empty value only in quotes', () => {
    expect(wordsOf('${home}/server --data=${dir} ${none} "${none}"')).toEqual([
      "/home/Ann's lab/server",
      '--data=/my data/n1',
      '',
    ])
  })

  it('keeps such a folder in one word of a script, too', () => {
    const [, , script] = wordsOf(`sh -c '\${home}/server "\${dir}/a" \${n2.dir}'`)
    expect(ofShell(script!)).toEqual(["/home/Ann's lab/server", '/my data/n1/a', '/my data/n2'])
  })

  it('passes on signs inside a word, which have a meaning only in a shell', () => {
    const command = './server --peers a;b http://h/?a=1&b=2 #fff *.db ">" "a | b"'
    expect(wordsOf(command).slice(2)).toEqual(['a;b', 'http://h/?a=1&b=2', '#fff', '*.db', '>', 'a | b'])
    expect(parseDescription(descriptionWith(command)).problems).toEqual([])
  })

  it("is refused with an apostrophe that isn't quoted", () => {
    expect(parseDescription(descriptionWith("./server --owner Ann's"))).toMatchObject({
      description: null,
      problems: [{ path: 'run.server', line: 7, message: expect.stringContaining('quote that is not closed') }],
    })
  })

  it.each(['>out.log', '2>&1', '|', '&&', '$HOME', '~/data'])(
    'with %s still runs, and its plan gets a warning',
    (word) => {
      const { plan, problems } = planWith(descriptionWith(`./server ${word} x`))
      expect(plan).not.toBeNull()
      expect(problems).toMatchObject([{ severity: 'warning', message: expect.stringContaining(`gets ${word} as`) }])
    },
  )
})

it('fills in a request and its pattern for the node that is asked', () => {
  const api = describedApi(requestsOf(description!.client as ClientRequests, context)).of!('n2')!
  const put = { op: 'put', key: 'k', value: 'v', expect: null, client: 'c', seq: 1 } as const
  expect(api.exchangeOf(put, false).path).toBe('/n2/k')
  const answer = (body: string) => ({ kind: 'answer', status: 200, body, begunNs: 0, startNs: 0, endNs: 0 }) as const
  expect(['n1', 'n2'].map((body) => api.verdictOf('put', answer(body)).outcome)).toEqual(['unknown', 'ok'])
})
