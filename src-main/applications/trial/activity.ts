/** Tells a container that is still starting from one that has started, by what it does. */
import { DEBUG_PORTS } from '@shared/descriptions/compose/services'
import type { Service } from '@shared/descriptions/description'
import type { Sockets } from '../compose/sockets'

/** A program that waits for requests or polls a queue stays far below this share of a core. */
const BUSY_SHARE = 0.15
/** Engines count the use of the processor about once a second. */
const CPU_OVER_MS = 1_000
/** Enough for the start of a talkative server. Further lines don't count as news. */
const SHAPES_MAX = 5_000
const SHAPE_LENGTH = 80

export interface Signs {
  /** the ports on which it listens now */
  ports: readonly number[]
  /** what it has printed since the last look */
  lines: readonly string[]
  /** since its start; 0 if the engine doesn't report that */
  cpuMs: number
}

/** Follows one start of a container. All times are in ms on one clock. */
export class Activity {
  /** all on which it has listened */
  readonly ports = new Set<number>()
  private readonly shapes = new Set<string>()
  private cpu: { atMs: number; usedMs: number }

  /** @param lastMs when it has last done something new; at first, its start */
  constructor(public lastMs: number) {
    this.cpu = { atMs: lastMs, usedMs: 0 }
  }

  /** A new port, a new kind of line, and a busy processor are signs of a start. A line that a worker repeats is none. */
  see(nowMs: number, { ports, lines, cpuMs }: Signs): void {
    const known = this.ports.size + this.shapes.size
    for (const port of ports) this.ports.add(port)
    for (const line of lines) if (this.shapes.size < SHAPES_MAX) this.shapes.add(shapeOf(line))
    if (this.ports.size + this.shapes.size > known) this.lastMs = nowMs
    const overMs = nowMs - this.cpu.atMs
    if (overMs < CPU_OVER_MS) return
    if (cpuMs - this.cpu.usedMs > BUSY_SHARE * overMs) this.lastMs = nowMs
    this.cpu = { atMs: nowMs, usedMs: cpuMs }
  }
}

/** Leaves out all words with a digit, such as times, counters and ids. */
const shapeOf = (line: string): string =>
  line
    .split(/\s+/)
    .filter((word) => !/\d/.test(word))
    .join(' ')
    .slice(0, SHAPE_LENGTH)

/** What speaks for and against a port that a container has not opened yet. */
export interface Hints {
  /** whether it listens on any port */
  listens: boolean
  /** whether the compose file or the image names a port on which it doesn't listen, and none on which it does */
  isExpected: boolean
  /** whether it has connected to another service, as a worker does */
  hasCalled: boolean
  /** whether the compose file names a port. A worker often has the image of the web server, and so its EXPOSE */
  isDeclared: boolean
}

/** Returns for how long a container has to do nothing new until it counts as started. */
export function patienceMs({ listens, isExpected, hasCalled, isDeclared }: Hints): number {
  if (listens && !isExpected) return 1_500
  if (listens || hasCalled) return isDeclared ? 10_000 : 2_500
  return isExpected ? 30_000 : 15_000 // it has done nothing that others could notice
}

/**
 * Returns the ports that the compose file publishes or exposes, as long as a container has opened none of them. The
 * user has stated these, so silence doesn't make it a worker. A debugger listens only on request.
 */
export function missingPorts({ composed }: Service, sockets: Pick<Sockets, 'ports' | 'loopbackPorts'>): number[] {
  const { expected, written } = composed!
  const stated = written.kind === null ? expected.ports.filter((port) => !DEBUG_PORTS.includes(port)) : []
  return [...sockets.ports, ...sockets.loopbackPorts].some((port) => stated.includes(port)) ? [] : stated
}
