/** The types of values that options take. Each reads what the user typed, and refuses it with what would be valid. */
import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { nearestWord } from '@shared/yaml/nearest'
import { parseDuration } from '@shared/yaml/units'

/** What can be named on the command line, so that the Tab key offers it. */
export type Named = 'plan' | 'run' | 'comparison' | 'fault' | 'page'

export interface ValueType<T> {
  /** stands for the value in the help, such as `N` */
  placeholder: string
  /** @param option as typed, such as `--seed` @throws FaultlineError for a value that is not valid */
  read(text: string, option: string): T
  /** the help lists them, and the Tab key offers them */
  choices?: readonly string[]
  /** the valid values in words, for the help */
  range?: string
  names?: Named
  /** the value is separated by commas, so `--format md --format pdf` means `--format md,pdf` */
  isList?: boolean
}

export const text = (placeholder: string): ValueType<string> => ({ placeholder, read: (typed) => typed })

/** Reads an absolute path. */
export const path = (placeholder: 'FILE' | 'DIR'): ValueType<string> => ({
  placeholder,
  read: (typed) => resolve(typed),
})

export const planName: ValueType<string> = { ...text('PLAN'), names: 'plan' }

export function integer(least: number, most?: number): ValueType<number> {
  return {
    placeholder: 'N',
    ...(most !== undefined && { range: texts.help.range(least, most) }),
    read(typed, option) {
      const number = typed.trim() === '' ? NaN : Number(typed)
      if (Number.isSafeInteger(number) && number >= least && number <= (most ?? Infinity)) return number
      throw usageError(message.usage.notInteger(option, typed, least, most === undefined ? '2^53−1' : String(most)))
    },
  }
}

/** Reads milliseconds. */
export const timeLimit: ValueType<number> = {
  placeholder: 'DURATION',
  read(text, option) {
    const limit = parseDuration(text)
    if (limit.ok && limit.value > 0) return limit.value
    throw usageError(message.commands.check.notTimeLimit(option, text), message.commands.check.writeTimeLimit)
  },
}

export const choice = <const T extends string>(placeholder: string, choices: readonly T[]): ValueType<T> => ({
  placeholder,
  choices,
  read: (typed, option) => oneOf(choices, typed, option),
})

/** Reads values that are separated by commas. Empty ones are left out. */
export const listOf = <T>(item: ValueType<T>): ValueType<T[]> => ({
  ...item,
  placeholder: 'LIST',
  isList: true,
  read: (typed, option) =>
    typed
      .split(',')
      .map((word) => word.trim())
      .filter((word) => word !== '')
      .map((word) => item.read(word, option)),
})

/** Returns the value if it is a known one. @throws FaultlineError */
export function oneOf<T extends string>(known: readonly T[], typed: string, option: string): T {
  const found = known.find((one) => one === typed)
  if (found !== undefined) return found
  throw usageError(message.usage.unknownValue(option, typed), validValues(typed, known))
}

/** Returns the remedy for a word that is not one of `known`. */
export const validValues = (typed: string, known: readonly string[]): Message =>
  suggesting(nearestWord(typed, known), message.usage.validValues(known))

/** Puts the nearest valid word, if there is one, before a remedy. */
export const suggesting = (near: string | null, remedy: Message): Message =>
  near === null ? remedy : message.grammar.sentences([message.usage.didYouMean(near), remedy])

export const usageError = (what: Message, remedy: Message | null = null): FaultlineError =>
  new FaultlineError('usage', what, remedy)
