/**
 * The values that a client group has kept from answers. A value stays together with those of the request that got it,
 * so an order is viewed with the token of the user who made it.
 */
import { drawIndex } from '@shared/stats/random'
import type { TemplateValue, TemplateValues } from './template'

/** A value that requests share. */
export interface SharedValue {
  readonly value: TemplateValue
  /** requests in flight that use it */
  users: number
  /** true if the value was deleted, or has expired */
  isGone: boolean
}

/** What one answer has left, by placeholder. */
export type Cells = Map<string, SharedValue>

/** For each name, the newest answers. */
const ANSWERS_MAX = 1_000
/** A request that deletes a value draws this often for one that no other request is using. */
const DRAWS_MAX = 8

export class KeptValues {
  private readonly byName = new Map<string, Cells[]>()

  constructor(private readonly random: () => number) {}

  /** @param before the values of the request, which later requests take over */
  add(kept: TemplateValues, before: Cells): void {
    const cells = new Map([...before].filter(([, { isGone }]) => !isGone))
    for (const [name, value] of kept) cells.set(name, { value, users: 0, isGone: false })
    for (const name of kept.keys()) {
      const answers = this.byName.get(name) ?? []
      this.byName.set(name, answers)
      if (answers.push(cells) > ANSWERS_MAX) answers.shift()
    }
  }

  forget(name: string): void {
    this.byName.delete(name)
  }

  has(name: string): boolean {
    return this.byName.get(name)?.findLast((cells) => !isGone(cells)) !== undefined
  }

  /**
   * Draws values for a request.
   *
   * @param exclusive values that no other request may be using
   * @returns the name of a value that is lacking, if there is one
   */
  draw(needs: readonly string[], exclusive: readonly string[]): Cells | string {
    const cells: Cells = new Map()
    for (const name of needs) {
      if (cells.has(name)) continue
      const drawn = this.anyAnswer(name, exclusive)
      if (drawn === undefined) return name
      for (const [other, cell] of drawn) if (!cells.has(other)) cells.set(other, cell)
    }
    return cells
  }

  private anyAnswer(name: string, exclusive: readonly string[]): Cells | undefined {
    const answers = this.byName.get(name) ?? []
    for (let draws = 0; answers.length > 0 && draws < DRAWS_MAX;) {
      const index = drawIndex(this.random, answers.length)
      const cells = answers[index]!
      if (isGone(cells)) answers.splice(index, 1)
      else if (exclusive.every((one) => !cells.get(one)?.users)) return cells
      else draws++
    }
    return undefined
  }
}

function isGone(cells: Cells): boolean {
  for (const cell of cells.values()) if (cell.isGone) return true
  return false
}
