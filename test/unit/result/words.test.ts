/** A second language is a second set of catalogues, so no other code may put words into a result. */
import { afterEach, expect, it, vi } from 'vitest'
import { model } from '../report/model'
import { textOfHtml } from '../report/read-back'

afterEach(() => vi.resetModules()) // other files share the modules, and these have no words

/** Empties a catalogue: its texts disappear, and its functions return only their arguments. */
function empty(catalogue: Record<string, unknown>): void {
  for (const [name, entry] of Object.entries(catalogue)) {
    if (typeof entry === 'string') catalogue[name] = ''
    else if (typeof entry === 'function') catalogue[name] = (...values: unknown[]) => values.flat().join(' ')
    else if (typeof entry === 'object' && entry !== null) empty(entry as Record<string, unknown>)
  }
}

const wordsIn = (text: string): string[] => text.match(/\p{L}{2,}/gu) ?? []

it('every word of a report comes from the catalogue, or was recorded', async () => {
  vi.resetModules()
  const { texts } = await import('@shared/languages')
  for (const catalogue of [texts.results, texts.course, texts.opening, texts.toldFaults, texts.dataChecks])
    empty(catalogue)
  const { renderHtml } = await import('../../../src-main/report/html')
  const recorded = new Set(wordsIn(JSON.stringify(model).replaceAll('\\n', ' ')))
  const others = new Set(wordsIn(textOfHtml(renderHtml(model))).filter((word) => !recorded.has(word)))
  expect([...others].toSorted()).toEqual(['MB', 'Nov', 'UTC', 'yaml']) // the last one is from a command
})
