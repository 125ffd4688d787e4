/** Starts clusters of real nodes for the tests of a file, and closes them after each test. */
import { fileURLToPath } from 'node:url'
import { afterEach } from 'vitest'
import { NodeProcesses, type ClusterOptions } from './processes'

/** The node as `npm run build` made it. */
const ENTRY = fileURLToPath(new URL('../../../out/main/node.js', import.meta.url))

interface Closable {
  close(): void | Promise<void>
}

/** Call this at the top of the file: it registers a hook. */
export function nodeSuite() {
  const open: Closable[] = []
  afterEach(async () => {
    for (const item of open.splice(0)) await item.close()
  })

  /** Closes the item after the test. */
  const keep = <T extends Closable>(item: T): T => {
    open.push(item)
    return item
  }
  /** Prepares a cluster for several tests; the caller closes it. */
  const lasting = (nodes: number, options?: ClusterOptions): Promise<NodeProcesses> =>
    NodeProcesses.prepare(ENTRY, nodes, options)
  /** Prepares a cluster for this test, without starting its nodes. */
  const prepared = async (nodes: number, options?: ClusterOptions): Promise<NodeProcesses> =>
    keep(await lasting(nodes, options))
  const started = async (nodes: number, options?: ClusterOptions): Promise<NodeProcesses> => {
    const cluster = await prepared(nodes, options)
    cluster.start()
    return cluster
  }
  return { keep, lasting, prepared, started }
}
