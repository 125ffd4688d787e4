/** What the translation of a fault for Chaos Mesh takes and returns. */
import { isText, type Text } from '@shared/languages/text'
import type { FaultSpec, Plan } from '@shared/plan/plan'
import type { DrawnTarget } from '@shared/plan/schedule'
import { distinct } from './exported'
import type { FaultPods } from './service-pods'

export interface ChaosContext {
  plan: Plan
  spec: FaultSpec
  /** what a run would act on, with symbolic roles */
  drawn: DrawnTarget
  pods: FaultPods
}

export interface ChaosObject {
  kind: 'PodChaos' | 'NetworkChaos' | 'HTTPChaos' | 'IOChaos' | 'TimeChaos' | 'StressChaos'
  spec: Record<string, unknown>
}

/** The objects that together stand for a fault. */
export interface Counterpart {
  objects: ChaosObject[]
  /** how their effect differs from that of the fault */
  changed: Text[]
}

/** A text says why there is no counterpart. */
export type Translation = Counterpart | Text

export const onlyNotes = (changed: Text[]): Counterpart => ({ objects: [], changed })

/** Joins the translations of a fault's parts. If one of them has no counterpart, the fault has none. */
export function combined(parts: readonly Translation[]): Translation {
  const found = parts.flatMap((part) => (isText(part) ? [] : part))
  const changed = distinct(found.flatMap((part) => part.changed))
  return parts.find(isText) ?? { objects: found.flatMap(({ objects }) => objects), changed }
}
