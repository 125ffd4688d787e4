/** A service starts while one of its dependencies is down. */
import { message } from '@shared/languages/message'
import { endsOf, linkTraits } from '@shared/run/figures/impact'
import type { Report } from '@shared/run/report'
import { MARGIN_MS, promisesOf } from '../base-plan'
import { duringFault } from '../judged'
import { linkIn } from './earlier'
import { always, atMost } from './expectations'
import type { Written } from './metrics'
import { type Basis, type Experiment, type Family, type Subject } from './experiment'
import { startMsOf, wholeSeconds } from './lengths'

const say = message.lifeCycle.experiments

/** The link refuses connections by then. */
const RESTART_MS = 300
/** A process that has exited is started again this long after its dependency has returned, as by a supervisor. */
const SUPERVISOR_MS = 200

/** A link that the service didn't use in its first start gets no experiment. */
export const startsWithout: Family = (subject, { control, runs }) => {
  const { name, calls, hasPeers, isStock } = subject.service
  if (hasPeers || subject.service.control !== 'signals' || isStock) return []
  const used = control?.starts?.find(({ service }) => service === name)?.links
  return calls
    .filter((called) => used?.includes(`${name}->${called}`) ?? true)
    .map((called): Experiment => {
      const [id, link, down] = [`${name}-starts-without-${called}`, `${name}->${called}`, `${called}-down`]
      const isOptional = mayStartWithout(called, subject, control, runs.get(down)?.[0])
      // A service may try for a while before it goes on without an optional dependency.
      const limitMs = ({ description }: Basis): number =>
        wholeSeconds(2 * startMsOf(name, control) + promisesOf(description).outageMs)
      const lengthMs = (basis: Basis): number =>
        RESTART_MS +
        SUPERVISOR_MS +
        (isOptional ? limitMs(basis) + MARGIN_MS / 2 : wholeSeconds(startMsOf(name, control) + MARGIN_MS))
      return {
        id,
        name: say.startsWithout(name, called),
        kind: 'start-without',
        service: name,
        link,
        after: [down],
        entries: [
          { id: `${id}-link`, keys: { fault: 'partition', target: link, mode: 'refuse' }, endsEarlyMs: SUPERVISOR_MS },
          { id, keys: { fault: 'crash', target: name, restart: `${RESTART_MS}ms` } },
        ],
        demand: { kind: 'restart' },
        lengthMs,
        expect: (trial) => [
          ...always(trial),
          { metric: 'exits', fault: id, is: '== 0' },
          ...(isOptional ? [{ metric: 'startup.time', fault: id, is: atMost(limitMs(trial)) } satisfies Written] : []),
        ],
      }
    })
}

/**
 * Whether a running service did useful work without a dependency. It may wait for its database although a page or two
 * work without one, so all its requests must have worked, or one if the dependency speaks HTTP.
 *
 * @param down the run in which the dependency was down
 */
function mayStartWithout(called: string, subject: Subject, control: Report | null, down: Report | undefined): boolean {
  const { service, inbound, plan } = subject
  const users = inbound.map((link) => linkIn(control, link)?.used_by ?? null)
  const own = plan.workload.requests.flatMap(({ name, to }) => (to === service.name ? name : []))
  const areKnown = !users.includes(null)
  const served = (down ? duringFault(down) : []).filter(
    ({ name, total }) => total > 0 && (!areKnown || own.includes(name) || users.flat().includes(name)),
  )
  const worked = served.filter(({ good, total }) => good >= total - 1 && good > 1)
  const isApplication =
    control?.links?.some((one) => endsOf(one.link)[1] === called && linkTraits(one).callsApplication) ?? false
  return !service.isWorker && worked.length > 0 && (worked.length === served.length || (isApplication && areKnown))
}
