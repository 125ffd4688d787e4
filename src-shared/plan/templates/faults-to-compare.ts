/**
 * The plan in which values of a described system are compared. The user chooses its faults, link by link. Its
 * expectations ask what a timeout can give: a slow answer still arrives, and nobody waits long for one that never does.
 */
import { type Description, namedRequestsOf, servicesOf } from '../../descriptions/description'
import { isMixed } from '../../descriptions/named/request'
import { settingsUsedBy } from '../../descriptions/setting-use'
import { applyEdits, removeValue, setValue } from '../../yaml/edit'
import { formatDuration } from '../../yaml/units'
import { type FaultEffect, firstPlan, type OfferedFault } from './first-plan'

/** the latency of a slow link, unless the user states another */
export const USUAL_SLOW_MS = 200

const FAULT_S_MIN = 4
/** Success has to last for 5 s to count as recovered. */
const PAUSE_S = 8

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
  const faultS = Math.max(FAULT_S_MIN, Math.ceil((2 * waitsMs) / 1_000))
  const requests = namedRequestsOf(description).filter(isMixed)
  const expectations = (id: string, effect: FaultEffect): string[] =>
    effect === 'slow'
      ? (requests.length > 0 ? requests.map(({ name }) => ` op: ${name},`) : ['']).map(
          (op) => `{ metric: availability,${op} fault: ${id}, during: fault, is: ">= 99%" }`,
        )
      : [
          `{ metric: response.max, fault: ${id}, during: fault, is: "<= ${waits}" }`,
          `{ metric: recovery.from_heal, fault: ${id}, is: "<= 3s" }`,
        ]
  const values = {
    'load.client.readTimeout': `${faultS}s`,
    'phases.faults': `${Math.max(0, faults.length - 1) * (faultS + PAUSE_S) + faultS}s`,
    slos: `[{ name: availability, objective: 99%, good: { within: ${waits} } }]`,
    timeline: list(
      faults.map(({ id, fault }, at) => `{ id: ${id}, at: ${at * (faultS + PAUSE_S)}s, for: ${faultS}s, ${fault} }`),
    ),
    expect: list(faults.flatMap(({ id, effect }) => expectations(id, effect))),
  }
  const edits = Object.entries(values).flatMap(([path, value]) => [
    (now: string) => removeValue(now, path),
    (now: string) => setValue(now, path, value),
  ])
  return applyEdits(firstPlan(description, reference, title), edits)
}

const list = (items: readonly string[]): string => items.map((item) => `\n  - ${item}`).join('') || '[]'
