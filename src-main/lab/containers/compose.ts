/** Finds Docker Compose, and runs it on a project. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process'
import { devNull } from 'node:os'
import { delimiter, join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { ResolvedProject } from '@shared/descriptions/compose/resolved'
import { findOnPath, describeFailure, run } from '../../setup/run.mjs'
import { dockerFolder, environmentFor } from './address'
import type { Engine } from './engine'
import { writeProject } from './round-trip'

const say = message.containerEngine

export interface Compose {
  program: string
  /** what comes before its own arguments: `compose` for `docker` */
  args: string[]
  version: string
}

const NO_ENGINE = `unix://${devNull}`
const NO_REMOTE_FILES = { COMPOSE_EXPERIMENTAL_GIT_REMOTE: 'false', COMPOSE_EXPERIMENTAL_OCI_REMOTE: 'false' }

const SYSTEM_PLUGINS = ['/usr/local/lib', '/usr/local/libexec', '/usr/lib', '/usr/libexec'].map((folder) =>
  join(folder, 'docker', 'cli-plugins'),
)
const ANSWER_WITHIN_MS = 30_000
const PRINTED_BYTES_MAX = 16 * 1024 * 1024
/** Only ends a Compose that hangs: a build may take long. */
const COMPOSE_WITHIN_MS = 2 * 3_600_000
const LINES_OF_FAILURE = 12

/** by the places in which it was searched */
const found = new Map<string, Compose>()

/** Finds Compose 2 or later, as Docker's plugin or as a program. @throws FaultlineError `missing` */
export function findCompose(): Compose {
  const plugins = [join(dockerFolder(), 'cli-plugins'), ...SYSTEM_PLUGINS].join(delimiter)
  const places = `${process.env['PATH']}${delimiter}${plugins}`
  if (!found.has(places)) found.set(places, searchCompose(plugins))
  return found.get(places)!
}

function searchCompose(plugins: string): Compose {
  const candidates = [
    [findOnPath('docker'), 'compose'],
    [findOnPath('docker-compose')],
    [findOnPath('docker-compose', plugins)], // the plugin also runs without `docker`
  ] as const
  let unsuitable = findOnPath('podman-compose') && 'podman-compose'
  for (const [program, ...args] of candidates) {
    if (program === null) continue
    const options = {
      env: { ...process.env, DOCKER_HOST: NO_ENGINE },
      timeout: ANSWER_WITHIN_MS,
      encoding: 'utf8',
    } as const
    const printed = spawnSync(program, [...args, 'version'], options).stdout ?? ''
    const version = /^Docker Compose version v?(\S+)/m.exec(printed)?.[1]
    if (version !== undefined) return { program, args, version }
    unsuitable = /^(?:docker|podman)-compose version:? [\d.]+/m.exec(printed)?.[0] ?? unsuitable
  }
  throw new FaultlineError('missing', unsuitable ? say.otherCompose(unsuitable) : say.noCompose, say.installCompose)
}

/** Runs a command of Compose that only prints. It has no engine to talk to, and fetches no file that a project includes. */
export const askCompose = (
  compose: Compose,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  cwd?: string,
  input?: string,
): SpawnSyncReturns<string> =>
  // Unlike DOCKER_HOST, the option can't end up among the variables of a project.
  spawnSync(compose.program, ['--host', NO_ENGINE, ...compose.args, ...args], {
    cwd,
    input,
    env: { ...env, ...NO_REMOTE_FILES },
    timeout: ANSWER_WITHIN_MS,
    maxBuffer: PRINTED_BYTES_MAX,
    encoding: 'utf8',
  })

export interface ComposeOptions {
  /** gets each line of its output */
  onLine?: (line: string) => void
  signal?: AbortSignal | undefined
  /** An interrupted Compose leaves requests in the engine, whose containers could appear after the cleanup. */
  outlastsCtrlC?: boolean
  /** the folder of the user's project, whose `.env` may have the values of `secrets` and `configs` */
  folder?: string
}

/**
 * Runs a command of Compose, such as `['create', '--no-build']`, on all services of a project, under the name that the
 * project has. The project has secrets, so it goes through stdin. Compose ends with this process, however that ends.
 *
 * @throws FaultlineError `instrument` with the end of its output; or the reason of the signal
 */
export async function runCompose(
  engine: Engine,
  project: ResolvedProject,
  args: readonly string[],
  { onLine, signal, outlastsCtrlC, folder }: ComposeOptions = {},
): Promise<void> {
  signal?.throwIfAborted()
  const compose = findCompose()
  const place = folder === undefined ? ['--env-file', devNull] : ['--project-directory', folder]
  // Without the flag, a COMPOSE_PROJECT_NAME of the user would make Compose act on the user's project.
  const choice = ['--ansi', 'never', '--project-name', project.name, '--file', '-', '--profile', '*', ...place]
  const lastLines: string[] = []
  const ended = await run(compose.program, [...compose.args, ...choice, ...args], {
    // Podman builds by itself, where Compose would start a container for BuildKit.
    env: { ...environmentFor(engine.address), ...(engine.name === 'Podman' && { DOCKER_BUILDKIT: '0' }) },
    input: writeProject(project),
    timeoutMs: COMPOSE_WITHIN_MS,
    ownGroup: true,
    outlastsCtrlC,
    stop: signal,
    onLine(line) {
      if (line.trim() !== '' && lastLines.push(line.trimEnd()) > LINES_OF_FAILURE) lastLines.shift()
      onLine?.(line)
    },
  })
  signal?.throwIfAborted()
  if (ended.code === 0) return
  throw new FaultlineError(
    'instrument',
    say.composeFailed(args[0] ?? '', lastLines.join('\n') || describeFailure(ended)),
  )
}
