/**
 * The user's own plans: files in the data folder, and files elsewhere that were opened through a dialog.
 *
 * The window refers to a plan by its id and never sends a path. A file that was changed by another program is never
 * overwritten without confirmation, and a deleted plan can be restored.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import type { OwnPlan, OwnPlanText } from '@shared/api/plans'
import { FaultlineError, writingTo } from '@shared/failure'
import { message } from '@shared/languages/message'
import { parsePlan } from '@shared/plan/parse'
import { has } from '@shared/plan/capabilities'
import { planDurationMs } from '@shared/plan/time/phases'
import { replaceFile } from '../files/write'
import { systemsFrom } from '../applications/loading/read-system'
import { fileErrorText, sha256Of } from '../files/text-files'
import { readPlanText } from './plan-files'

const NAME_LENGTH_MAX = 60
const TRASH = '.deleted'
const OPENED = '.opened.json'
const OPENED_MAX = 50

export class PlanLibrary {
  constructor(private readonly folder: string) {}

  /** Returns all plans, the last changed first. A file that can't be read is listed with the reason. */
  list(): OwnPlan[] {
    const own = existsSync(this.folder) ? readdirSync(this.folder).filter((name) => /\.ya?ml$/.test(name)) : []
    return [...own, ...Object.keys(this.opened())]
      .map((id) => this.describe(id))
      .toSorted((a, b) => b.changedMs - a.changedMs)
  }

  /** @throws FaultlineError when the file is gone or not a text */
  read(id: string): OwnPlanText {
    const text = this.planTextAt(this.pathOf(id))
    return { ...this.describe(id), text, version: sha256Of(text) }
  }

  /** Returns the folder of a plan, to which its paths are relative. */
  folderOf(id: string): string {
    return dirname(this.pathOf(id))
  }

  private planTextAt(file: string): string {
    try {
      return readPlanText(file)
    } catch (error) {
      throw new FaultlineError(
        'not-found',
        message.archive.plans.unreadable(fileErrorText(error)),
        message.archive.plans.fileIs(file),
      )
    }
  }

  /** Creates a plan with a name that no other plan has. */
  create(name: string, text: string): OwnPlanText {
    return writingTo(this.folder, () => {
      mkdirSync(this.folder, { recursive: true })
      const id = this.unusedName(name)
      writeFileSync(join(this.folder, id), text, { flag: 'wx' })
      return this.read(id)
    })
  }

  /**
   * Saves a plan completely or not at all.
   *
   * @param expected version that the text is based on; null = overwrite whatever is there
   * @throws FaultlineError 'busy' when the file was changed by another program since
   */
  save(id: string, text: string, expected: string | null): OwnPlanText {
    const file = this.pathOf(id)
    const isChanged = expected !== null && existsSync(file) && sha256Of(readPlanText(file)) !== expected
    if (isChanged)
      throw new FaultlineError(
        'busy',
        message.archive.plans.changed(basename(file)),
        message.archive.plans.saveElsewhere,
      )
    replaceFile(file, text)
    return this.read(id)
  }

  /** Renames a plan in the data folder and returns its new id. */
  rename(id: string, name: string): OwnPlanText {
    if (this.isOpened(id))
      throw new FaultlineError('usage', message.archive.plans.outside, message.archive.plans.duplicate)
    const renamed = this.unusedName(name)
    return writingTo(this.folder, () => {
      renameSync(this.pathOf(id), join(this.folder, renamed))
      return this.read(renamed)
    })
  }

  /**
   * Moves a plan to the deleted ones. A file outside the data folder stays where it is, and is only removed from the
   * list.
   */
  remove(id: string): void {
    writingTo(this.folder, () => {
      if (this.isOpened(id)) return this.setOpened({ ...this.opened(), [id]: undefined })
      mkdirSync(join(this.folder, TRASH), { recursive: true })
      renameSync(this.pathOf(id), join(this.folder, TRASH, id))
    })
  }

  /** Undoes `remove`, directly after it. */
  restore(id: string): OwnPlanText {
    const deleted = join(this.folder, TRASH, basename(id))
    if (!existsSync(deleted)) throw new FaultlineError('not-found', message.archive.plans.notDeleted(id))
    const name = existsSync(join(this.folder, id)) ? this.unusedName(id) : id
    renameSync(deleted, join(this.folder, name))
    return this.read(name)
  }

  /** Adds a file outside the data folder, which was chosen in a dialog. */
  open(path: string): OwnPlanText {
    const id = `file-${sha256Of(path).slice(0, 12)}`
    const text = this.planTextAt(path)
    writingTo(this.folder, () => {
      mkdirSync(this.folder, { recursive: true })
      this.setOpened({ ...this.opened(), [id]: path })
    })
    return { ...this.describe(id), text, version: sha256Of(text) }
  }

  private describe(id: string): OwnPlan {
    const file = this.pathOf(id)
    const outside = this.isOpened(id) ? file : null
    const name = basename(file).replace(/\.ya?ml$/, '')
    try {
      const { plan, problems } = parsePlan(readPlanText(file), systemsFrom(dirname(file)))
      const errors = problems.filter(({ severity }) => severity === 'error').length
      return {
        id,
        name,
        title: plan?.title ?? null,
        durationMs: plan && has(plan, 'load') ? planDurationMs(plan) : null,
        errors,
        changedMs: statSync(file).mtimeMs,
        outside,
        unreadable: null,
      }
    } catch (error) {
      return {
        id,
        name,
        title: null,
        durationMs: null,
        errors: 0,
        changedMs: 0,
        outside,
        unreadable: fileErrorText(error),
      }
    }
  }

  /** @throws FaultlineError for an id that is neither a file in the folder nor an opened one */
  private pathOf(id: string): string {
    const opened = this.opened()[id]
    if (opened !== undefined) return opened
    if (basename(id) !== id || !/\.ya?ml$/.test(id))
      throw new FaultlineError('not-found', message.archive.plans.unknown(id))
    return join(this.folder, id)
  }

  private isOpened(id: string): boolean {
    return Object.hasOwn(this.opened(), id)
  }

  /** id → path of the files outside the data folder */
  private opened(): Record<string, string> {
    try {
      const read = JSON.parse(readFileSync(join(this.folder, OPENED), 'utf8')) as unknown
      return Object.fromEntries(
        Object.entries(read ?? {}).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
      )
    } catch {
      return {} // absent, or damaged: only the list of opened files is lost
    }
  }

  private setOpened(opened: Record<string, string | undefined>): void {
    const kept = Object.entries(opened)
      .filter(([, path]) => path !== undefined)
      .slice(-OPENED_MAX)
    writeFileSync(join(this.folder, OPENED), JSON.stringify(Object.fromEntries(kept)))
  }

  /** Returns a file name made of the name's letters and digits, with a number if it is in use. */
  private unusedName(name: string): string {
    const words = name
      .replace(/\.ya?ml$/, '')
      .normalize('NFC')
      .toLowerCase()
      .split(/[^\p{L}\p{M}\p{N}]+/u)
      .filter(Boolean)
    const stem = words.join('-').slice(0, NAME_LENGTH_MAX) || 'plan'
    for (let number = 1; ; number++) {
      const id = `${stem}${number === 1 ? '' : `-${number}`}.yaml`
      if (!existsSync(join(this.folder, id))) return id
    }
  }

  /** Deletes what was removed in earlier sessions. */
  emptyTrash(): void {
    rmSync(join(this.folder, TRASH), { recursive: true, force: true })
  }
}
