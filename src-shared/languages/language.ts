/** The language of this process or page. It is fixed at the start, so modules can keep texts in constants. */

import { names as languageNames } from './names'

/** The name of each language by its code, which is the name of its folder. */
export { languageNames }
export type Language = keyof typeof languageNames

/** @param tag such as "zh", "zh-CN" or "zh_CN.UTF-8" @returns null if there are no texts in this language */
export function languageOf(tag: string): Language | null {
  const code = tag.toLowerCase().split(/[-_.]/)[0]!
  return Object.hasOwn(languageNames, code) ? (code as Language) : null
}

/* oxlint-disable no-restricted-globals -- the only shared code that depends on where it runs */
export const language: Language =
  typeof document === 'undefined'
    ? ofProcess(process.argv, process.env)
    : (languageOf(document.documentElement.lang) ?? 'en')
/* oxlint-enable no-restricted-globals */

/** For dates, numbers and lists. British English has the day before the month, and no comma before "and". */
export const locale = language === 'en' ? 'en-GB' : language

/**
 * `--lang` comes first, then FAULTLINE_LANG, then the system's language. Scripts, which use `--json`, get English
 * unless they name a language.
 */
export function ofProcess(words: readonly string[], env: Readonly<Record<string, string | undefined>>): Language {
  const argv = ownWords(words)
  const named = argv
    .flatMap((word, i) => (word === '--lang' ? [argv[i + 1] ?? ''] : word.startsWith('--lang=') ? [word.slice(7)] : []))
    .at(-1)
  if (named !== undefined) return languageOf(named) ?? 'en'
  if (argv.includes('--json')) return 'en'
  const system = env['LC_ALL'] || env['LC_MESSAGES'] || env['LANG'] || Intl.DateTimeFormat().resolvedOptions().locale
  return languageOf(env['FAULTLINE_LANG'] || system) ?? 'en'
}

/** Returns the words of a command line that can be options. Those after `--` may belong to a command of the user. */
export function ownWords(words: readonly string[]): readonly string[] {
  return words.includes('--') ? words.slice(0, words.indexOf('--')) : words
}
