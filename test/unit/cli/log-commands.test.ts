/** No text of a user acts as a command in a terminal, or in the log of a CI job. */
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { withoutCommands, withoutEscapes } from '../../../src-main/cli/log-commands'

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

it('control characters are printed as escapes, and lines, tabs and all scripts stay', () => {
  expect(withoutEscapes('\x1b]0;title\x07\x1b[2Ja\rb\x9b2J\x7f\b\u202e')).toBe(
    String.raw`\x1b]0;title\x07\x1b[2Ja\rb\x9b2J\x7f\x08\u202e`,
  )
  expect(withoutEscapes('a\tb\r\n中文\u3000👩‍💻\n')).toBe('a\tb\n中文\u3000👩‍💻\n')
})

it('a JSON document keeps its values without a control character', () => {
  const value = { text: '\x1b\x7f\x9b\r\u202e' }
  const printed = withoutEscapes(JSON.stringify(value, null, 2))
  expect(printed).toMatch(/^[\n -~]+$/)
  expect(JSON.parse(printed)).toEqual(value)
})
