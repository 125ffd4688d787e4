/** Replaces the secrets that no name gives away: passwords after a client's short option, and keys of a known form. */
import { hidden, secretFor } from './found-secrets'

const VALUE = String.raw`(?:(['"])(.{1,200}?)\2|([^\s;&|'"]+))`
const after = (option: string) => new RegExp(`( ${option})${VALUE}`, 'g')

/** By the name of the variable: the client, and its password with the option before it. */
const CLIENTS: Record<string, [program: RegExp, password: RegExp]> = {
  mysql_password: [/(?<![\w-])(?:mysql|mariadb)[\w-]{0,20} /, after('-p')],
  redis_password: [/(?<![\w-])(?:redis|valkey)-(?:cli|benchmark) /, after('-a +')],
  mongo_password: [/(?<![\w-])mongo(?:sh|dump|restore|import|export)? /, after('-p +')],
  curl_password: [/(?<![\w-])curl /, after(String.raw`(?:-[a-zA-Z]{0,9}u ?|--user[ =])['"]?[^\s:]{1,200}:`)],
}
/** One command of a line, which ends at an operator outside quotes. */
const COMMAND = /(?:'[^\s']{0,200}'|"[^\s"]{0,200}"|[^;&|\n])+/g

export const JWT = /(?<![\w-])eyJ[\w-]{5,}\.[\w-]+\.[\w-]*/g

/** By the name of the variable. */
const KEYS: Record<string, RegExp> = {
  stripe_key: /\b(?:[sr]k_(?:live|test)|whsec)_\w+/g,
  slack_token: /\b(?:xox[abeprs]|xapp)-[\w-]{10,}/g,
  github_token: /\b(?:gh[opsur]|github_pat)_\w{20,}/g,
  api_key: /\b(?:sk-(?=[a-z-]{0,40}[A-Z\d])[\w-]{20,}|glpat-[\w-]{20,}|AIza[\w-]{35})/g,
  access_token:
    /\b(?:(?:hf|npm|shp(?:at|ca|ss)|dop_v1)_[A-Za-z\d]{30,}|(?:ya29\.|hvs\.|pypi-AgE|sq0(?:atp|csp)-)[\w-]{20,})/g,
  telegram_token: /(?<!\d)\d{8,10}:AA[\w-]{33}/g,
  token: JWT,
  bearer_token: /(?<=\bBearer )[\w.~+/-]{16,}=*/g,
  aws_access_key_id: /\b(?:AKIA|ASIA)[A-Z\d]{16}\b/g,
  sendgrid_key: /\bSG\.[\w-]{22}\.[\w-]{43}/g,
  private_key: /-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^-]+-----END [A-Z ]{0,20}PRIVATE KEY-----/g,
  webhook_url: /https:\/\/(?:hooks\.slack\.com|discord(?:app)?\.com\/api\/webhooks)\/[\w/-]+/g,
}

/** @param variable that has this text; null = the text is a command */
export const withoutUnnamedSecrets = (text: string, variable: string | null): string =>
  withoutKeys(text.replace(COMMAND, withoutClientPassword), variable)

/** @param variable after which the placeholder is named, if the whole text is a key */
export function withoutKeys(text: string, variable: string | null): string {
  let result = text
  for (const [name, form] of Object.entries(KEYS))
    result = result.replace(form, (key) => secretFor(key === text ? (variable ?? name) : name))
  return result
}

function withoutClientPassword(command: string): string {
  let result = command
  for (const [name, [program, password]] of Object.entries(CLIENTS)) {
    const at = result.search(program)
    if (at < 0) continue
    const replaced = (_: string, option: string, quote = '', quoted?: string, bare?: string): string =>
      option + quote + hidden(name, quoted ?? bare!) + quote
    result = result.slice(0, at) + result.slice(at).replace(password, replaced)
  }
  return result
}
