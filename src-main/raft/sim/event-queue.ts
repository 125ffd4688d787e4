/**
 * The event queue of a simulation, which defines its virtual time. Events at the same time run in the order in which
 * they were added.
 */

interface QueuedEvent {
  atMs: number
  order: number
  run: () => void
}

export class EventQueue {
  /** Virtual time: that of the event that is running, or of the end of the last `runUntil`. */
  nowMs = 0
  /** Whether a node has run, so that its promises may be waiting to continue. */
  hasServed = false
  #order = 0
  /** A binary heap; the next event is the first element. */
  readonly #heap: QueuedEvent[] = []
  /** What was added for the present, or for the past. It follows the events that the heap holds for this time. */
  #present: (() => void)[] = []
  #nextPresent = 0

  /** Runs `run` at a virtual time, or next if that time has passed. */
  at(atMs: number, run: () => void): void {
    if (!(atMs > this.nowMs)) return void this.#present.push(run)
    const heap = this.#heap
    const event = { atMs, order: this.#order++, run }
    let i = heap.length
    heap.push(event)
    while (i > 0) {
      const parent = (i - 1) >> 1
      const above = heap[parent]!
      if (isBefore(above, event)) break
      heap[i] = above
      i = parent
    }
    heap[i] = event
  }

  after(delayMs: number, run: () => void): void {
    this.at(this.nowMs + delayMs, run)
  }

  /** Runs the next event. @returns false if there is none until `untilMs`, which is then the time */
  runNext(untilMs: number): boolean {
    const next = this.#heap[0]
    if (next !== undefined && next.atMs <= this.nowMs) {
      this.#removeFirst()
      next.run()
    } else if (this.#nextPresent < this.#present.length) {
      this.#takePresent()()
    } else if (next !== undefined && next.atMs <= untilMs) {
      this.#removeFirst()
      this.nowMs = next.atMs
      next.run()
    } else {
      this.nowMs = Math.max(this.nowMs, untilMs)
      return false
    }
    return true
  }

  /** Runs all events until `untilMs`. */
  runUntil(untilMs: number): void {
    while (this.runNext(untilMs));
  }

  #takePresent(): () => void {
    const run = this.#present[this.#nextPresent++]!
    if (this.#nextPresent === this.#present.length) {
      this.#present = []
      this.#nextPresent = 0
    }
    return run
  }

  #removeFirst(): void {
    const heap = this.#heap
    const last = heap.pop()!
    const length = heap.length
    if (length === 0) return
    let i = 0
    for (let child = 1; child < length; child = 2 * i + 1) {
      if (child + 1 < length && isBefore(heap[child + 1]!, heap[child]!)) child++
      if (isBefore(last, heap[child]!)) break
      heap[i] = heap[child]!
      i = child
    }
    heap[i] = last
  }
}

function isBefore(a: QueuedEvent, b: QueuedEvent): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order)
}
