/** Finds the ports of a lab beside those that a user has chosen for services and their links. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { freePorts, isFree } from '../lab/processes/ports'
import type { Wiring } from './mesh'

/** @throws FaultlineError `missing` if the port of a service that the lab starts is taken: another program would answer */
export async function portsBeside(wiring: Wiring | undefined, count: number): Promise<number[]> {
  const fixed = Object.entries(wiring?.fixed ?? {})
  for (const [node, { port, isOutside }] of fixed)
    if (!isOutside && !(await isFree(port)))
      throw new FaultlineError('missing', message.services.run.portTaken(node, port), message.services.run.useAt(port))
  const chosen = [...fixed.map(([, { port }]) => port), ...(wiring?.addresses ?? []).flatMap(({ port }) => port ?? [])]
  return (await freePorts(count + chosen.length)).filter((port) => !chosen.includes(port)).slice(0, count)
}
