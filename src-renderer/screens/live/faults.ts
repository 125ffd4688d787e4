/** The faults on the Live screen: which ones are active, where they act, and the short texts that describe them. */
import type { LiveFrame } from '@shared/run/live'
import { translated } from '@shared/languages/translated'
import { linkTitle } from '@shared/result/charts/link-charts'
import { linkName } from '@shared/vocabulary/links'
import { t } from '../../i18n'

type Fault = LiveFrame['faults'][number]

const ACTIVE: readonly Fault['state'][] = ['applying', 'active', 'undoing']
const NAMED_LINKS_MAX = 2

export const activeFaults = (faults: readonly Fault[]): Fault[] => faults.filter(({ state }) => ACTIVE.includes(state))

/** Returns the active faults that act on a node or on the links to its clients. */
export const faultsAt = (faults: readonly Fault[], node: string): Fault[] =>
  activeFaults(faults).filter(({ at }) => at.nodes.includes(node) || at.clients.includes(node))

/** Returns the active faults of each link as text, by `from-to`. */
export function faultsOnLinks(faults: readonly Fault[]): ReadonlyMap<string, string> {
  const texts = new Map<string, string>()
  for (const fault of activeFaults(faults)) {
    for (const { from, to } of fault.at.links) {
      const [key, text] = [`${from}-${to}`, faultLabel(fault)]
      texts.set(key, texts.has(key) ? `${texts.get(key)}, ${text}` : text)
    }
  }
  return texts
}

export interface ShownFault {
  id: string
  isActive: boolean
  /** number of active faults */
  activeCount: number
  /** time until it begins; 0 if it is active */
  inMs: number
  /** time since it took effect; null = it hasn't yet */
  forMs: number | null
}

/** Returns the active fault, or else the next one. Null: no fault will begin before the run ends. */
export function currentOrNextFault({
  faults,
  nowMs,
  phase,
  ended,
}: Pick<LiveFrame, 'faults' | 'nowMs' | 'phase' | 'ended'>): ShownFault | null {
  if (ended !== null) return null
  const active = activeFaults(faults)
  const [next] =
    phase === 'cleanup'
      ? []
      : faults.filter((fault) => fault.state === 'planned').toSorted((a, b) => a.plannedFromMs - b.plannedFromMs)
  const shown = active[0] ?? next
  if (!shown) return null
  const isActive = active.length > 0
  return {
    id: shown.id,
    isActive,
    activeCount: active.length,
    inMs: isActive ? 0 : Math.max(0, shown.plannedFromMs - nowMs),
    forMs: shown.effectiveFromMs === null ? null : Math.max(0, nowMs - shown.effectiveFromMs),
  }
}

/** Returns the kind and the main parameter, for example `fsync-slow 200ms`. */
export const faultLabel = ({ fault, label }: Pick<Fault, 'fault' | 'label'>): string =>
  label === '' ? fault : `${fault} ${label}`

/** Returns the affected links if there are only a few; otherwise the targets. */
export function targetText({ at, targets }: Fault): string {
  const [there, back] = at.links
  if (at.links.length === 2 && there!.from === back!.to && there!.to === back!.from)
    return `${there!.from}↔${there!.to}`
  const names =
    at.links.length > 0 && at.links.length <= NAMED_LINKS_MAX
      ? at.links.map(({ from, to }) => linkName(from, to))
      : targets
  return names.map(linkTitle).join(', ')
}

/** Returns the measured size or effect; empty = not measured yet. */
export function measuredText({ size, measured }: Fault): string {
  if (size && size.unit !== '') return `${Number(size.seen.toPrecision(3))} ${size.unit}`
  return linkTitle(translated(measured ?? ''))
}

/** Returns the full description for tooltips and screen readers. */
export function faultTitle(fault: Fault): string {
  const measured = measuredText(fault)
  return t.live.faultTitle(fault.id, faultLabel(fault), targetText(fault), measured === '' ? null : measured)
}
