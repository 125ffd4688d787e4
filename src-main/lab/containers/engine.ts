/** A container engine, as a client of Docker's HTTP API, which Podman also serves. */
import type { IncomingMessage } from 'node:http'
import type { Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { text } from 'node:stream/consumers'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { jsonOf } from '@shared/text'
import { z } from 'zod'
import { isAtLeast } from '../../setup/environment.mjs'
import { findOnPath } from '../../setup/run.mjs'
import { chosenAddress, type EngineAddress, isLocalEngine, podmanMachineAddress, usualAddresses } from './address'
import { connectionThrough, PIPE_SCRIPT, publishedConnection, publishedPorts } from './dial'
import { EngineError, EngineHttp, type Method, type Request } from './http'
import { DEFAULT_LAB_IMAGE } from './lab-image.mjs'

export { EngineError, ignoring } from './http'

const say = message.containerEngine

/** the image of Faultline's own containers. Any image will do that has Node as `node`. */
export const LAB_IMAGE = process.env['FAULTLINE_STAND_IN_IMAGE'] || DEFAULT_LAB_IMAGE

/** That of Docker 20.10 and Podman 4. Newer engines are asked for it too, unless they have dropped it. */
const API_VERSION = '1.41'
/** Docker Desktop may have to wake its virtual machine first. */
const GREETING_WITHIN_MS = 15_000

/**
 * An engine connects containers to networks one after the other. While dozens of starts wait for that, it answers no
 * question about any of them, and the calls time out.
 */
const STARTS_AT_ONCE = 4

const greeting = z.object({
  Version: z.string(),
  ApiVersion: z.string(),
  MinAPIVersion: z.string().default(API_VERSION),
  Arch: z.string().nullish(),
  Components: z.array(z.object({ Name: z.string() })).nullish(),
})

/**
 * Connects to the engine that the user has chosen, or else to the first one that answers in a usual place.
 *
 * @throws FaultlineError `missing`
 */
export async function findEngine(): Promise<Engine> {
  const chosen = chosenAddress()
  if (chosen) return Engine.at(chosen)
  const failures: unknown[] = []
  const tryAt = (address: EngineAddress): Promise<Engine | void> =>
    Engine.at(address).catch((error: unknown) => void failures.push(error))
  for (const address of usualAddresses()) {
    const engine = await tryAt(address)
    if (engine) return engine
  }
  const machine = await podmanMachineAddress()
  const engine = machine && (await tryAt(machine))
  if (engine) return engine
  throw failures[0] ?? new FaultlineError('missing', say.none, howToStart(null))
}

export const isEngineInstalled = (): boolean => ['docker', 'podman'].some((program) => findOnPath(program) !== null)

export class Engine {
  readonly endpoint: string
  readonly version: string
  /** the architecture of the engine's processor, such as `arm64`; null = it doesn't say */
  readonly architecture: string | null
  private starting = 0
  /** resumes the starts that wait for their turn, oldest first */
  private readonly waiting: (() => void)[] = []

  private constructor(
    readonly address: EngineAddress,
    readonly name: 'Docker' | 'Podman',
    private readonly reported: z.infer<typeof greeting>,
    private readonly http: EngineHttp,
  ) {
    this.endpoint = address.endpoint
    this.version = reported.Version
    this.architecture = reported.Arch || null
  }

  /** @throws FaultlineError `missing` if no engine answers there, or if it is too old */
  static async at(address: EngineAddress): Promise<Engine> {
    const http = new EngineHttp(address)
    const found = await http
      .send('GET', '/version', { withinMs: GREETING_WITHIN_MS }, readerOf('GET /version', greeting))
      .catch((error: EngineError) => {
        const remedy = error.reason === 'EACCES' ? say.getAccess : howToStart(address)
        throw new FaultlineError('missing', say.unreachable(address.endpoint, error.reason), remedy)
      })
    const name = found.Components?.some(({ Name }) => Name.includes('Podman')) ? 'Podman' : 'Docker'
    if (!isAtLeast(found.ApiVersion, API_VERSION))
      throw new FaultlineError('missing', say.tooOld(name, found.Version), say.update)
    return new Engine(address, name, found, http)
  }

  /** Whether the engine has this version of the API, or a later one. */
  serves(apiVersion: string): boolean {
    return isAtLeast(this.reported.ApiVersion, apiVersion)
  }

  /**
   * Makes a call, such as `call('POST', '/containers/ID/kill')`. With a schema, it returns the answer. `since` is the
   * version of the API that the call needs, if that is later than 1.41.
   *
   * @throws EngineError for a status from 400 on, an answer that doesn't fit the schema, or none in time
   */
  call<T = void>(
    method: Method,
    path: string,
    request: Request & { schema?: z.ZodType<T>; since?: string } = {},
  ): Promise<T> {
    const schema = request.schema ?? z.unknown().transform(() => undefined as T)
    return this.http.send(method, this.prefix(request.since) + path, request, readerOf(`${method} ${path}`, schema))
  }

  /** Runs the calls that create or start one of many containers, as soon as few others do. */
  async inTurn<T>(start: () => Promise<T>): Promise<T> {
    if (this.starting++ >= STARTS_AT_ONCE) await new Promise<void>((resume) => this.waiting.push(resume))
    try {
      return await start()
    } finally {
      this.starting--
      this.waiting.shift()?.()
    }
  }

  /** Resolves when the answer begins. `streams.ts` reads it; destroying it ends the request. @throws EngineError */
  stream(method: Method, path: string, request: Request = {}): Promise<IncomingMessage> {
    return this.http.send(method, this.prefix() + path, request, (response) => response)
  }

  /**
   * Connects to a TCP port of a container that has Node. A published port may accept the connection and close it at
   * once, if nothing listens behind it yet.
   *
   * @throws EngineError
   */
  async dial(container: string, port: number): Promise<Duplex> {
    const ports =
      isLocalEngine(this.address) &&
      (await this.call('GET', `/containers/${container}/json`, { schema: publishedPorts }))
    const published = ports && (await publishedConnection(ports, port))
    return published || connectionThrough(await this.exec(container, ['node', '-e', PIPE_SCRIPT, `${port}`]), port)
  }

  /** Starts a process in a container. The socket takes its input, and gives its output in frames (`framesOf`). */
  async exec(container: string, command: readonly string[]): Promise<Socket> {
    const body = { Cmd: command, AttachStdin: true, AttachStdout: true, AttachStderr: true }
    const schema = z.object({ Id: z.string() })
    const { Id } = await this.call('POST', `/containers/${container}/exec`, { body, schema })
    const start = { body: { Detach: false, Tty: false } }
    return this.http.send('POST', `${this.prefix()}/exec/${Id}/start`, start, ({ socket }) => socket, true)
  }

  /** The same for the main process of a container, which need not have started yet. */
  attach(container: string): Promise<Socket> {
    const request = { query: { stream: true, stdin: true, stdout: true, stderr: true } }
    return this.http.send(
      'POST',
      `${this.prefix()}/containers/${container}/attach`,
      request,
      ({ socket }) => socket,
      true,
    )
  }

  private prefix(apiVersion = API_VERSION): string {
    const oldest = this.reported.MinAPIVersion
    return `/v${isAtLeast(apiVersion, oldest) ? apiVersion : oldest}`
  }
}

const readerOf =
  <T>(call: string, schema: z.ZodType<T>) =>
  async (response: IncomingMessage): Promise<T> => {
    const read = schema.safeParse(jsonOf(await text(response)))
    if (read.success) return read.data
    const [{ path, message: problem }] = read.error.issues as [z.core.$ZodIssue]
    const reason = [path.join('.'), problem].filter(Boolean).join(': ')
    throw new EngineError(say.unexpected(call, reason), response.statusCode ?? null, reason)
  }

/** Returns the remedy for an engine that doesn't answer. @param address null = no socket was found */
function howToStart(address: EngineAddress | null): Message {
  if (address && !isLocalEngine(address)) return say.checkElsewhere
  const [hasDocker, hasPodman] = ['docker', 'podman'].map((program) => findOnPath(program) !== null)
  const isPodman = address ? address.endpoint.includes('podman') : hasPodman
  if (!isPodman) return address || hasDocker ? say.startDocker : say.install
  if (process.platform !== 'linux') return say.startPodman('podman machine start')
  return say.startPodman(`systemctl ${process.getuid?.() === 0 ? '' : '--user '}start podman.socket`)
}
