/** No text of a user acts as a command in the log of a CI job. */
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { withoutCommands } from '../../../src-main/cli/log-commands'

const pieces = [
  ':',
  '::',
  '#',
  '##[',
  '##vso[',
  '[',
  'error',
  ' ',
  '\t',
  '\u00a0',
  '\u0085',
  '\u200b',
  '\n',
  '\r',
  '\\',
]
const texts = fc.array(fc.constantFrom(...pieces), { maxLength: 12 }).map((parts) => parts.join(''))

const hasCommand = (text: string): boolean =>
  text.split(/[\r\n]/).some(
    (line) =>
      /##(vso)?\[/.test(line) ||
      line
        .replace(/[\u200b\u0085]/g, '')
        .trimStart()
        .startsWith('::'),
  )

it('no line of any text is a command, and only backslashes are added', () => {
  fc.assert(
    fc.property(texts, (text) => {
      const printed = withoutCommands(text)
      expect(hasCommand(printed), JSON.stringify(printed)).toBe(false)
      expect(printed.replaceAll('\\', '')).toBe(text.replaceAll('\\', ''))
    }),
    { numRuns: 2_000 },
  )
})

it('a JSON document has no command either, and keeps its values', () => {
  fc.assert(
    fc.property(texts, (title) => {
      const printed = withoutCommands(`${JSON.stringify({ title }, null, 2)}\n`)
      expect(hasCommand(printed)).toBe(false)
      expect(JSON.parse(printed)).toEqual({ title })
    }),
    { numRuns: 500 },
  )
})

it.each(['## A heading [link]', 'std::vector, [::1]:80\n', 'plan.yaml:3:1: error: …'])('%j stays as it is', (text) => {
  expect(withoutCommands(text)).toBe(text)
})
