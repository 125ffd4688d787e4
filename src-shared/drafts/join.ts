/** Joins the services of several files, and the commands that the user has named, into one list. */
import { FaultlineError } from '../failure'
import { message } from '../languages/message'
import { serviceName } from '../descriptions/sections/services'
import { DRAFTED_MAX, type DraftService } from './types'

/**
 * A process takes the place of the container with its name, and a command of the user that of any service.
 * @throws FaultlineError `usage` for other services with the same name, and for too many
 */
export function joinServices(found: readonly DraftService[], commands: readonly DraftService[]): DraftService[] {
  if (found.length > DRAFTED_MAX) throw new FaultlineError('usage', message.drafts.problems.tooMany(DRAFTED_MAX))
  const names = commands.map(serviceName)
  const repeated = commands.find((_, index) => names.indexOf(names[index]!) < index)
  if (repeated) throw new FaultlineError('usage', message.drafts.problems.twice(repeated.name))
  const joined = new Map<string, DraftService>()
  const isContainer = ({ image }: DraftService): boolean => image !== null
  for (const service of [...found, ...commands]) {
    const earlier = joined.get(serviceName(service))
    const [replaced, process] = earlier && isContainer(service) ? [service, earlier] : [earlier, service]
    if (replaced && !commands.includes(process) && isContainer(replaced) === isContainer(process))
      throw new FaultlineError('usage', message.drafts.problems.twice(service.name))
    joined.set(serviceName(service), replaced ? withCommand(replaced, process) : service)
  }
  return [...joined.values()]
}

/** The service keeps its variables, its addresses and what it depends on. A program also keeps its folder. */
function withCommand(service: DraftService, process: DraftService): DraftService {
  if ('use' in service.is && 'use' in process.is) return { ...service, doubts: [...service.doubts, ...process.doubts] }
  const isPart = 'use' in process.is || ('use' in service.is && service.image === null)
  const { env, more, doubts } = isPart ? { ...process, env: service.env } : (service.outside ?? service)
  return {
    ...service,
    is: process.is,
    published: service.image === null ? process.published : service.published,
    env,
    more: 'run' in service.is ? more : { ...process.more, ...more },
    doubts,
    outside: null,
  }
}
