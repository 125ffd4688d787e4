/** Declares the options and the argument of a verb. Parsing, help, suggestions and completion follow from them. */
import { texts } from '@shared/languages'
import { type Language, languageNames, languageOf } from '@shared/languages/language'
import { choice, type Named, type ValueType } from './values'

export interface Option<T> {
  help: string
  /** absent for a flag */
  type?: ValueType<unknown>
  /** as the user would type it */
  default?: string
  isRequired?: boolean
  /** every occurrence counts; otherwise the last one does */
  isRepeatable?: boolean
  /** another option without which this one is refused */
  needs?: string
  short?: string
  /** @param typed the value of each occurrence @param option its name with the dashes */
  read(typed: readonly string[], option: string): T
}

/** Options by their names, without the dashes. */
export type Options = Readonly<Record<string, Option<unknown>>>

/** What a verb gets for its options. */
export type OptionValues<O extends Options> = { [Name in keyof O]: ReturnType<O[Name]['read']> }

export const flag = (help: string): Option<boolean> => ({ help, read: (typed) => typed.length > 0 })

export const required = <T>(type: ValueType<T>, help: string): Option<T> => ({
  ...valued(type, help),
  isRequired: true,
})

export function optional<T>(type: ValueType<T>, help: string): Option<T | undefined> {
  const option = valued(type, help)
  return { ...option, read: (typed, name) => (typed.length === 0 ? undefined : option.read(typed, name)) }
}

export function withDefault<T>(type: ValueType<T>, value: string | number, help: string): Option<T> {
  const option = valued(type, help)
  return {
    ...option,
    default: String(value),
    read: (typed, name) => option.read(typed.length === 0 ? [String(value)] : typed, name),
  }
}

export const repeatable = <T>(type: ValueType<T>, help: string): Option<T[]> => ({
  help,
  type,
  isRepeatable: true,
  read: (typed, name) => typed.map((one) => type.read(one, name)),
})

const valued = <T>(type: ValueType<T>, help: string): Option<T> => ({
  help,
  type,
  isRepeatable: type.isList === true,
  read: (typed, name) => type.read(type.isList ? typed.join(',') : typed.at(-1)!, name),
})

/** The words of a command line that are not options. */
export interface Argument<T> {
  /** stands for them in the help, such as `PLAN` */
  placeholder: string
  help: string
  least: number
  most: number
  /** the Tab key offers these */
  names: readonly Named[]
  read(words: readonly string[]): T
}

export const oneWord = (placeholder: string, help: string, ...names: Named[]): Argument<string> => ({
  ...words(placeholder, [1, 1], help, ...names),
  read: ([word]) => word!,
})

export const optionalWord = (placeholder: string, help: string, ...names: Named[]): Argument<string | undefined> => ({
  ...words(placeholder, [0, 1], help, ...names),
  read: ([word]) => word,
})

export const words = (
  placeholder: string,
  [least, most]: [number, number],
  help: string,
  ...names: Named[]
): Argument<readonly string[]> => ({ placeholder, help, least, most, names, read: (all) => all })

const codes = choice('LANGUAGE', Object.keys(languageNames) as Language[])

/** Also reads a tag such as `zh-CN`. */
export const languageCode: ValueType<Language> = {
  ...codes,
  read: (typed, option) => languageOf(typed) ?? codes.read(typed, option),
}

/** The options of every verb. */
export const commonOptions = {
  json: flag(texts.help.options.json),
  lang: optional(languageCode, texts.help.options.lang),
  help: { ...flag(texts.help.options.help), short: 'h' },
}
