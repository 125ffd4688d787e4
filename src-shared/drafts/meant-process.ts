/** Guesses which process an address such as `API_URL=http://localhost:5001` means, where no file says who listens there. */
import { looksLikeWorker } from './roles'
import type { DraftService } from './types'
import type { Variables } from '../descriptions/compose/interpolation'
import { nounOf, wordsOf } from '../descriptions/texts/words'

const LOCAL_URL = /^https?:\/\/(?:localhost|127\.0\.0\.1):(\d+)/
/** These words at the end of a variable say nothing about whose address it has. */
const ABOUT_ADDRESS = /(?:(?:^|_)(?:ur[il]|host|hostname|port|base|endpoint|addr|address|internal|http))+$/
const SUFFIX = /^(?:api|service|svc|server)$/
const CALLER = /^(?:web|frontend|client|ui)$/

/** Servers of others, such as Elasticsearch and MinIO, mostly listen elsewhere. */
const isOfApplication = (port: number): boolean => port >= 3_000 && port < 9_000

/** Returns the processes that may be servers, and whose port is in their own code. */
export const processesWithoutPort = (services: readonly DraftService[]): DraftService[] =>
  services.filter(
    (one) => 'run' in one.is && !one.isIsolated && !one.isStep && one.published.size === 0 && !looksLikeWorker(one),
  )

/** Returns whose address a variable has: `stock_api` for `STOCK_API_BASE_URL`; empty = its name doesn't say. */
export const ownerOf = (variable: string): string => wordsOf(variable).join('_').replace(ABOUT_ADDRESS, '')

/** Whether the owner in a variable ends with the name of a process, unlike in `API_DB_HOST`. */
function isNamedAfter(variable: string, { name }: DraftService): boolean {
  const words = wordsOf(ownerOf(variable))
  const inSingular = (some: string[]): string => some.map((word) => ` ${nounOf(word) || word}`).join('')
  const owners = [words, SUFFIX.test(words.at(-1) ?? '') ? words.slice(0, -1) : []]
  return owners.some((owner) => inSingular(owner).endsWith(inSingular(wordsOf(name))))
}

/**
 * Returns the process after which a variable is named. Otherwise, if one URL and one process beside `web` are left over,
 * they belong together.
 * @param env the variables with the addresses of servers
 */
export function processMeantBy(
  variable: string,
  env: Variables,
  services: readonly DraftService[],
): DraftService | undefined {
  const processes = processesWithoutPort(services)
  const portOf = (name: string): number => Number(LOCAL_URL.exec(env[name] ?? '')?.[1])
  const open = Object.keys(env).filter(
    (name) => portOf(name) > 0 && !services.some(({ published }) => published.has(portOf(name))),
  )
  // `API_URL` has a better claim to `api` than `STRIPE_API_URL`.
  const rivals = open.filter(
    (name) => portOf(name) !== portOf(variable) && ownerOf(name).length < ownerOf(variable).length,
  )
  const [named] = processes
    .filter((one) => isNamedAfter(variable, one) && !rivals.some((name) => isNamedAfter(name, one)))
    .toSorted((a, b) => b.name.length - a.name.length)
  if (named) return named
  const callees = processes.filter(({ name }) => !CALLER.test(name))
  const hasCaller = services.some(({ name }) => CALLER.test(name))
  const own = open.filter((name) => isOfApplication(portOf(name)))
  const isOnlyOne = own.length === 1 && own[0] === variable && !services.some(({ is }) => 'at' in is)
  return hasCaller && isOnlyOne && callees.length === 1 ? callees[0] : undefined
}
