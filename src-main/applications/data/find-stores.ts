/** Finds out which services keep data, what kind of server each is, and how to log in. */
import { existsSync, realpathSync } from 'node:fs'
import { basename } from 'node:path'
import { contains } from '@shared/descriptions/compose/mounts'
import { imageName } from '@shared/descriptions/compose/project'
import { message } from '@shared/languages/message'
import { traitsOf } from '@shared/protocols/protocols'
import { isContainer } from '@shared/descriptions/description'
import { type KnownPart, knownPartsOf, partKnownAs } from '@shared/descriptions/known-parts'
import { fill, type PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import { currentLeader, type NodeProcess } from '../../cluster/node-process'
import type { ClusterContext } from '../../cluster/system'
import { shippedParts } from '../loading/read-system'
import type { Containers } from '../compose/containers'
import { programsOfContainer } from '../compose/server-commands'
import { commandsOf, programsFolder } from '../nodes/commands'
import { KINDS, partOffering } from './kinds'
import type { ServerStart } from './logins'
import { type StoreLogin, Unreadable } from './reader'
import { SqliteStore } from './sqlite'
import { ServerStore, type DataStore, unreadStore } from './store'

const say = message.stores.store

const FILE_WITHIN_MS = 3_000

interface Launch extends ServerStart {
  /** that of a container, and the one that it is built on */
  images: readonly string[]
  /** the first word of its command, and for a container also that of its entry point */
  programs: readonly string[]
}

export interface Surroundings {
  cluster: Pick<ClusterContext, 'lab' | 'nodes'>
  containers: Containers | null
  /** when the system was started, in ms since 1970 */
  sinceMs: number
}

/** Returns null for a service that can have no data: a step, canned answers, or an HTTP service that runs elsewhere. */
export async function storeOf(
  context: PlaceholderContext,
  { cluster, containers, sinceMs }: Surroundings,
): Promise<DataStore | null> {
  const { service, description, places } = context
  if (service!.kind === 'step' || service!.canned) return null
  const isApplication = service!.kind === 'worker' || traitsOf(service!.speaks).callsApplication
  if (service!.at) return isApplication ? null : unreadStore(say.notOurs)
  const start = service!.part ? null : await startOf(context, containers)
  const part = isApplication && start ? null : partOf(context, start)
  if (start && !part) {
    const texts = [...Object.values(start.variables), ...start.words]
    const userFolder = isContainer(service) ? null : programsFolder(context)
    const otherwise = isApplication ? null : say.unknownKind
    return new SqliteStore({ places, userFolder, texts, scratch: cluster.lab.dir, sinceMs, otherwise })
  }
  const kind = KINDS[part?.use ?? '']
  if (!kind) return unreadStore(say.otherKind((start ? shippedParts()[part!.use]!.description : description).name))
  if (places.length > 1 && description.status === null) return unreadStore(say.replicas)
  const nodes = cluster.nodes.filter(({ id }) => places.some((place) => place.id === id))
  return new ServerStore({
    // Whatever a container can write to is the lab's.
    reader: kind.reader((folder) => isContainer(service) || places.some(({ dir }) => isInside(dir, folder))),
    port: () => portOf(nodes),
    logins: async () => (start ? kind.logins(start) : [loginOfPart(context)]),
  })
}

/** A link may lead out of a node's folder. */
const isInside = (folder: string, path: string): boolean =>
  existsSync(folder) && existsSync(path) && contains(realpathSync(folder), realpathSync(path))

/** A part is known by the URL that it offers, and another service by its image or its program. */
function partOf({ description }: PlaceholderContext, start: Launch | null): KnownPart | null {
  if (start === null) return partOffering(description)
  const parts = knownPartsOf(shippedParts)
  const [byProgram = null] = programsOf(start).flatMap((word) => partKnownAs(parts, 'programs', basename(word)) ?? [])
  const [byImage] = start.images.flatMap((image) => partKnownAs(parts, 'images', imageName(image)) ?? [])
  return byImage ?? byProgram
}

/** An argument is not a program: `ssh postgres -L …` leads to a server that the lab has not started. */
function programsOf({ programs, words }: Launch): string[] {
  const commands = words.flatMap((word, at) => (/^-[a-z]*c$/.test(words[at - 1] ?? '') ? word.split(/[;&\n]+/) : []))
  return [...programs, ...commands.map((text) => /^\s*(?:exec\s+)?(?:\S*entrypoint\S*\s+)?(\S*)/.exec(text)![1]!)]
}

async function startOf(context: PlaceholderContext, containers: Containers | null): Promise<Launch> {
  const node = context.places[0]!.id
  if (!isContainer(context.service)) {
    const [command] = commandsOf(context, node)
    const words = command ? [command.program, ...command.args] : []
    return { variables: command?.env ?? {}, words, programs: words.slice(0, 1), images: [], linesOf: async () => null }
  }
  const container = containers!.containerOf(node)
  const { Image, Config } = await container.inspect()
  const { Env, Entrypoint, Cmd } = Config
  return {
    images: containers!.project.imagesOf(node),
    programs: programsOfContainer([Entrypoint ?? []].flat(), Cmd ?? [], await container.commandOfImage(Image)),
    variables: Object.fromEntries((Env ?? []).map((pair) => pair.split(/=(.*)/s, 2))),
    words: [Entrypoint ?? [], Cmd ?? []].flat(),
    async linesOf(path, word = '') {
      const ended = await container.run(['grep', '-e', word, '--', path], FILE_WITHIN_MS)
      return ended?.code === 0 ? ended.output : null
    },
  }
}

function loginOfPart(context: PlaceholderContext): StoreLogin {
  const valueOf = (key: keyof StoreLogin): string =>
    Object.hasOwn(context.description.values, key) ? fill(`\${${key}}`, context, context.places[0]!.id) : ''
  return { user: valueOf('user'), password: valueOf('password'), database: valueOf('database') }
}

/** Of a cluster, only the primary is sure to have all data. */
function portOf(nodes: readonly NodeProcess[]): number {
  const node = nodes.length === 1 ? nodes[0]! : currentLeader(nodes)
  if (node === null) throw new Unreadable(say.noLeader)
  if (node.state === 'down' || node.state === 'paused') throw new Unreadable(say.notRunning(node.id))
  return node.http
}
