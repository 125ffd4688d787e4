/** Finds the commands with which the lab's containers start their servers, so that their commits can be followed. */
import { z } from 'zod'
import type { ResolvedService } from '@shared/descriptions/compose/resolved'
import type { Engine } from '../../lab/containers/engine'
import { withServerOptions } from '../data/server-options'

const words = z.array(z.string()).nullish()
const image = z.object({ Config: z.object({ Entrypoint: words, Cmd: words }).nullish() })

export interface ContainerCommand {
  entrypoint?: string[]
  command?: string[]
}

/** Returns the keys that replace those of a service, which are none for other programs. */
export async function serverCommandOf(
  engine: Engine,
  imageId: string,
  own: ResolvedService,
): Promise<ContainerCommand> {
  const { Config } = await engine.call('GET', `/images/${imageId}/json`, { schema: image })
  const written = z.object({ entrypoint: words.catch(null), command: words.catch(null) }).parse(own)
  const entrypoint = written.entrypoint ?? Config?.Entrypoint ?? []
  // A service with an entry point of its own doesn't get the command of the image.
  const command = written.command ?? (written.entrypoint ? [] : (Config?.Cmd ?? []))
  const programs = programsOfContainer(entrypoint, command, Config?.Cmd ?? [])
  const all = withServerOptions([...entrypoint, ...command], programs)
  if (all === null) return {}
  const isKept = entrypoint.every((word, at) => word === all[at])
  return { ...(!isKept && { entrypoint: all.slice(0, entrypoint.length) }), command: all.slice(entrypoint.length) }
}

/** The entry points of the usual images put the image's own command in front of a command that has only options. */
export const programsOfContainer = (
  entrypoint: readonly string[],
  command: readonly string[],
  ofImage: readonly string[],
): string[] => [entrypoint[0] ?? [], (command[0]?.startsWith('-') ? ofImage : command)[0] ?? []].flat()
