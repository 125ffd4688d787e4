/** Writes the files of a check-up: `checkup.json`, the report, and the plans and films of its findings. */
import { filesOfRow } from '@shared/checkup/document/rows'
import { type Checkup, hasNoLoad } from '@shared/checkup/checkup'
import { writeFiles } from '../files/write'
import { checkupPage, type ModelOf } from './checkup-page'
import { textFormats } from './formats'
import { htmlOf } from './html'

export const CHECKUP_FILES = ['checkup.json', 'report.html'] as const

/**
 * Returns the paths, with those of `CHECKUP_FILES` first.
 *
 * @param modelOf returns the result of a run
 * @throws FaultlineError when a file can't be written
 */
export async function saveCheckup(checkup: Checkup, dir: string, modelOf: ModelOf): Promise<string[]> {
  const files: Record<string, string> = {
    'checkup.json': `${JSON.stringify(checkup, null, 2)}\n`,
    'report.html': htmlOf(await checkupPage(checkup, modelOf, { hasFilms: true, pathOf: (file) => file })),
  }
  for (const row of checkup.rows.filter(({ state }) => state === 'found')) {
    if (row.plan !== null) files[filesOfRow(row).plan] = row.plan
    // A run without a load has no film, and its findings share its report.
    const page = hasNoLoad(row) ? `${row.experiment}.html` : filesOfRow(row).film
    files[page] ??= textFormats.film(await modelOf(row.findings[0]!.run))
  }
  return writeFiles(dir, 'result', files, { removesOthers: true })
}
