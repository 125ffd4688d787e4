/**
 * Runs a plan directly, and again as an experiment of the real Chaos Toolkit on a cluster of `faultline up`, and
 * compares the verdicts:
 * `node test/exports/verdicts.mjs [TIMES]`, a minute each time. One plan holds and one doesn't.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

const cli = fileURLToPath(new URL('../../out/main/cli.js', import.meta.url))
const times = Number(process.argv[2] ?? 3)
const place = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-verdicts-'))
const env = { ...process.env, FAULTLINE_DATA: path.join(place, 'data') }

/** @param {string} availability */
const planWith = (availability) => `faultline: 1
title: Leader cut off, ${availability}
cluster: { nodes: 3 }
load: { rate: 50/s }
phases: { warmup: 1s, baseline: 3s, faults: 4s, recovery: 7s }
timeline:
  - { id: cut-1, at: 500ms, for: 2s, fault: partition, mode: drop, target: leader }
slos: [{ name: availability, objective: 99%, good: { within: 500ms } }]
expect:
  - { metric: availability, is: ">= ${availability}" }
  - { metric: recovery, fault: cut-1, is: "<= 5s" }
  - { metric: lost_writes, is: "== 0" }
  - { metric: linearizable, is: "ok" }
`

/** @param {string[]} words @returns {any} the JSON that a verb prints */
function faultline(...words) {
  const { stdout, stderr, status } = spawnSync(process.execPath, [cli, ...words, '--json'], {
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  if (status !== 0 && status !== 99 && status !== 98)
    throw new Error(`faultline ${words.join(' ')} ended with ${status}: ${stderr}`)
  return JSON.parse(stdout)
}

/**
 * Returns the verdict on the exported plan.
 * @param {string} chaos the program
 * @param {string} plan
 * @param {string} dir
 */
async function verdictElsewhere(chaos, plan, dir) {
  const up = spawn(process.execPath, [cli, 'up', '--plan', plan], { env, stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = once(up, 'exit')
  try {
    const [line] = await once(createInterface(up.stdout), 'line')
    fs.writeFileSync(path.join(dir, 'cluster.json'), line)
    faultline('export', plan, '--to', 'chaos-toolkit', '--cluster', path.join(dir, 'cluster.json'), '--out', dir)
    const history = path.join(dir, 'history.jsonl')
    const command = `cd ${dir} && ${chaos} run experiment.yaml`
    faultline(
      'load',
      '--plan',
      plan,
      '--out',
      history,
      '--with',
      command,
      '--to',
      ...JSON.parse(line).nodes.map(({ client }) => client),
    )
    return faultline('judge', '--plan', plan, '--history', history, '--journal', path.join(dir, 'journal.json'))
  } finally {
    up.kill('SIGINT')
    await ended
  }
}

/** @param {any} report */
const textOf = ({ verdict, expectations }) =>
  `${verdict} (${expectations.map(({ metric, observed }) => `${metric} ${typeof observed === 'number' ? Number(observed.toFixed(3)) : observed}`).join(', ')})`

let equal = 0
try {
  const python = path.join(place, 'python')
  execFileSync('python3', ['-m', 'venv', python])
  execFileSync(path.join(python, 'bin/pip'), ['install', '--quiet', 'chaostoolkit==1.19.0'], { stdio: 'inherit' })
  for (let time = 1; time <= times; time++) {
    for (const availability of ['50%', '99.9%']) {
      const dir = fs.mkdtempSync(path.join(place, 'run-'))
      const plan = path.join(dir, 'plan.yaml')
      fs.writeFileSync(plan, planWith(availability))
      const [direct, elsewhere] = [
        faultline('run', plan),
        await verdictElsewhere(path.join(python, 'bin/chaos'), plan, dir),
      ]
      if (direct.verdict === elsewhere.verdict) equal++
      process.stdout.write(
        `${time}, availability >= ${availability}\n  directly:      ${textOf(direct)}\n  Chaos Toolkit: ${textOf(elsewhere)}\n`,
      )
    }
  }
} finally {
  fs.rmSync(place, { recursive: true, force: true })
}
process.stdout.write(`${equal} of ${2 * times} verdicts are equal\n`)
process.exitCode = equal === 2 * times ? 0 : 1
