/**
 * Every command that a text of the product recommends has to be accepted as it stands there.
 * `integration/engine/shown-commands.test.ts` runs those that end at once.
 */
import { existsSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { commandOf } from '../../../src-main/cli/command'
import { verbNamed, verbNames } from '../../../src-main/cli/verbs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { filesIn, type ShownCommand, shownCommands, wordsOf } from '../../shown-commands'

const found = shownCommands()

it('the search finds the commands of all kinds of texts', () => {
  for (const [folder, least] of [
    ['README.md', 1],
    ['resources/ci', 8],
    ['resources/handbook', 30],
    ['src-shared/languages', 10],
    ['src-main', 1],
  ] as const) {
    expect(found.filter(({ file }) => file.startsWith(folder)).length, folder).toBeGreaterThanOrEqual(least)
  }
})

it('is accepted by the command line, and names existing files and actions', async () => {
  const problems = await Promise.all(
    found.map(async (one) => {
      const { file, command, words } = one
      const problem = await problemWith(isName(one) ? [words[0]!, '--help'] : words, !file.startsWith('resources/ci'))
      return problem === null ? [] : [`${file}: faultline ${command}: ${problem}`]
    }),
  )
  expect(problems.flat()).toEqual([])
})

/** Texts also speak of a verb without its arguments, such as `faultline run`. */
const isName = ({ file, words }: ShownCommand): boolean =>
  /\.(md|yaml)$/.test(file) && words.length <= 2 && words.every((word) => /^[a-z]+$/.test(word))

/** @param mayOmit a sentence may name only the option that it is about, and leave out other required ones */
async function problemWith(words: readonly string[], mayOmit = false): Promise<string | null> {
  try {
    await commandOf(words.map((word) => (word === 'N' ? '3' : word)))
    const missing = words.find((word) => word.startsWith('resources/') && !existsSync(inRoot(word)))
    return missing === undefined ? null : `${missing} does not exist`
  } catch (error) {
    const { message } = error as Error
    return mayOmit && /^--\S+ is missing/.test(message) ? null : message
  }
}

it.each(verbNames)('the example of %s is accepted', async (name) => {
  const { example } = await verbNamed(name)
  expect(await problemWith(wordsOf(/faultline ([^()]*)/.exec(example)![1]!))).toBeNull()
})

it('names existing scripts of npm and files of node', () => {
  const { scripts } = JSON.parse(readFileSync(inRoot('package.json'), 'utf8')) as { scripts: Record<string, string> }
  for (const file of ['README.md', 'test/README.md', ...filesIn('resources/handbook')]) {
    const text = readFileSync(inRoot(file), 'utf8')
    for (const [, script = ''] of text.matchAll(/\bnpm run (?:-s )?([a-z][\w:-]*)/g))
      expect(scripts, file).toHaveProperty([script])
    for (const [, program = ''] of text.matchAll(/\bnode ([\w./-]+\.mjs)/g))
      expect(existsSync(inRoot(program)), `${file}: node ${program}`).toBe(true)
  }
})
