/** Values that must reach nothing that is kept: those of `${env.NAME}` in a description, and credentials. */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { Fingerprints } from './fingerprints'

const SECRET = /\$\{env\.([A-Za-z_]\w*)\}/g
/** A shorter value, such as `1`, is replaced only where it stands as a word. */
const UNMISTAKABLE_CHARS = 6
const PLACEHOLDER = /\$\{[\w.-]{1,100}\}/y
/** Once there is no room for more secrets, all such words are removed. */
const LIKE_A_TOKEN = /[\w.~+%=-]{16,}/g

/** Hiding a value such as the session `12`, or that of `refresh=true`, would garble a log. */
export const TOO_COMMON = /^(?:.{0,3}|true|false|null|none)$/i

/** Returns the variable of a placeholder such as `env.TOKEN`; null for any other name. */
export const variableOf = (name: string): string | null => /^env\.([A-Za-z_]\w*)$/.exec(name)?.[1] ?? null

/** Returns the variables that the texts of a description, or of a part of it, name. */
export const usedVariables = (part: unknown): string[] => [
  ...new Set([...(JSON.stringify(part) ?? '').matchAll(SECRET)].map((match) => match[1]!)),
]

export class Secrets {
  /** A private field stays out of JSON and of logged objects. */
  readonly #values: ReadonlyMap<string, string>
  /** each form in which a value can come back, with the number of its placeholder; null = there are none */
  #forms: Fingerprints | null = null
  readonly #placeholders: string[] = []
  /** gets each value that is hidden from now on, once */
  onHide: ((value: string, placeholder: string) => void) | undefined

  /**
   * Takes the variables that a description, or a part of it, names.
   * @throws FaultlineError `missing` that names all those that are not set or empty
   */
  static of(part: unknown, env: Readonly<Record<string, string | undefined>>): Secrets {
    const variables = usedVariables(part)
    const unset = variables.filter((variable) => !env[variable]?.trim())
    if (unset.length > 0)
      throw new FaultlineError(
        'missing',
        message.requests.secrets.unset(unset),
        message.requests.secrets.set(unset[0]!),
      )
    // A value that was read from a file often ends with a line end.
    return new Secrets(Object.fromEntries(variables.map((name) => [name, env[name]!.replace(/[\r\n]+$/, '')])))
  }

  /** @param values by variable */
  constructor(values: Readonly<Record<string, string>> = {}) {
    this.#values = new Map(Object.entries(values))
    for (const [variable, value] of this.#values) this.hide(value, `\${env.${variable}}`)
  }

  valueOf(variable: string): string {
    const value = this.#values.get(variable)
    if (value === undefined) throw new Error(`\${env.${variable}} was not read from the environment`)
    return value
  }

  /** Fills the values into a text. */
  fill(text: string): string {
    return text.replace(SECRET, (_, variable: string) => this.valueOf(variable))
  }

  /** Adds another secret, such as a token. A value keeps the first placeholder that it gets. */
  hide(value: string, placeholder: string): void {
    if (value === '') return
    const known = (this.#forms ??= new Fingerprints())
    const label = this.#placeholders.indexOf(placeholder) + 1 || this.#placeholders.push(placeholder)
    if (!known.add(value, label)) return
    for (const form of otherFormsOf(value)) known.add(form, label)
    this.onHide?.(value, placeholder)
  }

  /** Replaces each value by its placeholder, also where it is encoded. A text can be scrubbed twice. */
  scrub(text: string): string {
    const known = this.#forms
    if (known === null) return text
    let [scrubbed, copied] = ['', 0]
    for (let at = 0; at < text.length; at++) {
      const found = known.longestAt(text, at)
      if (found !== null && (found.length >= UNMISTAKABLE_CHARS || isWord(text, at, found.length))) {
        scrubbed += text.slice(copied, at) + this.#placeholders[found.label - 1]!
        copied = at + found.length
        at = copied - 1
      } else if (text[at] === '$') {
        PLACEHOLDER.lastIndex = at
        if (PLACEHOLDER.test(text)) at = PLACEHOLDER.lastIndex - 1
      }
    }
    scrubbed += text.slice(copied)
    return known.isFull ? scrubbed.replace(LIKE_A_TOKEN, '…') : scrubbed
  }
}

const isWord = (text: string, at: number, length: number): boolean =>
  !/[\w.]/.test(text[at - 1] ?? '') && !/\w/.test(text[at + length] ?? '')

/** Returns a string with one character for each byte of UTF-8. */
const bytesOf = (text: string): string =>
  /^\p{ASCII}*$/u.test(text)
    ? text
    : Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('')

export const base64Of = (text: string): string => btoa(bytesOf(text))

/** Returns the encodings in which a value is sent, and those in which programs log it. */
function otherFormsOf(value: string): string[] {
  const inBase64 = base64FormsOf(bytesOf(value))
  if (/^[\w.-]+$/.test(value)) return inBase64 // no other encoding changes it
  const text = value.replace(/\p{Surrogate}/gu, '\uFFFD')
  const lines = value.split(/\r?\n/).filter((line) => line.length >= UNMISTAKABLE_CHARS) // logs are scrubbed by line
  const forms = [value.trim(), ...lines, ...urlFormsOf(text), ...escapedFormsOf(value), ...inBase64]
  return forms.filter((form) => form !== '')
}

/** Inside a longer text, a value begins at one of three offsets, and shares its outer characters with its neighbours. */
function base64FormsOf(bytes: string): string[] {
  const inside = (offset: number): string =>
    btoa(' '.repeat(offset) + bytes).slice(Math.ceil((4 * offset) / 3), Math.floor((4 * (offset + bytes.length)) / 3))
  const forms = [btoa(bytes).replace(/=+$/, ''), ...(bytes.length >= UNMISTAKABLE_CHARS ? [0, 1, 2].map(inside) : [])]
  return forms.flatMap((form) => (/[+/]/.test(form) ? [form, form.replaceAll('+', '-').replaceAll('/', '_')] : form))
}

function urlFormsOf(text: string): string[] {
  const inForm = new URLSearchParams({ '': text }).toString().slice(1)
  const strict = encodeURIComponent(text).replace(/[!'()*]/g, (char) => `%${hexOf(char, 2).toUpperCase()}`)
  const ofPythonAndGo = [strict.replaceAll('%2F', '/'), strict.replaceAll('%20', '+')]
  const encoded = [encodeURIComponent(text), encodeURI(text), inForm, strict, ...ofPythonAndGo]
  const decoded = new URLSearchParams(`=${text.replace(/[+&]/g, encodeURIComponent)}`).get('')!
  return [...encoded, ...encoded.map((form) => form.replace(/%../g, (code) => code.toLowerCase())), decoded]
}

function escapedFormsOf(value: string): string[] {
  const inJson = (text: string): string => JSON.stringify(text).slice(1, -1)
  const json = inJson(value)
  const withCodes = (chars: RegExp): string => json.replace(chars, (char) => `\\u${hexOf(char, 4)}`)
  return [
    json,
    inJson(json), // a JSON body in a JSON log
    json.replaceAll('/', '\\/'), // PHP
    withCodes(/[^ -~]/g), // Python
    withCodes(/[<>&]/g), // Go
    bytesOf(value).replace(/["\\]|[^ -~]/g, (byte) => `\\x${hexOf(byte, 2).toUpperCase()}`), // nginx
    inXml(value),
  ]
}

export const inXml = (text: string): string => text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`)

const hexOf = (char: string, digits: number): string => char.charCodeAt(0).toString(16).padStart(digits, '0')
