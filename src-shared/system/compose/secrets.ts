/**
 * Finds the secrets of a resolved compose project by the rules of drafts: by the names of variables and options, by their
 * place in a URL, and by their form. It makes no difference whether they come from `.env` or stand in the compose file.
 */
import { isFields } from '../../text'
import { isSecret, withoutPasswords, withoutSecret, withoutSecretSettings } from '../draft/secrets'
import { withoutUnnamedSecrets } from '../draft/unnamed-secrets'
import type { Variables } from '../draft/variables'
import { Secrets, TOO_COMMON } from '../texts/secrets'
import type { ResolvedProject } from './resolved'

/** The keys under which a project has free text. All others say what runs and what it may reach, and are never masked. */
const FREE_TEXT =
  /^(?:environment|args|command|entrypoint|test|labels|annotations|content|context|dockerfile_inline|driver_opts|options|x-.*)$/
/** A random key, whatever its variable is called. */
const LIKE_A_KEY = /^(?=.*\d)(?=.*[A-Za-z])(?:[\da-f]{32,}|(?=.*[a-z])(?=.*[A-Z])[A-Za-z\d+][\w+/-]{23,}={0,2})$/
/** as in `POSTGRES_USER` */
const NAME_OF_NAME = /(?:user|name|db|database)$/i
/** Stands for `${` while a text is masked, so that the only placeholders are ours. No file has this character. */
const OPENING = '\uE002'
const OURS = /\$\{env\.(\w+)\}/

export class ProjectSecrets {
  /** replaces their values in any text, such as a log */
  readonly values = new Secrets()

  /**
   * @param sources the variables that the project may have used, such as those of `.env`
   * @param granted the contents of its `secrets`, by their names
   */
  constructor(resolved: ResolvedProject, sources: readonly Variables[] = [], granted: Variables = {}) {
    const texts = freeTextsIn(resolved)
    const all = texts.map(([, text]) => text).join('\n')
    const used = sources.flatMap(Object.entries<string>).filter(([name, value]) => isSecret(name, value))
    const found = [
      ...used.filter(([, value]) => all.includes(value)),
      ...texts.flatMap(([name, text]) => secretsIn(name, text)),
      ...Object.entries(granted),
    ]
    const words = publicWordsOf(resolved, texts)
    for (const [name, value] of found)
      if (!TOO_COMMON.test(value) && !words.has(value.toLowerCase())) this.values.hide(value, `\${env.${name}}`)
  }

  /** Returns the value of a variable, or a command, with a placeholder for each secret. */
  masked(name: string, text: string): string {
    return this.values.scrub(maskedByPlace(name, text).replaceAll(OPENING, '${'))
  }

  areIn(name: string, text: string): boolean {
    return this.masked(name, text) !== text
  }

  /** Returns a resolved project, or a part of it, with all its secrets masked. */
  without(value: unknown, name = '', isFree = false): unknown {
    if (typeof value === 'string') return isFree ? this.masked(name, value) : value
    if (Array.isArray(value)) return value.map((item) => this.without(item, '', isFree))
    if (!isFields(value)) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, inner]) => [key, this.without(inner, key, isFree || FREE_TEXT.test(key))]),
    )
  }
}

/** Returns each free text with its key. A list is a command, in which an option and its value are neighbours. */
function freeTextsIn(value: unknown, name = '', isFree = false): [name: string, text: string][] {
  if (typeof value === 'string') return isFree ? [[name, value]] : []
  if (Array.isArray(value) && value.every((item) => typeof item === 'string'))
    return freeTextsIn(value.join(' '), name, isFree)
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) => freeTextsIn(inner, key, isFree || FREE_TEXT.test(key)))
}

function maskedByPlace(name: string, text: string): string {
  const plain = text.replaceAll('${', OPENING)
  const named = withoutSecret(LIKE_A_KEY.test(plain) ? `${name}_secret` : name, plain)
  const variable = FREE_TEXT.test(name) || name === '' ? null : name
  return withoutUnnamedSecrets(withoutSecretSettings(withoutPasswords(name, named), variable), variable)
}

/** Returns what masking has replaced, by comparing the text before and after. */
function secretsIn(name: string, text: string): [name: string, value: string][] {
  const [first, ...rest] = maskedByPlace(name, text)
    .split(OURS)
    .map((part) => part.replaceAll(OPENING, '${'))
  const found: [string, string][] = []
  for (let [index, at] = [0, first!.length]; index < rest.length; index += 2) {
    const after = rest[index + 1]!
    const end = index + 2 === rest.length ? text.length - after.length : text.indexOf(after, at + 1)
    found.push([rest[index]!, text.slice(at, end)])
    at = end + after.length
  }
  return found.filter(([, value]) => !/^\$[{(A-Z_]/.test(value)) // a shell fills that in
}

/**
 * Returns the words that a project shows anyway. A password such as `postgres` can't be hidden: its placeholder would
 * garble the logs, and give it away wherever the word is expected.
 */
function publicWordsOf({ services }: ResolvedProject, texts: readonly [string, string][]): Set<string> {
  const images = Object.values(services).flatMap(({ image }) => image ?? [])
  const names = [...Object.keys(services), ...images, ...texts.map(([name]) => name)]
  const accounts = texts.filter(([name]) => NAME_OF_NAME.test(name)).map(([, text]) => text)
  return new Set([...names.flatMap((name) => name.split(/[\W_]/)), ...accounts].map((word) => word.toLowerCase()))
}
