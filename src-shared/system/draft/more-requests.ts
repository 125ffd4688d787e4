/** Adds requests to a description, from `curl` commands or from lines such as `POST /orders {"item": "tea"}`. */
import { Document, isCollection, isMap, Scalar, visit } from 'yaml'
import { FaultlineError } from '../../failure'
import { texts } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import { applyEdit, type EditResult, removeValue, setValue, startOf } from '../../plan/editing/edit'
import { KEYS_MAX } from '../../plan/reading/map'
import { readYaml } from '../../plan/reading/yaml'
import { requestsOfTyped } from './curl'
import { namesOf, requestOf } from './draft'
import type { DraftRequest } from './types'

/** The request of a draft or a template that only stands for real ones. */
const STAND_IN = /^ *# TODO .*\n(?= *home:(?: GET \/|\n *to: \w+\n *http: GET \/)\n(?! {3}))/m

/**
 * @param to the service that gets them; null for a cluster
 * @throws FaultlineError `usage` if the requests can't be read, or the description is not valid YAML
 */
export function withRequests(text: string, typed: string, to: string | null): string {
  const source = { name: texts.ownSystems.typed, text: typed, folder: '.', read: () => null }
  const requests = requestsOfTyped(source)
  const present = readYaml(text)?.get('requests')
  const taken = isMap(present) ? present.items.map(({ key }) => String(key)) : []
  if (taken.length + requests.length > KEYS_MAX)
    throw new FaultlineError('usage', message.ownSystems.tooManyRequests(KEYS_MAX))
  const names = namesOf(requests, taken)
  const edits = requests.flatMap((request, index) => {
    const keep = keptBy(request, requests)
    const value = flowYaml({ ...requestOf(request, to), ...(keep !== undefined && { keep }) })
    const path = `requests.${names[index]}`
    return [(now: string) => setValue(now, path, value), (now: string) => marked(now, path, request.doubts)]
  })
  const hasStandIn = requests.length > 0 && STAND_IN.test(text)
  if (hasStandIn) edits.push((now) => removeValue(now, 'requests.home'))
  return edits.reduce(
    (now, edit) => {
      const result = edit(now)
      if ('refused' in result) throw new FaultlineError('usage', result.refused)
      return applyEdit(now, result.edit)
    },
    hasStandIn ? text.replace(STAND_IN, '') : text,
  )
}

/** Writes what is unknown about a request above its line. */
function marked(text: string, path: string, doubts: readonly Message[]): EditResult {
  const from = text.lastIndexOf('\n', startOf(text, path) ?? 0) + 1
  const indent = /^ */.exec(text.slice(from))![0]
  const insert = doubts.map((doubt) => `${indent}# TODO ${translated(doubt).replace(/\s/g, ' ')}\n`).join('')
  return { edit: { from, to: from, insert } }
}

/** Beside `GET /orders/${id}`, the request `POST /orders` keeps the `id` of its answer. */
function keptBy({ method, path }: DraftRequest, all: readonly DraftRequest[]): string | undefined {
  if (method !== 'POST') return undefined
  const below = all.filter((other) => other.path.startsWith(`${path}/`))
  return below.flatMap((other) => /^\/\$\{(\w+)\}/.exec(other.path.slice(path.length))?.[1] ?? [])[0]
}

/** Writes a value in one line. */
function flowYaml(value: object): string {
  const document = new Document(value)
  if (isCollection(document.contents)) document.contents.flow = true
  visit(document, {
    Scalar: (_, scalar) => void (String(scalar.value).includes('\n') && (scalar.type = Scalar.QUOTE_DOUBLE)),
  })
  return document.toString({ lineWidth: 0, doubleQuotedMinMultiLineLength: Infinity }).trimEnd()
}
