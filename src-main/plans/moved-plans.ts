/** Lets a plan that Faultline has written find its system after the plan or the whole project has moved. */
import { existsSync, realpathSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import { withReferences } from '@shared/descriptions/in-plan'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { parsePlan } from '@shared/plan/parse'
import { namesItsFaults } from '@shared/plan/templates/finding-plan'
import { systemPath, systemsFrom } from '../applications/loading/read-system'

const say = message.callReport.moved

/** No description lies deeper in its clone. */
const DEPTH_MAX = 12

/**
 * Returns the text of a plan for a folder. Inside the project of its system, it gets a relative path, so that both can
 * move together. Elsewhere it keeps the whole path, so that it can move alone.
 */
export const savedIn = (folder: string, plan: string): string =>
  withReferences(plan, (file) => {
    const [from, home] = [realFolder(folder), realFolder(dirname(file))]
    if (!withParents(from).includes(projectOf(home))) return file
    const path = relative(from, join(home, basename(file)))
    return path.startsWith('../') ? path : `./${path}`
  })

/**
 * Returns the plan of a finding with the path of its system on this computer. If the file that it names is missing, it
 * gets one with its request and links from the project of the plan, or else from that of the current folder. Other
 * plans stay as they are.
 *
 * @param folder of the plan
 * @param current the current folder
 * @returns also what the user has to know about that path
 */
export function withOwnSystem(plan: string, folder: string, current: string): { text: string; notes: Message[] } {
  if (!namesItsFaults(plan)) return { text: plan, notes: [] }
  const fits = (file: string): boolean => {
    if (!existsSync(file) || isCopyOfRun(file)) return false
    const changed = withReferences(plan, () => file)
    return parsePlan(changed, systemsFrom(folder)).plan !== null
  }
  const notes: Message[] = []
  const text = withReferences(plan, (reference) => {
    const named = systemPath(reference, folder)
    if (existsSync(named)) {
      const isInProject = withParents(realFolder(folder)).includes(projectOf(realFolder(dirname(named))))
      const own = isInProject ? undefined : placesInProject(named, folder).find(fits)
      if (own !== undefined && realpathSync(own) !== realpathSync(named)) notes.push(say.otherClone(named, own))
      return reference
    }
    const found = [folder, current].flatMap((one) => placesInProject(named, one)).find(fits)
    if (found !== undefined) notes.push(say.taken(named, found))
    return found ?? reference
  })
  return { text: notes.length === 0 ? plan : text, notes }
}

/** Returns where a file of another clone may be: each end of its path, in these folders and those above them. */
export const placesNear = (path: string, folders: readonly string[]): string[] =>
  [...new Set(folders.flatMap(withParents))].flatMap((folder) => endsOf(path).map((end) => join(folder, end)))

/**
 * The same without leaving the project, since a file above it may be anybody's. The longest end comes first, so
 * `staging/system.yaml` is not mistaken for a nearer `system.yaml`.
 */
function placesInProject(path: string, folder: string): string[] {
  const above = withParents(realFolder(folder))
  const inProject = above.slice(0, above.indexOf(projectOf(above[0]!)) + 1)
  return endsOf(path).flatMap((end) => inProject.map((one) => join(one, end)))
}

/** Returns `a/b/c`, `b/c` and `c` for `/a/b/c`: the other clone may have begun at any of these folders. */
function endsOf(path: string): string[] {
  const steps = path.split('/').filter(Boolean).slice(-DEPTH_MAX)
  return steps.map((_, i) => steps.slice(i).join('/'))
}

/** A run saves the description beside its report. Its commands would not work there. */
const isCopyOfRun = (file: string): boolean =>
  basename(file) === 'system.yaml' && existsSync(join(dirname(file), 'report.json'))

/** Returns the repository that has a folder, or else the folder. */
const projectOf = (folder: string): string => withParents(folder).find((one) => existsSync(join(one, '.git'))) ?? folder

const withParents = (folder: string): string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...withParents(dirname(folder))]

/** Follows symbolic links, as far as the folder exists. */
const realFolder = (folder: string): string =>
  existsSync(folder) ? realpathSync(folder) : join(realFolder(dirname(resolve(folder))), basename(folder))
