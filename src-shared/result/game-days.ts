/** The game days in a team's report, and who has had which role. */
import { drillWords, grammar, texts } from '../languages'
import { translated } from '../languages/translated'
import { roleNames } from '../run/drills/game-day'
import type { GameDayResult } from '../run/drills/game-day-result'
import { personKey, type Team } from '../run/drills/team'
import { type Cell, type Column, note, type Section, section, table } from './document'
import { roughly } from './postmortem/words'

const say = texts.postmortems.gameDays
const { team: teamWords } = texts.training

const roleTitles = roleNames.map((role) => drillWords.roles[role])

export function gameDays({ gameDays: days }: Team): Section | null {
  if (days.length === 0) return null
  const rows = days.map((day): Cell[] => [
    { kind: 'time', iso: day.started },
    translated(day.drill.service),
    ...roleNames.map((role) => grammar.series(day.team.flatMap((one) => (one.role === role ? one.name : []))) || null),
    ...timesOf(day),
    day.severity === null ? null : `SEV${day.severity}`,
    day.updates,
  ])
  const { started, drill, declared } = teamWords.columns
  const columns = [started, drill, ...roleTitles, declared, say.recovery, say.severity]
  return section(
    'team-game-days',
    say.title,
    [table('team-game-days', [...columns, { name: say.updates, quantity: 'count' }], rows), note(say.note)],
    { isTitled: true },
  )
}

function timesOf({ declaration, declared_ms, recovery, recovered_ms, void: reason }: GameDayResult): Cell[] {
  if (reason !== null) return [say.void, say.void]
  return [
    declared_ms === null ? teamWords.declarations[declaration] : roughly(declared_ms),
    recovered_ms !== null ? roughly(recovered_ms) : recovery === 'calm' ? say.noOutage : say.notRecovered,
  ]
}

/** Those who have only played alone are listed too: they have had no role yet. */
export function rotation({ gameDays: days, people }: Team): Section | null {
  const held = days.flatMap((day) => day.team.map((one) => ({ ...one, day })))
  if (held.length === 0) return null
  const names = new Map([...people, ...held].map(({ name }) => [personKey(name), name]))
  const rows = [...names]
    .toSorted(([, a], [, b]) => a.localeCompare(b))
    .map(([key, name]): Cell[] => {
      const own = held.filter((one) => personKey(one.name) === key)
      const counts = roleNames.map((role) => new Set(own.flatMap((one) => (one.role === role ? one.day : []))).size)
      const latest = own.filter(({ day }) => day === own.at(-1)!.day).map(({ role }) => drillWords.roles[role])
      const lacking = roleTitles.filter((_, i) => counts[i] === 0)
      return [name, ...counts, grammar.series([...new Set(latest)]) || null, grammar.series(lacking) || null]
    })
  const counted = roleTitles.map((name): Column => ({ name, quantity: 'count' }))
  return section(
    'team-roles',
    say.roles,
    [table('team-roles', [teamWords.person, ...counted, say.latest, say.lacking], rows), note(say.rolesNote)],
    { isTitled: true },
  )
}
