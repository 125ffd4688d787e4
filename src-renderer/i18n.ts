/**
 * The texts of the window, as a typed function: a wrong name, or a missing or misspelt placeholder, is a type error.
 */
import { texts } from '@shared/languages'
import type { At, Key, Values } from '@shared/languages/typed'
import type { window } from '@shared/languages/en/window'

type English = typeof window
export type TextKey = Key<English>

/**
 * Returns a text. Forms for several numbers are separated by " | " and chosen by `n`: for one and more, or for none,
 * one and more.
 *
 * @param key such as `live.stop`
 */
export function t<K extends TextKey>(key: K, ...[values]: Values<At<English, K>>): string {
  const text = key
    .split('.')
    .reduce((node: unknown, name) => (node as Record<string, unknown>)[name], texts.window) as string
  const given = (values ?? {}) as Record<string, string | number>
  return formOf(text.split(' | '), given['n']).replace(/\{(\w+)\}/g, (whole, name: string) =>
    String(given[name] ?? whole),
  )
}

/** Returns the name of a field of plans, such as `cluster.nodes`. */
export const fieldName = (path: string): string => t(`plans.fields.${path.replaceAll('.', '_')}` as 'plans.fields.seed')

function formOf(forms: readonly string[], n: string | number | undefined): string {
  const [none, one] = forms.length > 2 ? [0, 1] : [null, 0]
  return (n === 0 && none !== null ? forms[none] : n === 1 ? forms[one] : forms.at(-1))!
}
