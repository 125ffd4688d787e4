/** Lets matchers see a message as its English text, as JSON does. That says more to a reader than an id with values. */
import { chai } from 'vitest'
import { inEnglish, isMessage } from '@shared/languages/text'

const DEEP = ['toEqual', 'toStrictEqual', 'toMatchObject', 'toContain', 'toContainEqual', 'toMatch', 'toHaveProperty']

for (const matcher of [...DEEP, 'toBe']) {
  const read = (value: unknown): unknown => (DEEP.includes(matcher) || isMessage(value) ? inEnglish(value) : value)
  chai.Assertion.overwriteMethod(
    matcher,
    (original) =>
      function (...expected) {
        chai.util.flag(this, 'object', read(chai.util.flag(this, 'object')))
        return original.apply(this, expected.map(read))
      },
  )
}
