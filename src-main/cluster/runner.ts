/**
 * How a node is run, whatever it is: as one process, as the commands of a description, as a container, or at an
 * address. A node keeps its runner through all its starts.
 */
import type { ChildProcess } from 'node:child_process'
import type { FaultlineError } from '@shared/failure'
import type { Message } from '@shared/languages/text'
import type { Kill } from '@shared/run/figures/interventions'
import type { Running } from '../lab/processes/processes'
import type { GracePeriod } from './grace'
import type { NodeProcess } from './node-process'

export interface Runner<R extends Running = Running> {
  /** how long the node may take to exit; null = signals decide that */
  readonly endsWithinMs: number | null
  /** the processes that a fault can name, since the last start */
  readonly parts: ReadonlyMap<string, NodePart>
  /** Starts the node. The result takes its signals, and reports its exit. */
  launch(): R
  /** Returns why the node will not become ready, as soon as that is known. */
  startFailure(): FaultlineError | null
  /** Asks the node to shut down. Does not wait for its exit. */
  shutDown(running: R): void
  /** Is called just before a fault sends SIGKILL. */
  beforeCrash(): Promise<void>
  /** Whether a node that is down has processes left, which were killed and are about to exit. */
  hasProcesses(): boolean
  /** Puts back what belongs to the user, at the end of the run. */
  restore(): Promise<void>

  // The rest is absent for processes that the lab has started itself.

  /** what happens to a running node at the end of the run; absent = it is shut down */
  readonly atEnd?: 'leave'
  /** what may help if it doesn't start */
  readonly startRemedy?: Message | null
  /** the signal that `shutDown` sends */
  readonly stopSignal?: string
  /** how long a graceful stop may take, unless its fault says so */
  readonly graceMs?: number
  /** how long it may take until the exit of a killed node is reported */
  readonly killedWithinMs?: number
  /** Does what has to precede `shutDown`. Its time is not part of the grace period. */
  beforeShutDown?(running: R): Promise<void>
  /** Whether the program that runs the node has confirmed that it is suspended. */
  isSuspended?(): boolean
  /**
   * Resolves when the start and all signals so far have acted, with the time at which the last one did.
   * @throws FaultlineError `instrument` if one has been refused since that time
   */
  lastEffect?(sinceNs: number): Promise<number>
  /** Returns when a node that has just exited by itself is started again; null = it stays down. */
  restartsAfterMs?(): number | null
}

/** One of several processes of a node. The others keep running while a fault acts on it. */
export interface NodePart extends Pick<NodeProcess, 'state' | 'lives'> {
  /** names of the ports on which it listened when a fault began */
  readonly ports: readonly string[]
  /** a fault has killed it or told it to stop, and it has not exited yet */
  readonly isEnding: boolean
  /** Returns its pid and those of the processes that it has started. */
  pids(): number[]
  /** Resolves with whether it was there to get the signal. */
  signal(signal: 'SIGKILL' | 'SIGSTOP' | 'SIGCONT'): Promise<boolean>
  /** Stops it gracefully, and kills it if that takes too long. Resolves with the reason if it was killed. */
  stop(grace: GracePeriod): Promise<Kill | null>
  /** Does nothing if it runs, or if it is up to another process to start it. */
  start(): Promise<void>
}

/** Returns the runner of a node that is a single child process. */
export const processRunner = (
  launch: () => ChildProcess,
  shutDown: (child: ChildProcess) => void,
): Runner<ChildProcess> => ({
  endsWithinMs: null,
  parts: new Map(),
  launch,
  startFailure: () => null,
  shutDown,
  beforeCrash: async () => undefined,
  hasProcesses: () => false,
  restore: async () => undefined,
})
