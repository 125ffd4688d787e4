/** Finds a page that returns 2xx at each service that users reach. These are the requests of a project that has none. */
import { get } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { isHelper } from '@shared/descriptions/compose/helpers'
import { type Container, projectOf } from '@shared/descriptions/compose/project'
import { contextOf } from '@shared/descriptions/texts/contexts'
import type { Service } from '@shared/descriptions/description'
import { SEEN_PROTOCOL } from '@shared/descriptions/seen-protocols'
import type { SeenLink } from '../compose/links'
import { userProjectOf } from '../compose/user-project'
import type { Repeating } from './requests'
import type { RunningTrial } from './running'
import { type GivenStep, REPORTED_WITHIN_MS } from './steps'
import type { ProjectWatch, Watched } from './watch'

const say = message.surveys.pages

const ANSWER_WITHIN_MS = 5_000
/** A server for development compiles a page when it is first asked for. One that speaks no HTTP may never answer. */
const SILENT_FOR_MS = 30_000
const ASK_EVERY_MS = 300
const REDIRECTS_MAX = 5
const LOCAL_URL = /\bhttp:\/\/(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::\d+)?(\/[\w./-]+)/

export interface Page {
  /** as containers know it */
  port: number
  path: string
}

/** `status` null = no HTTP answer. `isLate`: the port has accepted the request, and not answered in time */
type Answer = { path: string } & ({ status: number } | { status: null; why: Text; isLate: boolean })

interface Candidate {
  one: Watched
  isHelper: boolean
  /** the ports that users can reach, as containers know them */
  ports: number[]
  paths: string[]
}

/** @param hostPort at which the trial reaches it */
type Asked = { one: Watched; port: number; hostPort: number; answer: Answer }

/** Asks each service that may serve users, and reports its answer. @returns the pages by service */
export async function findPages(
  trial: RunningTrial,
  watch: ProjectWatch,
  repeating: Required<Repeating>,
): Promise<Map<string, Page>> {
  const candidates = candidatesIn(trial, watch)
  const helpers = candidates.filter((candidate) => candidate.isHelper)
  const own = candidates.filter((candidate) => !candidate.isHelper)
  const ask = async (some: Candidate[]): Promise<Asked[]> =>
    (await Promise.all(some.map((candidate) => bestAnswerOf(trial, candidate, repeating)))).flatMap((one) => one ?? [])
  // The calls that the first pages cause show which of the other services have no pages at all.
  const needed = own.filter((candidate) => own.some(({ one }) => needs(one.service, nameOf(candidate))))
  const asked = await ask(own.filter((candidate) => !needed.includes(candidate)))
  if (needed.length > 0) await delay(REPORTED_WITHIN_MS)
  asked.push(...(await ask(needed)))
  asked.sort((a, b) => watch.all.indexOf(a.one) - watch.all.indexOf(b.one))
  const leftOut = asked.some(isGood) ? helpers : []
  if (!asked.some(isGood)) asked.push(...(await ask(helpers)))
  const good = asked.filter(isGood)
  await repeating.repeat(good.map((page) => () => followed(page.hostPort, page.answer.path)))
  if (trial.isOver()) return new Map()

  const servers = watch.all.filter(
    (one) => listens(one) && !helpers.some((helper) => nameOf(helper) === one.service.name),
  )
  const inner = innerAmong(
    good.map(nameOf),
    servers.map(({ service }) => service.name),
    trial.system.containers!.links.seen(),
  )
  // The requests of a recording replace the pages, so what these answer is no news there.
  if (!trial.options.sendRequests) {
    for (const one of asked) trial.report(stepOf(trial, one, inner.get(nameOf(one)), good.length > 0))
    for (const helper of leftOut)
      trial.report({ step: 'request', node: helper.one.node.id, ok: true, remedy: say.ofHelper(nameOf(helper)) })
  }
  const outer = good.filter((page) => !inner.has(nameOf(page)))
  return new Map(outer.map((page) => [nameOf(page), { port: page.port, path: page.answer.path }]))
}

/**
 * Users reach a service behind a proxy or a front end through that one, even if its port is published.
 * @returns by each service whose page is left out: a server that calls it. One page always stays
 */
export function innerAmong(
  withPage: readonly string[],
  servers: readonly string[],
  links: readonly Pick<SeenLink, 'from' | 'to'>[],
): Map<string, string> {
  const calls = (from: string, to: string): boolean => links.some((link) => link.from === from && link.to === to)
  const inner = withPage.flatMap((name): [string, string][] => {
    const caller = servers.find((other) => calls(other, name) && !calls(name, other))
    return caller === undefined ? [] : [[name, caller]]
  })
  return new Map(inner.length < withPage.length ? inner : [])
}

const needs = ({ after, composed }: Service, name: string): boolean => [...after, ...composed!.named].includes(name)
const nameOf = ({ one }: { one: Watched }): string => one.service.name
const isGood = ({ answer: { status } }: Asked): boolean => status !== null && status < 300
const listens = ({ service, sockets }: Watched): boolean =>
  sockets ? sockets.ports.length > 0 : service.kind === 'server'

