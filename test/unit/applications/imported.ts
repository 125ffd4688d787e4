/** Drafts from texts, for the tests of the readers of OpenAPI files and Postman collections. */
import { expect } from 'vitest'
import { parse } from 'yaml'
import { shippedParts } from '../../../src-main/applications/loading/read-system'
import { FaultlineError } from '../../../src-shared/failure'
import { translated } from '../../../src-shared/languages/translated'
import { draftDescription } from '../../../src-shared/drafts/draft'
import { parseDescription } from '../../../src-shared/descriptions/parse'

/** @param content a text, or a value for a JSON file */
export const source = (content, read = (_path): string | null => null) => ({
  name: 'input',
  text: typeof content === 'string' ? content : JSON.stringify(content),
  folder: '.',
  read,
})

/** Also checks that the draft is a valid description once it has an address. */
export function drafted(...sources) {
  const draft = draftDescription('Test', sources, shippedParts)
  const { problems } = parseDescription(draft.text.replace('at: ""', 'at: localhost:1'))
  const errors = problems.filter(({ severity }) => severity === 'error')
  expect(errors.map(({ path, message }) => `${path}: ${translated(message)}`)).toEqual([])
  return { ...parse(draft.text), ...draft, leftOut: draft.leftOut.map(translated).join('\n') }
}

const ODD_VALUES = [null, -1, [[]], { '${x}': {} }, 'a "${b}"\n{{c}} é:']

/** Puts odd values in each place of a file. The result has to be a valid draft, or a refusal. */
export function expectAnyChangeToBeHandled(file): void {
  const inner = new Set([JSON.parse(JSON.stringify(file))])
  const [copy] = inner
  for (const holder of inner)
    for (const [key, value] of Object.entries(holder)) {
      if (typeof value === 'object' && value !== null) inner.add(value)
      for (holder[key] of ODD_VALUES)
        try {
          drafted(source(copy))
        } catch (error) {
          if (!(error instanceof FaultlineError))
            expect.soft(String(error), `${key}: ${JSON.stringify(holder[key])}`).toBe('')
        }
      holder[key] = value
    }
}
