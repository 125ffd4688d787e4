/** Starts a system as `system try` does, and records the requests that a user or a test sends to it. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { nearestWord } from '@shared/yaml/nearest'
import { entryServices } from '@shared/plan/topology/services'
import { type Description, namedRequestsOf, type Service } from '@shared/descriptions/description'
import { withDrafted } from '@shared/drafts/more-requests'
import { requestsOfExchanges } from '@shared/drafts/recorded/requests'
import type { NamedClient } from '@shared/descriptions/named/request'
import { addressText } from '@shared/descriptions/sections/addresses'
import { freePorts, isFree } from '../../lab/processes/ports'
import type { RunningServices, SentTo, TrialOptions } from '../trial/steps'
import { trySystem } from '../trial/trial'
import { isLocalUrl } from './headers'
import { RecordingProxy, type Upstream } from './recorder'
import { Recording } from './recording'

const say = message.recording

export interface RecordOptions extends Omit<TrialOptions, 'sendRequests'> {
  /** empty = the services that the description's requests go to */
  targets: readonly RecordingTarget[]
  /** @param route without the query, which may have a secret @param status null = the service gave no answer */
  onAnswer(service: string, route: string, status: number | null): void
  onFull(): void
  /** Resolves when the user has finished. @param urls by service @param token see `RunningServices` */
  whileRecording(urls: ReadonlyMap<string, string>, token: string): Promise<void>
  /** is called before the system is stopped, so that no later failure loses the recording */
  onRecorded(recorded: Recorded): void
}

/** A service to record. */
export interface RecordingTarget<S = string> {
  service: S
  /** the recorder's; null = any free one */
  port: number | null
}

export interface Recorded {
  /** the number of requests that were recorded */
  count: number
  /** Returns the text of a description with the recorded requests. @throws FaultlineError if it is not valid YAML */
  addTo(text: string): ReturnType<typeof withDrafted>
}

/**
 * @returns whether no step of the system has failed
 * @throws FaultlineError `usage` if a service can't be recorded or a port is taken, `missing` for a missing program
 */
export async function recordSystem(options: RecordOptions): Promise<boolean> {
  const targets = resolveTargets(options.targets, options.description)
  for (const { port } of targets) if (port !== null && !(await isFree(port))) throw portTaken(port)
  return trySystem({ ...options, sendRequests: (running) => record(targets, running, options) })
}

async function record(
  targets: RecordingTarget<Service>[],
  running: RunningServices,
  options: RecordOptions,
): Promise<SentTo[]> {
  const recording = new Recording(options.onFull)
  const recorders = new Map<string, RecordingProxy>()
  try {
    for (const { service, port: fixed } of targets) {
      const upstream = upstreamOf(service, running.portOf(service.name), options)
      const recorder = new RecordingProxy(upstream, recording, ({ method, url }, status) =>
        options.onAnswer(service.name, `${method} ${url!.split('?')[0]}`, status),
      )
      const port = fixed ?? (await freePorts(1))[0]!
      await recorder.listen(port).catch(() => Promise.reject(portTaken(port)))
      recorders.set(service.name, recorder)
    }
    await options.whileRecording(new Map([...recorders].map(([service, { url }]) => [service, url])), running.token)
  } finally {
    for (const recorder of recorders.values()) recorder.close()
  }
  const { exchanges, missed } = recording
  const serviceAt = (url: URL): string => [...recorders].find(([, recorder]) => recorder.serves(url))![0]
  const { requests, leftOut } = requestsOfExchanges(exchanges)
  const found = { requests, leftOut: missed > 0 ? [...leftOut, say.missed(missed)] : leftOut }
  options.onRecorded({
    count: exchanges.length,
    addTo: (text) => withDrafted(text, found, ({ origin }) => serviceAt(origin!)),
  })
  return exchanges.map(({ method, url }) => ({
    to: serviceAt(new URL(url)),
    route: `${method} ${new URL(url).pathname}`,
  }))
}

function resolveTargets(given: readonly RecordingTarget[], description: Description): RecordingTarget<Service>[] {
  const servers = description.services.filter(({ kind }) => kind === 'server')
  const names = servers.map(({ name }) => name)
  if (servers.length === 0) throw new FaultlineError('usage', say.needsServices, say.draftOne)
  const entries = entryServices(servers, namedRequestsOf(description))
  const defaults = (entries.length > 0 ? entries : [likelyEntrance(servers).name]).map((service) => ({
    service,
    port: null,
  }))
  return (given.length > 0 ? given : defaults).map(({ service, port }, index, all) => {
    if (!names.includes(service))
      throw new FaultlineError('usage', say.unknownService(service, nearestWord(service, names)), say.choose(names))
    const before = all.slice(0, index)
    if (before.some((other) => other.service === service)) throw new FaultlineError('usage', say.twice(service))
    if (port !== null && before.some((other) => other.port === port)) throw portTaken(port)
    return { service: servers[names.indexOf(service)]!, port }
  })
}

/** The services of a compose project are in no telling order. Its users reach one that publishes a port, or that nobody calls. */
const likelyEntrance = (servers: readonly Service[]): Service =>
  servers.find(({ composed }) => composed?.expected.page) ??
  servers.find(({ name, composed }) => composed && !servers.some(({ calls }) => calls.some(({ to }) => to === name))) ??
  servers[0]!

const portTaken = (port: number): FaultlineError => new FaultlineError('usage', say.portTaken(port), say.otherPort)

/** A service on this computer gets the recorder's Host header, so that its links and redirects lead to the recorder. */
function upstreamOf({ at }: Service, port: number, { description, home }: RecordOptions): Upstream {
  const { ca = null, isHttps = false, isInsecure = false } = description.client as Partial<NamedClient>
  const [host, isTls] = [at?.host ?? '127.0.0.1', isHttps || at?.isTls === true]
  const url = new URL(`${isTls ? 'https' : 'http'}://${addressText({ host, port })}`)
  const origin = isLocalUrl(url) && !isTls ? null : url.origin
  return { host, port, isTls, origin, isInsecure, ca: ca === null ? undefined : readFileSync(resolve(home, ca)) }
}
