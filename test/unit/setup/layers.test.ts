// Checks that `npm run lint` reports each kind of violation, in a source tree that contains one of each.
import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { newFolder } from '../../folder'

const tree = realpathSync(newFolder()) // on macOS, the temporary folder is behind a link
const plant = (files: Record<string, string>): void => {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(tree, path)), { recursive: true })
    writeFileSync(join(tree, path), content)
  }
}
const run = (script: string, args: string[]): { output: string; code: number | null } => {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    [inRoot('node_modules', script), ...args, 'src-shared', 'src-main', 'src-renderer'],
    {
      cwd: tree,
      encoding: 'utf8',
      env: { ...process.env, FAULTLINE_LINT_ROOT: tree },
    },
  )
  return { output: stdout + stderr, code: status }
}
const cruise = (): { output: string; code: number | null } =>
  run('dependency-cruiser/bin/dependency-cruiser.mjs', ['--config', inRoot('test', 'dependency-cruiser.cjs')])
const lint = (): { output: string; code: number | null } =>
  run('oxlint/bin/oxlint', ['--config', inRoot('test', 'oxlint.json'), '--deny-warnings', '--format', 'unix'])

const clean = {
  'package.json':
    '{"name": "tree", "type": "module", "devDependencies": {"electron": "1", "better-sqlite3": "1", "zod": "4", "vue": "3"}}',
  'tsconfig.json':
    '{"compilerOptions": {"module": "ESNext", "moduleResolution": "bundler", "paths": {"@shared/*": ["./src-shared/*"]}}}',
  'src-shared/plan/plan.ts': "import { z } from 'zod'\nexport const plan = z\n",
  'src-main/raft/core/raft.ts':
    "import { plan } from '@shared/plan/plan'\nexport const raft = plan\nexport interface Term { value: number }\n",
  'src-main/raft/node/main.ts': "import { raft } from '../core/raft'\nexport const node = raft\n",
  'src-main/raft/node/disk.ts': "import { openSync } from 'node:fs'\nexport const disk = openSync\n",
  'src-main/store/store.ts': "import Database from 'better-sqlite3'\nexport const store = Database\n",
  'src-main/cluster/cluster.ts': "import { node } from '../raft/node/main'\nexport const cluster = node\n",
  'src-main/judge/judge.ts': 'export const judge = 1\n',
  'src-main/judge/diagnosis/diagnose.ts':
    "import { median } from '@shared/stats/quantiles'\nexport const diagnose = median\n",
  'src-shared/vocabulary/runs.ts': "export type Phase = 'warmup'\n",
  'src-shared/languages/en/results.ts':
    "import type { Phase } from '../../vocabulary/runs'\nexport const results = { warmup: '' } satisfies Record<Phase, string>\n",
  'src-shared/failure.ts': "import { results } from './languages/en/results'\nexport const failure = results\n",
  'src-shared/descriptions/description.ts':
    "import { failure } from '../failure'\nexport const description = failure\n",
  'src-shared/stats/quantiles.ts': 'export const median = 1\n',
  'src-main/raft/node/state/machine.ts': 'export const machine = 1\n',
  'src-main/raft/sim/world.ts': "import { machine } from '../node/state/machine'\nexport const world = machine\n",
  'src-main/desktop/main.ts':
    "import { app } from 'electron'\nimport { store } from '../store/store'\nexport const shell = [app, store]\n",
  'src-main/cli/main.ts': "import { cluster } from '../cluster/cluster'\nexport const cli = cluster\n",
  'src-renderer/main.ts':
    "import { createApp } from 'vue'\nimport { plan } from '@shared/plan/plan'\nexport const page = [createApp, plan]\n",
}

