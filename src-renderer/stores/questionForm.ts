/** A question about any plan as its form has it, and the plan with `compare` that it becomes. */
import { parse } from 'yaml'
import { splitValues, withComparison } from '@shared/plan/editing/compare-edit'
import { valueAt } from '@shared/yaml/edit'
import { understood } from '@shared/plan/editing/typed'
import { parsePlan } from '@shared/plan/parse'
import type { Field } from '@shared/yaml/field'
import { multipleOf, scaleOf } from '@shared/plan/variants/scale'
import { descriptions } from './descriptions'
import type { PlanValue } from './planValues'

export interface QuestionForm {
  kind: 'figures' | 'search'
  /** paths with their values as typed. If none is complete, the plan's own configurations are compared */
  varied: { path: string; values: string }[]
  /** the metric with its scope, as in an expectation */
  by: Record<string, string>
  find: string
  between: [string, string]
  trials: Record<QuestionForm['kind'], number>
}

/** Returns the form with what the plan's own `compare` asks, if it runs the plan. */
export function formOf(text: string): QuestionForm {
  const { comparison: found } = parsePlan(text, descriptions.value)
  const comparison = found?.kind === 'trials' ? undefined : found
  const { vary, by = 'availability' } = comparison
    ? (parse(text, { merge: true }).compare as Record<string, unknown>)
    : {}
  const varied = Object.entries(Array.isArray(vary) ? {} : (vary ?? {})).map(([path, values]) => ({
    path,
    values: JSON.stringify(values).slice(1, -1).replaceAll('"', '').replaceAll(',', ', '),
  }))
  const [from = '', to = ''] = comparison?.kind === 'search' ? comparison.configurations.map(({ name }) => name) : []
  return {
    kind: comparison?.kind ?? 'figures',
    varied: varied.length > 0 ? varied : [{ path: '', values: '' }],
    by: typeof by === 'string' ? { metric: by } : (by as QuestionForm['by']),
    find: comparison?.kind === 'search' ? comparison.path : '',
    between: [from, to],
    trials: { figures: 6, search: 3, ...(comparison && { [comparison.kind]: comparison.trials }) },
  }
}

/** Returns the plan with the question; null while the form lacks something. A number gets its unit if that is clear. */
export function askedPlan(text: string, form: QuestionForm, values: readonly PlanValue[]): string | null {
  const meant = (path: string, typed: string): string => {
    const at = values.find((one) => one.path === path)?.at
    return (
      (at !== undefined &&
        /^[\d.]+$|\d\s*[-–]\s*\d/.test(typed) &&
        understood(text, at, typed, descriptions.value)?.value) ||
      typed
    )
  }
  const trials = form.trials[form.kind]
  const own = formOf(text)
  if (form.kind === 'search') {
    if ([form.find, ...form.between].includes('')) return null
    const between = form.between.map((typed) => meant(form.find, typed))
    return withComparison(text, { ...(form.find !== own.find && { find: form.find }), between, trials })
  }
  const vary = form.varied
    .filter(({ path, values: typed }) => path !== '' && typed !== '')
    .map(
      ({ path, values: typed }) =>
        [path, splitValues(typed.replaceAll('，', ',')).map((one) => meant(path, one))] as const,
    )
  if (vary.length === 0 && ['compare.vary', 'variants'].every((path) => valueAt(text, path) === null)) return null
  // The plan's own figure keeps its `difference`.
  const isOwn = valueAt(text, 'compare.by') !== null && JSON.stringify(own.by) === JSON.stringify(form.by)
  return withComparison(text, { vary, ...(!isOwn && { by: JSON.stringify(form.by) }), trials })
}

/** Returns the widest range around a value, up to a quarter and four times of it, with which the plan has no errors. */
export function rangeAround(text: string, path: string, field: Field<unknown>, value: number): [string, string] {
  const scale = scaleOf([field.format(value)])
  const ends = (factors: readonly number[]): string[] =>
    factors.map((factor) => {
      const end = scale ? multipleOf(scale, value || 100 * scale.step, factor) : value
      return field.format(Math.min(field.max ?? Infinity, Math.max(field.min ?? 0, end)))
    })
  const isValid = (end: string): boolean => understood(text, path, end, descriptions.value) !== null
  const own = field.format(value)
  return [ends([0.25, 0.5]).find(isValid) ?? own, ends([4, 2]).find(isValid) ?? own]
}
