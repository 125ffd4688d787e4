/** Edits `accepted` in the text of a description. Comments and layout stay. */
import { addItem, applyEdits, removeValue } from '../../yaml/edit'
import { readYaml } from '../../yaml/yaml'
import { type Acceptance, acceptanceText } from '../sections/accepted'

const KEY = 'accepted'

/**
 * Removes the entries with these ids, and adds one.
 * @param added null = the weakness is open again
 * @returns null if that would change another value too, as it can through an anchor
 */
export function withAcceptance(text: string, removed: readonly string[], added: Acceptance | null): string | null {
  const { [KEY]: before, ...others } = valuesIn(text)
  const indexes = (before ?? []).flatMap(({ weakness }, at) => (removed.includes(weakness) ? at : []))
  const wanted = [...(before ?? []).filter((_, at) => !indexes.includes(at)), ...(added ? [added] : [])]
  const edited = applyEdits(text, [
    ...(added ? [(now: string) => addItem(now, KEY, acceptanceText(added))] : []),
    ...(wanted.length === 0 ? [KEY] : indexes.toReversed().map((at) => `${KEY}[${at}]`)).map(
      (path) => (now: string) => removeValue(now, path),
    ),
  ]).replace(/^accepted: (?=\n)/m, 'accepted:')
  const { [KEY]: after = [], ...rest } = valuesIn(edited)
  return JSON.stringify([rest, after]) === JSON.stringify([others, wanted]) ? edited : null
}

function valuesIn(text: string): { [KEY]?: Acceptance[] | null } {
  try {
    return readYaml(text)?.toJS() ?? {}
  } catch (error) {
    if (error instanceof ReferenceError) return {} // an alias has lost its anchor
    throw error
  }
}
