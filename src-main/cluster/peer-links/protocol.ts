/**
 * The protocol between the engine and the process that gives each link between nodes its own proxy: the link process of
 * an etcd cluster, or the router of a described system.
 */
import type { Message } from '@shared/languages/text'
import type { LinkSample } from '@shared/run/records/event'

/** `peer`: where the links to this node end */
export interface LinkedNode {
  id: string
  peer: number
}

export interface LinksConfig<N extends LinkedNode = LinkedNode> {
  /** the lab's token, which probes have to know, and by which the nodes' processes are found */
  token: string
  /** has a folder for each node */
  nodesDir: string
  /** origin of the run on CLOCK_MONOTONIC, ns, as a decimal string; reported times count from here */
  originNs: string
  /** interval of the link reports */
  reportEveryMs: number
  nodes: N[]
  /** port of each link's proxy, by the name of the link: `n1-n2` */
  dial: Record<string, number>
  /** by the node of a service that calls the cluster: the port of its link to each of `nodes` */
  callers: Record<string, Record<string, number>>
}

/** What the process reports. Times are ns since the run's origin. */
export type LinksReport =
  /** traffic between nodes that passes no proxy */
  | { type: 'leak'; what: Message }
  /** another program has taken a node's public port */
  | { type: 'lost-port'; port: number }
  /**
   * When each member last answered each other: `answeredNs[a][b]` is the last arrival of data from b at a that followed
   * an arrival of data from a at b. 0 = never. Rows and columns are in the order of `nodes`.
   */
  | { type: 'answers'; answeredNs: number[][] }
  /** the state of all links, by sender */
  | { type: 'links'; links: Record<string, LinkSample[]> }
