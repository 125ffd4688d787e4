/** What a description makes of a node: its config files, and the commands of its processes. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, delimiter, dirname, join, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { StartableProgram } from '@shared/system/client'
import { type ByNode, type ClientProgram, type Description, textFor } from '@shared/system/description'
import { commandOf, programOf } from '@shared/system/command'
import { fill, type Place, type Scene, textOf } from '@shared/system/placeholders'
import { TOKEN_ENV } from '../../../janitor/identity'
import { NODE_ENV } from '../../../janitor/node-finder'
import { findEtcd, installedEtcd } from '../../../setup/etcd.mjs'
import { findOnPath } from '../../../setup/run.mjs'
import type { Lab } from '../../lab'
import { nodeRuntime } from '../../processes/processes'

export interface Command {
  node: string
  /** its name in `run` */
  name: string
  program: string
  args: string[]
  env: Record<string, string>
  /** the node's folder */
  dir: string
}

/**
 * Returns the commands of a node in the order of the description.
 * @throws FaultlineError `missing` for a program that is not installed
 */
export function commandsOf(scene: Scene, node: string): Command[] {
  const { description, places } = scene
  const { dir } = places.find(({ id }) => id === node)!
  const env = Object.fromEntries(
    Object.entries(description.env).flatMap(([name, by]) => {
      const value = textOf(by, scene, node)
      return value === null ? [] : [[name, value]]
    }),
  )
  return Object.entries(description.run).flatMap(([name, by]) => {
    const text = textFor(by, node)
    const [word, ...args] = text === null ? [] : commandOf(text, scene, node)
    if (word === undefined) return []
    const found = locate(word, scene)
    return [{ node, name, program: found.program, args, env: { ...found.env, ...env }, dir }]
  })
}

export function writeFiles(scene: Scene, node: string): void {
  const { dir } = scene.places.find(({ id }) => id === node)!
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  for (const [name, by] of Object.entries(scene.description.files)) {
    const text = textOf(by, scene, node)
    if (text !== null) writeFileSync(join(dir, name), text, { mode: 0o600 })
  }
}

/** Returns the own ports of all nodes that the commands, variables or files of a node name. */
export function givenPorts(scene: Scene, node: string): number[] {
  const { run, env, files } = scene.description
  const texts = [run, env, files].flatMap(Object.values<ByNode>).map((by) => textOf(by, scene, node) ?? '')
  const numbers = new Set(texts.join('\n').match(/\d+/g))
  return scene.places.flatMap(ownPorts).filter((port) => numbers.has(String(port)))
}

export const ownPorts = ({ ports }: Place): number[] => Object.values(ports).map(({ own }) => own)

/**
 * Finds the programs of all nodes and of the client, so that nothing starts if one is missing.
 *
 * @returns their paths, by their names in the description
 * @throws FaultlineError `missing` that says how to get the first one that is not installed
 */
export function findPrograms(scene: Scene): Map<string, string> {
  const { run, client } = scene.description
  const texts = scene.places.flatMap(({ id }) => Object.values(run).flatMap((by) => textFor(by, id) ?? []))
  const named = Object.keys(scene.description.programs) // a script can start them
  const commands = [...texts, ...(client.kind === 'program' ? [client.command] : [])]
  const words = new Set(
    [...named, ...commands.flatMap((text) => programOf(text) ?? [])].filter((word) => !word.includes('${dir}')),
  ) // the node's folder is still empty
  return new Map(
    [...words]
      .flatMap((word) => fill(word, scene, scene.places[0]!.id) || [])
      .map((word) => [word, locate(word, scene).program]),
  )
}

/** Installs etcd as for plans on etcd, if a description needs it and it isn't there. */
export async function provideEtcd({ programs }: Description): Promise<void> {
  if ('etcd' in programs) await findEtcd({ log: (line: string) => process.stderr.write(`${line}\n`) })
}

/** Returns the names of the programs that stand in for the ones that the description prefers. */
export const replacementsIn = (found: ReadonlyMap<string, string>, { programs }: Description): string[] =>
  [...found].flatMap(([word, path]) => (basename(path) === programs[basename(word)]?.or ? [basename(path)] : []))

/**
 * Finds a program, or the one that can replace it: at its path, relative to the description's folder, or in PATH.
 * Node.js is always there: Faultline runs on it. etcd is the one that plans on etcd use.
 */
export function locate(word: string, { description, home }: Scene): { program: string; env: Record<string, string> } {
  const { get, or = null } = description.programs[basename(word)] ?? {}
  const chosen = word === 'etcd' ? process.env['FAULTLINE_ETCD'] : undefined
  const program = find(chosen ? resolve(chosen) : word, home) ?? (or === null ? null : find(or, home))
  if (program !== null) return { program, env: {} }
  if (word === 'node') {
    const { command, env } = nodeRuntime()
    return { program: command, env }
  }
  const etcd = word === 'etcd' ? installedEtcd() : null
  if (etcd !== null) return { program: etcd, env: {} }
  throw new FaultlineError(
    'missing',
    word.includes('/')
      ? message.systems.notAtPath(description.name, word, resolve(home, word))
      : message.systems.notInPath(description.name, word),
    get ? message.grammar.verbatim(get) : message.systems.install,
  )
}

/** Debian installs servers here, and only root has these folders in PATH. */
const SERVER_FOLDERS = ['/usr/local/sbin', '/usr/sbin']

function find(word: string, home: string): string | null {
  const path = resolve(home, word)
  return word.includes('/')
    ? findOnPath(basename(path), dirname(path))
    : findOnPath(word, [process.env['PATH'] ?? '', ...SERVER_FOLDERS].join(delimiter))
}

/** Marks the processes of client programs, so that they end with those of the nodes. */
const CLIENT = 'client'

/** Finds the client program on this computer. @throws FaultlineError `missing` */
export function startable({ kind, command, copies, atOnce }: ClientProgram, scene: Scene, lab: Lab): StartableProgram {
  const [word = '', ...args] = commandOf(command, scene, scene.places[0]!.id)
  const { program, env } = locate(word, scene)
  return {
    kind,
    copies,
    atOnce,
    program,
    args,
    env: { ...env, [TOKEN_ENV]: lab.token, [NODE_ENV]: CLIENT },
    dir: lab.nodesDir,
  }
}
