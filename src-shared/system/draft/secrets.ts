/** Recognizes the secrets in other tools' files, and replaces them with placeholders, so that a draft can be shared. */

const SECRET =
  /(?:(?<!by|com|over|sur)pass|password|passwd|passphrase|pwd|token)$|secret|credential|(?:api|access|account|private|signing|encryption|master)[_-]?key|^(?:authorization|cookie)$/i
/** Any key in the environment, such as `STRIPE_KEY`. In a request, `projectKey` is only a name. */
const KEY_VARIABLE = /^[A-Z\d_]+(?<!PUBLIC|PUBLISHABLE|CACHE|ROUTING|PARTITION|PRIMARY)_KEY$/
/** `USE_SECRETS_MANAGER=false` only switches something off. */
const SWITCH = /^(?:true|false|yes|no|on|off|)$/i

/** `scheme://user:password@`, `https://token@`, and Go's `user:password@tcp(` */
const ACCOUNT =
  /(?<=:\/\/[^\s/@:]{0,200}:)[^\s/]+(?=@)|(?<=https?:\/\/)[^\s/@:]+(?=@)|(?<=(?:^|[\s='"])[^\s/@:='"]{1,200}:)[^\s]{1,200}(?=@(?:tcp|unix)\()/g
/** `;Password=a b;` of .NET, and elsewhere `password=a`, `password='a b'` or `--password a` */
const FIELD =
  /(?<=;)( ?[\w ]{1,60}=)([^;'"]+)|(?<![\w.-])(--[\w-]{1,60} (?!-)|[\w.-]{1,60}=)('[^']*'|"[^"]*"|[^\s;&?'"=]+=*)/g

/** Whether a variable, header or field with this name probably has a secret. */
export const isSecretName = (name: string): boolean => SECRET.test(name) || KEY_VARIABLE.test(name)

export const isSecret = (name: string, value: string): boolean => isSecretName(name) && !SWITCH.test(value)

/** Returns the placeholder of the variable that stands for a secret with this name. */
export const secretFor = (name: string): string =>
  `\${env.${name
    .replace(/\W+/g, '_')
    .replace(/^(?=\d)/, '_')
    .toUpperCase()}}`

/** Replaces a value if its name shows that it is a secret. */
export const withoutSecret = (name: string, value: string): string =>
  isSecret(name, value) && !value.includes('${') ? secretFor(name) : value

/**
 * Replaces the secrets inside a connection string or a command.
 * @param owner the variable or service that has this text; the placeholders are named after it
 */
export function withoutInnerSecrets(owner: string, text: string): string {
  const hidden = (value: string, what: string): string => (value.includes('${') ? value : secretFor(`${owner}_${what}`))
  return text
    .replace(ACCOUNT, (password) => hidden(password, 'password'))
    .replace(FIELD, (whole, ...groups: (string | undefined)[]) => {
      const [label, written] = groups[0] === undefined ? [groups[2]!, groups[3]!] : [groups[0], groups[1]!]
      const name = label.slice(0, -1).replace(/^[ -]+/, '')
      const quote = /^['"]?/.exec(written)![0]
      const value = written.slice(quote.length, written.length - quote.length)
      if (isSecret(name, value)) return `${label}${quote}${hidden(value, name)}${quote}`
      return quote === '' ? whole : `${label}${quote}${withoutInnerSecrets(owner, value)}${quote}`
    })
}
