/** Turns command lines of a shell into the commands of a description. */
import { quote, split } from 'shlex'
import { isComplete } from '../descriptions/texts/command'
import { PLACEHOLDER } from '../descriptions/texts/names'
import { isSecret } from '../descriptions/texts/found-secrets'
import { asDescribed, type Variables } from '../descriptions/compose/interpolation'

/** Returns the line with which a shell runs a program. Of `sh -c SCRIPT`, that is the script. */
export function shellLine(words: readonly string[]): string {
  if (words.length === 3 && /^(?:\/bin\/)?sh$/.test(words[0]!) && words[1] === '-c') return words[2]!.trim()
  return words.map((word) => (/^[\w@%+=:,./\uE000\uE001-]+$/.test(word) ? word : quote(word))).join(' ')
}

/** Variables that a shell or a container sets by itself, so the user's environment need not have them. */
const OF_SHELL = '(?:HOSTNAME|S?RANDOM|SECONDS|(?:OLD)?PWD|PPID|E?UID|IFS|LINENO|OPTARG|OPTIND|REPLY|BASH\\w*)'
const IS_OF_SHELL = new RegExp(`^${OF_SHELL}$`)
const USES_SHELL = new RegExp(String.raw`\$\{?${OF_SHELL}\b`)

const ASSIGNMENT = /(?:env +)?([A-Za-z_]\w*)=((?:[^\s"'\\;&|`(]|"[^"`(]*"|'[^']*')*) +(?![ ;&|])/y

/**
 * Separates the variables before the program from the rest of a line.
 * @param env the variables of its service, as the description has them
 */
export function withoutAssignments(line: string, env: Variables): { rest: string; assigned: Variables } {
  const assigned: Record<string, string> = {}
  let end = 0
  ASSIGNMENT.lastIndex = 0
  for (let found; (found = ASSIGNMENT.exec(line)) !== null; end = ASSIGNMENT.lastIndex) {
    if (USES_SHELL.test(found[2]!)) break
    const values: string[] = []
    const marked = withVariables(found[2]!, env, ({ name, value }) => `\0${values.push(value ?? `\${env.${name}}`)}\0`)
    const word = isComplete(marked) ? (split(marked)[0] ?? '') : marked
    assigned[found[1]!] = word.replace(/\0(\d+)\0/g, (_, count: string) => values[Number(count) - 1] ?? '')
  }
  return { rest: line.slice(end).replace(/^exec +/, ''), assigned }
}

/**
 * Fills in the variables of a line. Those that only a shell can fill in stay.
 * @param env the variables of its service, as the description has them
 */
export function filledLine(line: string, env: Variables): string {
  const ownNames = new Set(line.match(/(?<![\w$-])\w+(?==)|(?<=\b(?:for|read) )\w+/g))
  return withVariables(line, env, ({ name, value, written }) => {
    const isOfShell = ownNames.has(name) || (value === undefined && (!/^[A-Z]/.test(name) || IS_OF_SHELL.test(name)))
    // Only a short, plain word means the same in every place of a command.
    const isPlain = value === undefined || /^[\w@%+=:,./-]{0,200}$/.test(value.replace(PLACEHOLDER, 'x'))
    return isOfShell || !isPlain ? asDescribed(written) : (value ?? `\${env.${name}}`)
  })
}

/** Gives a command to a shell if it needs one. */
export const withShell = (command: string): string => (needsShell(command) ? `sh -c ${quote(command)}` : command)

/** Whether a line has operators, patterns, comments or variables that only a shell understands. */
export function needsShell(line: string): boolean {
  const plain = line.replace(PLACEHOLDER, (_, name: string) => (name === '$' ? '$' : 'x'))
  const unquoted = plain.replace(/'[^']*'|\\.|"[^"\\]*(?:\\.[^"\\]*)*"/gs, (piece) =>
    /^".*(?<!\\)[$`]/s.test(piece) ? '$' : 'x',
  )
  return !isComplete(line) || /[;&|<>`$(*\n]|(?:^| )[~#]/.test(unquoted)
}

interface Use {
  name: string
  /** with its default; undefined = it is not known */
  value: string | undefined
  written: string
}

const PIECE = /\\.|['"]|\$([A-Za-z_]\w*)|\$\{([A-Za-z_]\w*)(?:(:?)-([^{}]{0,500}))?\}|[^\\'"$]+|\$\{?|\\/gs

/** Returns a line as a description writes it, with each variable outside single quotes replaced. */
function withVariables(line: string, env: Variables, replaced: (use: Use) => string): string {
  let openQuote: string | null = null
  return line.replace(PIECE, (written, bare?: string, braced?: string, colon?: string, otherwise?: string) => {
    if (written === openQuote) openQuote = null
    else if (written === "'" || written === '"') openQuote ??= written
    const name = bare ?? braced
    if (name === 'PORT') return '${port}'
    if (name === undefined || openQuote === "'") return asDescribed(written)
    const isSet = Object.hasOwn(env, name) && !(colon === ':' && env[name] === '')
    const fallback = otherwise === undefined || isSecret(name, otherwise || name) ? undefined : asDescribed(otherwise)
    return replaced({ name, value: isSet ? env[name] : fallback, written })
  })
}
