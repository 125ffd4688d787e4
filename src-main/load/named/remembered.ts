/** Chooses the values of a request that the engine needs for the checks of a description. They are never stored. */
import type { RememberedValues } from '@shared/run/records/operation'
import { placeholdersIn, questionOf } from '@shared/descriptions/checks/check'
import { keptValuesOf, type NamedWorkload, placeholdersOf } from '@shared/descriptions/named/request'
import { Json, type TemplateValue, type TemplateValues } from './template'

/** Returns undefined for a request that no check has to know of. @param values what it has sent and kept */
export type Remember = (op: string, ...values: (TemplateValues | undefined)[]) => RememberedValues | undefined

/** Besides the requests that are checked, all that change a kept thing count, because they may have deleted it. */
export function rememberFor({ checks = [], requests }: Pick<NamedWorkload, 'checks' | 'requests'>): Remember {
  const asking = checks.flatMap((check) => (check.kind === 'effect' || check.kind === 'one-row' ? [check] : []))
  if (asking.length === 0) return () => undefined
  const changing = requests.filter(
    (one) => one.forget.length > 0 || (!one.isRead && keptValuesOf(one, requests).length > 0),
  )
  const ops = new Set([...asking.map(({ each }) => each), ...changing.map(({ name }) => name)])
  const wanted = new Set([
    ...asking.flatMap((check) => placeholdersIn(questionOf(check))),
    ...changing.flatMap((one) => [...one.forget, ...keptValuesOf(one, requests)]),
    ...requests.filter(({ isSetup }) => isSetup).flatMap(placeholdersOf), // for a new login as the same user
  ])
  return (op, ...all) => {
    if (!ops.has(op)) return undefined
    const remembered: RememberedValues = {}
    for (const values of all) for (const [name, value] of values ?? []) if (wanted.has(name)) remembered[name] = value
    return remembered
  }
}

/** Restores values that have passed from one process to another. */
export const valuesFrom = (remembered: RememberedValues): Map<string, TemplateValue> =>
  new Map(Object.entries(remembered).map(([name, one]) => [name, typeof one === 'object' ? new Json(one.text) : one]))
