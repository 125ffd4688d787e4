/**
 * Finds the secrets of a resolved compose project by the rules of drafts: by the names of variables and options, by their
 * place in a URL, and by their form. It makes no difference whether they come from `.env` or stand in the compose file.
 */
import { isFields } from '../../text'
import { isSecret, secretFor, withoutPasswords, withoutSecret, withoutSecretSettings } from '../draft/secrets'
import { withoutUnnamedSecrets } from '../draft/unnamed-secrets'
import type { Variables } from '../draft/variables'
import { Secrets, TOO_COMMON } from '../texts/secrets'
import type { ResolvedProject } from './resolved'

/** The keys under which a project has free text. All others say what runs and what it may reach, and are never masked. */
const FREE_TEXT =
  /^(?:environment|args|command|entrypoint|test|labels|annotations|content|context|dockerfile_inline|driver_opts|options|x-.*)$/
/** A random key, whatever its variable is called. */
const LIKE_A_KEY = /^(?=.*\d)(?=.*[A-Za-z])(?:[\da-f]{32,}|(?=.*[a-z])(?=.*[A-Z])[A-Za-z\d+][\w+/-]{23,}={0,2})$/
/** These names only look like those of passwords. */
const FOLDER_OF_SHELL = /^(?:OLD)?PWD$/
/** as in `POSTGRES_USER` */
const NAME_OF_NAME = /(?:user|name|db|database)$/i
/** Stands for `${` while a text is masked, so that the only placeholders are ours. No file has this character. */
const OPENING = '\uE002'
/** In a command, such a value is code for the shell, which a person has to see. */
const OF_SHELL = /^\$[{A-Z_]|\$\(|`/
const OURS = /\$\{env\.(\w+)\}/

export class ProjectSecrets {
  /** replaces their values in any text, such as a log */
  readonly values = new Secrets()
  /** their names by their values. A private field stays out of JSON and of logged objects. */
  readonly #hidden = new Map<string, string>()

  /**
   * @param sources the variables that the project may have used, such as those of `.env`
   * @param granted the contents of its `secrets`, by their names
   */
  constructor(resolved: ResolvedProject, sources: readonly Variables[] = [], granted: Variables = {}) {
    const texts = freeTextsIn(resolved)
    const all = texts.map(([, text]) => text).join('\n')
    const used = sources.flatMap(Object.entries<string>).filter(([name, value]) => isSecret(name, value))
    const found = [
      ...used.filter(([name, value]) => !FOLDER_OF_SHELL.test(name) && all.includes(value)),
      ...texts
        .flatMap(([name, text]) => piecesOf(name, text))
        .flatMap(({ secret, text }) => (secret ? [[secret, text] as const] : [])),
      ...Object.entries(granted),
    ]
    const words = publicWordsOf(resolved, texts)
    for (const [name, value] of found)
      if (!TOO_COMMON.test(value) && !words.has(value.toLowerCase()) && !this.#hidden.has(value))
        this.#hidden.set(value, name)
    for (const [value, name] of this.#hidden) this.values.hide(value, `\${env.${name}}`)
  }

  /** Returns the secrets for another process that has to hide them. */
  entries(): [name: string, value: string][] {
    return [...this.#hidden].map(([value, name]) => [name, value])
  }

  /** Returns the value of a variable, or a command, with a placeholder for each secret. */
  masked(name: string, text: string): string {
    const pieces = piecesOf(name, text).map((piece) => (piece.secret ? `\${env.${piece.secret}}` : piece.text))
    return this.values.scrub(pieces.join(''))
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

/** A part of a text. `secret` is the name of its placeholder, and absent if it is no secret. */
interface Piece {
  text: string
  secret?: string
}

/** Splits a text at the secrets that its form shows, by comparing it with what a draft would make of it. */
function piecesOf(name: string, text: string): Piece[] {
  const variable = name === '' || FREE_TEXT.test(name) ? null : name
  const plain = text.replaceAll('${', OPENING)
  const whole = LIKE_A_KEY.test(plain) && variable !== null ? secretFor(name) : withoutSecret(name, plain)
  const drafted = withoutUnnamedSecrets(withoutSecretSettings(withoutPasswords(name, whole), variable), variable)
  const [first, ...rest] = drafted.split(OURS).map((part) => part.replaceAll(OPENING, '${'))
  const pieces: Piece[] = [{ text: first! }]
  for (let [index, at] = [0, first!.length]; index < rest.length; index += 2) {
    const after = rest[index + 1]!
    const end = index + 2 === rest.length ? text.length - after.length : text.indexOf(after, at + 1)
    const value = text.slice(at, end)
    pieces.push(
      { text: value, ...((variable !== null || !OF_SHELL.test(value)) && { secret: rest[index]! }) },
      { text: after },
    )
    at = end + after.length
  }
  return pieces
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
