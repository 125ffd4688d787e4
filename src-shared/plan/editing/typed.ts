/**
 * Understands what somebody types into a field of a form, where it can mean only one thing: `200` as 200ms, `99` as
 * 99%.
 */
import type { Systems } from '../../descriptions/in-plan'
import { parsePlan } from '../parse'
import { numberReadings } from '../../yaml/units'
import { applyEdit, asYaml, type EditResult, setValue, valueAt } from '../../yaml/edit'
import { fixesOf } from './fix'

/** A missing quotation mark, comparison and unit are corrected one after the other. */
const CORRECTIONS_MAX = 3

/**
 * Sets a value as it was typed. As long as it isn't valid, but has a single correction with the same numbers, this is
 * set instead.
 */
export function setTyped(text: string, path: string, typed: string, systems: Systems): EditResult {
  const set = setValue(text, path, rangeIn(typed) ?? asYaml(typed))
  if ('refused' in set) return set
  let next = applyEdit(text, set.edit)
  for (let turn = 0; turn < CORRECTIONS_MAX; turn++) {
    const problem = parsePlan(next, systems).problems.find(
      (one) => one.severity === 'error' && (one.path === path || one.path.startsWith(`${path}[`)),
    )
    const [fix, ...others] = problem ? fixesOf(next, problem) : []
    if (!fix || others.length > 0 || !hasSameNumbers(typed, String(fix.value))) break
    next = applyEdit(next, fix.edit)
  }
  return setValue(text, path, valueAt(next, path)!)
}

/**
 * Returns what a typed text will be stored as, and the plan with it; null = it is not valid, or has no single reading.
 */
export function understood(
  text: string,
  path: string,
  typed: string,
  systems: Systems,
): { value: string; text: string } | null {
  const set = setTyped(text, path, typed, systems)
  if ('refused' in set) return null
  const next = applyEdit(text, set.edit)
  const isWrong = parsePlan(next, systems).problems.some(
    (one) => one.severity === 'error' && (one.path === path || one.path.startsWith(`${path}[`)),
  )
  return isWrong ? null : { value: valueAt(next, path)!.replace(/^"([^"\\]*)"$/, '$1'), text: next }
}

/** Returns `500-1000ms` as `[500ms, 1000ms]`; null if the text is not a range. */
function rangeIn(typed: string): string | null {
  const [, least, unit, most, unitOfBoth] =
    /^([\d.,]+)\s*([a-zµ]*)\s*(?:-|–|to|\.\.)\s*([\d.,]+)\s*([a-zµ]*)$/.exec(typed) ?? []
  return least === undefined ? null : `[${least}${unit || unitOfBoth}, ${most}${unitOfBoth}]`
}

/**
 * Whether every number of the correction was typed, also as a ratio in place of a percentage. A limit or another word
 * is no reading.
 */
function hasSameNumbers(typed: string, correction: string): boolean {
  const numbers = (text: string): number[] =>
    (text.match(/\d+(?:[.,'’\s]\d+)*/g) ?? []).flatMap(numberReadings).map(Number)
  const meant = numbers(typed).flatMap((number) => [number, Number((number * 100).toPrecision(12))])
  const found = numbers(correction)
  return found.length > 0 && found.every((number) => meant.includes(number))
}
