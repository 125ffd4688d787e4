/** Replaces the secrets in other tools' files with placeholders, so that a draft can be shared. */
import { PLACEHOLDER } from './names'
import { isSecretName, AUTH_SCHEME } from './secret-names'
import { isCredentialName } from './words'

/** `USE_SECRETS_MANAGER=false` only switches something off. */
const SWITCH = /^(?:true|false|yes|no|on|off|)$/i
/** `--no-password` has no value, and `SECRET_FILE` only says where a secret is. */
const ABOUT_SECRET = /^no-|(?:file|path|name)$/i

/** `scheme://user:password@`, `https://token@`, and Go's `user:password@tcp(` */
const PASSWORD_IN_ADDRESS =
  /(?<=:\/\/[^\s/:"<>]{0,200}:)(?!\d+["<])(?:[^\s/?#]+|(?!\d+[/?#])[^\s@]{1,200})(?=@)|(?<=https?:\/\/)[^\s/@:?#]+(?=@[^\s/@]*(?:[\s/]|$))|(?<=(?:^|[\s='"])[^\s/@:='"]{1,200}:)\S{1,200}(?=@(?:tcp|unix)\()/g
/** `--password `, `password=`, or before a quoted value `"password": ` and `password: ` */
const LABEL = /(?<![\w.-])(?:--([\w-]{1,60}) +(?!-)|([\w.-]{1,60})(?:=|"?:\s{0,9}(?=")))/g
const QUOTED = /'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"/sy
const WORD = /(?:(?!,[\w-]{1,60}=)[^\s;&'"])+/y
/** A connection string of .NET ends each value with a semicolon, so a value can have blanks. */
const UP_TO_SEMICOLON = /[^;]+/y

export const isSecret = (name: string, value: string): boolean =>
  isSecretName(name) && !ABOUT_SECRET.test(name) && !SWITCH.test(value)

/** Returns the placeholder of the variable that stands for a secret with this name. */
export const secretFor = (name: string): string =>
  `\${env.${name
    .replace(/^pwd$/i, 'password') // every shell sets PWD
    .replace(/\W+/g, '_')
    .replace(/^(?=\d)/, '_')
    .toUpperCase()}}`

/**
 * Returns the placeholder for a value that is known to be a secret. A value stays if it consists of variables, or uses
 * what a request keeps. In `pa$word`, even the name of the variable is a part of the secret.
 */
export const hidden = (name: string, value: string): string =>
  value.replace(PLACEHOLDER, '') === '' || /\$\{(?!env\.|\$)/.test(value) ? value : secretFor(name)

/** Replaces a value if its name shows that it is a secret. */
export const withoutSecret = (name: string, value: string): string =>
  isSecret(name, value) ? hidden(name, value) : value

/** @param owner the variable or service that has this text; the placeholder is named after it */
export const withoutPasswords = (owner: string, text: string): string =>
  text.replace(PASSWORD_IN_ADDRESS, (password) => hidden(`${owner}_password`, password))

/**
 * Replaces the secrets among the options of a command, or the fields of a connection string.
 * @param variable that has this text, and after which the placeholders are named; null = the text is a command or a path
 */
export function withoutSecretSettings(text: string, variable: string | null, isHidden = isSecret): string {
  const unquoted = variable !== null && /;[\w ]{1,60}=/.test(text) ? UP_TO_SEMICOLON : WORD
  let [result, copied] = ['', 0]
  for (const label of text.matchAll(LABEL)) {
    const [name, end] = [(label[1] ?? label[2]!).replace(/^-+/, ''), label.index + label[0].length]
    if (label.index < copied || !isCredentialName(name)) continue
    const at = end + schemeAt(text, end).length
    const quoted = matchAt(QUOTED, text, at)
    const value = quoted?.slice(1, -1) ?? matchAt(unquoted, text, at) ?? ''
    if (!isHidden(name, value)) continue
    const from = quoted === undefined ? at : at + 1
    result += text.slice(copied, from) + hidden(variable === null ? name : `${variable}_${name}`, value)
    copied = from + value.length
  }
  return result + text.slice(copied)
}

/** In lower case, a word such as `token` is rather the secret itself. */
const schemeAt = (text: string, at: number): string =>
  /[A-Z]/.test(text[at] ?? '') ? (AUTH_SCHEME.exec(text.slice(at, at + 20))?.[0] ?? '') : ''

function matchAt(sticky: RegExp, text: string, at: number): string | undefined {
  sticky.lastIndex = at
  return sticky.exec(text)?.[0]
}
