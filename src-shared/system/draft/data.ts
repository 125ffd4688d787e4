/** Reads JSON and YAML files of other tools as plain data, in which any value can have a type that nobody expects. */
import { parse } from 'yaml'
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { type Fields, isFields } from '../../text'
import type { DraftSource } from './types'

export { type Fields, isFields }

/** @throws FaultlineError `usage` for a text that is neither */
export function dataOf({ name, text }: Pick<DraftSource, 'name' | 'text'>): unknown {
  const isJson = /^\s*\{\s*"/.test(text)
  try {
    return isJson
      ? JSON.parse(text)
      : parse(text, { merge: true, uniqueKeys: false, maxAliasCount: 10_000, logLevel: 'error' })
  } catch (error) {
    const problem = isJson ? message.importers.problems.notJson : message.drafts.problems.notYaml
    throw new FaultlineError('usage', problem(name, (error as Error).message.split(/:?\n|, (?:\.{3})?"/)[0]!))
  }
}

export const fieldsOf = (value: unknown): Fields => (isFields(value) ? value : {})

export const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])

/** Returns a text, a number or a boolean as a text, and an empty one for anything else. */
export const textOf = (value: unknown): string =>
  ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : ''
