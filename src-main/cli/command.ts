/** Reads a command line: finds the verb and checks its arguments and options, without running it. */
import { parseArgs } from 'node:util'
import { FaultlineError } from '@shared/failure'
import { nearestWord } from '@shared/plan/nearest'
import { outputOf } from './output'
import { optionsOf, type Verb, type VerbArguments } from './verb'
import { verbNamed, verbNames } from './verbs'

export interface Command {
  verb: Verb
  /** null = its help is wanted */
  args: VerbArguments | null
}

/** @throws (rejects) FaultlineError for an unknown verb or option, and for missing or unexpected arguments */
export async function commandOf([name = '', ...rest]: readonly string[]): Promise<Command> {
  const verb = await loaded(name)
  const { values, positionals } = parsed(verb, rest)
  const { set = [], ...others } = values
  if (values['help'] === true) return { verb, args: null }
  const [fewest, most] = verb.words ?? [0, 0]
  if (positionals.length < fewest || positionals.length > most) {
    const [action] = positionals
    const isUnknown = action !== undefined && verb.actions?.includes(action) === false
    const what = isUnknown
      ? `Unknown action "${action}".`
      : positionals.length < fewest
        ? 'An argument is missing.'
        : `Unexpected argument "${positionals[most]}".`
    throw new FaultlineError('usage', what, usageOf(verb))
  }
  // another option that may be repeated is a list separated by commas
  const single = Object.fromEntries(
    Object.entries(others).map(([option, value]) => [option, Array.isArray(value) ? value.join(',') : value]),
  )
  return {
    verb,
    args: {
      positionals,
      values: single,
      sets: Array.isArray(set) ? set.map(String) : [],
      out: outputOf(values['json'] === true),
    },
  }
}

export const usageOf = (verb: Verb): string => `Usage: ${`faultline ${verb.name} ${verb.usage}`.trimEnd()}`

function loaded(name: string): Promise<Verb> {
  const known = verbNames.find((candidate) => candidate === name)
  if (known) return verbNamed(known)
  const near = nearestWord(name, verbNames)
  throw new FaultlineError(
    'usage',
    `Unknown verb "${name}".`,
    `${near ? `Did you mean "${near}"? ` : ''}\`faultline --help\` lists all verbs.`,
  )
}

function parsed(verb: Verb, words: string[]) {
  const options = optionsOf(verb)
  const args: string[] = []
  for (const word of words) {
    const before = args.at(-1) ?? ''
    const isNegative = /^-\d/.test(word) && before.startsWith('--') && options[before.slice(2)]?.type === 'string'
    if (isNegative)
      args[args.length - 1] = `${before}=${word}` // `parseArgs` would take the number for an option
    else args.push(word)
  }
  try {
    return parseArgs({ args, options, allowPositionals: true, strict: true }) as {
      values: Record<string, string | boolean | (string | boolean)[] | undefined>
      positionals: string[]
    }
  } catch (error) {
    throw new FaultlineError(
      'usage',
      optionProblem(error as NodeJS.ErrnoException, Object.keys(options)),
      usageOf(verb),
    )
  }
}

/** Shortens an error of `parseArgs`, whose own messages suggest rarely used syntax. */
function optionProblem({ code, message }: NodeJS.ErrnoException, known: string[]): string {
  const option = /--?[\w-]+/.exec(message)?.[0]
  if (option === undefined) return message
  if (code === 'ERR_PARSE_ARGS_UNKNOWN_OPTION') {
    const near = nearestWord(option.replace(/^-+/, ''), known)
    return `Unknown option ${option}.${near ? ` Did you mean --${near}?` : ''}`
  }
  return message.includes('does not take an argument') ? `${option} does not take a value.` : `${option} needs a value.`
}
