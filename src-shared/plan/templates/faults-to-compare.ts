/**
 * The plan in which values of a described system are compared. The user chooses its faults, link by link. Its
 * expectations ask what a timeout can give: a slow answer still arrives, and nobody waits long for one that never does.
 */
import { type Description, servicesOf } from '../../descriptions/description'
import { settingsUsedBy } from '../../descriptions/setting-use'
import { applyEdits, removeValue, setValue } from '../../yaml/edit'
import { formatDuration } from '../../yaml/units'
import { FAULT_S, firstPlan, type OfferedFault, recovers, scheduleFaults, staysAvailable } from './first-plan'

/** the latency of a slow link, unless the user states another */
export const USUAL_SLOW_MS = 200

/** Returns the services that get the variable or setting at this path of a plan. */
export function servicesReading(path: string, description: Description): string[] {
  return servicesOf(description)
    .filter(
      (service) =>
        path.startsWith(`cluster.env.${service.name}.`) ||
        settingsUsedBy(service, description).some((name) => path === `cluster.settings.${name}`),
    )
    .map(({ name }) => name)
}

/** Returns the two faults that show the costs of a timeout, on the links of these callers, or else on all. */
export function suggestedFaults(offered: readonly OfferedFault[], callers: readonly string[]): string[] {
  const telling = offered.filter(({ effect }) => effect === 'slow' || effect === 'hangs')
  const own = telling.filter(({ caller }) => caller !== null && callers.includes(caller))
  return ([own, telling, offered].find((faults) => faults.length > 0) ?? []).map(({ id }) => id)
}

/** @param reference the description, as the plan has to name it */
export function planToCompare(
  description: Description,
  reference: string,
  title: string,
  chosen: readonly OfferedFault[],
): string {
  const faults = [...new Map(chosen.map((one) => [one.id, one])).values()]
  const { waitsMs } = description.promises
  const waits = formatDuration(waitsMs)
  // A fault, or a client, that ends before the promised time would hide a longer wait.
  const faultS = Math.max(FAULT_S, Math.ceil((2 * waitsMs) / 1_000))
  const { entries, lengthS } = scheduleFaults(faults, faultS)
  const expectations = faults.flatMap(({ id, effect }) =>
    effect === 'slow'
      ? staysAvailable(id, description)
      : [`{ metric: response.max, fault: ${id}, during: fault, is: "<= ${waits}" }`, recovers(id)],
  )
  const values = {
    'load.client.readTimeout': `${faultS}s`,
    'phases.faults': `${lengthS}s`,
    slos: `[{ name: availability, objective: 99%, good: { within: ${waits} } }]`,
    timeline: list(entries),
    expect: list(expectations),
  }
  const edits = Object.entries(values).flatMap(([path, value]) => [
    (now: string) => removeValue(now, path),
    (now: string) => setValue(now, path, value),
  ])
  return applyEdits(firstPlan(description, reference, title), edits)
}

const list = (items: readonly string[]): string => items.map((item) => `\n  - ${item}`).join('') || '[]'
