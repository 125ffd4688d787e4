// What the Tab key offers.
import { expect, it } from 'vitest'
import { completions, type Names } from '../../../src-main/cli/verbs/completion'
import { allVerbs } from '../../../src-main/cli/verbs'

const verbs = await allVerbs()
const names: Names = {
  plan: () => ['quick', 'steady'],
  run: () => ['20261223-1'],
  comparison: () => ['20261224-1'],
  fault: () => ['crash'],
  page: () => ['plans'],
  format: () => ['html', 'pdf'],
}
const offered = (line: string): string[] => completions(line.split(' '), verbs, names)

it.each([
  ['ru', ['run', 'runs']],
  ['run q', ['quick']],
  ['run quick --se', ['--set', '--seed']],
  ['run quick --format p', ['pdf']],
  ['run quick --seed ', []],
  ['runs --verdict not', ['not-held']],
  ['export quick --to ', ['chaos-mesh', 'chaos-toolkit']],
  ['load --to ', []],
  ['plans --lang z', ['zh']],
  ['plan ', ['check', 'expand']],
  ['plan check ', ['quick', 'steady']],
  ['up --plan s', ['steady']],
  ['runs ', ['20261223-1']],
  ['show ', ['20261223-1', '20261224-1']],
  ['clean --', ['--json', '--lang', '--help']],
  ['faults c', ['crash']],
  ['handbook ', ['plans']],
  ['nonsense ', []],
])('%j', (line, words) => {
  expect(offered(line).toSorted()).toEqual(words.toSorted())
})
