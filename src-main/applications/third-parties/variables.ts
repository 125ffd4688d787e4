/** The variables that make the HTTP clients of common stacks use the lab's HTTPS proxy, and trust its authority. */
import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { isIP } from 'node:net'
import { join, resolve } from 'node:path'
import tls from 'node:tls'
import { LOOPBACK } from '../../setup/environment.mjs'

type Variables = Readonly<Record<string, string | undefined>>

/** Each names a file with the authorities that some clients trust. */
const BUNDLES = [
  'SSL_CERT_FILE', // OpenSSL, and so Python, Ruby and PHP; also Go on Linux
  'REQUESTS_CA_BUNDLE',
  'CURL_CA_BUNDLE',
  'NODE_EXTRA_CA_CERTS',
  'AWS_CA_BUNDLE',
  'HTTPLIB2_CA_CERTS',
]
/** The variables that name a proxy for plain HTTP. */
const PLAIN_PROXY = /^(?:(?:npm_config_)?http|npm_config|all)_proxy$/i
const PEM = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g
const BUNDLE_BYTES_MAX = 10e6
/** It protects nothing: a trust store has only public certificates. */
const STORE_PASSWORD = 'changeit'

/**
 * Returns the variables that lead HTTPS calls to the proxy. They replace a proxy of the user, and any exception that
 * would let a named host pass it.
 *
 * @param own the variables that the process would have otherwise
 * @param hosts the hosts that have to go through the proxy
 */
export function proxyVariables(own: Variables, port: number, hosts: readonly string[]): Record<string, string> {
  const url = `http://127.0.0.1:${port}`
  const written = [own['no_proxy'], own['NO_PROXY']].flatMap((list) => list?.split(/[\s,]+/) ?? [])
  const direct = [...new Set([...written, ...LOOPBACK])].filter(
    (entry) => entry !== '' && entry !== '*' && !hosts.some((host) => mayCover(entry, host)),
  )
  const inJava = direct.filter((entry) => /^[\w.*-]+$/.test(entry)).map((entry) => entry.replace(/^\./, '*.'))
  return {
    // Clients differ in which spelling they read first.
    HTTPS_PROXY: url,
    https_proxy: url,
    NO_PROXY: direct.join(),
    no_proxy: direct.join(),
    // axios reads these before the others.
    npm_config_https_proxy: url,
    npm_config_no_proxy: direct.join(),
    NODE_USE_ENV_PROXY: '1',
    ...withJavaOptions(own, {
      'https.proxyHost': '127.0.0.1',
      'https.proxyPort': String(port),
      'http.nonProxyHosts': inJava.join('|'), // also for HTTPS
    }),
  }
}

/**
 * Returns empty values for the inherited variables that name a proxy for plain HTTP. With fewer exceptions and with
 * NODE_USE_ENV_PROXY, that proxy would get calls that it didn't get before.
 *
 * @param written the variables in the description. If they name such a proxy, nothing changes
 */
export function withoutPlainProxy(inherited: Variables, written: Variables): Record<string, string> {
  const namesIn = (variables: Variables): string[] => Object.keys(variables).filter((name) => PLAIN_PROXY.test(name))
  return namesIn(written).length > 0 ? {} : Object.fromEntries(namesIn(inherited).map((name) => [name, '']))
}

/**
 * Clients read an entry of NO_PROXY in different ways. This is true if any of them may apply it to the host.
 * `*` stands for any text.
 */
function mayCover(entry: string, host: string): boolean {
  if (isIP(host)) return entry.includes(host) || /[/*-]/.test(entry) || host.endsWith(entry)
  const pattern = entry.toLowerCase().replace(/^\*?\.?|\.?(?::\d+)?$/g, '')
  const parts = pattern.split('*')
  const end = parts.pop()!
  let rest = host
  for (const part of parts) {
    if (!rest.includes(part)) return false
    rest = rest.slice(rest.indexOf(part) + part.length)
  }
  return rest.endsWith(end)
}

/**
 * Returns the variables that add an authority to those that the process would trust otherwise, and writes their files.
 *
 * @param cwd where the process runs
 * @param folder gets the files
 */
export function trustVariables(own: Variables, cwd: string, authority: string, folder: string): Record<string, string> {
  mkdirSync(folder, { recursive: true })
  const trustedBy = (variable: string): string[] => {
    const file = own[variable] || own['SSL_CERT_FILE']
    return [authority, ...((file && certificatesIn(resolve(cwd, file))) || defaultAuthorities())]
  }
  const saved = (content: string | Buffer, extension: string): string => {
    const file = join(folder, `${createHash('sha256').update(content).digest('hex').slice(0, 16)}.${extension}`)
    if (!statSync(file, { throwIfNoEntry: false })) writeFileSync(file, content) // another process may be reading it
    return file
  }
  return {
    ...Object.fromEntries(BUNDLES.map((variable) => [variable, saved(`${trustedBy(variable).join('\n')}\n`, 'pem')])),
    ...withJavaOptions(own, {
      'javax.net.ssl.trustStore': saved(javaStoreOf(trustedBy('SSL_CERT_FILE')), 'jks'),
      'javax.net.ssl.trustStorePassword': STORE_PASSWORD,
    }),
  }
}

/** Returns the public authorities and those of the system's store, which Node.js can read since 22.15. */
function defaultAuthorities(): string[] {
  const { getCACertificates } = tls as { getCACertificates?: (store: 'system') => string[] }
  return [...new Set([...tls.rootCertificates, ...(getCACertificates?.('system') ?? [])].map((pem) => pem.trim()))]
}

/** Returns null unless the path is a file with certificates. */
function certificatesIn(path: string): string[] | null {
  try {
    const stat = statSync(path)
    return stat.isFile() && stat.size <= BUNDLE_BYTES_MAX ? readFileSync(path, 'latin1').match(PEM) : null
  } catch {
    return null
  }
}

/** A JVM takes the last value of a property, and splits its options at spaces outside of quotes. */
function withJavaOptions(own: Variables, properties: Record<string, string>): { JAVA_TOOL_OPTIONS: string } {
  const options = Object.entries(properties).map(([name, value]) =>
    /[\s']/.test(value) ? `-D${name}="${value}"` : `-D${name}=${value}`,
  )
  return { JAVA_TOOL_OPTIONS: [own['JAVA_TOOL_OPTIONS'], ...options].filter(Boolean).join(' ') }
}

/** Writes certificates as a JKS file, since a JVM reads no PEM. The format is in `sun.security.provider.JavaKeyStore`. */
function javaStoreOf(certificates: readonly string[]): Buffer {
  const [MAGIC, VERSION, TRUSTED_ENTRY] = [0xfe_ed_fe_ed, 2, 2]
  const number = (value: number, bytes: number): Buffer =>
    Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex')
  const text = (value: string): Buffer[] => [number(value.length, 2), Buffer.from(value)]
  const entries = certificates.flatMap((pem, index) => {
    const der = Buffer.from(pem.replace(/-----[A-Z ]+-----/g, ''), 'base64')
    const createdMs = number(0, 8)
    return [number(TRUSTED_ENTRY, 4), ...text(String(index)), createdMs, ...text('X.509'), number(der.length, 4), der]
  })
  const store = Buffer.concat([number(MAGIC, 4), number(VERSION, 4), number(certificates.length, 4), ...entries])
  const password = Buffer.from(STORE_PASSWORD, 'utf16le').swap16()
  return Buffer.concat([store, createHash('sha1').update(password).update('Mighty Aphrodite').update(store).digest()])
}
