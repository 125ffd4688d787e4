/** Prints PDF reports for the command line: starts Electron without a window, and without a display. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { writeNew } from '../files/write'
import type { Printer } from '../report/formats'
import { appArguments, startableElectron } from '../setup/electron.mjs'
import { withoutNodeSwitches } from '../setup/environment.mjs'
import { describeFailure, run } from '../setup/run.mjs'
import { say } from '../setup/say.mjs'
import { temporaryFolder } from './temporary-folder'

const PRINTING_MS = 60_000
/** makes the app print a file instead of opening its window (desktop/main.ts) */
const PRINT_SWITCH = '--print-report'

export const papers = { a4: 'A4', letter: 'Letter' } as const
export type Paper = keyof typeof papers

/**
 * Finds Electron first, so that a missing one is reported before any other work.
 * @throws FaultlineError when there is none, or its sandbox is blocked
 */
export async function pdfPrinter(paper: Paper): Promise<Printer> {
  const electron = await startableElectron(say)
  if (!electron.ok) {
    throw new FaultlineError(
      'missing',
      message.commands.pdf.needsElectron(electron.message),
      message.commands.pdf.printHtml(electron.remedy),
    )
  }
  return async (html) => {
    using folder = temporaryFolder('pdf')
    const [from, to] = [join(folder.path, 'report.html'), join(folder.path, 'report.pdf')]
    writeNew(from, html)
    const switches = ['--ozone-platform=headless', `--user-data-dir=${join(folder.path, 'profile')}`]
    const ended = await run(
      electron.executable,
      [...appArguments(), ...switches, PRINT_SWITCH, from, to, papers[paper]],
      {
        env: withoutNodeSwitches(process.env),
        timeoutMs: PRINTING_MS,
      },
    )
    if (ended.code !== 0) throw new Error(describeFailure(ended))
    return readFileSync(to)
  }
}
