/** Adds requests to the text of a description: typed ones, those of a pasted file, or recorded ones. */
import { Document, isCollection, isMap, Scalar, visit } from 'yaml'
import { FaultlineError } from '../failure'
import { texts } from '../languages'
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { applyEdit, type EditResult, removeValue, setValue, startOf } from '../yaml/edit'
import { KEYS_MAX } from '../yaml/map'
import { readYaml } from '../yaml/yaml'
import { requestsOfTyped } from './curl'
import { readDraftContent } from './draft'
import { type Existing, existingIn, matchExisting } from './existing'
import { named } from './imported'
import type { DraftRequest, DraftSource, FoundRequests } from './types'
import { markWithheld } from './withheld'
import { isLoginName } from '../descriptions/texts/words'
import {
  commentLines,
  lacksLoad,
  nameRequests,
  remarksOn,
  requestOf,
  withheldAmong,
  withinLimit,
  withOwnValues,
} from './writing'

/** The request of a draft or a template that only stands for real ones. */
const SAMPLE_REQUEST = /^ *# TODO .*\n(?= *home:(?: GET \/|\n *to: \w+\n *http: GET \/)\n(?! {3}))/m
/** JSON, or YAML with a key in its first line after the comments */
const FILE_START = /^\s*(?:(?:#[^\n]*\n|---\s)\s*)*(?:\{|["']?[\w-]+["']?:\s)/

/** Whether a description still has the request that only stands for real ones. */
export const hasSampleRequest = (text: string): boolean => SAMPLE_REQUEST.test(text.replaceAll('\r\n', '\n'))

/**
 * Adds the requests of a pasted file, or lines such as `POST /orders {"item": "tea"}`.
 * @param to the service that gets them; null for a cluster
 * @throws FaultlineError `usage` if the requests can't be read, or the description is not valid YAML
 */
export function withRequests(text: string, typed: string, to: string | null): string {
  const source = { name: texts.ownSystems.typed, text: typed, folder: '.', read: () => null }
  const file = FILE_START.test(typed) ? readDraftContent(source, []) : null
  if (file?.services.length === 0) return withFindings(text, [file], to)
  const requests = requestsOfTyped(source)
  if (existingIn(text).length + requests.length > KEYS_MAX)
    throw new FaultlineError('usage', message.ownSystems.tooManyRequests(KEYS_MAX))
  const keeping = requests.map((request) => ({ ...request, keep: keptBy(request, requests) }))
  return withDrafted(text, { requests: keeping, leftOut: [] }, () => to, { mayRepeat: true }).text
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
    const findings = readDraftContent(source, [], sources)
    if (findings?.services.length === 0) return findings
    throw new FaultlineError('usage', message.importers.problems.noRequests(source.name))
  })
  return withFindings(text, found, to)
}

/** @throws FaultlineError `usage` that says why, if no request is added */
function withFindings(text: string, found: readonly FoundRequests[], to: string | null): string {
  const leftOut: Message[] = []
  const edited = found.reduce((now, findings) => {
    const added = withDrafted(now, findings, () => to)
    leftOut.push(...added.leftOut)
    return added.text
  }, text)
  if (edited === text && leftOut.length > 0) throw new FaultlineError('usage', message.grammar.sentences(leftOut))
  return edited
}

/**
 * Adds drafted requests in place of the sample request. The comments stay, and a new one says what was left out.
 * @param targetOf returns the service that gets a request; null for a cluster
 * @param mayRepeat whether a request is also added if the description has one with its route
 * @returns the new text, the names of the added requests, and all that was left out
 * @throws FaultlineError `usage` if the description is not valid YAML
 */
export function withDrafted(
  written: string,
  found: FoundRequests,
  targetOf: (request: DraftRequest) => string | null,
  { mayRepeat = false } = {},
): { text: string; names: string[]; leftOut: Message[] } {
  const text = written.replaceAll('\r\n', '\n')
  const existing = existingIn(text)
  const taken = existing.map(({ name }) => name)
  const own = withOwnValues(found.requests, valueNamesIn(text, existing))
  const creating = existing.filter(({ route }) => route.startsWith('POST ') && !isLoginName(route))
  markWithheld(
    own,
    creating.flatMap(({ keep }) => Object.keys(keep)),
  )
  const real = existing.filter(({ name }) => name !== 'home' || !hasSampleRequest(text))
  const { requests: all, known } = matchExisting(own, mayRepeat ? [] : real, targetOf)
  const { requests, leftOut: omitted } = withinLimit(
    {
      requests: all.filter((request) => !known.has(request)),
      leftOut: [...found.leftOut, ...named(message.drafts.leftOut.existing, [...known.values()])],
    },
    Math.max(0, KEYS_MAX - taken.length),
  )
  const names = nameRequests(requests, taken)
  const leftOut = [...omitted, ...withheldAmong(requests, names)]
  const nameOf = (request: DraftRequest): string | undefined => known.get(request) ?? names[requests.indexOf(request)]
  const edits = requests.flatMap((request, index) => {
    const path = `requests.${names[index]}`
    const comment = commentLines([...(index === 0 ? leftOut : []), ...remarksOn(request)], request.doubts)
    const value = flowYaml(requestOf(request, targetOf(request), request.after && nameOf(request.after)))
    return [
      (now: string) => asFirstRequest(now, names[index]!, value) ?? setValue(now, path, value),
      (now: string) => commented(now, path, comment),
    ]
  })
  const hasSample = !lacksLoad(requests) && hasSampleRequest(text)
  if (hasSample) edits.push((now) => removeValue(now, 'requests.home'))
  const edited = edits.reduce(
    (now, edit) => {
      const result = edit(now)
      if ('refused' in result) throw new FaultlineError('usage', result.refused)
      return applyEdit(now, result.edit)
    },
    hasSample ? text.replace(SAMPLE_REQUEST, '') : text,
  )
  return { text: /^.*\r\n/.test(written) ? edited.replaceAll('\n', '\r\n') : edited, names, leftOut }
}

const keysOf = (node: unknown): string[] => (isMap(node) ? node.items.map(({ key }) => String(key)) : [])

/** Returns the names of the settings, the lists and the kept values. */
function valueNamesIn(text: string, existing: readonly Existing[]): Set<string> {
  const document = readYaml(text)
  const kept = existing.flatMap(({ keep }) => Object.keys(keep))
  return new Set([...keysOf(document?.get('settings')), ...keysOf(document?.get('lists')), ...kept])
}

/** Begins the section `requests` with one request a line; null = the text has that section, or is written in flow style. */
function asFirstRequest(text: string, name: string, value: string): EditResult | null {
  const top = readYaml(text)?.contents
  if (!isMap(top) || top.flow || top.has('requests')) return null
  const insert = `${text.endsWith('\n') ? '' : '\n'}requests:\n  ${name}: ${value}\n`
  return { edit: { from: text.length, to: text.length, insert } }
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
