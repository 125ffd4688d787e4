/** The interface of a verb, such as `run` or `doctor`. `verbs/index.ts` lists them all. */
import type { ParseArgsConfig } from 'node:util'
import { languageNames } from '@shared/languages/language'
import type { Output } from './output'

export interface Verb {
  name: string
  /** the arguments after the name, e.g. `PLAN [--seed N]` */
  usage: string
  /** starts with a lower-case verb and has no period; shown in the overview and in `--help` */
  summary: string
  /** a complete command line */
  example: string
  /** smallest and largest number of arguments that are not options; absent = there are none */
  words?: [number, number]
  /** what the first argument can be, where that is a fixed list */
  actions?: readonly string[]
  /** what else its arguments can name; the Tab key offers these */
  accepts?: readonly Named[]
  /** what an option takes, where that is a fixed list; the Tab key offers it */
  choices?: Record<string, readonly string[]>
  /**
   * One line for each option, such as `  --seed N`; descriptions start in column 24. The command line accepts what
   * stands here.
   */
  help?: string
  /** @returns the exit code; nothing = the verb has done what it was asked for */
  run(args: VerbArguments): Promise<number | void>
}

/** What can be named on the command line, so that the Tab key offers it. */
export type Named = 'plan' | 'run' | 'comparison' | 'fault' | 'page' | 'format'

/** The options of every verb. */
export const commonHelp = [
  '  --json               print one JSON document on stdout, and everything else on stderr',
  `  --lang LANGUAGE      language of the output: ${Object.keys(languageNames).join(', ')} (default: FAULTLINE_LANG, or the system's)`,
  '  -h, --help           show this help',
].join('\n')

/**
 * Returns the options that a help describes. One with a word after its name takes a value, and a list or `NAME=VALUE`
 * may be repeated.
 */
export function optionsIn(help: string): NonNullable<ParseArgsConfig['options']> {
  const described = [...help.matchAll(/^ {2}(?:-(\w), )?--([\w-]+)(?: (\S+))?/gm)]
  return Object.fromEntries(
    described.map(([, short, name, value]) => [
      name,
      { type: value ? 'string' : 'boolean', multiple: /^LIST$|=VALUE$/.test(value ?? ''), ...(short && { short }) },
    ]),
  )
}

/** Returns all options of a verb. */
export const optionsOf = ({ help = '' }: Verb): ReturnType<typeof optionsIn> => optionsIn(`${help}\n${commonHelp}`)

export interface VerbArguments {
  positionals: string[]
  values: Record<string, string | boolean | undefined>
  /** each `--set PATH=VALUE`, in order */
  sets: readonly string[]
  out: Output
}
