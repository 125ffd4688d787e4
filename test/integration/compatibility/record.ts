/**
 * Records what a release offers, for `released.test.ts`:
 *
 *   node test/integration/compatibility/record.ts NAME CHECKOUT DATA [DESCRIPTION…]
 *
 * @param NAME of the new files here, such as a commit
 * @param CHECKOUT of the release, built
 * @param DATA a small data folder that the release has written. Its newest completed run is used.
 * @param DESCRIPTION… further descriptions that it has accepted. They can't refer to other files
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { brotliCompressSync } from 'node:zlib'
import Database from 'better-sqlite3'
import { type Command, fieldsOf, HISTORY, placed, type Release } from './release.ts'

const COMMANDS = [
  'runs',
  'runs --search crash --tag nightly',
  'runs RUN --set-note kept --set-tags nightly',
  'show RUN',
  'show COMPARISON',
  'show CHECKUP',
  'report RUN --format html,json --out OUT',
  'report COMPARISON --out OUT',
  'report CHECKUP --out OUT',
  'compare RUN RUN --out OUT',
  'compare CHECKUP CHECKUP',
  'show GAME_DAY',
  'postmortem GAME_DAY --format md --out OUT',
  'team result GAME_DAY --out OUT',
  'plan check PLAN',
  'plan check BAD_PLAN',
  'plan expand PLAN --seed 3',
  'faults',
  'faults latency',
  'check HISTORY --budget 5s',
  'scenarios',
  'drill',
  'plans',
  'handbook',
  'scenarios drill --recorded',
  'sim --seeds 1 --nodes 3',
  'sim election --trials 3 --nodes 3',
  'clean',
  'show nothing',
  'nothing',
]

const [name, checkout, data, ...descriptions] = process.argv.slice(2) as [string, string, string, ...string[]]
const here = import.meta.dirname
const folder = mkdtempSync(join(tmpdir(), 'faultline-release-'))
const files = {
  PLAN: join(folder, 'plan.yaml'),
  BAD_PLAN: join(folder, 'bad.yaml'),
  HISTORY: join(folder, 'history.jsonl'),
  OUT: join(folder, 'out'),
}

const compact = join(folder, 'compact.db')
const database = new Database(join(data, 'faultline.db'), { readonly: true })
const run = database
  .prepare<[], string>(
    "SELECT run FROM run WHERE end = 'COMPLETED' AND model IS NOT NULL ORDER BY started_wall_ms DESC",
  )
  .pluck()
  .get()!
const hasStudies = database.prepare("SELECT 1 FROM sqlite_schema WHERE name = 'study'").get() !== undefined
const studyOf = (kind: string): string | undefined =>
  hasStudies
    ? database.prepare<[string], string>('SELECT study FROM study WHERE kind = ?').pluck().get(kind)
    : undefined
const [comparison, checkup] = [studyOf('trials'), studyOf('checkup')]
const gameDay = database
  .prepare<[], string>("SELECT run FROM run WHERE model -> '$.drill.isGameDay' IS NOT NULL")
  .pluck()
  .get()
database.prepare('VACUUM INTO ?').run(compact)
database.close()
writeFileSync(join(here, `${name}.db.br`), brotliCompressSync(readFileSync(compact)))

const plans = execFileSync('git', ['ls-files', 'resources/*.yaml'], { cwd: checkout, encoding: 'utf8' })
  .trim()
  .split('\n')
  .filter((path) => !path.endsWith('scenario.yaml'))
const section = (title: string, path: string): string => `# ${title}\n${readFileSync(path, 'utf8').trim()}\n`
const sections = [
  ...plans.map((path) => section(path, join(checkout, path))),
  ...descriptions.map((path) => section(`own/${basename(path)}`, path)),
]
writeFileSync(join(here, `${name}.plans.yaml`), sections.join('---\n'))
writeFileSync(files.PLAN, readFileSync(join(checkout, 'resources/plans/quick.yaml')))
writeFileSync(files.BAD_PLAN, 'faultline: 1\ntitel: Typo\n')
writeFileSync(files.HISTORY, HISTORY)

cpSync(data, join(folder, 'data'), { recursive: true })
const started = (words: string[]) =>
  spawnSync(process.execPath, [join(checkout, 'out/main/cli.js'), ...words], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, FAULTLINE_DATA: join(folder, 'data') },
  })
const named = { ...files, RUN: run, COMPARISON: comparison ?? '', CHECKUP: checkup ?? '', GAME_DAY: gameDay ?? '' }
const overview = started(['--help']).stdout
const verbs = [...overview.matchAll(/^ {2}([a-z]+) +[a-zA-Z]/gm)]
  .map(([, verb]) => verb!)
  .filter((verb) => started([verb, '--help']).status === 0 && verb !== 'faultline')
const flags = Object.fromEntries(verbs.map((verb) => [verb, flagsOf(started([verb, '--help']).stdout)]))
const commands = COMMANDS.filter((line) => verbs.includes(line.split(' ')[0]!) || line === 'nothing')
  .filter((line) => !placed(line, named).includes(''))
  .flatMap((line): Command[] => {
    const { status, stdout } = started([...placed(line, named), '--json'])
    const document = JSON.parse(stdout) as { error?: { code: string } }
    if (document.error?.code === 'usage' && !/BAD|nothing/.test(line)) return [] // this release lacks the option
    return [{ line, exit: status!, ...(document.error && { error: document.error.code }), fields: fieldsOf(document) }]
  })
const release: Release = {
  run,
  comparison: comparison ?? null,
  ...(checkup !== undefined && { checkup }),
  ...(gameDay !== undefined && { gameDay }),
  flags,
  commands,
  report: JSON.parse(started(['show', run, '--json']).stdout) as Release['report'],
}
writeFileSync(join(here, `${name}.json`), `${JSON.stringify(release, null, 1)}\n`)
rmSync(folder, { recursive: true })

/** Returns the options that a help text lists, and whether each takes a value. */
function flagsOf(help: string): Record<string, boolean> {
  return Object.fromEntries(
    [...help.matchAll(/^ {2}(?:-h, )?--([a-z-]+)( [^ ])?/gm)].map(([, flag, value]) => [flag!, value !== undefined]),
  )
}
