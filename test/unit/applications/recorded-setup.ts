/** Writes the entries of a HAR file, and drafts a description from them. */
import { expect } from 'vitest'
import { parse } from 'yaml'
import { draftDescription } from '@shared/drafts/draft'
import { parseDescription } from '@shared/descriptions/parse'
import { shippedParts } from '../../../src-main/applications/loading/read-system'

export const TOKEN = 'f3a9c1d27be04a6f9d10aa51'
export const UUID = '0b9f6c1e-52a4-4d1b-8c3e-7a6d5e4f3b21'
export const FORM = 'application/x-www-form-urlencoded'

const pairs = (headers) =>
  Object.entries(headers).flatMap(([name, all]) => [all].flat().map((value) => ({ name, value })))

/** An entry of a HAR file. An object is sent as JSON, and a text that begins with `<` as HTML. */
export function entry(line, { json, form, headers = {}, status = 200, answer = '', sets = {} } = {}) {
  const [method, path] = line.split(' ')
  const isJson = typeof answer === 'object'
  return {
    request: {
      method,
      url: path.startsWith('/') ? `http://localhost:8000${path}` : path,
      headers: pairs(headers),
      ...(json && { postData: { mimeType: 'application/json', text: JSON.stringify(json) } }),
      ...(form && { postData: { mimeType: FORM, text: String(new URLSearchParams(form)) } }),
    },
    response: {
      status,
      headers: pairs(sets),
      content: {
        mimeType: isJson ? 'application/json' : answer.startsWith('<') ? 'text/html' : 'text/plain',
        text: isJson ? JSON.stringify(answer) : answer,
      },
    },
  }
}

export const draftOf = (text) =>
  draftDescription('T', [{ name: 'a.har', text, folder: '.', read: () => null }], shippedParts)

export function drafted(...entries) {
  const draft = draftOf(JSON.stringify({ log: { entries } }))
  const { problems } = parseDescription(draft.text)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return { ...draft, leftOut: draft.leftOut.map(String), requests: parse(draft.text).requests }
}

export const redirect = (to, sets = {}) => ({ status: 302, sets: { Location: to, ...sets } })
