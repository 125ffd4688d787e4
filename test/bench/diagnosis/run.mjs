// Runs every scenario and control that is not on record yet, and writes the tables of resources/handbook/evidence/diagnosis.md:
//   node test/bench/diagnosis/run.mjs DATA [--seed 43] [--hard-seed 45] [--only-recorded] [--part raft|described]
// DATA is a data folder of its own. It can be ended at any time and goes on where it was.
import { spawnSync } from 'node:child_process'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { runnerImport } from 'vite'

const here = (path) => fileURLToPath(new URL(path, import.meta.url))
const options = /** @type {const} */ ({
  seed: { type: 'string', default: '43' },
  'hard-seed': { type: 'string', default: '45' },
  'only-recorded': { type: 'boolean' },
  part: { type: 'string' },
})
const { values, positionals } = parseArgs({ allowPositionals: true, options })
if (positionals.length !== 1 || ![undefined, 'raft', 'described'].includes(values.part)) {
  console.error(
    'usage: node test/bench/diagnosis/run.mjs DATA [--seed 43] [--hard-seed 45] [--only-recorded] [--part raft|described]',
  )
  process.exit(2)
}
const data = resolve(positionals[0])
const [seed, hard] = [Number(values.seed), Number(values['hard-seed'])]
const seeds = { scenario: seed, hard, control: hard, described: hard }
const { module } = await runnerImport(here('page.ts'), {
  configFile: false,
  logLevel: 'error',
  resolve: { alias: { '@shared': here('../../../src-shared') } },
})

const parts = values.part === undefined ? ['raft', 'described'] : [values.part]
const write = () => parts.flatMap((part) => module.writePage(join(data, 'faultline.db'), seeds, part))
const missing = write()
for (const plan of values['only-recorded'] ? [] : missing) {
  console.error(`${plan.file}, seed ${plan.seed}`)
  const args = [
    here('../../../out/main/cli.js'),
    'run',
    plan.file,
    ...(plan.variant ? ['--variant', plan.variant] : []),
    '--seed',
    String(plan.seed),
    '--out',
    join(data, 'last'),
  ]
  const ended = spawnSync(process.execPath, args, {
    env: { ...process.env, FAULTLINE_DATA: data },
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  if (ended.status === 130 || ended.signal) process.exit(130)
}
const left = values['only-recorded'] ? missing : write()
if (left.length > 0)
  console.error(`not on record: ${left.map((plan) => `${plan.file} (seed ${plan.seed})`).join(', ')}`)
