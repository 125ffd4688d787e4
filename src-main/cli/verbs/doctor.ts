import { join, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { checkContainers } from '../../engine/container-checks'
import { checkDescription, examine } from '../../engine/doctor'
import { loggedErrors } from '../../lab/processes/error-log'
import { dataFolder } from '../../lab/processes/paths'
import { systemFileNamed } from '../../plans/shipped'
import { namesCompose } from '../../applications/loading/compose-files'
import { writeNew } from '../../files/write'
import { appArguments, appEnvironment, startableElectron } from '../../setup/electron.mjs'
import { withoutNodeSwitches } from '../../setup/environment.mjs'
import { EXIT } from '../../setup/exit-codes.mjs'
import { hasDisplay } from '../../setup/packages.mjs'
import { describeFailure, run } from '../../setup/run.mjs'
import { say } from '../../setup/say.mjs'
import { bugReport, signOf } from '../bug-report'
import { aligned } from '../layout'
import { flag, optionalWord } from '../options'
import { systemNamed } from '../projects'
import { temporaryFolder } from '../temporary-folder'
import { verb } from '../verb'

const REPORT_FILE = 'faultline-bug-report.md'

export const doctor = verb({
  example: 'faultline doctor',
  argument: optionalWord('FILE', texts.help.verbs.doctor.argument),
  options: { smoke: flag(texts.help.verbs.doctor.smoke), report: flag(texts.help.verbs.doctor.report) },
  async run({ argument: name, options, out }) {
    if (options.smoke) {
      if (options.report) throw new FaultlineError('usage', message.commands.doctor.smokeOrReport)
      const result = await smoke()
      process.stdout.write(`${JSON.stringify(result)}\n`)
      return result.ok ? EXIT.held : EXIT.missing
    }
    const data = dataFolder()
    const file = name && systemNamed(name)
    const path = file && resolve(systemFileNamed(file).file)
    const containers = await checkContainers(path !== undefined && namesCompose(path))
    const own = path && containers.compose.ok ? [checkDescription(file, path)] : [] // only Compose can read its project
    const checks = [...(await examine(data)), ...Object.values(containers), ...own]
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
    const report =
      options.report &&
      writeNew(
        REPORT_FILE,
        await bugReport(
          checks.filter((check) => !own.includes(check)),
          loggedErrors(data.root),
        ),
      )
    if (report) out.line(texts.commands.doctor.wroteReport(report))
    out.document({
      ok,
      checks: checks.map(({ needed: _n, problem: _p, ...check }) => check),
      ...(report && { report }),
    })
    return ok ? EXIT.held : EXIT.missing
  },
})

// Starts the window of this installation for a test, with a data folder of its own.
const SMOKE_MS_MAX = 120_000

/** @returns what the app printed: one JSON object with `ok` (see desktop/smoke.ts) */
async function smoke(): Promise<{ ok: boolean }> {
  const electron = await startableElectron(say)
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
      message.commands.doctor.noWindow(describeFailure(ended)),
      message.commands.doctor.openInTerminal,
    )
  return JSON.parse(line) as { ok: boolean }
}
