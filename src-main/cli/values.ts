/** Reads the values of options and arguments. A wrong one is refused with those that are valid. */
import { FaultlineError } from '@shared/failure'
import { nearestWord } from '@shared/plan/nearest'

type Value = string | boolean | number | undefined

/** Returns the value if it is a known one. @param what it is, such as `paper size` */
export function oneOf<T extends string>(known: readonly T[], value: Value, what: string): T {
  const found = known.find((one) => one === value)
  if (found !== undefined) return found
  const near = nearestWord(String(value), known)
  throw new FaultlineError(
    'usage',
    `Unknown ${what} "${String(value)}".`,
    `${near ? `Did you mean "${near}"? ` : ''}Valid values: ${known.join(', ')}.`,
  )
}

/** Returns the number given with an option, such as `--seed`. */
export function wholeNumber(option: string, value: Value, least: number, most = Number.MAX_SAFE_INTEGER): number {
  const number = String(value).trim() === '' ? NaN : Number(value)
  if (Number.isInteger(number) && number >= least && number <= most) return number
  throw new FaultlineError(
    'usage',
    `${option} ${String(value)} is not an integer from ${least} to ${most === Number.MAX_SAFE_INTEGER ? '2^53−1' : most}.`,
  )
}

/** Returns the text given with an option that has no default. */
export function required(values: Record<string, Value>, option: string, remedy: string | null = null): string {
  const value = values[option]
  if (typeof value === 'string') return value
  throw new FaultlineError('usage', `--${option} is missing.`, remedy)
}
