/** Remembers in the data folder which services a trial or a run has found to be gRPC servers. */
import { existsSync, mkdirSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Description, Service } from '@shared/descriptions/description'
import { SEEN_PROTOCOL, servicesWithoutProtocol, withSeenProtocol } from '@shared/descriptions/seen-protocols'
import type { Configured } from '@shared/descriptions/texts/contexts'
import type { LinkUse } from '../../cluster/link-use'
import { sha256Of } from '../../files/text-files'
import { dataFolder } from '../../lab/processes/paths'

/** @param home the folder of the description */
export const withRememberedProtocols = (description: Description, home: string): Description =>
  withSeenProtocol(description, (service) => existsSync(recordOf({ description, home }, service)))

/**
 * Remembers the services that have got only gRPC calls, and forgets those that have got anything else.
 * @returns the names of the former
 */
export function rememberProtocols(configured: Pick<Configured, 'description' | 'home'>, use: LinkUse): string[] {
  const { description } = configured
  return servicesWithoutProtocol(description).flatMap((service) => {
    const callers = description.services.filter(({ calls }) => calls.some(({ to }) => to === service.name))
    const uses = callers.map(({ name }) => use.of(`${name}->${service.name}`))
    const seen = uses.flatMap(({ protocols, unread }) => [...protocols, ...(unread ? [unread] : [])])
    if (seen.length === 0) return []
    const isSeen = seen.every((one) => one === SEEN_PROTOCOL)
    store(recordOf(configured, service), isSeen)
    return isSeen ? service.name : []
  })
}

function store(record: string, isSeen: boolean): void {
  if (!isSeen) return rmSync(record, { force: true })
  mkdirSync(dirname(record), { recursive: true, mode: 0o700 })
  writeFileSync(record, '')
}

/** A service that runs something else gets another record. */
function recordOf({ description, home }: Pick<Configured, 'description' | 'home'>, service: Service): string {
  const { name, at, cwd, description: own } = service
  const identity = [existsSync(home) ? realpathSync(home) : home, description.compose?.version, name, at, cwd, own.run]
  return join(dataFolder().root, 'protocols', `${sha256Of(JSON.stringify(identity))}.${SEEN_PROTOCOL}`)
}
