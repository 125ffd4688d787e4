/** Containers while they run: their starts and exits, their health checks, and an engine that fails. */
import { listed } from './grammar'
import { duration } from './numbers'

export const containerNodes = {
  started: (node: string, container: string) => `${node} was started (container ${container}).`,
  notStarted: (node: string, reason: string) => `The container engine could not start ${node}: ${reason}`,
  outOfMemory: (node: string) => `${node} was killed because it ran out of memory`,
  killedForMemory: (node: string) => `${node} ran out of memory and was killed.`,
  noMemory: 'out of memory',
  hadNoMemory: 'Its container had run out of memory.',
  restarts: 'Its restart policy starts it again.',
  paused: (who: string) => `${who} paused, as the container engine confirms`,
  ignoredStop: (fault: string, nodes: readonly string[], signal: string, afterMs: number) =>
    `During ${fault}, Faultline killed ${listed(nodes)} with SIGKILL, because the grace period of ${duration(afterMs)} after ${signal} had passed. The first process of a container ignores a signal that it has no handler for, and a shell doesn't pass it on. Check that the application gets and handles ${signal}.`,
  hookLate: (hook: string, node: string, ms: number) => `A ${hook} hook of ${node} did not end within ${duration(ms)}.`,
  allowStepMore: (name: string) =>
    `Allow more time with readyWithin. If ${name} is meant to keep running, write once: false.`,

  health: {
    failed: (how: string, output: string) => `its health check fails (${how})${output === '' ? '' : `: ${output}`}`,
    late: (ms: number) => `its health check did not end within ${duration(ms)}`,
    givenUp: (node: string, failure: string) =>
      `${node} counts as ready, since no service waits for it to be healthy. However, ${failure}`,
  },

  engine: {
    gone: (engine: string, reason: string) =>
      `${engine} stopped answering while the containers were running (${reason}). Start it again; "faultline clean" then removes what is left.`,
    refused: (engine: string, action: string, node: string, reason: string) =>
      `${engine} failed to carry out "${action}" for ${node}: ${reason}`,
    notInState: (state: string) => `its state is ${state}`,
  },
}