const crossings: [rule: string, path: string, content: string][] = [
  [
    'no-import-upwards-from-core',
    'src-main/raft/core/bad1.ts',
    "import { node } from '../node/main'\nexport const bad = node\n",
  ],
  [
    'no-import-upwards-from-raft',
    'src-main/raft/node/bad2.ts',
    "import type { cluster } from '../../cluster/cluster'\nexport type Bad = typeof cluster\n",
  ],
  [
    'no-import-upwards-from-load',
    'src-main/load/bad3.ts',
    "export const bad = async () => import('../cluster/cluster')\n",
  ],
  [
    'no-import-upwards-from-engine',
    'src-main/engine/bad4.ts',
    "import { cli } from '../cli/main'\nexport const bad = cli\n",
  ],
  [
    'no-import-upwards-from-cli',
    'src-main/cli/bad5.ts',
    "import { shell } from '../desktop/main'\nexport const bad = shell\n",
  ],
  [
    'no-import-upwards-from-store',
    'src-main/store/bad6.ts',
    "import { cluster } from '../cluster/cluster'\nexport const bad = cluster\n",
  ],
  [
    'analysis-reads-records-only',
    'src-main/judge/bad7.ts',
    "import { cluster } from '../cluster/cluster'\nexport const bad = cluster\n",
  ],
  [
    'report-reads-no-records',
    'src-main/report/bad8.ts',
    "import { store } from '../store/store'\nexport const bad = store\n",
  ],
  [
    'shared-is-the-lowest-layer',
    'src-shared/bad9.ts',
    "import { raft } from '../src-main/raft/core/raft'\nexport const bad = raft\n",
  ],
  ['shared-uses-pure-libraries', 'src-shared/bad10.ts', "import { ref } from 'vue'\nexport const bad = ref\n"],
  ['pure-without-node', 'src-shared/bad11.ts', "import { readFileSync } from 'fs'\nexport const bad = readFileSync\n"],
  [
    'pure-without-node',
    'src-main/raft/core/bad12.ts',
    "import { hrtime } from 'node:process'\nexport const bad = hrtime\n",
  ],
  ['core-without-libraries', 'src-main/raft/core/bad13.ts', "import { z } from 'zod'\nexport const bad = z\n"],
  ['electron-only-in-desktop', 'src-main/engine/bad14.ts', "import { app } from 'electron'\nexport const bad = app\n"],
  ['electron-only-in-desktop', 'src-main/cli/bad15.ts', "import type { App } from 'electron'\nexport type Bad = App\n"],
  [
    'sqlite-only-in-store',
    'src-main/desktop/bad16.ts',
    "import Database from 'better-sqlite3'\nexport const bad = Database\n",
  ],
  [
    'renderer-without-main',
    'src-renderer/Bad17.vue',
    '<script setup lang="ts">\nimport type { Term } from \'../src-main/raft/core/raft\'\ndefineProps<{ term: Term }>()\n</script>\n',
  ],
  ['renderer-without-node', 'src-renderer/bad18.ts', "import { join } from 'node:path'\nexport const bad = join\n"],
  [
    'renderer-without-main-libraries',
    'src-renderer/bad19.ts',
    "import Database from 'better-sqlite3'\nexport const bad = Database\n",
  ],
  [
    'main-without-renderer',
    'src-main/desktop/bad20.ts',
    "import { page } from '../../src-renderer/main'\nexport const bad = page\n",
  ],
  [
    'no-import-upwards-from-raft',
    'src-main/raft/sim/bad22.ts',
    "import { cluster } from '../../cluster/cluster'\nexport const bad = cluster\n",
  ],
  [
    'no-import-upwards-from-raft',
    'src-main/raft/sim/bad23.ts',
    "import { cli } from '../../cli/main'\nexport const bad = cli\n",
  ],
  [
    'sim-runs-nodes-without-http',
    'src-main/raft/sim/bad24.ts',
    "import { node } from '../node/main'\nexport const bad = node\n",
  ],
  [
    'no-import-upwards-from-raft',
    'src-main/raft/sim/bad25.ts',
    "import { judge } from '../../judge/judge'\nexport const bad = judge\n",
  ],
  [
    'sim-without-node',
    'src-main/raft/sim/bad26.ts',
    "import { readFileSync } from 'node:fs'\nexport const bad = readFileSync\n",
  ],
  [
    'diagnosis-reads-observations-only',
    'src-main/judge/diagnosis/bad27.ts',
    "import type { plan } from '@shared/plan/plan'\nexport type Bad = typeof plan\n",
  ],
  [
    'no-import-upwards-from-descriptions',
    'src-shared/descriptions/bad28.ts',
    "import type { plan } from '../plan/plan'\nexport type Bad = typeof plan\n",
  ],
  [
    'no-import-upwards-from-languages',
    'src-shared/languages/en/bad29.ts',
    "import type { plan } from '../../plan/plan'\nexport type Bad = typeof plan\n",
  ],
  [
    'no-import-upwards-from-languages',
    'src-shared/languages/bad30.ts',
    "import type { failure } from '../failure'\nexport type Bad = typeof failure\n",
  ],
  [
    'no-import-upwards-from-vocabulary',
    'src-shared/vocabulary/bad31.ts',
    "import type { results } from '../languages/en/results'\nexport type Bad = typeof results\n",
  ],
  [
    'no-import-upwards-from-loose-files',
    'src-shared/bad32.ts',
    "import type { description } from './descriptions/description'\nexport type Bad = typeof description\n",
  ],
  [
    'no-import-upwards-from-drafts',
    'src-shared/drafts/bad33.ts',
    "import type { plan } from '../plan/plan'\nexport type Bad = typeof plan\n",
  ],
  ['resolvable', 'src-main/raft/node/bad21.ts', "import { gone } from './gone'\nexport const bad = gone\n"],
]

