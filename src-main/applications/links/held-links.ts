/** Holds the fixed ports of a description in this process, so that services which already run keep their links. */
import { pathToFileURL } from 'node:url'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Speaks } from '@shared/protocols/protocols'
import { type Address, type Description, servicesAndSteps } from '@shared/descriptions/description'
import { platform } from '../../lab/platform'
import { proxyName } from '../../tap/relay/proxy-name'
import { entryPath } from '../../lab/processes/paths'
import { HeldPorts, type HeldPortsListener } from '../../tap/relay/held-ports'
import { Holder } from '../../tap/relay/holder'
import type { TapAddress } from '../../tap/messages'

export interface FixedLink {
  from: string
  to: string
  port: number
  speaks: Speaks
  /** where the called service runs; null = only runs start it */
  at: Address | null
}

export const fixedLinksOf = (description: Description): FixedLink[] =>
  servicesAndSteps(description).flatMap(({ name: from, calls }) =>
    calls.flatMap(({ to, port }) => {
      const { speaks, at } = description.services.find(({ name }) => name === to)!
      return port === null ? [] : [{ from, to, port, speaks, at }]
    }),
  )

/**
 * Resolves when the ports pass traffic, with a function that closes them.
 * @throws FaultlineError if the description has no fixed ports, or one is taken
 */
export async function holdLinks(description: Description, listener: HeldPortsListener): Promise<() => Promise<void>> {
  const say = message.links.fixedPorts
  const addresses = fixedLinksOf(description).map(({ from, to, port, speaks, at }): TapAddress => ({
    port,
    link: `${from}->${to}`,
    speaks,
    routes: at ? [{ proxy: proxyName(from, to), node: to, host: at.host, port: at.port, ports: null }] : [],
  }))
  if (addresses.length === 0) throw new FaultlineError('usage', say.none(description.name), say.addOne)
  const holder = platform.canHangConnections ? new Holder(pathToFileURL(entryPath('relay'))) : null
  const ports = new HeldPorts(addresses, holder, listener)
  const close = (): Promise<void> => ports.close().finally(() => holder?.close())
  try {
    await Promise.all([holder?.started, ports.open()])
  } catch (error) {
    await close()
    throw error
  }
  return close
}
