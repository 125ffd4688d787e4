/**
 * Learns what the change of a column means from how it behaves, and counts how often a try has made it. A place in the
 * answer of a reading request is treated as a column too.
 */
import type { CellChange, CellValue } from '@shared/call-by-call/data/changes'
import type { Effect } from '@shared/call-by-call/effects'
import type { Observation, Try } from '@shared/run/records/attempt'

/** Besides the paths of its JSON, an answer has these places: whether it is no 404, and how often it has a sent value. */
export const FOUND = '(found)'
/** An answer with 401 or 403 has only this place. It is the effect of a logout, and otherwise shows nothing. */
export const REFUSED = '(refused)'
export const mentionsOf = (field: string): string => `(sent ${field})`
export const mentionedField = (place: string): string | undefined => /^\(sent (.*)\)$/s.exec(place)?.[1]
/** A list also has the sum of each number in its entries, such as `sum(items[].votes)`. */
export const sumOf = (path: string): string => `sum(${path})`
export const isSum = (place: string): boolean => place.startsWith('sum(')

export type Place = Omit<Effect, 'count'>

/** What was seen during a try, or in the idle system. */
export type Sent = Observation & Pick<Try, 'views'>

export interface Cell extends CellChange {
  place: Place
}

export interface Column {
  /**
   * - `set`: it gets a value, so a second write changes nothing.
   * - `amount`: it moves by what the request says, or by a fixed step other than 1. So does the length of a list.
   * - `count`: it goes up by 1, as a revision does, and a billed counter too.
   * - `countdown`: it goes down by 1, as a stock or a quota does.
   * - `varies`: it moves by another step each time, or gets a text that the request hasn't sent.
   */
  meaning: 'set' | 'amount' | 'count' | 'countdown' | 'varies'
  /** the steps of its rows, if they have the same size each time */
  steps: number[] | null
  /** the value that it gets each time */
  value?: CellValue
  /** how many rows the request changes */
  rows: number
  /** how often it changes each of them */
  writes: number
  /** it has had no value before, as a new key of a cache */
  isNew: boolean
  /** Two writes in a row would look like one, because neither they nor the size of their step are known. */
  hidesRepeats: boolean
}

/** Identifies an effect. A column is the same one whether or not it is known to be incremented. */
export const effectKey = ({ kind, at, name, column }: Place): string =>
  `${kind === 'increments' ? 'updated' : kind} ${at} ${name}${column === undefined ? '' : `.${column}`}`

/** Returns the changed values of one sending, or of a sending and its repeat together. */
export function cellsOf(tries: readonly Sent[]): Cell[] {
  const stored = tries.flatMap(({ changes }) =>
    changes.flatMap(({ store: at, table: name, cells = [] }) =>
      cells.map((cell): Cell => ({ ...cell, place: { kind: 'updated', at, name, column: cell.column } })),
    ),
  )
  const shown = (tries.at(-1)!.views ?? []).flatMap(({ request: at, cells }) =>
    cells.map((cell): Cell => ({ ...cell, place: { kind: 'shown', at, name: cell.column } })),
  )
  const byRow = Map.groupBy(stored, ({ place, row }) => `${row} ${effectKey(place)}`)
  return [...Array.from(byRow.values(), (same) => same.reduce(followedBy)), ...shown]
}

const followedBy = (first: Cell, second: Cell): Cell => ({
  ...second,
  from: first.from,
  writes: first.writes + second.writes,
  steps: (first.steps ?? 0) + (second.steps ?? 0),
})

export const cellsByPlace = (tries: readonly Sent[]): Map<string, Cell[]> =>
  Map.groupBy(
    cellsOf(tries).filter(({ sort }) => sort !== 'time'),
    ({ place }) => effectKey(place),
  )

/** Returns how far a number or a date has moved; null = it is neither. */
export const stepOf = ({ from, to }: CellChange): number | null =>
  typeof to === 'number' && typeof from !== 'string' ? precise(to - (from ?? 0)) : null

export const precise = (number: number): number => Number(number.toFixed(6))

