import { join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { type Check, examine } from '../../engine/doctor'
import { dataFolder } from '../../engine/processes/paths'
import { appArguments, appEnvironment, findElectron } from '../../setup/electron.mjs'
import { withoutNodeSwitches } from '../../setup/environment.mjs'
import { EXIT } from '../../setup/exit-codes.mjs'
import { hasDisplay } from '../../setup/packages.mjs'
import { reasonOf, run } from '../../setup/run.mjs'
import { say } from '../../setup/say.mjs'
import { aligned } from '../layout'
import { flag } from '../options'
import { temporaryFolder } from '../temporary-folder'
import { verb } from '../verb'

export const doctor = verb({
  example: 'faultline doctor',
  options: { smoke: flag(texts.help.verbs.doctor.smoke) },
  async run({ options, out }) {
    if (options.smoke) {
      const result = await smoke()
      process.stdout.write(`${JSON.stringify(result)}\n`)
      return result.ok ? EXIT.held : EXIT.missing
    }
    const checks = await examine(dataFolder())
    const ok = checks.every((check) => check.ok || !check.needed)
    const lines = aligned(
      checks.map((check) => [
        `${signOf(check)} ${translated(check.name)}`,
        check.found === null ? texts.commands.doctor.missing : translated(check.found),
      ]),
    )
    for (const [i, { remedy }] of checks.entries())
      out.line(remedy ? `${lines[i]}\n  → ${translated(remedy)}` : lines[i]!)
    out.line(ok ? texts.commands.doctor.ready : texts.commands.doctor.notReady)
    out.document({ ok, checks: checks.map(({ needed: _, ...check }) => check) })
    return ok ? EXIT.held : EXIT.missing
  },
})

const signOf = ({ ok, found, needed }: Check): string => (ok ? (found === null ? '–' : '✓') : needed ? '✗' : '!')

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
      message.commands.doctor.noWindow(reasonOf(ended)),
      message.commands.doctor.openInTerminal,
    )
  return JSON.parse(line) as { ok: boolean }
}
