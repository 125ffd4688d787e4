/** Finds the hosts outside a compose project that its variables and commands name, such as a real database in `.env`. */
import { isPasswordName } from '../texts/secret-names'
import { hostNamesOf, networkKeysOf } from './networks'
import type { ResolvedProject } from './resolved'

export interface OutsideHost {
  /** with its port, if one is written */
  host: string
  /** the key of a service, and the variable or `command` */
  place: string
}

/** A name with a dot, or an address. Other names lead to containers. */
const HOST = String.raw`((?:[\w-]{1,63}\.){1,9}[\w-]{1,63}|\[[\da-f:]{2,39}\])`
const PORT = String.raw`(:\d{1,5})`
/** in a URL, after an account, in Go's `tcp(…)`, and in a field such as `Server=` */
const AFTER_SIGN = new RegExp(
  String.raw`(?:://|@tcp\(|(?<=:[^\s@]{0,200})@|\b(?:host|server|data source)=(?:tcp:)?)${HOST}${PORT}?(?![\w.-]|[^\s/@,;]{0,200}@)`,
  'gi',
)
const WITH_PORT = new RegExp(String.raw`(?<![^\s,;='"])${HOST}${PORT}(?![^\s,;/'"])`, 'gi')
const ALONE = new RegExp(String.raw`(?<![^\s,])${HOST}${PORT}?(?![^\s,])`, 'gi')
const NAME_OF_HOST = /(?:host(?:name)?|server|addr(?:ess)?|endpoint|broker|relay|ip)s?$/i
/** These have the service's own names, or say who may call it. */
const NAME_OF_OWN = /ALLOWED|ORIGIN|CORS|TRUSTED|VIRTUAL_HOST|LETSENCRYPT|NO_PROXY/i
const INSIDE = /^(?:127\.[\d.]+|0\.0\.0\.0|\[::1?\]|.*\.localhost|\d+\.\d+(?:\.\d+)?)$/

export const isThisComputer = (host: string): boolean =>
  /^(?:(?:host|gateway)\.(?:docker|containers|lima|orb)\.internal|172\.17\.0\.1)(?::|$)/.test(host)

/** A secret may name a host too, so the project isn't masked. @param keys of the services that run as containers */
export function outsideHostsOf(project: ResolvedProject, keys: readonly string[]): OutsideHost[] {
  const own = new Set(
    Object.keys(project.services).flatMap((key) =>
      networkKeysOf(project, key).flatMap((network) => hostNamesOf(project, key, network)),
    ),
  )
  return keys.flatMap((key) => {
    const { environment, entrypoint, command } = project.services[key]!
    const texts = Object.entries({ ...environment, command: [entrypoint, command].flat().join(' ') })
    return texts.flatMap(([name, text]) => {
      const forms =
        NAME_OF_OWN.test(name) || isPasswordName(name)
          ? []
          : [AFTER_SIGN, WITH_PORT, ...(NAME_OF_HOST.test(name) ? [ALONE] : [])]
      const hosts = forms
        .flatMap((form) => [...(text ?? '').matchAll(form)])
        .flatMap(([, host, port = '']) => (own.has(host!) || INSIDE.test(host!) ? [] : host! + port))
      return [...new Set(hosts)].map((host) => ({ host, place: `${key} ${name}` }))
    })
  })
}
