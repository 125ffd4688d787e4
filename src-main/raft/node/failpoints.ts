/**
 * The failpoints: faults that this process injects into itself. The code at a failpoint checks here whether it is
 * active.
 */
import {
  type Failpoint,
  failpoint as failpointSchema,
  type FailpointKind,
  type FailpointOf,
} from '@shared/plan/faults/failpoint'
import { type NodeHost, realHost, type TimerHandle } from './host'

/** The longest wait of one system timer. Longer waits use several. */
const WAIT_MS_MAX = 1_000_000

/** `sinceMs`: when it became active, on the host's clock */
export type ActiveFailpoint<K extends FailpointKind = FailpointKind> = FailpointOf<K> & { sinceMs: number }

export class Failpoints {
  private readonly active = new Map<string, ActiveFailpoint>()
  private readonly listeners = new Set<() => void>()

  constructor(
    atStart: Readonly<Record<string, Failpoint>> = {},
    private readonly host: Pick<NodeHost, 'clock' | 'timers'> = realHost(),
  ) {
    for (const [id, failpoint] of Object.entries(atStart))
      this.active.set(id, { ...failpoint, sinceMs: this.host.clock.nowMs() })
  }

  /**
   * Activates the failpoint of fault `id`, or ends it if `order` is null.
   *
   * @returns what is wrong with the order, or null
   */
  set(id: string, order: unknown): string | null {
    if (order === null) {
      this.active.delete(id)
    } else {
      const parsed = failpointSchema.safeParse(order)
      if (!parsed.success) return `not a valid failpoint: ${parsed.error.message}`
      this.active.set(id, { ...parsed.data, sinceMs: this.host.clock.nowMs() })
    }
    for (const changed of [...this.listeners]) changed()
    return null
  }

  /** @returns the active failpoints of a kind; each stays the same object while it is active */
  of<K extends FailpointKind>(kind: K): ActiveFailpoint<K>[] {
    return [...this.active.values()].filter((failpoint): failpoint is ActiveFailpoint<K> => failpoint.kind === kind)
  }

  has(kind: FailpointKind): boolean {
    return this.of(kind).length > 0
  }

  /** @param changed called after each change, for failpoints that act by themselves */
  onChange(changed: () => void): void {
    this.listeners.add(changed)
  }

  /**
   * Waits as long as the active failpoints demand.
   *
   * @param leftMs returns the remaining time; called again after each change
   */
  async wait(leftMs: () => number): Promise<void> {
    const { timers } = this.host
    for (let left = leftMs(); left > 0; left = leftMs()) {
      const ms = Math.min(left, WAIT_MS_MAX)
      await new Promise<void>((resolve) => {
        const goOn = (): void => {
          timers.clearTimeout(timer)
          this.listeners.delete(goOn)
          resolve()
        }
        const timer: TimerHandle = timers.setTimeout(goOn, ms)
        this.listeners.add(goOn)
      })
    }
  }
}

/** Makes the process hold as much memory as the `memory` failpoints demand. */
export function holdBallast(failpoints: Failpoints): void {
  const ballast = new Ballast(failpoints)
  failpoints.onChange(() => ballast.adjust())
  ballast.adjust()
}

const PIECE_BYTES = 16 * 1024 * 1024

/** `resize(0)` returns the pages to the system at once; other buffers wait for the garbage collector. */
interface ResizableBuffer extends ArrayBuffer {
  resize(bytes: number): void
}

/**
 * Allocates step by step, so that the event loop keeps running, and writes to each piece, so that it occupies real
 * memory.
 */
class Ballast {
  private readonly pieces: ResizableBuffer[] = []
  private heldBytes = 0
  private isAdjusting = false

  constructor(private readonly failpoints: Failpoints) {}

  adjust(): void {
    this.isAdjusting ||= this.step()
  }

  /** @returns whether another step is needed; it is then already scheduled */
  private step(): boolean {
    const wantedBytes = this.failpoints.of('memory').reduce((sum, { bytes }) => sum + bytes, 0)
    while (this.heldBytes > wantedBytes) {
      const piece = this.pieces.pop()!
      this.heldBytes -= piece.byteLength
      piece.resize(0)
    }
    const bytes = Math.min(PIECE_BYTES, wantedBytes - this.heldBytes)
    if (bytes === 0) return false
    this.pieces.push(heldPiece(bytes))
    this.heldBytes += bytes
    setImmediate(() => (this.isAdjusting = this.step()))
    return true
  }
}

function heldPiece(bytes: number): ResizableBuffer {
  const piece: ResizableBuffer = Reflect.construct(ArrayBuffer, [bytes, { maxByteLength: bytes }])
  new Uint8Array(piece).fill(1)
  return piece
}

/** Blocks the event loop as often and as long as the `loop-stall` failpoints demand. */
export function stallLoop(failpoints: Failpoints): void {
  let timers: NodeJS.Timeout[] = []
  const update = (): void => {
    for (const timer of timers) clearInterval(timer)
    timers = failpoints.of('loop-stall').map(({ stallMs, everyMs }) => setInterval(() => blockFor(stallMs), everyMs))
  }
  failpoints.onChange(update)
  update()
}

function blockFor(ms: number): void {
  const untilMs = performance.now() + ms
  while (performance.now() < untilMs);
}
