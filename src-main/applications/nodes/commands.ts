/** What a description makes of a node: its config files, and the commands of its processes. */
import { statSync } from 'node:fs'
import { basename, delimiter, dirname, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { quote } from 'shlex'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { questionOf } from '@shared/descriptions/checks/check'
import type { StartableProgram } from '@shared/descriptions/client/client'
import {
  type ByNode,
  type ClientProgram,
  clientProgramOf,
  type Description,
  groupsOf,
  isApplication,
  textFor,
} from '@shared/descriptions/description'
import { parseCommand, programOf, splitCommand } from '@shared/descriptions/texts/command'
import {
  fill,
  type NodeLocation,
  type PlaceholderContext,
  filledTextFor,
} from '@shared/descriptions/texts/placeholders'
import { type Configured, contextsOf, type NodeLayout, wholeContext } from '@shared/descriptions/texts/contexts'
import { TOKEN_ENV } from '../../lab/janitor/identity'
import { NODE_ENV } from '../../lab/janitor/node-finder'
import { postgresqlFolders } from '../../setup/environment.mjs'
import { findEtcd, installedEtcd } from '../../setup/etcd.mjs'
import { findOnPath } from '../../setup/run.mjs'
import type { Lab } from '../../lab/lab'
import { withoutSecrets } from '../../lab/processes/logs'
import { nodeRuntime } from '../../lab/processes/processes'
import { cannedProgram } from '../third-parties/canned'
import { neededFor, seedFilesOf } from './seed-files'

export interface CommandToRun {
  node: string
  /** the command's name in `run` */
  name: string
  program: string
  args: string[]
  env: Record<string, string>
  /** where it runs */
  dir: string
  /** true if the program refuses to run as root */
  isUnprivileged: boolean
}

/**
 * Returns the commands of a node in the order of the description.
 * @throws FaultlineError `missing` for a program that is not installed
 */
export function commandsOf(context: PlaceholderContext, node: string): CommandToRun[] {
  const { dir } = context.places.find(({ id }) => id === node)!
  if (context.service?.canned)
    return [{ node, name: context.service.name, ...cannedProgram(dir), dir, isUnprivileged: false }]
  return Object.entries(context.description.run).flatMap(([name, by]) => {
    const text = textFor(by, node)
    return (text !== null && commandFrom(name, text, context, node)) || []
  })
}

/** Returns null for an empty command. @throws FaultlineError `missing` */
export function commandFrom(
  name: string,
  text: string,
  context: PlaceholderContext,
  node: string,
): CommandToRun | null {
  const { description, places, service } = context
  const place = places.find(({ id }) => id === node)!
  const { env: before, program: word, args } = splitCommand(parseCommand(text, context, node))
  if (word === undefined) return null
  const given = Object.entries(description.env).flatMap(([variable, by]) => {
    const value = filledTextFor(by, context, node)
    return value === null ? [] : [[variable, value] as const]
  })
  const found = locate(word, context)
  const isUsers = isApplication(service)
  const env = {
    ...found.env,
    ...pathOfPrograms(context),
    ...(isUsers && usualVariables(place.ports[description.client.port]!.own)),
    ...Object.fromEntries(given),
    ...before,
  }
  const isUnprivileged = description.unprivileged.includes(name)
  return {
    node,
    name,
    program: found.program,
    args,
    env,
    dir: isUsers ? programsFolder(context) : place.dir,
    isUnprivileged,
  }
}

/** Returns the names of the variables that differ between two starts of a node, and of the commands whose words do. */
export function changedVariables(before: readonly CommandToRun[], after: readonly CommandToRun[]): string[] {
  const changes = after.flatMap(({ name, program, args, env }) => {
    const old = before.find((command) => command.name === name)
    const variables = Object.keys(env).filter((variable) => old?.env[variable] !== env[variable])
    return old?.program === program && isDeepStrictEqual(old.args, args) ? variables : [...variables, `run.${name}`]
  })
  return [...new Set(changes)]
}

/** Writes a command for people. */
export const commandLine = ({ program, args }: CommandToRun): string =>
  [program, ...args.map(withoutSecrets)]
    .map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : JSON.stringify(word)))
    .join(' ')

/** The lab's own processes go without NODE_OPTIONS, but a service gets what it would get from the user's shell. */
function usualVariables(port: number): Record<string, string> {
  const { NODE_OPTIONS } = process.env
  return { PORT: String(port), ...(NODE_OPTIONS !== undefined && { NODE_OPTIONS }) }
}

/** A script can start the programs of `programs` by name, also those that were found outside of PATH. */
function pathOfPrograms({ description }: PlaceholderContext): Record<string, string> {
  const elsewhere = Object.entries(description.programs)
    .flatMap(([word, { or }]) => (or === null ? [word] : [word, or]))
    .flatMap((word) =>
      word.includes('/') || findOnPath(word, process.env['PATH'] ?? '') ? [] : (find(word, '/') ?? []),
    )
  const folders = new Set(elsewhere.map((path) => dirname(path)))
  return folders.size === 0 ? {} : { PATH: [process.env['PATH'] ?? '', ...folders].join(delimiter) }
}

/** Returns the folder to which the paths of programs are relative. The commands of a service run there. */
export const programsFolder = ({ home, service }: PlaceholderContext): string => resolve(home, service?.cwd ?? '.')

