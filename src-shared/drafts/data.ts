/** Reads JSON and YAML files of other tools as plain data, in which any value can have a type that nobody expects. */
import { parseDocument, visit } from 'yaml'
import { FaultlineError } from '../failure'
import { message } from '../languages/message'
import { type Fields, isFields as isObject } from '../text'
import type { DraftSource } from './types'

export type { Fields }

/**
 * A number that JavaScript would write differently, such as `01234`, `1.10` or `9007199254740993`. It is plain data, so
 * that it survives a copy.
 */
export interface WrittenNumber {
  $digits: string
}

export const isWrittenNumber = (value: unknown): value is WrittenNumber =>
  isObject(value) && typeof value.$digits === 'string'

export const isFields = (value: unknown): value is Fields => isObject(value) && !isWrittenNumber(value)

/** @throws FaultlineError `usage` for a text that is neither */
export function dataOf({ name, text }: Pick<DraftSource, 'name' | 'text'>): unknown {
  const isJson = /^\s*\{\s*"/.test(text)
  try {
    return isJson ? JSON.parse(text, keepDigits) : yamlOf(text)
  } catch (error) {
    const problem = isJson ? message.importers.problems.notJson : message.drafts.problems.notYaml
    throw new FaultlineError('usage', problem(name, (error as Error).message.split(/:?\n|, (?:\.{3})?"/)[0]!))
  }
}

const keepDigits = (_key: string, value: unknown, context?: { source?: string }): unknown =>
  typeof value === 'number' && context?.source && context.source !== String(value) ? { $digits: context.source } : value

function yamlOf(text: string): unknown {
  const document = parseDocument(text, { merge: true, uniqueKeys: false, logLevel: 'error' })
  if (document.errors[0]) throw document.errors[0]
  visit(document, {
    Scalar(place, scalar) {
      const { value, source } = scalar
      const isDate = scalar.type === 'PLAIN' && isObject(value) // in YAML 1.1
      if (isDate || (place === 'key' && typeof value === 'number')) scalar.value = source
      else scalar.value = keepDigits('', value, { source })
    },
  })
  return document.toJS({ maxAliasCount: 10_000 })
}

export const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {})

export const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])

/** Returns a text, a number or a boolean as a text, and an empty one for anything else. */
export const textOf = (value: unknown): string =>
  isWrittenNumber(value) ? value.$digits : ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : ''
