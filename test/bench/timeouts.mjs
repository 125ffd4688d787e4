/**
 * Holds `faultline timeouts` against the known answers in test/services/timeouts, and prints each figure with its error:
 * `node test/bench/timeouts.mjs [SYSTEM…] [--longest 4s] [--wrong] [--together] [--out DIR]`. `--wrong` leaves out the
 * right figures, and `--together` runs the systems side by side. It needs a build, and the set-up of the long suite.
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs, promisify } from 'node:util'
import { inRoot } from '../../src-main/setup/places.mjs'
import { compareFigures, compareFlags, descriptionOf, portsOf, SYSTEMS, tabulate } from '../services/timeouts/truth.ts'

/** 5 % of a pause of 0 ms would allow nothing. */
const LATE_MS = 20

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    longest: { type: 'string', default: '4s' },
    wrong: { type: 'boolean' },
    together: { type: 'boolean' },
    out: { type: 'string' },
  },
})
const systems = positionals.length > 0 ? positionals : SYSTEMS

if (values.together) await Promise.all(systems.map(score))
else for (const system of systems) await score(system)

async function score(system) {
  const startedAt = performance.now()
  const { stdout, stderr } = await measure(system)
  const result = JSON.parse(stdout || '{}')
  if (!result.links) return void process.stdout.write(`## ${system}\nNo result.\n${stdout}${stderr}\n`)
  const figures = [
    ...compareFigures(system, result.links, { longestMs: result.longest_ms, lateMs: LATE_MS }),
    ...compareFlags(system, result),
  ]
  const wrong = figures.filter(({ isRight }) => !isRight)
  const seconds = (ms) => `${(ms / 1_000).toFixed(1)} s`
  const lines = [
    `## ${system}`,
    `${figures.length - wrong.length} of ${figures.length} figures are right. ${result.links.length} links took ` +
      `${seconds(result.took_ms)}, or ${seconds(performance.now() - startedAt)} with the start. ` +
      `The longest wait was ${seconds(result.longest_wait_ms)}. Load average: ${loadavg()[0].toFixed(1)}.`,
    '',
    tabulate(values.wrong ? wrong : figures),
  ]
  process.stdout.write(`${lines.join('\n')}\n\n`)
}

async function measure(system) {
  const dir = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  const out = values.out ? ['--out', join(values.out, system)] : []
  const words = ['timeouts', descriptionOf(system), '--longest', values.longest, '--trust', '--json', ...out]
  const env = {
    ...process.env,
    FAULTLINE_DATA: join(dir, 'data'),
    XDG_RUNTIME_DIR: dir,
    FAULTLINE_PORTS: portsOf(system, systems),
  }
  // Flags make the command exit with 98, and the error has its output too.
  return promisify(execFile)(process.execPath, [inRoot('out', 'main', 'cli.js'), ...words], { env, maxBuffer: 2 ** 28 })
    .catch((ended) => ended)
    .finally(() => rmSync(dir, { recursive: true, force: true }))
}
