/** Adds to the command of a server what it needs for its commits to be followed. Only runs that go call by call do that. */
import { basename, sep } from 'node:path'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { CommandToRun } from '../nodes/commands'
import { KINDS, partOffering, type ServerKind } from './kinds'
import type { ServerStart } from './logins'

/** The script of a part puts this variable at the end of the server's command. */
const OPTIONS_ENV = 'FAULTLINE_SERVER_OPTIONS'

const SHELL = /^(?:a|ba|da|z)?sh$/
/** What may precede the server in a line of a script. The rest of the line has to be plain arguments. */
const LAST_COMMAND =
  /^\s*(?:\w+=\S*\s+)*(?:exec\s+)?(?:(?:gosu|su-exec)\s+\S+\s+)?(?:\S*entrypoint\S*\s+)?(\S+)(?:[^'"#<>()`\\]|'[^']*'|"[^"]*")*$/

/**
 * Returns the words of a command with the options; null = it starts no such server, or it is not clear where they belong.
 *
 * @param programs those of its words that are programs, or that an entry point puts in front of them
 * @param mayChange whether the server keeps its data where the lab may change it
 */
export function withServerOptions(
  words: readonly string[],
  programs: readonly string[],
  mayChange: (kind: ServerKind) => boolean = () => true,
): string[] | null {
  const kindAmong = (names: readonly string[]): ServerKind | undefined =>
    Object.values(KINDS).find((kind) => names.some((name) => kind.programs.includes(basename(name))) && mayChange(kind))
  const shell = words.findIndex((word) => SHELL.test(basename(word)))
  const at = shell < 0 ? -1 : words.findIndex((word, index) => index > shell && !word.startsWith('-'))
  if (at < 0 || !/^-[a-z]*c$/.test(words[at - 1]!)) {
    const kind = kindAmong([...programs, ...words.filter((_, index) => /entrypoint/.test(words[index - 1] ?? ''))])
    return kind ? [...words, ...kind.options()] : null
  }
  const script = words[at]!.trimEnd()
  const last = script
    .replaceAll('\\\n', ' ')
    .split(/[;&|\n]/)
    .at(-1)!
  const kind = kindAmong(LAST_COMMAND.exec(last)?.slice(1) ?? [])
  return kind ? words.with(at, [script, ...kind.options()].join(' ')) : null
}

/** Returns a command of a local node with the options. */
export function followable(command: CommandToRun, context: PlaceholderContext): CommandToRun {
  const { node, program, args, env } = command
  if (context.service?.part) {
    const options = KINDS[partOffering(context.description)?.use ?? '']?.options() ?? []
    return options.length === 0 ? command : { ...command, env: { ...env, [OPTIONS_ENV]: options.join(' ') } }
  }
  const start = { words: [program, ...args], variables: env }
  const { dir } = context.places.find(({ id }) => id === node)!
  const words = withServerOptions(start.words, [program], (kind) => keepsDataIn(dir, kind, start))
  return words ? { ...command, args: words.slice(1) } : command
}

/** Whether each data folder that a command names is in this one. Any other may be the user's, which outlasts the run. */
export function keepsDataIn(
  dir: string,
  { dataFolder }: ServerKind,
  { words, variables }: Pick<ServerStart, 'words' | 'variables'>,
): boolean {
  if (dataFolder === null) return true
  const text = [...Object.entries(variables).map((pair) => pair.join('=')), ...words].join(' ')
  const paths = text
    .split(dataFolder)
    .slice(1)
    .map((rest) => rest.replace(/^["']+/, ''))
  const isInside = (path: string): boolean =>
    path.startsWith(dir) && /^(?:$|[/\s"'])/.test(path.slice(dir.length)) && !path.split(/\s-/)[0]!.includes(`${sep}..`)
  return paths.length > 0 && paths.every(isInside)
}
