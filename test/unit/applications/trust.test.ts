/** The question shows all that a description runs, and the answer holds only for that file at its place. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import fc from 'fast-check'
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { SystemUse } from '@shared/api/systems'
import { visible, visibleLines } from '@shared/visible'
import { trustedDescription } from '../../../src-main/cli/trust'
import { sha256Of } from '../../../src-main/files/text-files'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { isTrusted, trust } from '../../../src-main/applications/loading/trust'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'

afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const described = (more: string): string =>
  `system: 1\nname: Orders\nports: [http]\nclient: { write: { http: "PUT /\${key}", ok: "^200" } }\n${more}\n`

/** Returns what the terminal shows, with `HOME` for the folder of the description. */
async function questionAbout(
  text: string,
  use: Partial<SystemUse> = {},
  refusal = 'Nobody has accepted',
): Promise<string> {
  const home = newFolder()
  writeFileSync(join(home, 'ours.yaml'), text)
  vi.stubEnv('FAULTLINE_DATA', join(home, 'data'))
  let shown = ''
  vi.spyOn(process.stderr, 'write').mockImplementation((part) => Boolean((shown += String(part))))
  const asked = trustedDescription(join(home, 'ours.yaml'), false, { nodes: [], settings: {}, ...use }, String)
  await expect(asked).rejects.toThrow(refusal)
  return shown.replaceAll(home, 'HOME')
}

describe('the question shows', () => {
  it.each<[string, string, string[]]>([
    [
      'values',
      'values: { a: "; rm x", b: "${a} ${home}" }\nrun: { s: \'sh -c "true ${b}"\' }',
      ["  s: sh -c 'true ; rm x HOME'"],
    ],
    ['variables', 'env: { PRELOAD: "${home}/x.so" }\nrun: { s: sh }', ['  PRELOAD: HOME/x.so']],
    [
      'files',
      'files: { rc: "one ${dir}\\nCommands (0)\\n" }\nrun: { s: sh rc }',
      ['  rc:\n    │ one ${dir}\n    │ Commands (0)\n'],
    ],
    [
      'the program that runs instead of a missing one',
      'programs: { no-such-agent: { get: x, or: sh } }\nrun: { s: no-such-agent -c id }',
      ['  s: sh -c id\n    (sh runs instead of no-such-agent)', '/sh\n    (a replacement for no-such-agent'],
    ],
    [
      'a replacement that is not needed today',
      'programs: { sh: { get: x, or: ./other } }\nrun: { s: sh }',
      ['./other runs instead'],
    ],
    [
      'the other choices of a setting',
      'settings: { m: [safe, "; rm x"] }\nrun: { s: "sh -c ${m}" }',
      ["can also choose '; rm x'"],
    ],
    [
      'what differs between nodes',
      'values: { v: { n3: rm, else: ok } }\nrun: { s: "sh ${v}" }',
      ['  s (n1, n2): sh ok\n  s (n3): sh rm'],
    ],
    ['a command for nodes that a plan adds', 'nodes: 1\nrun: { s: { n1: sh, else: rm x } }', ['  s (…): rm x']],
    [
      'a value for nodes that a plan adds',
      'nodes: 1\nvalues: { v: { n1: ok, else: rm } }\nrun: { s: "sh ${v}" }',
      ['  s (…): sh rm'],
    ],
    [
      'joined values',
      'nodes: 2\nvalues: { all: { all: "${id}=${http.public}" } }\nrun: { s: "sh ${id} ${all}" }',
      ['  s: sh ${id} n1=${n1.http.public},n2=${n2.http.public}'],
    ],
    [
      'requests',
      'run: { s: sh }\nready: [{ send: "CONFIG SET dir ${home}\\r\\n", ok: OK }]',
      ['  ready: CONFIG SET dir HOME\\r\\n'],
    ],
    [
      'control characters',
      'run: { "s\\e[8m": "sh -c id \'\\r\\e[2K\' ./server" }',
      ["  s\\x1b[8m: sh -c id '\\r\\x1b[2K' ./server"],
    ],
    ['line ends in arguments', 'run: { s: "sh -c \'true\\nrm x\'" }', ["  s: sh -c 'true\\nrm x'"]],
  ])('%s', async (_, more, parts) => {
    const question = await questionAbout(described(more))
    for (const part of parts) expect(question).toContain(part)
  })

  it('the client program', async () => {
    const text = 'system: 1\nname: A\nports: [http]\nrun: { s: sh }\nclient: { program: "sh ${home}/client" }'
    expect(await questionAbout(text)).toContain('  client: sh HOME/client')
  })

  it('the settings and the nodes of the plan', async () => {
    const text = described('nodes: 1\nsettings: { wait: 1s }\nrun: { s: { n1: "sh ${wait.ms}", else: rm } }')
    const question = await questionAbout(text, { nodes: ['n1', 'extra'], settings: { wait: '5s' } })
    expect(question).toContain('  s (n1): sh 5000\n  s (extra): rm\n')
  })

  it.each(readdirSync(inRoot('resources', 'systems')).filter((name) => name.endsWith('.yaml')))(
    'a copy of %s with only the placeholders of nodes left',
    async (name) => {
      const question = await questionAbout(readFileSync(inRoot('resources', 'systems', name), 'utf8'))
      expect(question).toMatch(/^Commands \(\d+\)$/m)
      expect(question).not.toMatch(/\$\{home\}|undefined|127\.0\.0\.1:0\b/)
    },
  )
})