const impurities: [rule: string, path: string, content: string][] = [
  ['no-restricted-globals', 'src-shared/bad1.ts', 'export const bad = Date.now()\n'],
  ['no-restricted-globals', 'src-main/raft/core/bad2.ts', 'export const bad = new Date()\n'],
  ['no-restricted-globals', 'src-shared/bad3.ts', 'export const bad = performance.now()\n'],
  ['no-restricted-globals', 'src-main/raft/core/bad4.ts', 'export const bad = process.hrtime()\n'],
  ['no-restricted-globals', 'src-main/raft/core/bad5.ts', 'export const bad = () => setTimeout(() => 1, 1)\n'],
  ['no-restricted-properties', 'src-main/raft/core/bad6.ts', 'export const bad = Math.random()\n'],
  [
    'no-restricted-imports',
    'src-main/cli/bad9.ts',
    "import { writeFileSync } from 'node:fs'\nexport const bad = writeFileSync\n",
  ],
  ['no-restricted-imports', 'src-main/report/bad10.ts', "import fs from 'node:fs'\nexport const bad = fs\n"],
  ['no-restricted-imports', 'src-main/desktop/bad11.ts', "import * as fs from 'fs/promises'\nexport const bad = fs\n"],
  ['no-explicit-any', 'src-main/raft/node/bad7.ts', 'export const bad = (value: any): string => String(value)\n'],
  ['no-empty', 'src-main/raft/node/bad8.ts', 'try {\n  JSON.parse("")\n} catch {}\n'],
]

beforeAll(() => {
  symlinkSync(inRoot('node_modules'), join(tree, 'node_modules'))
  plant(clean)
})

it('a valid tree has no violations', () => {
  expect(cruise()).toMatchObject({ code: 0, output: expect.stringContaining('no dependency violations found') })
  expect(lint()).toMatchObject({ code: 0 })
})

it.each(['src-shared', 'src-main'])('each folder of %s has a layer, since no rule would hold it otherwise', (part) => {
  const { forbidden } = createRequire(import.meta.url)('../../dependency-cruiser.cjs')
  const layered = forbidden
    .filter(({ name }) => name.startsWith('no-import-upwards-'))
    .flatMap(({ from, to }) => [from.path, ...to.path])
  const folders = readdirSync(inRoot(part), { withFileTypes: true }).filter((entry) => entry.isDirectory())
  expect(folders.map(({ name }) => name).filter((name) => !layered.includes(`^${part}/${name}/`))).toEqual([])
})

describe('with a violation of each kind', () => {
  let cruised = ''
  let linted = ''
  beforeAll(() => {
    for (const [, path, content] of [...crossings, ...impurities])
      plant({ [`${path.replace(/(\.\w+)$/, '')}-planted${/\.\w+$/.exec(path)?.[0]}`]: content })
    plant({ 'src-shared/circleA.ts': "import { b } from './circleB'\nexport const a = () => b\n" })
    plant({ 'src-shared/circleB.ts': "import { a } from './circleA'\nexport const b = () => a\n" })
    plant({
      'src-shared/languages/en/circleC.ts': "import type { D } from '../circleD'\nexport type C = D[]\n",
      'src-shared/languages/circleD.ts': "import type { C } from './en/circleC'\nexport type D = { c: C }\n",
    })
    cruised = cruise().output
    linted = lint().output
  })
  const planted = (path: string): string => path.replace(/(\.\w+)$/, '-planted$1')

  it.each(crossings)('%s is broken by %s', (rule, path) => {
    expect(
      cruised.split('\n').filter((line) => line.includes(`error ${rule}: `) && line.includes(`${planted(path)} →`)),
    ).toHaveLength(1)
  })
  it('no-cycles is broken by two files that import each other', () => {
    expect(cruised).toMatch(/error no-cycles: src-shared\/circleA\.ts/)
  })
  it('no-cycles is broken by types alone, also through a catalogue', () => {
    expect(cruised).toMatch(/error no-cycles: src-shared\/languages\/(en\/circleC|circleD)\.ts/)
  })
  it.each(impurities)('%s is broken by %s', (rule, path) => {
    expect(linted.split('\n').filter((line) => line.includes(planted(path)) && line.includes(rule))).not.toEqual([])
  })
  it('valid files are not reported', () => {
    for (const path of Object.keys(clean)) expect(cruised).not.toContain(`: ${path} →`)
  })
})
