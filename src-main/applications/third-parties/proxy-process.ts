/** The process of the HTTPS proxy. Each caller has a port of its own, so that its calls find its own links. */
import { createSecureContext } from 'node:tls'
import { listening } from '../../lab/processes/ports'
import { forwarderProcess } from '../../tap/relay/protocol'
import { type Miss, type ConnectTarget, tunnelServer } from './tunnels'

export interface ProxyConfig {
  /** `tunnels` are by host and port */
  callers: { node: string; port: number; tunnels: [string, ConnectTarget][] }[]
  /** the hosts that canned answers stand in for */
  standIns: string[]
}

/** `authority`: the certificate that callers have to trust, in PEM. It comes before the process is ready */
export type ProxyReport = { type: 'authority'; pem: string } | ({ type: 'miss'; node: string } & Miss)

const MISSES_MAX = 50

const { config, report, ready } = forwarderProcess<ProxyConfig, ProxyReport>()
const certificates =
  config.standIns.length > 0 ? await (await import('./certificates')).certificatesFor(config.standIns) : undefined
if (certificates) report({ type: 'authority', pem: certificates.authority })
const secureContext = certificates && createSecureContext({ cert: certificates.cert, key: certificates.key })
const reported = new Set<string>()

await Promise.all(
  config.callers.map(({ node, port, tunnels }) =>
    listening(
      tunnelServer(new Map(tunnels), secureContext, (miss) => reportOnce(node, miss)),
      port,
    ),
  ),
)
ready()

function reportOnce(node: string, miss: Miss): void {
  const key = `${node} ${miss.why} ${miss.target}`
  if (reported.has(key) || reported.size >= MISSES_MAX) return
  reported.add(key)
  report({ type: 'miss', node, ...miss })
}
