/** Starts a system as `system try` does, and records the requests that a user or a test sends to it. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { nearestWord } from '@shared/plan/reading/nearest'
import { entryServices } from '@shared/plan/topology/services'
import { type Description, namedRequestsOf, type Service } from '@shared/system/description'
import { withDrafted } from '@shared/system/draft/more-requests'
import { requestsOfExchanges } from '@shared/system/draft/recorded/requests'
import type { NamedClient } from '@shared/system/named/request'
import { addressText } from '@shared/system/sections/addresses'
import { freePorts, isFree } from '../../../processes/ports'
import type { TrialOptions } from '../trial/steps'
import { trySystem } from '../trial/trial'
import { Recorder, type Upstream } from './recorder'
import { Recording } from './recording'

const say = message.recording

export interface RecordOptions extends Omit<TrialOptions, 'use'> {
  /** the services that get an address; empty = those that the description's requests go to */
  wanted: readonly WantedAddress[]
  /** @param path without its query, which may have a secret @param status null = the service gave no answer */
  onAnswer(service: string, method: string, path: string, status: number | null): void
  /** Resolves when the user has finished. @param urls by service */
  whileRecording(urls: ReadonlyMap<string, string>): Promise<void>
}

export interface WantedAddress {
  service: string
  /** null = any free one */
  port: number | null
}

export interface Recorded {
  /** whether no step of the system has failed */
  hasWorked: boolean
  /** the number of requests that were recorded */
  count: number
  /** Returns the text of a description with the recorded requests. @throws FaultlineError if it is not valid YAML */
  addTo(text: string): ReturnType<typeof withDrafted>
}

/**
 * @returns null if the system never became ready
 * @throws FaultlineError `usage` if a service can't be recorded or a port is taken, `missing` for a missing program
 */
export async function recordSystem(options: RecordOptions): Promise<Recorded | null> {
  const wanted = await checked(options.wanted, options.description)
  const recording = new Recording()
  const recorders = new Map<string, Recorder>()
  const hasWorked = await trySystem({
    ...options,
    async use(portOf) {
      try {
        for (const { service, port } of wanted) {
          const recorder = new Recorder(
            upstreamOf(service, portOf(service.name), options),
            recording,
            (asked, status) => options.onAnswer(service.name, asked.method!, asked.url!.split('?')[0]!, status),
          )
          await recorder.listen(port ?? (await freePorts(1))[0]!)
          recorders.set(service.name, recorder)
        }
        await options.whileRecording(new Map([...recorders].map(([service, { url }]) => [service, url])))
      } finally {
        for (const recorder of recorders.values()) recorder.close()
      }
    },
  })
  if (recorders.size === 0) return null
  const { requests, leftOut } = requestsOfExchanges(recording.exchanges)
  if (recording.missed > 0) leftOut.push(say.full(recording.missed))
  const serviceAt = ({ origin }: URL): string => [...recorders].find(([, recorder]) => recorder.serves(origin))![0]
  return {
    hasWorked,
    count: recording.exchanges.length,
    addTo: (text) => withDrafted(text, { requests, leftOut }, ({ origin }) => serviceAt(origin)),
  }
}

async function checked(
  given: readonly WantedAddress[],
  description: Description,
): Promise<{ service: Service; port: number | null }[]> {
  const possible = description.services.filter(({ kind }) => kind === 'server')
  if (possible.length === 0) throw new FaultlineError('usage', say.needsServices, say.draftOne)
  const usual = entryServices(possible, namedRequestsOf(description)).map((service) => ({ service, port: null }))
  const wanted = given.length > 0 ? given : usual.length > 0 ? usual : [{ service: possible[0]!.name, port: null }]
  const names = possible.map(({ name }) => name)
  for (const [index, { service, port }] of wanted.entries()) {
    const before = wanted.slice(0, index)
    if (!names.includes(service))
      throw new FaultlineError('usage', say.unknownService(service, nearestWord(service, names)), say.choose(names))
    if (before.some((other) => other.service === service)) throw new FaultlineError('usage', say.twice(service))
    if (port !== null && (before.some((other) => other.port === port) || !(await isFree(port))))
      throw new FaultlineError('usage', say.portTaken(port), say.otherPort)
  }
  return wanted.map(({ service, port }) => ({ service: possible[names.indexOf(service)]!, port }))
}

/** A service that the lab has started is asked by the recorder's name, so that its links and redirects lead there. */
function upstreamOf({ at }: Service, port: number, { description, home }: RecordOptions): Upstream {
  const { ca, isHttps, isInsecure } = description.client as NamedClient
  const isTls = isHttps || at?.isTls === true
  const host = at?.host ?? '127.0.0.1'
  const isLocal = /^(?:localhost|127\.0\.0\.1|::1)$/.test(host)
  const name = isLocal && !isTls ? null : new URL(`${isTls ? 'https' : 'http'}://${addressText({ host, port })}`).host
  return { host, port, isTls, name, isInsecure, ca: ca === null ? undefined : readFileSync(resolve(home, ca)) }
}
