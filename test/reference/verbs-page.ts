/** Writes the help of all verbs as a page of the handbook. */
import { texts } from '@shared/languages'
import { exitRows, optionRows, type HelpRow, tablesOf, usageLines } from '../../src-main/cli/help'
import { commonOptions } from '../../src-main/cli/options'
import { verbGroups, verbNamed, type VerbName } from '../../src-main/cli/verbs'
import { code, paragraphs, plain, table } from './markdown'

const say = texts.help

export async function verbsPage(): Promise<string> {
  const overview = verbGroups.map(({ group, names }) => [
    titleOf(say.groups[group]),
    names.map((name) => `[${code(name)}](#${name})`).join(' · '),
  ])
  const sections = await Promise.all(verbGroups.flatMap(({ names }) => names.map(sectionOf)))
  return paragraphs([
    table(['to', 'use'], overview),
    '## Options of every verb',
    tableOf(say.headings.options, optionRows({ options: commonOptions })),
    '## Exit codes',
    tableOf('code', exitRows()),
    ...sections.flat(),
  ])
}

async function sectionOf(name: VerbName): Promise<string[]> {
  const verb = await verbNamed(name)
  return [
    `## ${code(name)}`,
    plain(say.sentence(say.verbs[name].summary)),
    ['```text', texts.usage.usage(usageLines(name, verb)), '```'].join('\n'),
    ...tablesOf(name, verb).map(({ heading, rows }) => tableOf(heading, rows)),
    ...(verb.notes === undefined ? [] : [plain(verb.notes)]),
    `${say.headings.example} ${code(verb.example)}`,
  ]
}

const tableOf = (heading: string, rows: readonly HelpRow[]): string =>
  table(
    [titleOf(heading), 'meaning'],
    rows.map(([name, text]) => [code(name), plain(text)]),
  )

const titleOf = (heading: string): string => heading[0]!.toLowerCase() + heading.slice(1).replace(/:$/, '')
