/** The key `knownAs` of a part: what other tools' files call it, so that a draft can put the part in its place. */
import { message } from '../../languages/message'
import { integer, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'

const help = message.keyHelp.knownAs

/** The names in an account of a part. Its password is a secret. */
export const ACCOUNT = ['user', 'database'] as const

const LISTS = ['names', 'images', 'programs', 'schemes', ...ACCOUNT, 'password'] as const

/** The lists are explained in `languages/en/key-help.ts`. */
export type KnownAs = Record<(typeof LISTS)[number], string[]> & {
  /** the port on which it usually listens */
  port: number | null
  /** the name of the service, where a file has only its URL; null = that of the part */
  service: string | null
}

const port = integer({ help: help.port, min: 1, max: 65_535 })
const service = text({ help: help.service, maxLength: 20 })

export function readKnownAs(root: PlanMap): KnownAs {
  const map = root.map('knownAs', { known: [...LISTS, 'port', 'service'] })
  const wordsOf = (key: (typeof LISTS)[number]): string[] =>
    map.items(key).flatMap(({ path, node }) => {
      const reading = text({ help: help[key], maxLength: 100 }).read(node)
      if (!reading.ok) map.source.error(path, reading.message, reading.suggestion, node)
      return reading.ok ? [reading.value] : []
    })
  return {
    ...(Object.fromEntries(LISTS.map((key) => [key, wordsOf(key)])) as Record<(typeof LISTS)[number], string[]>),
    port: map.readOptional('port', port),
    service: map.readOptional('service', service),
  }
}
