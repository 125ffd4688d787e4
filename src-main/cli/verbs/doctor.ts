import { join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { examine } from '../../engine/doctor'
import { dataFolder } from '../../engine/processes/paths'
import { appArguments, appEnvironment, findElectron } from '../../setup/electron.mjs'
import { withoutNodeSwitches } from '../../setup/environment.mjs'
import { EXIT } from '../../setup/exit-codes.mjs'
import { hasDisplay } from '../../setup/packages.mjs'
import { reasonOf, run } from '../../setup/run.mjs'
import { say } from '../../setup/say.mjs'
import { temporaryFolder } from '../temporary-folder'
import type { Verb } from '../verb'

export const doctor: Verb = {
  name: 'doctor',
  usage: '[--smoke]',
  summary: 'check whether experiments can run on this computer, and how to fix what is missing',
  example: 'faultline doctor',
  help: '  --smoke              prove this installation: open the window, run a test of five seconds, and print one JSON line',
  async run({ values, out }) {
    if (values.smoke === true) {
      const result = await smoke()
      process.stdout.write(`${JSON.stringify(result)}\n`)
      return result.ok ? EXIT.held : EXIT.missing
    }
    const checks = await examine(dataFolder())
    const ok = checks.every((check) => check.ok || !check.needed)
    const width = Math.max(...checks.map(({ name }) => String(name).length))
    for (const check of checks) {
      out.line(
        `${check.ok ? (check.found === null ? '–' : '✓') : check.needed ? '✗' : '!'} ${String(check.name).padEnd(width)} ${check.found ?? 'missing'}`,
      )
      if (check.remedy) out.line(`  → ${check.remedy}`)
    }
    out.line(
      ok
        ? 'Experiments can run on this computer.'
        : 'Experiments can’t run on this computer yet. Fix the items marked with ✗.',
    )
    out.document({ ok, checks: checks.map(({ needed: _, ...check }) => check) })
    return ok ? EXIT.held : EXIT.missing
  },
}

// Starts the window of this installation for a test, with a data folder of its own.
const SMOKE_MS_MAX = 120_000

/** @returns what the app printed: one JSON object with `ok` (see app/smoke.ts) */
async function smoke(): Promise<{ ok: boolean }> {
  const electron = await findElectron({ log: say })
  if (!electron.ok) throw new FaultlineError('missing', electron.message, electron.remedy)
  using folder = temporaryFolder('smoke')
  const screen = hasDisplay() ? [] : ['--ozone-platform=headless']
  const ended = await run(
    electron.executable,
    [...appArguments(), '--smoke', `--user-data-dir=${join(folder.path, 'profile')}`, ...screen],
    {
      env: { ...withoutNodeSwitches(appEnvironment(electron)), FAULTLINE_DATA: join(folder.path, 'data') },
      timeoutMs: SMOKE_MS_MAX,
      ownGroup: true,
    },
  )
  const line = ended.stdout.split('\n').findLast((text) => text.startsWith('{'))
  if (line === undefined)
    throw new FaultlineError(
      'missing',
      `The window could not be opened: ${reasonOf(ended)}`,
      'Start `faultline open` in a terminal to see all messages.',
    )
  return JSON.parse(line) as { ok: boolean }
}
