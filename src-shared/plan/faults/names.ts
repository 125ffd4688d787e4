/** The fault on the names by which containers find a service. */
import { message } from '../../languages/message'
import { calledByContainers } from '../capabilities'
import type { Call } from '../schedule'
import { faultsWith } from './fault'

const say = message.containerLinks.unresolvable

export interface NamesBody {
  id: string
  isResolvable: boolean
}

export const nameFaults = {
  unresolvable: faultsWith({ family: 'network' })({
    help: say.help,
    everyday: say.everyday,
    caution: say.caution,
    needs: ['container-links'],
    alsoCalled: ['dns', 'dns-error', 'dns-failure', 'dns-outage', 'block-dns', 'nxdomain', 'enotfound', 'unknown-host'],
    wholeServices({ services }) {
      const among = services.filter(({ name }) => calledByContainers({ services }).includes(name))
      return among.length > 0 ? { among, help: say.target } : null
    },
    takesOut: () => 'links', // its nodes run on, so other faults can act on them
    calls({ id, drawn: { nodes } }) {
      const set = (isResolvable: boolean): Call[] =>
        nodes.map((path) => ({ method: 'NAMES', path, body: { id, isResolvable } satisfies NamesBody }))
      return { calls: set(false), undo: set(true).toReversed() }
    },
  }),
}
