/** Lets matchers see a message as its English text, as JSON does. That says more to a reader than an id with values. */
import { chai } from 'vitest'
import { inEnglish, isMessage } from '@shared/languages/text'

const read = (value) => (value instanceof Error ? Object.assign(value, inEnglish({ ...value })) : inEnglish(value))

const throwingRead = (step) => () => {
  try {
    step()
  } catch (error) {
    throw read(error)
  }
}

const DEEP = ['toEqual', 'toStrictEqual', 'toMatchObject', 'toContain', 'toContainEqual', 'toMatch', 'toHaveProperty']

const readers = {
  ...Object.fromEntries(DEEP.map((matcher) => [matcher, read])),
  toBe: (value) => (isMessage(value) ? value.english : value),
  toThrow: (value, isActual) => (isActual && typeof value === 'function' ? throwingRead(value) : read(value)),
}

for (const [matcher, reader] of Object.entries(readers)) {
  chai.Assertion.overwriteMethod(
    matcher,
    (original) =>
      function (...expected) {
        chai.util.flag(this, 'object', reader(chai.util.flag(this, 'object'), true))
        return original.apply(
          this,
          expected.map((value) => reader(value, false)),
        )
      },
  )
}
