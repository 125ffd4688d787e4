/** Finds a page of each published service that answers well. These are the requests of a project that has none. */
import { get } from 'node:http'
import { setTimeout as delay } from 'node:timers/promises'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { projectOf } from '@shared/system/compose/project'
import { sceneOf } from '@shared/system/texts/scenes'
import { userProjectOf } from '../containers/user-project'
import type { RunningTrial } from './running'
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

/** Asks each service that may serve users, and reports its answer. @returns the pages by service */
export async function findPages(trial: RunningTrial, watch: ProjectWatch): Promise<Map<string, Page>> {
  const read = projectOf(userProjectOf(trial.options).project)
  const containers = 'project' in read ? read.project : []
  const asked = watch.all.filter(
    ({ node, service, isStep }) =>
      !isStep && service.kind === 'server' && service.description.nodes[0] === node.id && !service.canned,
  )
  const found = asked.map(async (one): Promise<[string, Page][]> => {
    const { key, expected, ports, isContainer } = one.service.composed!
    const { ports: declared = [], healthcheck = [] } = containers.find(({ name }) => name === key) ?? {}
    const isEntry = (port: number): boolean =>
      (expected.page !== null && port === Object.values(ports)[0]) ||
      declared.some(({ target, published }) => target === port && published !== null)
    const listening = Object.values(ports).filter((port) => !isContainer || one.sockets?.ports.includes(port))
    const paths = new Set(['/', LOCAL_URL.exec(healthcheck.join(' '))?.[1] ?? '/'])
    const page = expected.speaks === 'http' && (await pageOf(trial, watch, one, listening.filter(isEntry), [...paths]))
    return page ? [[one.service.name, page]] : []
  })
  return new Map((await Promise.all(found)).flat())
}

/** Says nothing of a service that speaks no HTTP, such as a database. */
async function pageOf(
  trial: RunningTrial,
  watch: ProjectWatch,
  { node: { id: node }, service }: Watched,
  ports: readonly number[],
  paths: readonly string[],
): Promise<Page | null> {
  const place = sceneOf(trial.system.scenes, node).places.find(({ id }) => id === node)!
  const names = new Map(Object.entries(service.composed!.ports).map(([name, number]) => [number, name]))
  const stepOf = ({ path }: Answer) => ({ step: 'request', node, request: `${service.name}: GET ${path}` }) as const
  let first: Answer | null = null
  for (const port of ports)
    for (const path of paths) {
      const answer = await lastAnswer(place.ports[names.get(port)!]!.own, path, watch)
      if (answer.status === null && !answer.isLate) break
      first ??= answer
      if (answer.status === null || answer.status >= 300) continue
      trial.report({ ...stepOf(answer), answer: `${answer.status}`, ok: true })
      return { port, path: answer.path }
    }
  if (first === null || trial.isOver()) return null
  const remedy = (first.status ?? 500) >= 500 ? say.fails(node, trial.outputOf(node)) : say.noPage(service.name)
  trial.report({
    ...stepOf(first),
    answer: first.status === null ? first.why : `${first.status}`,
    warning: true,
    remedy,
  })
  return null
}

/** Repeats a request while the service fails, and the project may still be starting. */
async function lastAnswer(port: number, path: string, watch: ProjectWatch): Promise<Answer> {
  for (const sinceMs = performance.now(); ; await delay(ASK_EVERY_MS)) {
    const answer = await followed(port, path)
    const isFailing =
      answer.status === null ? answer.isLate && performance.now() - sinceMs < SILENT_FOR_MS : answer.status >= 500
    if (!isFailing || !watch.mayRecover(sinceMs)) return answer
  }
}

/** Follows redirects to the same host. It drops their queries, which may have a token that a survey must not store. */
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
  return isHere && redirects > 0 ? followed(port, next.pathname, redirects - 1) : answer
}
