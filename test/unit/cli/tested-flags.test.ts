/** What a help text offers has to be tried through the real command line. This test reads the tests that do so. */
import { readFileSync } from 'node:fs'
import ts from 'typescript'
import { expect, it } from 'vitest'
import { listedForms } from '../../../src-main/cli/verb'
import { verbNamed, verbNames } from '../../../src-main/cli/verbs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { filesIn } from '../../shown-commands'

/** What no test can afford, with the reason. */
const UNTESTED: [RegExp, string][] = [
  [
    /^(?:calls|timeouts|checkup|compare|postmortem|team|judge) --paper$/,
    'each PDF starts Electron; `report --paper` tries the code that all share',
  ],
  [/^gate --(?:worse-by|least-difference)$/, 'they need a baseline and many valid runs; unit tests cover the rules'],
  [/^drill --(?:seed|name|measure|out|allow-concurrent)$/, 'they show after whole drills, which take minutes'],
  [/^scenarios (?:run|recovery) --update$/, 'it rewrites the handbook'],
  [/^scenarios recovery --out$/, 'the table needs a run of several minutes'],
]

const isVerb = (word: string | undefined): boolean => (verbNames as (string | undefined)[]).includes(word)

/**
 * Returns the command lines in a file: its lists and calls that begin with a verb. Each also has the words of the
 * constants that it spreads. One in a function of the file has the flags of that function's calls.
 */
function commandLinesIn(file: string): string[][] {
  const text = readFileSync(inRoot(file), 'utf8')
  if (!/command-line'|cli\.js/.test(text)) return []
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true)
  const nodes: ts.Node[] = [source]
  for (const node of nodes) node.forEachChild((child) => void nodes.push(child))
  const constants = Map.groupBy(nodes.filter(ts.isVariableDeclaration), ({ name }) => name.getText())
  const calls = Map.groupBy(nodes.filter(ts.isCallExpression), ({ expression }) => expression.getText())

  const wordsIn = (node: ts.Node, depth = 0): string[] => {
    if (ts.isStringLiteralLike(node) || ts.isTemplateHead(node)) return [node.text.split('=')[0]!]
    const spread = ts.isSpreadElement(node) && depth < 3 ? (constants.get(node.expression.getText()) ?? []) : []
    const words = spread.flatMap(({ initializer }) => (initializer ? wordsIn(initializer, depth + 1) : []))
    if (!ts.isFunctionLike(node)) node.forEachChild((child) => void words.push(...wordsIn(child, depth)))
    return words
  }
  const passedTo = (node: ts.Node): string[] => {
    const around = ts.findAncestor(node, ts.isFunctionLike)
    const name = around && ts.getNameOfDeclaration(around)?.getText()
    return (calls.get(name ?? '') ?? []).flatMap((call) => call.arguments.flatMap((one) => wordsIn(one)))
  }
  return nodes.flatMap((node) => {
    const items = ts.isArrayLiteralExpression(node) ? node.elements : ts.isCallExpression(node) ? node.arguments : []
    const words = items.flatMap((item) => wordsIn(item))

    return isVerb(words[0]) ? [[...words, ...passedTo(node)]] : []
  })
}

it('each verb, action and flag of the help is in a command line of an integration or window test', async () => {
  const files = ['test/integration', 'test/containers', 'test/e2e']
    .flatMap((folder) => filesIn(folder))
    .filter((one) => one.endsWith('.ts'))
  const lines = files.flatMap(commandLinesIn)
  const offered = new Map<string, string[]>()
  for (const verb of verbNames)
    for (const { action, options = {} } of listedForms(await verbNamed(verb))) {
      const command = action === undefined ? [verb] : [verb, action]
      for (const words of [command, ...Object.keys(options).map((name) => [...command, `--${name}`])])
        offered.set(words.join(' '), words)
    }
  const isTested = ([verb, ...others]: string[]): boolean =>
    lines.some((line) => line[0] === verb && others.every((word) => line.includes(word)))
  expect(offered.size).toBeGreaterThan(150)
  const untested = [...offered].flatMap(([name, words]) => (isTested(words) ? [] : [name]))
  expect(untested.filter((name) => !UNTESTED.some(([pattern]) => pattern.test(name)))).toEqual([])
  expect(UNTESTED.filter(([pattern]) => !untested.some((name) => pattern.test(name)))).toEqual([])
})
