/**
 * Measures the delay that the lab adds to a call from one container to another:
 * `npm run -s with-engine -- node test/bench/container-links.mjs [--seconds 40] [--rate 100]`, after `npm run build`.
 *
 * The project in `test/services/callers` runs twice at the same time: with plain Compose, and in a run without faults.
 * Calls alternate between the two, and the caller's container times each one. Exit: 99 if an answer differs.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { runnerImport } from 'vite'
import { inRoot } from '../../src-main/setup/places.mjs'

const FOLDER = inRoot('test/services/callers')
const CLI = inRoot('out/main/cli.js')

const options = { seconds: { type: 'string', default: '40' }, rate: { type: 'string', default: '100' } }
const { seconds, rate } = parseArgs({ options }).values
const { module: project } = await runnerImport(`${FOLDER}/lab-and-plain.mjs`, {
  resolve: { alias: { '@shared': inRoot('src-shared') } },
})

const engine = await project.findEngine()
const data = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
const plain = await project.startPlain(engine, FOLDER)
let run
try {
  const without = await plain.callerIn('web')
  const lab = await project.callerInLab(engine, await startRun(), 'web')
  const series = ['kept', 'new'].flatMap((connection) =>
    [without, lab].map((ask) => ({ connection, ask, timesMs: [], wrong: 0 })),
  )
  const call = ({ ask, connection }) => ask(`/${connection}/shared:80/ok`)
  for (const one of series) while ((await call(one)).status !== 200) await delay(100)
  // It warms up with as many calls as it measures.
  for (let calls = 0; calls < seconds * rate; calls++) await call(series[calls % series.length])

  const beganMs = performance.now()
  for (let calls = 0; calls < seconds * rate; calls++) {
    await delay(Math.max(0, beganMs + (calls * 1_000) / rate - performance.now()))
    const one = series[calls % series.length]
    const { status, body, tookMs } = await call(one)
    if (status === 200 && body === 'ok') one.timesMs.push(tookMs)
    else one.wrong++
  }
  print(series)
  if (series.some(({ wrong }) => wrong > 0)) process.exitCode = 99
} finally {
  const ended = run?.exitCode === null && once(run, 'exit')
  run?.kill('SIGTERM')
  await Promise.all([plain.remove(), ended])
  rmSync(data, { recursive: true, force: true })
}
process.exit()

/** Surveys the project, and starts a run with almost no load of its own. Resolves with the id of its lab. */
async function startRun() {
  const faultline = (...words) =>
    spawn(process.execPath, [CLI, ...words, '--trust'], {
      env: { ...process.env, FAULTLINE_DATA: data, XDG_RUNTIME_DIR: data },
      stdio: ['ignore', 'ignore', 'inherit'],
    })
  const system = join(FOLDER, 'system.yaml')
  await once(faultline('system', 'try', system), 'exit')
  const phases = { warmup: '0s', baseline: '10m', faults: '1s', recovery: '1s' }
  const plan = { faultline: 1, title: 'Delay of a link', cluster: { system }, load: { rate: '1/s' }, phases }
  writeFileSync(join(data, 'plan.yaml'), JSON.stringify(plan))
  run = faultline('run', join(data, 'plan.yaml'))
  while (readdirSync(join(data, 'labs')).length === 0) {
    if (run.exitCode !== null) throw new Error(`faultline run ended with ${run.exitCode}`)
    await delay(100)
  }
  return readdirSync(join(data, 'labs'))[0]
}

function print(series) {
  const at = ({ timesMs }, share) => timesMs.toSorted((a, b) => a - b)[Math.ceil(share * timesMs.length) - 1]
  const cells = (without, lab, share) =>
    [at(without, share), at(lab, share), at(lab, share) - at(without, share)].map((ms) => ms.toFixed(2))
  say(`${engine.name} ${engine.version}, ${cpus().length} × ${cpus()[0].model}, ${rate} calls/s, times in ms\n`)
  say('| connection | calls | wrong answers | median without | with | added | P99 without | with | added |')
  say('|---|---|---|---|---|---|---|---|---|')
  for (const [without, lab] of [series.slice(0, 2), series.slice(2)]) {
    const counts = [lab.connection, lab.timesMs.length, without.wrong + lab.wrong]
    say(`| ${[...counts, ...cells(without, lab, 0.5), ...cells(without, lab, 0.99)].join(' | ')} |`)
  }
}

function say(line) {
  process.stdout.write(`${line}\n`)
}
