/** Finds out where the container engine listens, in the way that the user's `docker` and `podman` do. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { jsonOf } from '@shared/text'
import { z } from 'zod'
import { findOnPath, run } from '../../setup/run.mjs'

const say = message.containerEngine

export const engineAddress = z.object({
  /** such as unix:///var/run/docker.sock, tcp://build:2376 or ssh://me@build */
  endpoint: z.string(),
  /** The variables that lead Docker's programs there, if DOCKER_HOST is not enough: a context, or those for TLS. */
  variables: z.record(z.string(), z.string()).optional(),
})
export type EngineAddress = z.infer<typeof engineAddress>

type Environment = NodeJS.ProcessEnv

const TLS_VARIABLES = ['DOCKER_TLS', 'DOCKER_TLS_VERIFY', 'DOCKER_CERT_PATH']
const PODMAN_WITHIN_MS = 5_000

/**
 * Returns the engine that the user has chosen for Faultline, for Docker or for Podman; null = none is chosen.
 *
 * @throws FaultlineError `missing` for an unknown context, and for an engine on another computer that
 *   FAULTLINE_ENGINE doesn't name
 */
export function chosenAddress(env: Environment = process.env): EngineAddress | null {
  const named = env['FAULTLINE_ENGINE']
  if (named) return addressOf(named, env)
  // The order is that of Docker's code, in which DOCKER_HOST comes before DOCKER_CONTEXT.
  const chosen = env['DOCKER_HOST'] || chosenContext(env) || chosenForPodman(env)
  if (!chosen) return null
  const address = addressOf(chosen, env)
  if (isLocalEngine(address)) return address
  throw new FaultlineError('missing', say.elsewhere(address.endpoint), say.nameIt(chosen))
}

/** Returns the sockets that exist in the places where engines usually have them. Docker's come first. */
export function usualAddresses(env: Environment = process.env): EngineAddress[] {
  const [home, runtime] = [homeIn(env), env['XDG_RUNTIME_DIR'] ?? `/run/user/${process.getuid?.()}`]
  const sockets = [
    '/var/run/docker.sock',
    join(runtime, 'docker.sock'), // rootless
    join(home, '.docker/run/docker.sock'), // Docker Desktop on macOS
    join(home, '.docker/desktop/docker.sock'), // and on Linux
    join(home, '.colima/default/docker.sock'),
    join(home, '.config/colima/default/docker.sock'),
    join(home, '.orbstack/run/docker.sock'),
    join(home, '.rd/docker.sock'), // Rancher Desktop
    join(runtime, 'podman/podman.sock'),
    ...(process.getuid?.() === 0 ? ['/run/podman/podman.sock'] : []),
  ]
  return sockets.filter((path) => existsSync(path)).map(ofSocket)
}

/** Returns the socket of Podman's virtual machine; null = there is none. */
export async function podmanMachineAddress(): Promise<EngineAddress | null> {
  const podman = findOnPath('podman')
  if (podman === null) return null
  const args = ['machine', 'inspect', '--format', '{{.ConnectionInfo.PodmanSocket.Path}}']
  const path = (await run(podman, args, { timeoutMs: PODMAN_WITHIN_MS })).stdout.trim()
  return existsSync(path) ? ofSocket(path) : null
}

/** Whether the engine is on this computer, or in a virtual machine that forwards its published ports. */
export const isLocalEngine = ({ endpoint }: EngineAddress): boolean =>
  /^(?:unix:|tcp:\/\/(?:localhost|127(?:\.\d+){3}|\[::1\])(?::\d+)?\/?$)/.test(endpoint)

/** Returns the environment of this process, in which `docker` and Compose talk to this engine and to no other. */
export function environmentFor({ endpoint, variables }: EngineAddress): Environment {
  const choosing = ['DOCKER_HOST', 'DOCKER_CONTEXT', ...TLS_VARIABLES]
  const others = Object.entries(process.env).filter(([name]) => !choosing.includes(name))
  return { ...Object.fromEntries(others), ...(variables ?? { DOCKER_HOST: endpoint }) }
}

/** Returns the folder of Docker's settings, contexts and plugins. */
export const dockerFolder = (env: Environment = process.env): string =>
  env['DOCKER_CONFIG'] || join(homeIn(env), '.docker')

const homeIn = (env: Environment): string => env['HOME'] || homedir()

const ofSocket = (path: string): EngineAddress => ({ endpoint: `unix://${path}` })

/** @param name an endpoint, the path of a socket, or the name of a context */
function addressOf(name: string, env: Environment): EngineAddress {
  if (name.startsWith('/')) return ofSocket(name)
  if (!name.includes(':')) return ofContext(name, env)
  const endpoint = name.includes('://') ? name : `tcp://${name}`
  if (!endpoint.startsWith('tcp:') || !(env['DOCKER_TLS'] || env['DOCKER_TLS_VERIFY'])) return { endpoint }
  const forTls = TLS_VARIABLES.flatMap((variable) => (env[variable] ? [[variable, env[variable]]] : []))
  return { endpoint, variables: { DOCKER_HOST: endpoint, ...Object.fromEntries(forTls) } }
}

function chosenContext(env: Environment): string | null {
  const settings = readJson(join(dockerFolder(env), 'config.json'), z.object({ currentContext: z.string() }))
  const name = env['DOCKER_CONTEXT'] || settings?.currentContext
  return name && name !== 'default' ? name : null
}

/** Podman reaches its own virtual machine with ssh on a loopback address. That machine also has a socket. */
function chosenForPodman(env: Environment): string | null {
  const endpoint = env['CONTAINER_HOST'] ?? ''
  return /^ssh:\/\/(?:[^/]*@)?(?:localhost|127\.0\.0\.1)[:/]/.test(endpoint) ? null : endpoint
}

const context = z.object({
  Endpoints: z.object({ docker: z.object({ Host: z.string(), SkipTLSVerify: z.boolean().optional() }) }),
})

function ofContext(name: string, env: Environment): EngineAddress {
  if (name === 'default') return ofSocket('/var/run/docker.sock')
  const [contexts, id] = [join(dockerFolder(env), 'contexts'), createHash('sha256').update(name).digest('hex')]
  const found = readJson(join(contexts, 'meta', id, 'meta.json'), context)?.Endpoints.docker
  if (!found) throw new FaultlineError('missing', say.unknownContext(name), say.listContexts)
  const hasTls = found.SkipTLSVerify || existsSync(join(contexts, 'tls', id, 'docker'))
  return { endpoint: found.Host, ...(hasTls && { variables: { DOCKER_CONTEXT: name } }) }
}

function readJson<T>(file: string, schema: z.ZodType<T>): T | undefined {
  try {
    return schema.safeParse(jsonOf(readFileSync(file, 'utf8'))).data
  } catch {
    return undefined // Docker also goes on without a file that it can't read
  }
}
