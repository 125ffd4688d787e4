/** Makes the certificates of stand-ins and parts. Their authority exists for one run, and its key never leaves the memory. */
import 'reflect-metadata'
import { KeyObject } from 'node:crypto'
import { isIP } from 'node:net'
import * as x509 from '@peculiar/x509'

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }
const DAY_MS = 86_400_000
/** `faultline up` can run for long. Apple's systems refuse more than 825 days. */
const VALID_DAYS = 365

/** In PEM. `authority` is what callers have to trust. It has signed only `cert`, and its key is gone. */
export interface Certificates {
  authority: string
  cert: string
  key: string
}

/** Returns one certificate for all hosts. It has the extensions that strict clients require, such as Python 3.13. */
export async function certificatesFor(hosts: readonly string[]): Promise<Certificates> {
  const newKeys = () => crypto.subtle.generateKey(ALGORITHM, true, ['sign', 'verify'])
  const [ofAuthority, ofServer] = await Promise.all([newKeys(), newKeys()])
  const common = {
    notBefore: new Date(Date.now() - DAY_MS),
    notAfter: new Date(Date.now() + VALID_DAYS * DAY_MS),
    signingAlgorithm: ALGORITHM,
  }
  const authority = await x509.X509CertificateGenerator.createSelfSigned({
    ...common,
    name: 'CN=Faultline authority for one run',
    keys: ofAuthority,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      await x509.SubjectKeyIdentifierExtension.create(ofAuthority.publicKey),
    ],
  })
  const server = await x509.X509CertificateGenerator.create({
    ...common,
    subject: 'CN=Faultline stand-in',
    issuer: authority.subject,
    publicKey: ofServer.publicKey,
    signingKey: ofAuthority.privateKey,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      new x509.SubjectAlternativeNameExtension(
        hosts.map((value) => ({ type: isIP(value) ? 'ip' : 'dns', value }) as const),
      ),
      await x509.AuthorityKeyIdentifierExtension.create(ofAuthority.publicKey),
    ],
  })
  return {
    authority: authority.toString('pem'),
    cert: server.toString('pem'),
    key: KeyObject.from(ofServer.privateKey).export({ type: 'pkcs8', format: 'pem' }).toString(),
  }
}