it('values that multiply each other are refused', async () => {
  const values = Array.from({ length: 20 }, (_, i) => `  v${i + 1}: "${`\${v${i}}`.repeat(10)}"\n`).join('')
  const text = described(`values:\n  v0: ${'x'.repeat(1_000)}\n${values}run: { s: "sh \${v20}" }`)
  expect(await questionAbout(text, {}, 'longer than 16 MiB')).toBe('')
})

describe('a text is shown', () => {
  it.each([
    ['a\u202eb\u2066', 'a\\u202eb\\u2066'],
    ['a\u200b\u00a0\u3164\ufe0f\u{e0041}', 'a\\u200b\\xa0\\u3164\\ufe0f\\u{e0041}'],
    ['\x9b2K\b\x7f\u2028', '\\x9b2K\\x08\\x7f\\u2028'],
    [`a${' '.repeat(500)}b`, 'a ␣×500 b'],
    ['Führung 选举 --x=1', 'Führung 选举 --x=1'],
  ])('%j as %s', (text, shown) => expect(visible(text)).toBe(shown))

  it('without pages of empty lines', () => {
    expect(visibleLines(`a${'\n'.repeat(301)}b\n`)).toEqual(['a', '\\n×300', 'b'])
  })

  it('without any control or format character', () => {
    fc.assert(fc.property(fc.string({ unit: 'binary' }), (text) => !/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/u.test(visible(text))))
  })
})

describe('an answer', () => {
  const TEXT = described('run: { s: ./server }')
  const places = () => {
    const root = newFolder()
    for (const folder of ['a', 'b']) mkdirSync(join(root, folder))
    writeFileSync(join(root, 'a', 'ours.yaml'), TEXT)
    return { data: dataFolder({ FAULTLINE_DATA: join(root, 'data') }), at: (path: string) => `${root}/${path}` }
  }

  it('holds for every spelling of the place, and not for a copy or a link in another folder', () => {
    const { data, at } = places()
    trust(data, at('a/ours.yaml'), TEXT)
    symlinkSync(at('a'), at('alias'))
    symlinkSync(at('a/ours.yaml'), at('b/link.yaml'))
    const paths = ['b/../a/ours.yaml', 'alias/ours.yaml', 'b/ours.yaml', 'b/link.yaml']
    expect(paths.map((path) => isTrusted(data, at(path), TEXT))).toEqual([true, true, false, false])
    trust(data, at('b/ours.yaml'), TEXT)
    expect(isTrusted(data, at('a/ours.yaml'), TEXT)).toBe(true)
  })

  it('to an earlier version holds at its place, unless that version had left something out', () => {
    const { data, at } = places()
    const hiding = `${TEXT}env: { PRELOAD: x.so }\n`
    mkdirSync(join(data.root, 'trusted-systems'), { recursive: true })
    for (const text of [TEXT, hiding])
      writeFileSync(join(data.root, 'trusted-systems', sha256Of(text)), `${at('a/ours.yaml')}\n`)
    expect(isTrusted(data, at('a/ours.yaml'), TEXT)).toBe(true)
    expect(isTrusted(data, at('b/ours.yaml'), TEXT)).toBe(false)
    expect(isTrusted(data, at('a/ours.yaml'), hiding)).toBe(false)
  })
})
