/** Finds the files of this computer that a container sees: those that are mounted, and those that its image has copied. */
import { folderOf, nameOf, pathBelow, pathIn } from '../../descriptions/compose/paths'
import type { DraftSource } from '../types'
import type { Image } from './dockerfile'
import type { Container, Mount } from '../../descriptions/compose/project'

/** The official images of databases run the scripts in this folder at their first start. */
const INIT_FOLDER = '/docker-entrypoint-initdb.d'

export class ContainerFiles {
  /** the one that hides the others comes first */
  private readonly places: Mount[]

  constructor(
    { mounts, build }: Container,
    image: Image | null,
    private readonly source: DraftSource,
  ) {
    const copies = (image?.copies ?? []).flatMap(({ source: copied, target }) => {
      const path = pathIn(build!.context, copied)
      const isIntoFolder = target.endsWith('/') && !this.namesIn(path)
      return /[*?]/.test(copied) ? [] : { source: path, target: pathIn(target, isIntoFolder ? nameOf(path) : '.') }
    })
    const deepestFirst = (one: Mount, other: Mount): number => other.target.length - one.target.length
    this.places = [...mounts.toSorted(deepestFirst), ...copies.toReversed().toSorted(deepestFirst)]
  }

  /** Returns the path from the project's folder for an absolute one of the container; null = it has none. */
  pathOf(inside: string): string | null {
    for (const { source, target } of this.places) {
      const rest = pathBelow(target, pathIn('/', inside))
      if (rest === null) continue
      const path = pathIn(source, rest)
      // The root has the files of the base image too.
      if (target !== '/' || rest === '.' || this.source.read(path) !== null) return path
    }
    return null
  }

  /** Returns the folder whose files are put one by one into a folder of the container; null = there is none. */
  folderFilledInto(inside: string): string | null {
    const place = this.places.find(({ source, target }) => target === pathIn(inside, nameOf(source)))
    return place ? folderOf(place.source) : null
  }

  /** Returns the scripts that prepare a database, in the order in which its image runs them. */
  initScripts(): string[] {
    const scripts = this.places.toReversed().flatMap(({ source, target }): [string, string][] => {
      const rest = pathBelow(INIT_FOLDER, target)
      if (rest !== '.') return rest === null ? [] : [[rest, source]]
      return this.namesIn(source)?.map((name) => [name, pathIn(source, name)]) ?? [['', source]]
    })
    const byName = new Map(scripts.filter(([name]) => !name.startsWith('.')))
    return [...byName.keys()].toSorted().map((name) => byName.get(name)!)
  }

  /** Returns null if the path is no folder. */
  private namesIn(path: string): string[] | null {
    return this.source.list?.(path) ?? (path === '.' ? [] : null)
  }
}

export const isInitScript = ({ target }: Mount): boolean => pathBelow(INIT_FOLDER, target) !== null
