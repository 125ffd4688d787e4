/** Adds requests to the text of a description: typed ones, those of a pasted file, or recorded ones. */
import { Document, isCollection, isMap, isSeq, Scalar, visit } from 'yaml'
import { FaultlineError } from '../../failure'
import { texts } from '../../languages'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { applyEdit, type EditResult, removeValue, setValue, startOf } from '../../plan/editing/edit'
import { KEYS_MAX } from '../../plan/reading/map'
import { readYaml } from '../../plan/reading/yaml'
import { requestsOfTyped } from './curl'
import { findingsOf } from './draft'
import type { DraftRequest, DraftSource, FoundRequests } from './types'
import { commentOf, lackLoad, namesOf, remarksOn, requestOf, withinLimit, withOwnValues } from './writing'

/** The request of a draft or a template that only stands for real ones. */
const STAND_IN = /^ *# TODO .*\n(?= *home:(?: GET \/|\n *to: \w+\n *http: GET \/)\n(?! {3}))/m
/** JSON, or YAML with a key in its first line after the comments */
const FILE_START = /^\s*(?:(?:#[^\n]*\n|---\s)\s*)*(?:\{|["']?[\w-]+["']?:\s)/

/**
 * Adds the requests of a pasted file, or lines such as `POST /orders {"item": "tea"}`.
 * @param to the service that gets them; null for a cluster
 * @throws FaultlineError `usage` if the requests can't be read, or the description is not valid YAML
 */
export function withRequests(text: string, typed: string, to: string | null): string {
  const source = { name: texts.ownSystems.typed, text: typed, folder: '.', read: () => null }
  const file = FILE_START.test(typed) ? findingsOf(source, []) : null
  if (file?.services.length === 0) return withDrafted(text, file, () => to).text
  const requests = requestsOfTyped(source)
  if (requestNamesIn(text).length + requests.length > KEYS_MAX)
    throw new FaultlineError('usage', message.ownSystems.tooManyRequests(KEYS_MAX))
  const keeping = requests.map((request) => ({ ...request, keep: keptBy(request, requests) }))
  return withDrafted(text, { requests: keeping, leftOut: [] }, () => to).text
}

/**
 * Adds the requests of files that the user has chosen.
 * @param to the service that gets them; null for a cluster
 * @throws FaultlineError `usage` if the files can't be read or have no requests, or the description is not valid YAML
 */
export function withRequestsOf(
  text: string,
  files: readonly Pick<DraftSource, 'name' | 'text'>[],
  to: string | null,
): string {
  const sources = files.map((file) => ({ ...file, folder: '.', read: () => null }))
  const found = sources.map((source) => {
    const findings = findingsOf(source, [], sources)
    if (findings?.services.length === 0) return findings
    throw new FaultlineError('usage', message.importers.problems.noRequests(source.name))
  })
  return found.reduce((now, findings) => withDrafted(now, findings, () => to).text, text)
}

/**
 * Adds drafted requests in place of the sample request. The comments stay, and a new one says what was left out.
 * @param targetOf returns the service that gets a request; null for a cluster
 * @returns the new text, the names of the added requests, and all that was left out
 * @throws FaultlineError `usage` if the description is not valid YAML
 */
export function withDrafted(
  text: string,
  found: FoundRequests,
  targetOf: (request: DraftRequest) => string | null,
): { text: string; names: string[]; leftOut: Message[] } {
  const taken = requestNamesIn(text)
  const renamed = { ...found, requests: withOwnValues(found.requests, valueNamesIn(text)) }
  const { requests, leftOut } = withinLimit(renamed, Math.max(0, KEYS_MAX - taken.length))
  const names = namesOf(requests, taken)
  const edits = requests.flatMap((request, index) => {
    const path = `requests.${names[index]}`
    const comment = commentOf([...(index === 0 ? leftOut : []), ...remarksOn(request)], request.doubts)
    return [
      (now: string) =>
        setValue(now, path, flowYaml(requestOf(request, targetOf(request), names[requests.indexOf(request.after!)]))),
      (now: string) => commented(now, path, comment),
    ]
  })
  const hasStandIn = !lackLoad(requests) && STAND_IN.test(text)
  if (hasStandIn) edits.push((now) => removeValue(now, 'requests.home'))
  const edited = edits.reduce(
    (now, edit) => {
      const result = edit(now)
      if ('refused' in result) throw new FaultlineError('usage', result.refused)
      return applyEdit(now, result.edit)
    },
    hasStandIn ? text.replace(STAND_IN, '') : text,
  )
  return { text: edited, names, leftOut }
}

const keysOf = (node: unknown): string[] => (isMap(node) ? node.items.map(({ key }) => String(key)) : [])

const requestNamesIn = (text: string): string[] => keysOf(readYaml(text)?.get('requests'))

/** Returns the names of the settings, the lists and the kept values. */
function valueNamesIn(text: string): Set<string> {
  const document = readYaml(text)
  const kept = requestNamesIn(text).flatMap((name) => {
    const keep = document!.getIn(['requests', name, 'keep'])
    return isMap(keep) ? keysOf(keep) : (isSeq(keep) ? keep.items : [keep ?? '']).map(String)
  })
  return new Set([...keysOf(document?.get('settings')), ...keysOf(document?.get('lists')), ...kept])
}

/** Writes a comment above the line of a request. */
function commented(text: string, path: string, lines: readonly string[]): EditResult {
  const from = text.lastIndexOf('\n', startOf(text, path) ?? 0) + 1
  const indent = /^ */.exec(text.slice(from))![0]
  const insert = lines.map((line) => `${indent}#${line}\n`).join('')
  return { edit: { from, to: from, insert } }
}

/** Beside `GET /orders/${id}`, the request `POST /orders` keeps the `id` of its answer. */
function keptBy({ method, path }: DraftRequest, all: readonly DraftRequest[]): Record<string, string> {
  const below = all.filter((other) => method === 'POST' && other.path.startsWith(`${path}/`))
  const [name] = below.flatMap((other) => /^\/\$\{(\w+)\}/.exec(other.path.slice(path.length))?.[1] ?? [])
  return name === undefined ? {} : { [name]: name }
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
