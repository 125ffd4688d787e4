/** Edits `intended` of a request in the text of a description. Comments and layout stay. */
import { isMap, isScalar, type Node } from 'yaml'
import { type Intended, intendedText } from '../../workload/intended'
import { addItem, applyEdits, type EditResult, setValue, valueAt } from '../../yaml/edit'
import { readYaml } from '../../yaml/yaml'
import type { NamedRequest } from '../named/request'

/**
 * Adds an entry, or gives an existing one another answer. What can't be edited stays as it is, so check the result.
 * @param index of the existing entry; -1 = there is none
 */
export function withIntended(text: string, request: string, entry: Intended, index: number): string {
  const list = `requests.${request}.intended`
  if (index < 0)
    return applyEdits(text, [
      (now) => inLongForm(now, request),
      (now) => (valueAt(now, list) === null ? setValue(now, list, '[]') : UNCHANGED),
      (now) => addItem(now, list, intendedText(entry)),
    ])
  const [bug, because] = [`${list}[${index}].bug`, `${list}[${index}].because`]
  return applyEdits(text, [
    (now) => (entry.bug || valueAt(now, bug) !== null ? setValue(now, bug, String(entry.bug ?? false)) : UNCHANGED),
    (now) => setValue(now, because, JSON.stringify(entry.because)),
  ])
}

/** Writes down the pages that a compose project without requests gets, so that one of them can have an entry. */
export function withPages(text: string, pages: readonly NamedRequest[]): string {
  const lines = pages.map(
    ({ name, to, http }) => `\n  ${name}: { to: ${to!}, http: ${JSON.stringify(`${http!.method} ${http!.path}`)} }`,
  )
  return applyEdits(text, [(now) => setValue(now, 'requests', lines.join(''))]).replace(/^requests: $/m, 'requests:')
}

const UNCHANGED: EditResult = { edit: { from: 0, to: 0, insert: '' } }

/** Turns `home: GET /` into a map with the key `http`. */
function inLongForm(text: string, request: string): EditResult {
  const requests = readYaml(text)?.get('requests', true)
  const pair = isMap(requests) && requests.items.find(({ key }) => isScalar(key) && key.source === request)
  if (!pair || !isScalar(pair.value)) return UNCHANGED
  const line = valueAt(text, `requests.${request}`) ?? ''
  if (requests.flow) return setValue(text, `requests.${request}`, `{ http: ${line} }`)
  const [start, end] = (pair.key as Node).range!
  const indent = ' '.repeat(start - text.lastIndexOf('\n', start) + 1)
  const from = text.indexOf(':', end) + 1
  const to = pair.value.range![0]
  const comment = text.slice(from, to).trimEnd()
  return { edit: { from, to, insert: `${comment}\n${indent}http: ` } }
}
