/** Finds out which services keep data, what kind of server each is, and how to log in. */
import { basename } from 'node:path'
import { message } from '@shared/languages/message'
import { isContainer, textFor } from '@shared/system/description'
import { imageName, type KnownPart, knownPartsOf, partKnownAs } from '@shared/system/draft/known-parts'
import { fill, type Scene } from '@shared/system/texts/placeholders'
import { currentLeader, type NodeProcess } from '../../../cluster/node-process'
import type { ClusterContext } from '../../../cluster/system'
import { shippedParts } from '../../../plans'
import type { Containers } from '../containers/containers'
import { commandsOf, folderOf } from '../nodes/commands'
import { mysqlLogins, postgresqlLogins, redisLogins, type Start } from './logins'
import { MysqlReader } from './mysql'
import { PostgresqlReader } from './postgresql'
import { type Login, type Reader, Unreadable } from './reader'
import { RedisReader } from './redis'
import { SqliteStore } from './sqlite'
import { ServerStore, type Store, unreadStore } from './store'

const say = message.stores.store

const FILE_WITHIN_MS = 3_000

/** By the name of the part that runs such a server. Its `knownAs` says how to recognize one. */
const KINDS: Record<string, { reader(): Reader; logins(start: Start): Promise<Login[]> }> = {
  postgresql: { reader: () => new PostgresqlReader(), logins: postgresqlLogins },
  mysql: { reader: () => new MysqlReader(), logins: mysqlLogins },
  valkey: { reader: () => new RedisReader(), logins: redisLogins },
}

export interface Surroundings {
  cluster: Pick<ClusterContext, 'lab' | 'nodes'>
  containers: Containers | null
  /** when the system was started, in ms since 1970 */
  sinceMs: number
}

/** Returns null for a service that can have no data: a step, canned answers, or an HTTP service that runs elsewhere. */
export async function storeOf(scene: Scene, { cluster, containers, sinceMs }: Surroundings): Promise<Store | null> {
  const { service, description, places } = scene
  if (service!.kind === 'step' || service!.canned) return null
  const isApplication = service!.kind === 'worker' || service!.speaks === 'http'
  if (service!.at) return isApplication ? null : unreadStore(say.notOurs)
  const start = service!.part ? null : await startOf(scene, containers)
  const part = isApplication && start ? null : partOf(scene, start)
  if (start && !part) {
    const texts = [...Object.values(start.variables), ...start.words]
    const userFolder = isContainer(service) ? null : folderOf(scene)
    const otherwise = isApplication ? null : say.unknownKind
    return new SqliteStore({ places, userFolder, texts, scratch: cluster.lab.dir, sinceMs, otherwise })
  }
  const kind = KINDS[part?.use ?? '']
  if (!kind) return unreadStore(say.otherKind((start ? shippedParts()[part!.use]!.description : description).name))
  if (places.length > 1 && description.status === null) return unreadStore(say.replicas)
  const nodes = cluster.nodes.filter(({ id }) => places.some((place) => place.id === id))
  return new ServerStore({
    reader: kind.reader(),
    port: () => portOf(nodes),
    logins: async () => (start ? kind.logins(start) : [loginOfPart(scene)]),
  })
}

/** A part is known by the URL that it offers, and another service by its image or its program. */
function partOf({ description }: Scene, start: (Start & { image?: string }) | null): KnownPart | null {
  const parts = knownPartsOf(shippedParts)
  if (start === null) {
    const url = description.offers['url']
    return partKnownAs(parts, 'schemes', (url?.kind === 'by-node' && textFor(url, '')?.split(':')[0]) || '')
  }
  // A script names the server as a word of its own, but so may an option: `--user postgres`.
  const commands = start.words.flatMap((word, at) => (start.words[at - 1] === '-c' ? word.split(/[;&\n]+/) : []))
  const [first = '', second = ''] = start.words
  const programs = [first, second, ...commands.map((text) => /^\s*(?:exec\s+)?(\S*)/.exec(text)![1]!)]
  const [byProgram = null] = programs.flatMap((word) => partKnownAs(parts, 'programs', basename(word)) ?? [])
  return partKnownAs(parts, 'images', imageName(start.image ?? null)) ?? byProgram
}

async function startOf(scene: Scene, containers: Containers | null): Promise<Start & { image?: string }> {
  const node = scene.places[0]!.id
  if (!isContainer(scene.service)) {
    const [command] = commandsOf(scene, node)
    const words = command ? [command.program, ...command.args] : []
    return { variables: command?.env ?? {}, words, fileAt: async () => null }
  }
  const container = containers!.containerOf(node)
  const { Env, Entrypoint, Cmd } = (await container.inspect()).Config
  const image = containers!.project.imageOf(node)
  return {
    ...(image && { image }),
    variables: Object.fromEntries((Env ?? []).map((pair) => pair.split(/=(.*)/s, 2))),
    words: [Entrypoint ?? [], Cmd ?? []].flat(),
    async fileAt(path) {
      const ended = await container.run(['cat', '--', path], FILE_WITHIN_MS)
      return ended?.code === 0 ? ended.output : null
    },
  }
}

function loginOfPart(scene: Scene): Login {
  const valueOf = (key: keyof Login): string =>
    Object.hasOwn(scene.description.values, key) ? fill(`\${${key}}`, scene, scene.places[0]!.id) : ''
  return { user: valueOf('user'), password: valueOf('password'), database: valueOf('database') }
}

/** Of a cluster, only the primary is sure to have all data. */
function portOf(nodes: readonly NodeProcess[]): number {
  const node = nodes.length === 1 ? nodes[0]! : currentLeader(nodes)
  if (node === null) throw new Unreadable(say.noLeader)
  if (node.state === 'down' || node.state === 'paused') throw new Unreadable(say.notRunning(node.id))
  return node.http
}