/** Returns the own ports of all nodes that the commands, variables or files of a node name. */
export function givenPorts(context: PlaceholderContext, node: string): number[] {
  const { run, env, files } = context.description
  const texts = [run, env, files].flatMap(Object.values<ByNode>).map((by) => filledTextFor(by, context, node) ?? '')
  const numbers = new Set(texts.join('\n').match(/\d+/g))
  return context.places.flatMap(ownPorts).filter((port) => numbers.has(String(port)))
}

export const ownPorts = ({ ports }: NodeLocation): number[] => Object.values(ports).map(({ own }) => own)

/**
 * Finds the programs of all nodes, of the client and of the checks, so that nothing starts if one is missing.
 *
 * @returns their paths, by their names in the description
 * @throws FaultlineError `missing` that says how to get the first one that is not installed, or names a missing seed
 */
export function findPrograms(configured: Configured, shape?: NodeLayout): Map<string, string> {
  const contexts = contextsOf(configured, shape)
  const client = clientProgramOf(configured.description)
  const ofChecks = configured.description.checks
    .map(questionOf)
    .flatMap((asked) => (asked?.kind === 'command' ? asked.text : []))
  const ofClient = programsIn(wholeContext(configured, contexts), [...(client ? [client.command] : []), ...ofChecks])
  return new Map([
    ...contexts.flatMap((context) => programsIn(context, commandsIn(context, configured.home))),
    ...ofClient,
  ])
}

/** @param home the folder to which seeds are relative */
function commandsIn({ description, places, service }: PlaceholderContext, home: string): string[] {
  const seed = seedFilesOf(service!, home).map(({ name }) => name)
  const { run, programs, setup, loaders } = neededFor(seed, description)
  const ofNodes = places.flatMap(({ id }) => Object.values(run).flatMap((by) => textFor(by, id) ?? []))
  const named = Object.keys(programs).map((word) => quote(word)) // a script can start them
  return [...named, ...ofNodes, setup ?? '', ...Object.values(loaders), ...Object.values(service?.commands ?? {})]
}

function programsIn(context: PlaceholderContext, commands: readonly string[]): [string, string][] {
  const { service, places } = context
  if (service && isApplication(service) && !statSync(programsFolder(context), { throwIfNoEntry: false })?.isDirectory())
    throw new FaultlineError('missing', message.services.run.noFolder(service.name, programsFolder(context)))
  return [...new Set(commands.flatMap((text) => programOf(text) ?? []))]
    .filter((word) => !/\$\{(?:dir|file|env\.\w+)\}/.test(word)) // the node's folder is still empty
    .flatMap((word) => fill(word, context, places[0]!.id) || [])
    .map((word) => [word, locate(word, context).program])
}

/** Installs etcd as for plans on etcd, if a description needs it and it isn't there. */
export async function provideEtcd(description: Description): Promise<void> {
  if (groupsOf(description).some(({ programs }) => 'etcd' in programs))
    await findEtcd({ log: (line: string) => process.stderr.write(`${line}\n`) })
}

/** Returns the names of the programs that replace the ones that the description prefers. */
export const replacementsIn = (found: ReadonlyMap<string, string>, description: Description): string[] =>
  [...found].flatMap(([word, path]) =>
    groupsOf(description).some(({ programs }) => basename(path) === programs[basename(word)]?.or) ? basename(path) : [],
  )

/**
 * Finds a program, or the one that can replace it: at its path, relative to the description's folder, or in PATH.
 * Node.js is always there: Faultline runs on it. etcd is the one that plans on etcd use.
 */
export function locate(word: string, context: PlaceholderContext): { program: string; env: Record<string, string> } {
  const [{ description, service }, home] = [context, programsFolder(context)]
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
      ? message.systems.notAtPath(service?.name || description.name, word, resolve(home, word))
      : message.systems.notInPath(service?.name || description.name, word),
    get ? message.grammar.verbatim(get) : message.systems.install,
  )
}

/** Debian installs servers here, and only root has these folders in PATH. */
const SERVER_FOLDERS = ['/usr/local/sbin', '/usr/sbin']

function find(word: string, home: string): string | null {
  const path = resolve(home, word)
  return word.includes('/')
    ? findOnPath(basename(path), dirname(path))
    : findOnPath(word, [process.env['PATH'] ?? '', ...SERVER_FOLDERS, ...postgresqlFolders()].join(delimiter))
}

/** Marks the processes of client programs, so that they end with those of the nodes. */
const CLIENT = 'client'

/** Finds the client program on this computer. @throws FaultlineError `missing` */
export function startable(
  { kind, command, copies, atOnce }: ClientProgram,
  context: PlaceholderContext,
  lab: Lab,
): StartableProgram {
  return { kind, copies, atOnce, ...clientCommand(command, context, lab) }
}

/** Fills in a command that belongs to no node, such as that of a check. @throws FaultlineError `missing` */
export function clientCommand(
  command: string,
  context: PlaceholderContext,
  lab: Lab,
): Pick<CommandToRun, 'program' | 'args' | 'env' | 'dir'> {
  const { env: before, program: word = '', args } = splitCommand(parseCommand(command, context, context.places[0]!.id))
  const { program, env } = locate(word, context)
  return {
    program,
    args,
    env: { ...env, ...before, [TOKEN_ENV]: lab.token, [NODE_ENV]: CLIENT },
    dir: context.description.services.length > 0 ? context.home : lab.nodesDir,
  }
}
