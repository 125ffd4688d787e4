/** Recognizes a service that looks for a part at its usual port, such as 3306, instead of at its link. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Service } from '@shared/descriptions/description'

/** @param output what the caller has printed @returns a remedy for each part whose usual port it names */
export function usualPortRemedies(caller: Service, services: readonly Service[], output: string): Message[] {
  if (caller.replicas > 1 || caller.replicasFrom !== null) return [] // replicas can't share a fixed port
  const named = output.match(/(?<=(?:localhost|127\.0\.0\.1|::1\]?):)\d+/g)?.map(Number) ?? []
  return services.flatMap(({ name, description }) => {
    const port = description.knownAs?.port ?? null
    const isLinkedThere = caller.calls.some((call) => call.port === port)
    return port !== null && named.includes(port) && !isLinkedThere
      ? message.services.trial.usualPort(caller.name, name, port)
      : []
  })
}
