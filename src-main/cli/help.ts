/** Writes the help from the declarations of the verbs. */
import { texts } from '@shared/languages'
import { wrapped } from '@shared/result/words/width'
import { VERSION } from '@shared/version'
import { EXIT } from '../setup/exit-codes.mjs'
import { definitionList, WIDTH } from './layout'
import { commonOptions, type Option, type Options } from './options'
import { type VerbForm, listedForms, type Verb } from './verb'
import { verbGroups, type VerbName } from './verbs'

const say = texts.help

/** Returns what `faultline` without arguments prints. */
export const welcome = (): string =>
  [
    say.welcome.what,
    ...definitionList([
      ['faultline run quick', say.welcome.quick],
      ['faultline open', say.welcome.open],
      ['faultline plans', say.welcome.plans],
      ['faultline checkup .', say.welcome.compose],
      ['faultline new my-plan.yaml', say.welcome.new],
      ['faultline --help', say.welcome.help],
    ]),
  ].join('\n')

/** Returns what `faultline --help` prints. It loads no verb. */
export function overview(): string {
  const nameWidth = Math.max(...verbGroups.flatMap(({ names }) => names.map(({ length }) => length)))
  return paragraphs([
    [say.title(VERSION)],
    [texts.usage.usage(['faultline VERB [OPTIONS]', `npm run -s faultline -- VERB [OPTIONS]   ${say.inCheckout}`])],
    ...verbGroups.map(({ group, names }) => [
      say.groups[group],
      ...definitionList(names.map((name) => [name.padEnd(nameWidth), say.verbs[name].summary])),
    ]),
    wrapped(say.more, WIDTH),
    [say.headings.exits, ...definitionList(exitRows())],
    [say.headings.example, '  faultline run quick'],
  ])
}

type HelpRow = [name: string, text: string]

const exitRows = (): HelpRow[] =>
  Object.entries(say.exits).map(([name, text]) => [String(EXIT[name as keyof typeof say.exits]), text])

export const helpOf = (name: VerbName, verb: Verb): string =>
  paragraphs([
    [texts.usage.usage(usageLines(name, verb))],
    wrapped(say.sentence(say.verbs[name].summary), WIDTH),
    ...tablesOf(name, verb, commonOptions).map(({ heading, rows }) => [heading, ...definitionList(rows)]),
    verb.notes === undefined ? [] : wrapped(verb.notes, WIDTH),
    [say.headings.example, `  ${verb.example}`],
  ])

/** Returns the actions, arguments and options of a verb. @param common options that follow those of the first form */
function tablesOf(name: VerbName, verb: Verb, common: Options): { heading: string; rows: HelpRow[] }[] {
  const forms = listedForms(verb)
  const [first, ...others] = forms.map((form) => ({ action: form.action, rows: optionRows(form) }))
  const isInFirst = (row: HelpRow): boolean => first!.rows.some((one) => one.join() === row.join())
  const argumentsOfAll = new Map(
    forms.flatMap(({ argument }) => (argument ? [[argument.placeholder, argument.help]] : [])),
  )
  return [
    {
      heading: say.headings.actions,
      rows: forms.flatMap(({ action, help }): HelpRow[] => (action && help ? [[action, help]] : [])),
    },
    { heading: say.headings.arguments, rows: [...argumentsOfAll] },
    { heading: say.headings.options, rows: [...first!.rows, ...optionRows({ options: common })] },
    ...others.map(({ action, rows }) => ({
      heading: say.headings.optionsOf(`${name} ${action}`),
      rows: rows.filter((row) => !isInFirst(row)),
    })),
  ].filter(({ rows }) => rows.length > 0)
}

/** Returns a line for each form, with its argument and its required options. */
export const usageLines = (name: VerbName, verb: Verb): string[] =>
  listedForms(verb).map(({ action, argument, options = {} }) =>
    [
      'faultline',
      name,
      action,
      argument && argument.least > 0 && argument.placeholder,
      ...Object.entries(options).map(([option, declared]) => declared.isRequired && syntaxOf(option, declared)),
      argument?.least === 0 && `[${argument.placeholder}]`,
      '[OPTIONS]',
    ]
      .filter(Boolean)
      .join(' '),
  )

export const optionRows = ({ options = {} }: Pick<VerbForm, 'options'>): HelpRow[] =>
  Object.entries(options).map(([name, option]) => [syntaxOf(name, option), descriptionOf(option)])

const syntaxOf = (name: string, { short, type }: Option<unknown>): string =>
  `${short ? `-${short}, ` : ''}--${name}${type ? ` ${type.placeholder}` : ''}`

/** Returns the text of an option, followed by what its declaration says. */
function descriptionOf({ help, type, default: value, isRequired, isRepeatable, needs }: Option<unknown>): string {
  const facts = [
    isRequired && say.required,
    needs !== undefined && say.needs(needs),
    type?.choices && texts.grammar.series(type.choices),
    type?.range,
    type?.isList ? say.list : isRepeatable && say.repeatable,
    value !== undefined && say.default(value),
  ].filter((fact) => typeof fact === 'string')
  return facts.length === 0 ? help : texts.grammar.noted(help, texts.grammar.separate(facts))
}

const paragraphs = (all: string[][]): string =>
  all
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')
