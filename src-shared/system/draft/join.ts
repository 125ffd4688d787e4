/** Joins the services of several files, and the commands that the user has named, into one list. */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { serviceName } from './links'
import type { DraftService } from './types'

/**
 * A process takes the place of the container with its name, and a command of the user that of any service.
 * @throws FaultlineError `usage` for other services with the same name
 */
export function joinServices(found: readonly DraftService[], commands: readonly DraftService[]): DraftService[] {
  const joined = new Map<string, DraftService>()
  const isContainer = ({ hosts }: DraftService): boolean => hosts.length > 0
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
const withCommand = (service: DraftService, process: DraftService): DraftService => ({
  ...service,
  is: process.is,
  ports: [...process.ports, ...service.ports],
  published: [...process.published, ...service.published],
  more: 'run' in service.is && 'run' in process.is ? service.more : process.more,
  doubts: process.doubts,
})
