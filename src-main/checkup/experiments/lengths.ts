/** How long the faults of a check-up last. */
import type { Report } from '@shared/run/report'
import type { Promises } from '@shared/descriptions/sections/promises'
import { MARGIN_MS } from '../base-plan'

/** Returns the shortest length of a fault, in whole seconds as ms. */
export const shortestFaultMs = ({ outageMs }: Promises): number => wholeSeconds(outageMs + MARGIN_MS)

/** Returns the length of a fault for a system that needs this long to replace a dead node. */
export const faultMsFor = (reactionMs: number, promises: Promises): number =>
  Math.max(shortestFaultMs(promises), wholeSeconds(1.5 * reactionMs + MARGIN_MS))

export const wholeSeconds = (ms: number): number => Math.ceil(ms / 1_000) * 1_000

const USUAL_START_MS = 1_000
/** The first start also loads seeds, which no restart repeats. */
const START_MS_MAX = 30_000

/** Returns how long a service took to start in the run without a fault. */
export const startMsOf = (name: string, control: Report | null): number =>
  Math.min(START_MS_MAX, control?.starts?.find(({ service }) => service === name)?.took_ms ?? USUAL_START_MS)
