/** Limits the number of simultaneous exchanges of a client group with one node. Further requests wait in order. */

export class ConnectionPool {
  /** total number of requests that had to wait */
  waited = 0
  private inUse = 0
  private inUseMax = 0
  private readonly queue = new Set<(isMine: boolean) => void>()

  /** @param size null if unlimited */
  constructor(private size: number | null) {}

  get waiting(): number {
    return this.queue.size
  }

  resize(size: number | null): void {
    this.size = size
    this.admitWaiting()
  }

  /** Takes a free connection at once. @returns whether there was one; if so, `release` must follow */
  tryAcquire(): boolean {
    const isFree = this.hasRoom() && this.queue.size === 0
    if (isFree) this.occupy()
    return isFree
  }

  /** Waits for a connection. @returns whether one was free in time; if so, `release` must follow */
  acquire(withinMs: number): Promise<boolean> {
    this.waited++
    return new Promise((resolve) => {
      const settle = (isMine: boolean): void => {
        clearTimeout(timer)
        this.queue.delete(settle)
        resolve(isMine)
      }
      const timer = setTimeout(() => settle(false), withinMs)
      this.queue.add(settle)
    })
  }

  release(): void {
    this.inUse--
    this.admitWaiting()
  }

  /** @returns the most connections in use at once since the last call */
  readInUseMax(): number {
    const most = this.inUseMax
    this.inUseMax = this.inUse
    return most
  }

  private occupy(): void {
    this.inUse++
    this.inUseMax = Math.max(this.inUseMax, this.inUse)
  }

  private admitWaiting(): void {
    for (const settle of this.queue) {
      if (!this.hasRoom()) return
      this.occupy()
      settle(true)
    }
  }

  private hasRoom(): boolean {
    return this.size === null || this.inUse < this.size
  }
}
