/** Writes the verbs as a page of the handbook: one line for each. Their options are only in `--help`. */
import { texts } from '@shared/languages'
import { optionRows } from '../../src-main/cli/help'
import { commonOptions } from '../../src-main/cli/options'
import { verbGroups, verbNamed, type VerbName } from '../../src-main/cli/verbs'
import { code, paragraphs, plain, table } from './markdown'

const say = texts.help

export async function verbsPage(): Promise<string> {
  const groups = await Promise.all(
    verbGroups.map(async ({ group, names }) => [
      `## ${say.groups[group].replace(/:$/, '')}`,
      (await Promise.all(names.map(verbItem))).join('\n'),
    ]),
  )
  return paragraphs([
    ...groups.flat(),
    '## Options of every verb',
    table(
      ['option', 'meaning'],
      optionRows({ options: commonOptions }).map(([name, text]) => [code(name), plain(text)]),
    ),
  ])
}

async function verbItem(name: VerbName): Promise<string> {
  const { example } = await verbNamed(name)
  return `- **${name}**: ${plain(say.verbs[name].summary)}. ${say.headings.example} ${code(example)}`
}
