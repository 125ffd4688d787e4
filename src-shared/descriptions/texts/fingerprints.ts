/**
 * Finds any of a million strings in a text. A search takes about as long for many strings as for few, and the memory
 * doesn't depend on their lengths, because only a hash of 64 bits is kept of each.
 *
 * From each position, the search extends a hash character by character. It gives up at a length of 1, 2, 4, 8 …
 * unless a filter knows a string that begins like that.
 */

const FILTER_BITS = 25
const [SLOTS_MIN, SLOTS_MAX] = [2 ** 8, 2 ** 21]
/** With the filter, they take 30 MB. */
const STRINGS_MAX = 0.75 * SLOTS_MAX

const [FIRST_SEED, SECOND_SEED] = [0x811c9dc5 | 0, 0x1b873593]
const nextFirst = (hash: number, code: number): number => Math.imul(hash ^ code, 0x01000193)
const nextSecond = (hash: number, code: number): number => Math.imul((hash ^ (hash >>> 15)) + code, 0x9e3779b1)
const isChecked = (length: number): boolean => (length & (length - 1)) === 0

export class Fingerprints {
  private count = 0
  private longest = 0
  /** a bit for each string, and for each of its starts with a checked length */
  private readonly filter = new Uint8Array(2 ** FILTER_BITS / 8)
  /** a hash table with linear probing; a slot has both halves of a hash, and a label that is 0 if it is free */
  private slots = new Int32Array(3 * SLOTS_MIN)

  get isFull(): boolean {
    return this.count >= STRINGS_MAX
  }

  /** @param label above 0 @returns false if the string is known already, or if there is no room */
  add(text: string, label: number): boolean {
    if (this.isFull) return false
    let first = FIRST_SEED
    let second = SECOND_SEED
    for (let length = 1; length <= text.length; length++) {
      first = nextFirst(first, text.charCodeAt(length - 1))
      second = nextSecond(second, text.charCodeAt(length - 1))
      const bit = second >>> (32 - FILTER_BITS)
      if (isChecked(length) || length === text.length) this.filter[bit >>> 3]! |= 1 << (bit & 7)
    }
    if (this.slots[this.slotOf(first, second) + 2] !== 0) return false
    this.put(first, second, label)
    this.longest = Math.max(this.longest, text.length)
    if (++this.count > this.slots.length / 6 && this.slots.length < 3 * SLOTS_MAX) this.grow()
    return true
  }

  /** Returns the longest known string that begins at `from`; null = there is none. */
  longestAt(text: string, from: number): { length: number; label: number } | null {
    const most = Math.min(this.longest, text.length - from)
    let found = null
    let first = FIRST_SEED
    let second = SECOND_SEED
    for (let length = 1; length <= most; length++) {
      const code = text.charCodeAt(from + length - 1)
      first = nextFirst(first, code)
      second = nextSecond(second, code)
      const bit = second >>> (32 - FILTER_BITS)
      if ((this.filter[bit >>> 3]! & (1 << (bit & 7))) !== 0) {
        const label = this.slots[this.slotOf(first, second) + 2]!
        if (label !== 0) found = { length, label }
      } else if (isChecked(length)) break
    }
    return found
  }

  /** Returns the index of the slot that has this hash, or of the free one that would get it. */
  private slotOf(first: number, second: number): number {
    const { slots } = this
    let at = 3 * ((first ^ (second >>> 11)) & (slots.length / 3 - 1))
    while (slots[at + 2] !== 0 && (slots[at] !== first || slots[at + 1] !== second)) at = (at + 3) % slots.length
    return at
  }

  private put(first: number, second: number, label: number): void {
    const at = this.slotOf(first, second)
    this.slots[at] = first
    this.slots[at + 1] = second
    this.slots[at + 2] = label
  }

  private grow(): void {
    const old = this.slots
    this.slots = new Int32Array(2 * old.length)
    for (let at = 0; at < old.length; at += 3) if (old[at + 2] !== 0) this.put(old[at]!, old[at + 1]!, old[at + 2]!)
  }
}
