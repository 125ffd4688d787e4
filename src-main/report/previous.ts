/**
 * Removes what the last run, comparison or repeat wrote into a folder, so that the folder never mixes the files of two.
 */
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { RUN_IS_KEPT, writingTo } from '@shared/failure'
import { reportFormatNames } from '@shared/result/formats'
import { isCopyName } from './save'

const ID = z.string().regex(/^\d{8}-\d{6}-\w{4}$/)

/**
 * Each of these files tells whose files the folder has: the id and title in their names, and the names that are always
 * the same.
 */
const owners = [
  {
    file: 'report.json',
    names: ['report.json', 'report.html', 'history.jsonl', 'traces.jsonl', 'logs.jsonl'],
    content: z
      .object({ run: ID, plan: z.object({ title: z.string() }) })
      .transform(({ run, plan }) => ({ id: run, title: plan.title })),
  },
  {
    file: 'comparison.json',
    names: ['comparison.json', 'trials.csv', 'control.csv', 'report.html'],
    content: z
      .object({ comparison: ID, title: z.string() })
      .transform(({ comparison, title }) => ({ id: comparison, title })),
  },
  {
    file: 'repeat.json',
    names: ['repeat.json', 'report.html'],
    content: z.object({ repeat: ID, title: z.string() }).transform(({ repeat, title }) => ({ id: repeat, title })),
  },
]

/**
 * Files that Faultline did not write stay, and so do exported reports of other runs.
 * @throws FaultlineError when a file can't be removed
 */
export function removePrevious(dir: string): void {
  writingTo(
    dir,
    () => {
      const files = filesIn(dir)
      for (const { file, names, content } of owners) {
        const owner = files.includes(file) ? content.safeParse(parsed(join(dir, file))) : null
        if (!owner?.success) continue
        const { id, title } = owner.data
        const isCopy = (name: string): boolean =>
          reportFormatNames.some((format) => isCopyName(name, title, id, format))
        for (const name of files) if (names.includes(name) || isCopy(name)) rmSync(join(dir, name), { force: true })
      }
    },
    RUN_IS_KEPT,
  )
}

function filesIn(dir: string): string[] {
  try {
    return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => (entry.isDirectory() ? [] : entry.name))
  } catch {
    return [] // the folder is created with its first file
  }
}

/** @returns null if it isn't JSON */
function parsed(path: string): unknown {
  try {
    return JSON.parse(readFileSync(path, 'utf8'))
  } catch {
    return null
  }
}
