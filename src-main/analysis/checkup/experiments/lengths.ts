/** How long the faults of a check-up last. */
import type { Promises } from '@shared/system/sections/promises'
import { MARGIN_MS } from '../base-plan'

/** Returns the shortest length of a fault, in whole seconds as ms. */
export const shortestFaultMs = ({ outageMs }: Promises): number => wholeSeconds(outageMs + MARGIN_MS)

/** Returns the length of a fault for a system that needs this long to replace a dead node. */
export const faultMsFor = (reactionMs: number, promises: Promises): number =>
  Math.max(shortestFaultMs(promises), wholeSeconds(1.5 * reactionMs + MARGIN_MS))

export const wholeSeconds = (ms: number): number => Math.ceil(ms / 1_000) * 1_000
