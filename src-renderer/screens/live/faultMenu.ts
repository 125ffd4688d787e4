/**
 * What can be done to a node or a link of the running cluster. The engine injects each action as a fault: it is
 * measured, shown on the timeline, and undone when the run ends.
 */
import { shallowRef } from 'vue'
import type { RequestOf } from '@shared/api/contract'
import type { LiveFrame } from '@shared/run/live'
import { lacking } from '@shared/plan/capabilities'
import type { Deployable } from '@shared/plan/deployable'
import { faultOf } from '@shared/plan/faults'
import { USERS } from '@shared/result/maps/call-layers'
import { UNNAMED } from '@shared/services/names'
import { t } from '../../i18n'
import type { MenuItem } from '../../parts/MenuBox.vue'
import { live } from '../../stores/live'
import type { MapPlace } from './placeMenu'
import { type Action, serviceActions } from './serviceActions'

/** The service or node for which a person is choosing a value to deploy; null = there is none. */
export const deployment = shallowRef<{ target: string; choices: Deployable[] } | null>(null)

/** Lists the actions on a place, then the injected faults that act there and can be ended. */
export function faultMenu(at: MapPlace): MenuItem[] {
  const { frame } = live
  if (!frame || !live.canInject) return []
  const active = frame.faults.filter(
    (fault) => fault.state === 'active' && live.manual.includes(fault.id) && actsAt(fault, at, frame),
  )
  return [
    ...faultMenuItems(frame, at, live.inject),
    ...deployItems(frame, at),
    ...active.map(({ id }, i) => ({
      text: t.live.actions.end(id),
      isApart: i === 0,
      run: () => void live.endFault(id),
    })),
  ]
}

/** Lists the faults that the system allows at a place. */
export const faultMenuItems = (
  frame: LiveFrame,
  at: MapPlace,
  inject: (fault: RequestOf<'run:inject'>) => unknown,
): MenuItem[] =>
  actionsAt(frame, at)
    .filter(({ fault }) => lacking(frame.capabilities, faultOf(fault).needs) === null)
    .map(({ label, ...fault }) => ({ text: t.live.actions[label], run: () => void inject(fault) }))

/** A deployment needs a value, so it opens a dialog. */
function deployItems(frame: LiveFrame, at: MapPlace): MenuItem[] {
  if (!('node' in at)) return []
  const service = frame.services.find(({ name, nodes }) => name === at.node || nodes.includes(at.node))?.name ?? UNNAMED
  const choices = (frame.deployable ?? []).filter((one) => one.service === service)
  const run = (): void => void (deployment.value = { target: at.node, choices })
  return choices.length === 0 ? [] : [{ text: t.live.deploy.item, run }]
}

function actionsAt(frame: LiveFrame, at: MapPlace): Action[] {
  if (frame.capabilities.includes('services')) return serviceActions(frame, at)
  return 'node' in at ? nodeActions(frame, at.node) : linkActions(at.from, at.to)
}

function nodeActions({ leader, nodes }: LiveFrame, node: string): Action[] {
  const isLeader = leader?.node === node
  return [
    { label: 'crash', fault: 'crash', target: node, values: {} },
    { label: 'pause', fault: 'pause', target: node, values: {} },
    { label: 'restart', fault: 'restart', target: node, values: {} },
    { label: 'slowDisk', fault: 'fsync-slow', target: node, values: { delay: '50ms' } },
    { label: 'busyCpu', fault: 'loop-stall', target: node, values: { stall: '200ms' } },
    ...(nodes.length > 1
      ? ([
          { label: 'isolate', fault: 'partition', target: node, values: { mode: 'drop' } },
          isLeader
            ? { label: 'transferAway', fault: 'transfer', target: node, values: {} }
            : { label: 'makeLeader', fault: 'transfer', target: 'leader', values: { to: node } },
        ] satisfies Action[])
      : []),
  ]
}

function linkActions(from: string, to: string): Action[] {
  const [both, one] = [`${from}<->${to}`, `${from}->${to}`]
  return [
    { label: 'cut', fault: 'partition', target: both, values: { mode: 'drop' } },
    { label: 'cutOneWay', fault: 'partition', target: one, values: { mode: 'drop' } },
    { label: 'delay', fault: 'latency', target: both, values: { latency: '100ms' } },
    { label: 'delayOneWay', fault: 'latency', target: one, values: { latency: '100ms' } },
    { label: 'lose', fault: 'loss', target: both, values: { share: '20%' } },
    { label: 'loseOneWay', fault: 'loss', target: one, values: { share: '20%' } },
  ]
}

/** The link between two services carries both directions. */
function actsAt({ at }: LiveFrame['faults'][number], place: MapPlace, { services }: LiveFrame): boolean {
  const isIn = (id: string, name: string): boolean =>
    id === name || services.some((service) => service.name === name && service.nodes.includes(id))
  const hasLink = (a: string, b: string): boolean => at.links.some(({ from, to }) => isIn(from, a) && isIn(to, b))
  if ('node' in place)
    return [...at.nodes, ...at.clients, ...at.links.flatMap(({ from, to }) => [from, to])].some((id) =>
      isIn(id, place.node),
    )
  if (place.from === USERS) return at.groups.length > 0 || at.clients.some((id) => isIn(id, place.to))
  return hasLink(place.from, place.to) || (services.length > 0 && hasLink(place.to, place.from))
}
