/** Reads a command line: finds the verb, and gives its argument and options their types, without running it. */
import { parseArgs } from 'node:util'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { nearestWord } from '@shared/yaml/nearest'
import { helpOf, usageLines } from './help'
import type { Options } from './options'
import { outputOf } from './output'
import { suggesting, usageError, validValues } from './values'
import { actionsOf, type VerbForm, optionsOf, type Verb } from './verb'
import { verbNamed, verbNames } from './verbs'

const say = message.usage

/** Runs the verb, or prints its help. @returns the exit code; nothing = success */
export type Command = () => Promise<number | void>

/** The values of each option that was given; a flag has an empty text. */
type Given = ReadonlyMap<string, string[]>

/** @throws (rejects) FaultlineError for an unknown verb, action or option, and for missing or invalid values */
export async function commandOf([typed = '', ...rest]: readonly string[]): Promise<Command> {
  const name = verbNames.find((known) => known === typed)
  if (!name) throw usageError(say.unknownVerb(typed), suggesting(nearestWord(typed, verbNames), say.verbsAreListed))
  const verb = await verbNamed(name)
  const usage = say.usage(usageLines(name, verb))
  const { given, positionals } = split(rest, optionsOf(verb.forms), usage)
  if (given.has('help')) return async () => outputOf(false).line(helpOf(name, verb))
  const form = formOf(verb, positionals[0], usage)
  const words = positionals.slice(form.action === undefined ? 0 : 1)
  const { least = 0, most = 0 } = form.argument ?? {}
  if (words.length < least) throw usageError(say.missingArgument, usage)
  if (words.length > most) throw usageError(say.unexpectedArgument(words[most]!), usage)
  const options = valuesOf(optionsOf([form]), given, [name, form.action].join(' ').trim(), usage)
  return () => form.run({ argument: form.argument?.read(words), options, out: outputOf(given.has('json')) })
}

/** Separates options from other words. `parseArgs` isn't strict here, because its errors exist only in English. */
function split(args: string[], options: Options, usage: Message): { given: Given; positionals: string[] } {
  const syntax = Object.entries(options).map(
    ([name, { type, short }]) => [name, { type: type ? 'string' : 'boolean', ...(short && { short }) }] as const,
  )
  const { tokens, positionals } = parseArgs({ args, options: Object.fromEntries(syntax), strict: false, tokens: true })
  const given = new Map<string, string[]>()
  for (const token of tokens) {
    if (token.kind !== 'option') continue
    const { name, rawName, value, inlineValue, index } = token
    if (!Object.hasOwn(options, name) || (rawName !== `--${name}` && rawName !== `-${options[name]!.short}`)) {
      const word = args[index]!.split('=')[0]! // `-seed` arrives as four short options
      throw usageError(say.unknownOption(word, nearestWord(word.replace(/^-+/, ''), Object.keys(options))), usage)
    }
    const { type } = options[name]!
    if (!type && value !== undefined) throw usageError(say.takesNoValue(rawName), usage)
    const isNextOption = !inlineValue && /^-\D/.test(value ?? '') // a negative number is a value
    if (type && (value === undefined || isNextOption)) throw usageError(say.needsValue(rawName), usage)
    given.set(name, [...(given.get(name) ?? []), value ?? ''])
  }
  return { given, positionals }
}

/** @param first the first word after the verb that is not an option */
function formOf(verb: Verb, first: string | undefined, usage: Message): VerbForm {
  const named = verb.forms.find(({ action }) => action === first)
  if (named) return named
  if (first === undefined) throw usageError(say.missingArgument, usage)
  const plain = verb.forms.find(({ action }) => action === undefined)
  if (plain && (plain.argument || verb.forms.length === 1)) return plain
  throw usageError(say.unknownAction(first), validValues(first, actionsOf(verb)))
}

/** @param command the verb with its action */
function valuesOf(options: Options, given: Given, command: string, usage: Message): Record<string, unknown> {
  for (const name of given.keys()) {
    if (!Object.hasOwn(options, name)) throw usageError(say.notForAction(command, name), usage)
    const { needs } = options[name]!
    if (needs !== undefined && !given.has(needs)) throw usageError(say.needsOption(name, needs))
  }
  const values = Object.entries(options).map(([name, option]) => {
    const choices = option.type?.choices
    if (option.isRequired && !given.has(name))
      throw usageError(say.missingOption(name), choices ? say.validValues(choices) : usage)
    return [name, option.read(given.get(name) ?? [], `--${name}`)] as const
  })
  return Object.fromEntries(values)
}
