/** The recent changes and the settings of a drill's services, as a trainee reads them. */
import { drillWords, grammar } from '../../languages'
import { translated } from '../../languages/translated'
import type { Change, Controls } from '../../plan/templates/drill-controls'

const say = drillWords.controls

const UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1_000],
] as const

/** Returns when and by whom a change was made, and what it says and sets. */
export function changeWords({ atMs, by, text, isOwn, settings }: Change, nowMs: number) {
  const agoMs = Math.max(1_000, nowMs - atMs)
  const [unit, unitMs] = UNITS.find(([, ms]) => agoMs >= ms)!
  return {
    when: say.ago(Math.floor(agoMs / unitMs), unit),
    who: isOwn ? drillWords.lane : translated(by ?? ''),
    what: translated(text ?? ''),
    settings: grammar.series(settings.map(({ name, from, to }) => `${name} ${from} → ${to}`)),
  }
}

/** Returns both lists for a terminal, the newest change first. */
export function controlsText({ changes, settings }: Controls, nowMs: number): string {
  const changeLines = changes.toReversed().map((change) => {
    const { when, who, what, settings: set } = changeWords(change, nowMs)
    return `  ${[change.id, when, change.place, who, what, set].filter((part) => part !== '').join('  ')}`
  })
  const settingLines = settings.map(({ name, value, services }) => `  ${name}=${value}  (${grammar.series(services)})`)
  return [
    ...(changes.length === 0 ? [say.noChanges] : [say.changes, ...changeLines]),
    ...(settings.length === 0 ? [] : [say.settings, ...settingLines]),
  ].join('\n')
}
