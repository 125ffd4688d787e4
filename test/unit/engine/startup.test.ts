/** When the first start gives up a node that its restart policy keeps starting. */
import { expect, it } from 'vitest'
import { freshNode, type NodeProcess, type ProcessState } from '../../../src-main/cluster/node-process'
import { Startup } from '../../../src-main/cluster/startup'

/** Returns a node that has exited at 1 ns, 2 ns and so on, and then has this state. */
function nodeAfter(exits: number, state: ProcessState, readyNs: number | null = null): NodeProcess {
  const node = { ...freshNode(`${state}${exits}`, { http: 0, peer: 0, client: 0 }, false), state }
  for (let atNs = 1; atNs <= exits + Number(state !== 'down'); atNs++) {
    node.lives.started(atNs)
    node.lives.update(atNs <= exits ? { exitedNs: atNs } : { readyNs })
  }
  return node
}

it.each([
  ['waits while another node is in its second start', nodeAfter(1, 'starting'), false],
  ['waits while another has attempts left', nodeAfter(2, 'down'), false],
  ['waits after another has become ready', nodeAfter(1, 'running', 10), false],
  ['gives up if the other was ready all along', nodeAfter(0, 'running', 1), true],
  ['gives up if the other keeps exiting too', nodeAfter(6, 'down'), true],
])('after five exits of a node, the start %s', async (_, other, givesUp) => {
  const cluster = {
    system: { readiness: { withinMs: 60_000, waitsFor: () => null } },
    restarts: { isPlanned: () => true },
    runnerOf: () => ({ startFailure: () => null }),
    hasRole: () => false,
    lab: { logFile: () => '/dev/null' },
  }
  let rounds = 0
  const finished = new Startup(cluster as never, [nodeAfter(5, 'down'), other], () => undefined).finish(
    () => rounds++ > 0,
  )
  if (givesUp) await expect(finished).rejects.toThrow('down5 exited')
  else await finished
})