/**
 * Returns the columns that each of the tries has changed, by `effectKey`.
 *
 * @param varied sendings in which one value of the request was another one
 */
export function learnColumns(tries: readonly Try[], varied: readonly Try[]): Map<string, Column> {
  const [usual, others] = [tries, varied].map((some) => some.map((one) => cellsByPlace([one])))
  const keys = [...usual![0]!.keys()].filter((key) => usual!.every((cells) => cells.has(key)))
  const cellsAt = (key: string, sendings: readonly Map<string, Cell[]>[]): Cell[] =>
    sendings.flatMap((cells) => cells.get(key) ?? [])
  return new Map(keys.map((key) => [key, columnOf(cellsAt(key, usual!), cellsAt(key, others!), tries.length)]))
}

function columnOf(cells: readonly Cell[], varied: readonly Cell[], sendings: number): Column {
  const [first] = cells as [Cell]
  const steps = [...new Set(cells.map(stepOf))]
  const known = {
    rows: Math.ceil(cells.length / sendings),
    writes: Math.max(1, Math.abs(first.steps ?? 1)),
    isNew: cells.every(({ from }) => from === null),
    steps: null,
    hidesRepeats: false,
  }
  const isCopied = cells.every(({ isCopy }) => isCopy)
  const isConstant = cells.every(({ to }) => to === first.to)
  if (!steps.every((step) => step !== null)) {
    if (isConstant) return { ...known, meaning: 'set', value: first.to }
    return { ...known, meaning: isCopied || isFlag(first.to) || first.place.kind === 'shown' ? 'set' : 'varies' }
  }
  const size = Math.abs(steps[0]!)
  if (size === 0 || steps.some((step) => Math.abs(step) !== size)) {
    const hidesRepeats = cells.some(({ isMerged }) => isMerged)
    if (cells.every(({ isSentStep }) => isSentStep)) return { ...known, hidesRepeats, meaning: 'amount' }
    return isCopied ? { ...known, meaning: 'set' } : { ...known, hidesRepeats, meaning: 'varies' }
  }
  const follows = varied.some((cell) => Math.abs(stepOf(cell) ?? size) !== size)
  const isLength = first.column.endsWith('[]') || first.column === FOUND || mentionedField(first.column) !== undefined
  if (follows || isLength || first.sort === 'date' || steps.length > 1) return { ...known, steps, meaning: 'amount' }
  if (size === known.writes) return { ...known, steps, meaning: steps[0]! > 0 ? 'count' : 'countdown' }
  // Many applications store the states of an enum as small numbers.
  const isState = isConstant && !first.isSentStep && [first.from, first.to].every((one) => /^\d$/.test(`${one}`))
  return isState ? { ...known, meaning: 'set', value: first.to } : { ...known, steps, meaning: 'amount' }
}

/** Whether a value is one of the two that a switch has. */
export const isFlag = (value: CellValue): boolean => ['true', 'false', 0, 1].includes(value!)

/** Returns how often one row has got the usual change of its column. A change that was undone counts as none. */
export function timesChanged(cell: CellChange, column: Column | undefined): number {
  if (cell.from === cell.to) return 0
  const step = stepOf(cell)
  if (column?.value !== undefined) {
    // What looked like a state is an amount if each write has moved it that far.
    const isRepeated = step === cell.writes * (Number(column.value) - Number(cell.from))
    return isRepeated ? cell.writes : Number(cell.to === column.value || cell.isCopy === true)
  }
  if (step === null) return column?.meaning === 'varies' ? cell.writes : 1
  const writes = Math.max(1, Math.abs(cell.steps ?? 1))
  if (!column?.steps) return writes
  const usual = column.steps.find((one) => Math.sign(one) === Math.sign(step))
  if (usual === undefined) return 0
  // An ORM may subtract twice in memory, and write once. A count that is computed anew may catch up with a lost one.
  const multiple = precise(step / usual)
  const isAddedUp = !cell.isCopy && (cell.isMerged || column.meaning !== 'count')
  return multiple === 1 || (isAddedUp && Number.isInteger(multiple)) ? multiple * column.writes : writes
}
