/** A part with the setting `tls` gets a certificate for the run. A caller that demands TLS in vain gets a hint at it. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { Description, Service } from '@shared/descriptions/description'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'

const SETTING = 'tls'

/** What the drivers of PostgreSQL print: libpq, pg, pgJDBC, Rust's; pgx; lib/pq; asyncpg; Npgsql. */
const REFUSED =
  /server does not support (?:SSL|TLS)|server refused TLS|SSL is not enabled on the server|rejected SSL upgrade|No SSL enabled connection/i

/** Returns files by their names, for each service whose description sets `tls`. A plan may change its value later. */
export async function certificateFilesOf({ services }: Description): Promise<Map<string, Record<string, string>>> {
  const made = services
    .filter(({ part }) => part && Object.hasOwn(part.settings, SETTING))
    .map(async (service) => [service.name, await filesFor(service)] as const)
  return new Map(await Promise.all(made))
}

async function filesFor({ name, composed }: Service): Promise<Record<string, string>> {
  const { certificatesFor } = await import('../third-parties/certificates')
  const hosts = new Set(['127.0.0.1', 'localhost', name, ...(composed?.hostNames ?? [])])
  const { authority, cert, key } = await certificatesFor([...hosts])
  return { 'ca.crt': authority, 'tls.crt': cert, 'tls.key': key }
}

/** Names the setting for each part that offers no TLS, although the output of a caller shows that it demands that. */
export function tlsRemedies(contexts: readonly PlaceholderContext[], outputOf: (node: string) => string): Message[] {
  const plain = contexts.filter(({ service, settings }) => service?.part && settings[SETTING] === 'false')
  return plain.flatMap(({ service: called }) => {
    const demanding = contexts.find(
      ({ service, places }) =>
        service!.calls.some(({ to }) => to === called!.name) && places.some(({ id }) => REFUSED.test(outputOf(id))),
    )
    return demanding ? message.services.trial.demandsTls(demanding.service!.name, called!.name) : []
  })
}
