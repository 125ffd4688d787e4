/** What the map of services needs of a live frame. */
import type { LiveFrame } from '@shared/run/live'
import { faultOf } from '@shared/plan/faults'
import { entryServices } from '@shared/plan/topology/services'
import { perSecond, trafficText } from '@shared/result/live/services'
import { USERS } from '@shared/result/maps/call-layers'
import type { Flow, MapFault, MapMoment } from '@shared/result/maps/service-map'
import type { CallGraph } from '@shared/services/service'
import { activeFaults, faultLabel } from './faults'

export const REQUEST_WIDTHS = ['auto', '44px', '56px', '78px']

export function mapOf(frame: LiveFrame): { graph: CallGraph; moment: MapMoment } {
  const { services, nodes, requests } = frame
  const entries = entryServices(services, requests)
  const faults = activeFaults(frame.faults).map((fault): MapFault => {
    const isCut = faultOf(fault.fault).takesOut({}) === 'links'
    return {
      ...fault.at,
      text: faultLabel(fault),
      family: fault.family,
      size: fault.label,
      effect: isCut ? 'cut' : 'touched',
    }
  })
  const hasLoad = frame.nowMs > 0 && !frame.ended && frame.phase !== 'cleanup'
  return { graph: { services, entries }, moment: { nodes, faults, flows: hasLoad ? flowsOf(frame, entries) : {} } }
}

function flowsOf({ requests, calls }: LiveFrame, entries: readonly string[]): Record<string, Flow> {
  const rateOf = (some: LiveFrame['requests']): number => some.reduce((sum, { perS }) => sum + perS, 0)
  const perRequest = (perS: number | null): number | null =>
    perS === null || rateOf(requests) === 0 ? null : perS / rateOf(requests)
  return Object.fromEntries([
    ...entries.map((name): [string, Flow] => {
      const own = requests.filter(({ to }) => to === name)
      const isFailing = own.some(({ error }) => error !== null)
      return [`${USERS}->${name}`, { label: perSecond(rateOf(own)), perRequest: perRequest(rateOf(own)), isFailing }]
    }),
    ...calls.map((one): [string, Flow] => [
      one.link,
      { label: trafficText(one), perRequest: perRequest(one.perS), isFailing: one.failedPerS + one.givenUpPerS > 0 },
    ]),
  ])
}

/** Returns a height in which the map of most systems fits. Larger ones shrink, and then scroll. */
export const mapPanelPx = ({ services }: Pick<LiveFrame, 'services'>): number =>
  Math.min(400, 196 + 16 * Math.max(0, services.length - 5))
