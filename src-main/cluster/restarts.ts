/** The nodes that have exited by themselves, and that their restart policy will start again. */

export class Restarts {
  private readonly timers = new Map<string, NodeJS.Timeout>()

  constructor(private readonly start: (node: string) => void) {}

  plan(node: string, afterMs: number): void {
    this.timers.set(node, setTimeout(this.start, afterMs, node))
  }

  isPlanned(node: string): boolean {
    return this.timers.has(node)
  }

  /** The node has been started, or it has to stay down: a restart policy never undoes a fault. */
  cancel(node: string): void {
    clearTimeout(this.timers.get(node))
    this.timers.delete(node)
  }
}
