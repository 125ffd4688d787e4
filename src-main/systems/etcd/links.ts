/**
 * The link process: gives each directed link between etcd members a proxy of its own.
 *
 * All members dial a peer at the same advertised address, so a proxy in front of a member can't tell its links apart.
 * But etcd's peer client honors HTTPS_PROXY. Each member gets its own CONNECT server, which knows who dials, and joins
 * the connection to the proxy of that link. Behind the proxy, the connection arrives here again and goes on to the
 * receiving member.
 *
 * `../../cluster/peer-links/link-end.ts` is the end behind the proxies. There is one process for all links, and it does nothing else.
 */
import { createServer as createHttpServer } from 'node:http'
import type { Socket } from 'node:net'
import { listening } from '../../lab/processes/ports'
import { passOn } from '../../lab/processes/sockets'
import { firstLine } from '../../tap/relay/proxy-loops'
import { linkProcess } from '../../cluster/peer-links/link-end'
import type { LinkedNode } from '../../cluster/peer-links/protocol'
import { Answers } from '../../cluster/peer-links/traffic'

/** `peer` is advertised as the member's peer URL. */
export interface EtcdMember extends LinkedNode {
  /** the port on which this member's etcd accepts its peers */
  raft: number
  /** this member's CONNECT server, through which its etcd dials all peers */
  connect: number
  /** whether it starts with the cluster; the others join it later */
  isFounder: boolean
}

const ANSWERS_EVERY_MS = 20

const { nodes: members, dial, ids, nowNs, report, listenForLinks, begin } = linkProcess<EtcdMember>()
/**
 * The members that start together. First, each of them asks every other one whether the cluster exists already. None
 * can answer yet, and etcd would wait a second for each, so these first connections are refused.
 */
const founders = members.filter(({ isFounder }) => isFounder)
const answers = new Answers(ids, nowNs)

await Promise.all(
  members.flatMap((member) => [
    listenForDials(member),
    listenForLinks(member, () => member.raft, { data: (from) => answers.arrived(from, member.id) }),
  ]),
)
setInterval(() => report({ type: 'answers', answeredNs: answers.answeredNs }), ANSWERS_EVERY_MS)
begin()

/** The member's way out: joins each connection that its etcd opens to the proxy of the link. */
function listenForDials({ id, connect: port, isFounder }: EtcdMember): Promise<number> {
  const unasked = new Set(isFounder ? founders : [])
  const server = createHttpServer((_, response) => response.writeHead(405).end())
  server.on('connect', (request, client: Socket, head) => {
    client.on('error', () => client.destroy()) // also for a refused connection, whose member may be gone by now
    const to = members.find(({ peer }) => request.url?.endsWith(`:${peer}`))
    const proxy = to && dial[`${id}-${to.id}`]
    if (proxy === undefined || unasked.delete(to!)) return void client.end('HTTP/1.1 502 Bad Gateway\r\n\r\n')
    passOn(client, proxy, (link) => {
      link.write(firstLine(id, 'raft'))
      client.write('HTTP/1.1 200 OK\r\n\r\n')
      if (head.length > 0) link.write(head)
    }).on('data', () => answers.arrived(to!.id, id))
  })
  return listening(server, port)
}
