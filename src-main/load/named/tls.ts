/** The options of TLS connections to a service. Its name counts, although the connection may go to a proxy. */
import { isIP } from 'node:net'
import { checkServerIdentity, type ConnectionOptions, createSecureContext } from 'node:tls'
import type { Trust } from '@shared/descriptions/named/request'
import { certificatesOf } from './files'

/**
 * @param host with its port, if any; null = the one that is dialed. This computer may have either of its names
 * @throws FaultlineError if the file with the certificates can't be used
 */
export function tlsOptionsOf({ ca, isInsecure }: Trust, host: string | null): ConnectionOptions {
  const name = host?.replace(/:\d+$/, '').replace(/^\[|\]$/g, '') ?? null
  return {
    secureContext: createSecureContext(ca === null ? {} : { ca: certificatesOf(ca), allowPartialTrustChain: true }),
    rejectUnauthorized: !isInsecure,
    ALPNProtocols: ['http/1.1'],
    ...(name !== null && { servername: isIP(name) ? '' : name }),
    checkServerIdentity(dialed, certificate) {
      const names = name === null && LOCAL.includes(dialed) ? LOCAL : [name ?? dialed]
      const mismatches = names.map((one) => checkServerIdentity(one, certificate))
      return mismatches.every(Boolean) ? mismatches[0] : undefined
    },
  }
}

const LOCAL = ['localhost', '127.0.0.1']
