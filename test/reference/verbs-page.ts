/** Writes the verbs as a page of the handbook: one line for each. Their options are only in `--help`. */
import { texts } from '@shared/languages'
import { exitRows, type HelpRow, optionRows } from '../../src-main/cli/help'
import { commonOptions } from '../../src-main/cli/options'
import { verbGroups, verbNamed, type VerbName } from '../../src-main/cli/verbs'
import { code, paragraphs, plain, table } from './markdown'

const say = texts.help

export async function verbsPage(): Promise<string> {
  const groups = await Promise.all(
    verbGroups.map(async ({ group, names }) => [
      `## ${say.groups[group].replace(/:$/, '')}`,
      table(['verb', 'what it does', 'example'], await Promise.all(names.map(verbRow))),
    ]),
  )
  return paragraphs([
    ...groups.flat(),
    '## Options of every verb',
    helpTable('option', optionRows({ options: commonOptions })),
    '## Exit codes',
    helpTable('code', exitRows()),
  ])
}

async function verbRow(name: VerbName): Promise<string[]> {
  const { example } = await verbNamed(name)
  return [code(name), plain(say.verbs[name].summary), code(example)]
}

const helpTable = (heading: string, rows: readonly HelpRow[]): string =>
  table(
    [heading, 'meaning'],
    rows.map(([name, text]) => [code(name), plain(text)]),
  )
