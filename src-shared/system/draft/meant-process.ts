/** Guesses which process an address such as `API_URL=http://localhost:5001` means, where no file says who listens there. */
import { looksLikeWorker } from './roles'
import type { DraftService } from './types'
import type { Variables } from './variables'
import { wordsOf } from './words'

const LOCAL_URL = /^https?:\/\/(?:localhost|127\.0\.0\.1):(\d+)/

/** Returns the processes that may be servers, and whose port is in their own code. */
export const processesWithoutPort = (services: readonly DraftService[]): DraftService[] =>
  services.filter(
    (one) => 'run' in one.is && !one.isIsolated && !one.isStep && one.published.size === 0 && !looksLikeWorker(one),
  )

/**
 * Returns the process after which a variable is named. Otherwise, if one URL and one process beside `web` are left over,
 * they belong together.
 */
export function processMeantBy(
  variable: string,
  env: Variables,
  services: readonly DraftService[],
): DraftService | undefined {
  const processes = processesWithoutPort(services)
  const spaced = (name: string): string => ` ${wordsOf(name).join(' ')} `
  const namedBy = (name: string): DraftService | undefined =>
    processes
      .filter((one) => spaced(name).includes(spaced(one.name)))
      .toSorted((a, b) => b.name.length - a.name.length)[0]
  const named = namedBy(variable)
  if (named) return named
  const open = Object.keys(env).filter((name) => {
    const port = Number(LOCAL_URL.exec(env[name]!)?.[1])
    return port > 0 && !services.some(({ published }) => published.has(port))
  })
  const callees = processes.filter(({ name }) => name !== 'web')
  const hasCaller = services.some(({ name }) => name === 'web')
  const isOnlyOne = open.length === 1 && open[0] === variable && !services.some(({ is }) => 'at' in is)
  return hasCaller && isOnlyOne && callees.length === 1 ? callees[0] : undefined
}
