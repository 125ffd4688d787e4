/** Turns the named requests of a description into what the load generator gets. The engine calls it before a run. */
import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { type Mixes, sendable } from '@shared/workload/workload'
import { UNNAMED } from '@shared/services/names'
import { type DeclaredCheck, placeholdersIn, questionOf } from '@shared/descriptions/checks/check'
import type { StartableProgram } from '@shared/descriptions/client/program'
import {
  BUILT_IN,
  type Endpoint,
  inOrderOfNeeds,
  keptValuesOf,
  type NamedClient,
  type NamedRequest,
  type NamedWorkload,
  placeholdersOf,
} from '@shared/descriptions/named/request'
import { type Secrets, variableOf } from '@shared/descriptions/texts/secrets'
import { NamedRequests, secretsOf } from './requests'

/** The generator gets its configuration in an environment variable, which Linux limits to 128 KB. */
const KILOBYTES_MAX = 110

export interface Surroundings {
  /** the folder of the description */
  home: string
  /** Returns the value of one of the description's own placeholders, such as a setting. Secrets stay placeholders. */
  valueOf(name: string): string
  /** by name; empty for a cluster */
  services: Record<string, Endpoint>
  /** the client's `program`, as it was found on this computer */
  program: StartableProgram | null
  /** without them, no request with the weight 0 is prepared */
  loads?: Mixes | undefined
  checks?: readonly DeclaredCheck[]
  /** all secrets of the description, by variable */
  variables?: string[]
  hidden?: NamedWorkload['hidden']
  /** gets the credentials that are known before the first request */
  onCredential?: Secrets['onHide']
}

/** @throws FaultlineError if a secret is missing, or a file can't be used */
export function prepareNamed(
  client: NamedClient,
  {
    home,
    valueOf,
    services,
    program,
    loads,
    checks: declared = [],
    variables = [],
    hidden = [],
    onCredential,
  }: Surroundings,
): NamedWorkload {
  const requests = requestsToSend(client.requests, loads)
  const { lists, node, ca, isHttps, isInsecure } = client
  const isOfRequests = (name: string): boolean =>
    BUILT_IN.some((one) => one === name) || variableOf(name) !== null || Object.hasOwn(lists, name.split('.')[0]!)
  const checks = declared.filter((check) => !('each' in check) || requests.some(({ name }) => name === check.each))
  const own = [...requests.flatMap(placeholdersOf), ...checks.map(questionOf).flatMap(placeholdersIn)].filter(
    (name) => !client.requests.some(({ keep }) => Object.hasOwn(keep, name)) && !isOfRequests(name),
  )
  const endpoints = { [UNNAMED]: { nodes: node === null ? null : [node], isHttps, host: null }, ...services }
  const workload: NamedWorkload = {
    kind: 'named',
    requests,
    lists: mapped(lists, (list) => ('file' in list ? { file: fileOf(home, list.file) } : list)),
    ca: ca === null ? null : fileOf(home, ca),
    isInsecure,
    constants: Object.fromEntries(own.map((name) => [name, valueOf(name)])),
    services: mapped<Endpoint>(endpoints, (endpoint) => ({
      nodes: endpoint.nodes,
      isHttps: isHttps || endpoint.isHttps,
      host: endpoint.host?.replace(isHttps || endpoint.isHttps ? /:443$/ : /:80$/, '') ?? null,
    })),
    program,
    variables,
    hidden,
    ...(checks.length > 0 && { checks }),
  }
  if (Buffer.byteLength(JSON.stringify(workload)) > KILOBYTES_MAX * 1024)
    throw new FaultlineError('usage', message.requests.files.tooMuch(KILOBYTES_MAX), message.requests.files.useFiles)
  void new NamedRequests(workload, 0, secretsOf(workload, onCredential)) // it reads all that the generator will read
  return workload
}

/** @throws FaultlineError `usage` if one of them needs a request that has the weight 0 and is in no mix */
function requestsToSend(all: readonly NamedRequest[], loads: Mixes | undefined): NamedRequest[] {
  const requests = sendable(all, loads)
  const possible = inOrderOfNeeds(requests)
  const keeperOf = (value: string, among: readonly NamedRequest[]): NamedRequest | undefined =>
    among.find(({ keep }) => Object.hasOwn(keep, value))
  for (const request of requests) {
    const lacking = keptValuesOf(request, all).find((value) => !keeperOf(value, possible))
    if (lacking !== undefined)
      throw new FaultlineError('usage', message.requests.needsWithheld(request.name, keeperOf(lacking, all)!.name))
  }
  return requests
}

/** Returns the absolute path of a file that a description names. */
export const fileOf = (home: string, path: string): string => resolve(home, path.replace(/^\$\{home\}\//, ''))

const mapped = <T>(all: Record<string, T>, change: (one: T) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(all).map(([name, one]) => [name, change(one)]))