function candidatesIn(trial: RunningTrial, watch: ProjectWatch): Candidate[] {
  const read = projectOf(userProjectOf(trial.options).project)
  const containers: Container[] = 'project' in read ? read.project : []
  const servers = watch.all.filter(
    ({ node, service, isStep }) =>
      !isStep && service.kind === 'server' && service.description.nodes[0] === node.id && !service.canned,
  )
  return servers.flatMap((one) => {
    const { key, expected, ports: all, isContainer } = one.service.composed!
    const container = containers.find(({ name }) => name === key)
    const { ports: declared = [], healthcheck = [] } = container ?? {}
    const isEntry = (port: number): boolean =>
      (expected.page !== null && port === Object.values(all)[0]) ||
      declared.some(({ target, published }) => target === port && published !== null)
    const ports = Object.values(all).filter(
      (port) => isEntry(port) && (!isContainer || one.sockets?.ports.includes(port)),
    )
    const paths = [...new Set(['/', LOCAL_URL.exec(healthcheck.join(' '))?.[1] ?? '/'])]
    if (expected.speaks !== 'http' || ports.length === 0) return []
    return { one, isHelper: container !== undefined && isHelper(container), ports, paths }
  })
}

/** Returns the first answer with 2xx, or else the first one; null = the service speaks no HTTP, as a database. */
async function bestAnswerOf(trial: RunningTrial, candidate: Candidate, repeating: Repeating): Promise<Asked | null> {
  const { one, ports, paths } = candidate
  const place = contextOf(trial.system.contexts, one.node.id).places.find(({ id }) => id === one.node.id)!
  const names = new Map(Object.entries(one.service.composed!.ports).map(([name, number]) => [number, name]))
  let first: Asked | null = null
  for (const port of ports.filter((number) => !isWithoutPages(trial, one.service, number)))
    for (const path of paths) {
      const hostPort = place.ports[names.get(port)!]!.own
      const answer = await lastAnswer(hostPort, path, repeating)
      if (answer.status === null && !answer.isLate) break
      const asked = { one, port, hostPort, answer }
      if (isGood(asked)) return asked
      first ??= asked
    }
  return first
}

/** Whether this trial or an earlier one has seen gRPC at a port, and no HTTP/1. */
function isWithoutPages(trial: RunningTrial, { name, speaks, composed }: Service, port: number): boolean {
  const seen = trial.system.containers!.links.seen().filter((link) => link.to === name && link.port === port)
  const isKnown = speaks === SEEN_PROTOCOL && port === Object.values(composed!.ports)[0]
  return (isKnown || seen.some(({ protocol }) => protocol === SEEN_PROTOCOL)) && !seen.some(({ isHttp }) => isHttp)
}

/** @param hasPages false = another step warns that the project has no requests */
function stepOf(trial: RunningTrial, asked: Asked, caller: string | undefined, hasPages: boolean): GivenStep {
  const { answer } = asked
  const [node, name] = [asked.one.node.id, nameOf(asked)]
  const said = answer.status === null ? answer.why : `${answer.status}`
  const step = { step: 'request', node, request: `GET ${answer.path}`, answer: said } as const
  if (isGood(asked)) return { ...step, ok: true, remedy: caller === undefined ? null : say.behind(name, caller) }
  if ((answer.status ?? 500) >= 500) return { ...step, warning: true, remedy: say.fails(node, trial.outputOf(node)) }
  return { ...step, ok: !hasPages, warning: hasPages, remedy: say.noPage(name) }
}

/** Repeats a request while the service fails, and the project may still be starting. */
async function lastAnswer(port: number, path: string, repeating: Repeating): Promise<Answer> {
  for (const sinceMs = performance.now(); ; await delay(ASK_EVERY_MS)) {
    const answer = await followed(port, path)
    const isFailing =
      answer.status === null ? answer.isLate && performance.now() - sinceMs < SILENT_FOR_MS : answer.status >= 500
    if (!isFailing || !repeating.mayRecover(sinceMs)) return answer
  }
}

/** Follows redirects to the same host. */
async function followed(port: number, path: string, redirects = REDIRECTS_MAX): Promise<Answer> {
  const url = new URL(`http://127.0.0.1:${port}${path}`)
  const signal = AbortSignal.timeout(ANSWER_WITHIN_MS)
  const { location, ...answer } = await new Promise<Answer & { location?: string | undefined }>((resolve) => {
    get(url, { agent: false, signal }, (response) => {
      resolve({ path, status: response.statusCode!, location: response.headers.location })
      response.destroy()
    }).on('error', (error) => {
      const why = signal.aborted ? message.processes.noAnswer(ANSWER_WITHIN_MS) : messageOf(error)
      resolve({ path, status: null, why, isLate: signal.aborted })
    })
  })
  const isRedirect = answer.status !== null && answer.status >= 300 && answer.status < 400
  const next = isRedirect && location && URL.canParse(location, url.href) ? new URL(location, url) : null
  // A server behind a published port often names its own port, or none.
  const isHere = next?.protocol === 'http:' && ['127.0.0.1', 'localhost'].includes(next.hostname)
  return isHere && redirects > 0 ? followed(port, storablePath(next), redirects - 1) : answer
}

/** A survey must store no token. One may be in the query, or in a parameter of the path, such as `;jsessionid=`. */
export const storablePath = ({ pathname }: URL): string => pathname.replace(/;[^/]*/g, '')
