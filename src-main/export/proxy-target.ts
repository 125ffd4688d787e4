/**
 * The `target.yaml` of an export to the Chaos Toolkit: a system whose links pass Toxiproxy, as those of `faultline up`
 * do.
 */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { clientProxy, peerProxy } from '@shared/plan/faults/proxy-calls'
import { groupNames } from '@shared/plan/load/loads'
import type { Plan } from '@shared/plan/plan'
import { text } from '@shared/yaml/field'
import { type Opened, readFormat } from '@shared/yaml/format'
import { nodeMethods } from '@shared/plan/schedule'
import { peerLinks } from '@shared/plan/topology/base-network'
import { dials, entryNodes } from '@shared/plan/topology/services'
import { targetFormat } from './target'

const say = message.exporting.target

export interface ProxyTarget {
  toxiproxy: string
  /** for each node, an address that answers with JSON: `id`, `role`, `term` and `pid` */
  status: Record<string, string>
  /**
   * shell commands by name: `leader` prints the leader's id; the others get `$NODE` and `$PID`, and are called as the
   * signal or call that they perform
   */
  commands: Record<string, string>
}

const signals = ['SIGKILL', 'SIGSTOP', 'SIGCONT']

const address = text({
  help: say.address,
  maxLength: 500,
  pattern: /^https?:\/\/\S+$/,
  like: say.addressLike,
})
const command = text({ help: say.command, maxLength: 2_000 })
/** No command can replace these calls. */
const ONLY_IN_LAB: readonly string[] = ['DISCARD', 'NAMES', 'SETTINGS', 'DEPLOY']

export function parseProxyTarget(written: string): Opened<ProxyTarget> {
  return readFormat(written, targetFormat('toxiproxy', 'status', 'commands'), (root) => {
    const status = root.openMap('status')
    const commands = root.map('commands', {
      known: ['leader', ...signals, ...nodeMethods.filter((method) => !ONLY_IN_LAB.includes(method))],
    })
    return {
      toxiproxy: (root.read('toxiproxy', address) ?? '').replace(/\/$/, ''),
      status: Object.fromEntries((status?.keys ?? []).map((node) => [node, status!.read(node, address) ?? ''])),
      commands: Object.fromEntries(commands.keys.map((name) => [name, commands.read(name, command) ?? ''])),
    }
  })
}

/** The line that `faultline up` prints, as far as it is needed here. */
export interface UpLine {
  nodes: { id: string; http: string }[]
  toxiproxy: string
  admin: string
  token: string
}

/**
 * The first `target.yaml`.
 *
 * @param up the running system; null = an example to fill in
 */
export function newProxyTarget(plan: Plan, up: UpLine | null): string {
  // Only our own nodes report their role and pid.
  if (up !== null && !has(plan, 'redirects')) return throughAdmin(up)
  if (has(plan, 'services')) return inCompose(plan)
  const { toxiproxy, nodes, admin, token } = up ?? {
    toxiproxy: 'http://127.0.0.1:8474',
    nodes: [{ id: 'n1', http: 'http://127.0.0.1:2001' }],
    admin: 'http://127.0.0.1:2000',
    token: 'TOKEN',
  }
  return `# Where the exported faults act.${up ? '' : ' Replace the values by yours, and export again.'}
target: 1
toxiproxy: ${toxiproxy}      # it has a proxy for each link: n1-n2 for n1's connection to n2, and client-n1
status:                                # JSON with id, role, term and pid
${nodes.map(({ id, http }) => `  ${id}: ${http}/status\n`).join('')}commands:                              # $NODE is the node, $PID its process. \`leader\` can print the leader's id, if status doesn't tell
  SIGKILL: kill -KILL $PID
  SIGSTOP: kill -STOP $PID
  SIGCONT: kill -CONT $PID
  STOP: kill -TERM $PID
  START: >-
    curl --fail --silent --request POST --header 'Authorization: Bearer ${token}' ${admin}/nodes/$NODE/start
`
}

/** For other systems, `faultline up` itself names the leader and sends the signals. */
function throughAdmin({ toxiproxy, admin, token }: UpLine): string {
  const curl = `curl --fail --silent --show-error --header 'Authorization: Bearer ${token}'`
  const call = (name: string): string => `${curl} --request POST ${admin}/nodes/$NODE/calls/${name}`
  const calls = [...signals, 'STOP', 'START'].map((name) => `  ${name}: ${JSON.stringify(call(name))}\n`)
  return `# Where the exported faults act.
target: 1
toxiproxy: ${toxiproxy}
commands:
  leader: >-
    ${curl} ${admin}/leader | cut -d '"' -f 4
${calls.join('')}`
}

/** Without a file, Compose would look for one in the parent folders, and act on that project. */
const COMPOSE = 'docker compose -f PATH/compose.yaml'

/** An example for services, with the names that their proxies must have. */
function inCompose(plan: Plan): string {
  const links = peerLinks(plan).filter(({ from, to }) => dials(plan.cluster, from, to))
  const clients = groupNames(plan).flatMap((group) => entryNodes(plan).map((node) => clientProxy(group, node)))
  const leader = "  leader: exit 1                       # write a command that prints the leader's node\n"
  return `# Where the exported faults act. Replace the values by yours, and export again.
# Each link that a fault acts on has to pass a proxy that is named CALLER-CALLED:
${[...links.map(peerProxy), ...clients].map((proxy) => `#   ${proxy}\n`).join('')}target: 1
toxiproxy: http://127.0.0.1:8474
commands:                              # $NODE is the service, or its replica. In Compose, each replica needs a service of its own
${has(plan, 'leader') ? leader : ''}  SIGKILL: ${COMPOSE} kill $NODE
  SIGSTOP: ${COMPOSE} pause $NODE
  SIGCONT: ${COMPOSE} unpause $NODE
  STOP: ${COMPOSE} stop $NODE
  START: ${COMPOSE} start $NODE
`
}
