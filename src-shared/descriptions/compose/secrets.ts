/**
 * Finds the secrets of a resolved compose project. The rules of drafts find them by the names of variables and options,
 * by their place in a URL, and by their form. Any other value from an env file or the shell is one unless it is plain.
 */
import { isFields } from '../../text'
import { isSecret, secretFor, withoutPasswords, withoutSecret, withoutSecretSettings } from '../texts/found-secrets'
import { withoutUnnamedSecrets } from '../texts/unnamed-secrets'
import type { Variables } from './interpolation'
import { Secrets, TOO_COMMON } from '../texts/secrets'
import { isPlainValue } from './plain-values'
import type { ResolvedProject } from './resolved'

/** The keys under which a project has free text. All others say what runs and what it may reach. */
const FREE_TEXT =
  /^(?:environment|args|command|entrypoint|test|labels|annotations|content|context|additional_contexts|dockerfile_inline|driver_opts|options|x-.*)$/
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

/** The variables that have gone into a project. */
export interface ProjectInputs {
  /** those of the shell that it uses */
  shell: Record<string, string>
  /** by the path of each `.env` and `env_file` */
  files: Record<string, Variables>
}

export class ProjectSecrets {
  /** replaces their values in any text, such as a log */
  readonly values = new Secrets()
  /** their names by their values. A private field stays out of JSON and of logged objects. */
  readonly #hidden = new Map<string, string>()
  /** without plain paths, so that no variable can hide a mount or an image by calling it a secret */
  readonly #unshown = new Secrets()

  /**
   * @param sources the variables that the project may have used, such as those of `.env`
   * @param granted the contents of its `secrets`, by their names
   */
  constructor(resolved: ResolvedProject, sources: readonly Variables[] = [], granted: Variables = {}) {
    const every = textsIn(resolved)
    const all = every.map(([, text]) => text).join('\n')
    const texts = every.flatMap(([path, text]): [string, string][] => (isFree(path) ? [[nameAt(path), text]] : []))
    const found = [
      ...secretsAmong(sources).filter(([, value]) => all.includes(value)),
      ...texts.flatMap(([name, text]) => secretsIn(name, text)),
      ...Object.entries(granted),
    ]
    const words = publicWordsOf(resolved, texts)
    const isPublic = (value: string): boolean =>
      value === resolved.name || (words.has(value.toLowerCase()) && isPlainValue(value))
    for (const [name, value] of found)
      if (!TOO_COMMON.test(value) && !isPublic(value) && !this.#hidden.has(value)) this.#hidden.set(value, name)
    for (const [value, name] of this.#hidden) {
      this.values.hide(value, `\${env.${name}}`)
      if (!(value.includes('/') && isPlainValue(value))) this.#unshown.hide(value, `\${env.${name}}`)
    }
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

  /** Returns any text of a project, such as the name of an image, as a person may see it. */
  shown(text: string): string {
    return this.#unshown.scrub(text)
  }

  /** Returns a resolved project with the secrets in its free texts masked. */
  without(value: unknown, path: Path = []): unknown {
    if (typeof value === 'string') return isFree(path) ? this.masked(nameAt(path), value) : value
    if (Array.isArray(value)) return value.map((item) => this.without(item, [...path, '']))
    if (!isFields(value)) return value
    return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, this.without(inner, [...path, key])]))
  }
}

/** Hides the secrets in what Compose says about a project that it can't resolve. */
export function withoutValues(text: string, { shell, files }: ProjectInputs): string {
  const secrets = new Secrets()
  const sources = [shell, ...Object.values(files)]
  const inner = sources.flatMap(Object.entries<string>).flatMap(([name, value]) => secretsIn(name, value))
  for (const [name, value] of [...secretsAmong(sources), ...inner])
    if (!TOO_COMMON.test(value)) secrets.hide(value, `\${env.${name}}`)
  return withoutPasswords('url', secrets.scrub(text))
}

/** Returns the variables that are secret as a whole. Of a URL that is plain but for its password, only that is secret. */
const secretsAmong = (sources: readonly Variables[]): [name: string, value: string][] =>
  sources.flatMap(Object.entries<string>).filter(([name, value]) => {
    if (FOLDER_OF_SHELL.test(name)) return false
    const rest = piecesOf(name, value).map(({ secret, text }) => (secret ? '' : text))
    return isSecret(name, value) || !isPlainValue(rest.join(''))
  })

const secretsIn = (name: string, text: string): [name: string, value: string][] =>
  piecesOf(name, text).flatMap((piece): [string, string][] => (piece.secret ? [[piece.secret, piece.text]] : []))

/** The keys that lead to a value. That of a list's item is empty. */
type Path = readonly string[]

/** The user chooses the names of services, volumes and networks, so `test` is a key only in some places. */
const isFree = (path: Path): boolean =>
  path.some((key, i) => FREE_TEXT.test(key) && i !== 1 && !(i === 3 && /^(?:networks|depends_on)$/.test(path[2]!)))

const nameAt = (path: Path): string => (path.at(-2) === 'additional_contexts' ? 'context' : path.at(-1)!)

/** A list of texts is a command, in which an option and its value are neighbours. */
function textsIn(value: unknown, path: Path = []): [path: Path, text: string][] {
  if (typeof value === 'string') return [[path, value]]
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) return [[path, value.join(' ')]]
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) => textsIn(inner, [...path, key]))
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
