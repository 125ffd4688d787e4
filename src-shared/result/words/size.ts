/** Formats the size of a fault: "configured 100 ms, measured 101.3 ± 0.8 ms". */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { translated } from '../../languages/translated'
import type { FaultSize } from '../../run/records/event'

const DECIMALS_MAX = 6

export const sizeText = (size: FaultSize): string => translated(sizeMessage(size))

export function sizeMessage({ asked, seen, spread, unit }: FaultSize): Message {
  const figure = (value: string): string => (unit === '' ? value : `${value} ${unit}`)
  return message.results.faults.compared(figure(rounded(asked)), figure(spread ? within(seen, spread) : rounded(seen)))
}

/** Shows only the decimals that are significant for the confidence interval. */
function within(seen: number, spread: number): string {
  const decimals = Math.min(DECIMALS_MAX, Math.max(0, -Math.floor(Math.log10(spread))))
  return `${seen.toFixed(decimals)} ± ${spread.toFixed(decimals)}`
}

const rounded = (value: number): string => String(Number(value.toPrecision(4)))
