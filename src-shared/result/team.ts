/** The results of a team as a document: people by drills, the failures that they miss, and their progress. */
import { drillWords, grammar, texts, words } from '../languages'
import { translated } from '../languages/translated'
import type { DrillResult } from '../run/drills/drill-result'
import { byDrill, firstAttempts, type Team } from '../run/drills/team'
import { median } from '../stats/quantiles'
import type { DrillCause } from '../vocabulary/diagnosis'
import {
  type Cell,
  type Column,
  columnsOf,
  type Document,
  type Inline,
  note,
  paragraph,
  partsOf,
  type Section,
  section,
  type Table,
  table,
  toned,
} from './document'
import { gameDays, rotation } from './game-days'
import { scoreTone } from './runs'
import { count, duration, type Quantity } from './words/numbers'

const say = texts.training.team

const causeName = (cause: DrillCause): string => words.diagnosis.causes[cause]

/** @param team has at least one result, which may be void */
export function describeTeam(team: Team): Document {
  const attempts = team.people.flatMap((person) => person.attempts)
  const starts = [...attempts, ...team.gameDays].map(({ started }) => started).toSorted()
  const time = (iso: string): Inline => ({ kind: 'time', iso })
  const details = attempts.length > 0 ? [declaring(team), diagnosis(team), damage(team), progress(team)] : []
  return {
    title: say.title,
    facts:
      starts.length === 0
        ? []
        : starts.length === 1
          ? [time(starts[0]!)]
          : [[time(starts[0]!), ' – ', time(starts.at(-1)!)]],
    parts: partsOf([
      [
        'summary',
        null,
        [summary(team, attempts.length), attempts.length > 0 ? failures(team) : null, gameDays(team), rotation(team)],
      ],
      ['drills', say.questions.drills, details],
      ['people', say.questions.people, attempts.length > 0 ? [people(team), allAttempts(team)] : []],
    ]),
  }
}

function summary(team: Team, attempts: number): Section {
  const sentences = [
    ...(attempts > 0 ? [say.played(team.people.length, team.drills.length, attempts)] : []),
    ...(team.gameDays.length > 0 ? [texts.postmortems.gameDays.played(team.gameDays.length)] : []),
    ...(attempts + team.gameDays.length === 0 ? [say.noneCounts] : []),
    ...(team.void > 0 ? [say.void(team.void)] : []),
    ...missedMost(team),
  ]
  const points = ({ points: total }: DrillResult): Cell => ({ kind: 'tone', tone: scoreTone(total), text: `${total}` })
  return section(
    'team-summary',
    say.summary,
    [
      paragraph(grammar.sentences(sentences)),
      attempts > 0 && { ...matrix('team-points', team, 'count', points), title: say.points },
      attempts > 0 && note(say.firstNote),
    ],
    { isBelow: true },
  )
}

function missedMost({ failures: all }: Team): string[] {
  const most = all[0]?.missedBy.length
  if (most === undefined) return []
  if (most === 0) return [say.noneMissed]
  const worst = all.filter(({ missedBy }) => missedBy.length === most)
  return [say.missedMost(worst.map(({ cause, met }) => grammar.noted(causeName(cause), say.outOf(most, met))))]
}

function failures({ failures: all }: Team): Section {
  const columns = { cause: null, met: 'count', undeclared: 'count', missed: 'count', taken: null, who: null } as const
  const rows = all.map(({ cause, met, undeclared, missedBy, takenFor }): Cell[] => [
    causeName(cause),
    met,
    undeclared,
    missedBy.length,
    grammar.series(takenFor.map(causeName)) || null,
    grammar.series([...new Set(missedBy)]) || null,
  ])
  return section(
    'team-failures',
    say.failures.title,
    [rows.length > 0 && table('team-failures', columnsOf(say.failures.columns, columns), rows, say.failures.table)],
    { isBelow: true },
  )
}

/** Returns a table with a row for each person and a column for each drill, of the first attempts. */
function matrix(id: string, team: Team, quantity: Quantity | null, cellOf: (first: DrillResult) => Cell): Table {
  const names = drillNames(team)
  const columns = team.drills.map((drill): Column => ({ name: names.get(drill.id)!, ...(quantity && { quantity }) }))
  const rows = team.people.map((person): Cell[] => {
    const played = byDrill(person)
    return [
      person.name,
      ...team.drills.map((drill) => (played.has(drill.id) ? cellOf(played.get(drill.id)![0]!) : null)),
    ]
  })
  return { ...table(id, [say.person, ...columns], rows), isWide: true }
}

/** Two drills, or two versions of one, can have the same service. Their ids then tell them apart. */
function drillNames({ drills }: Team): Map<string, string> {
  const byService = Map.groupBy(drills, ({ service }) => service)
  return new Map(
    drills.map(({ id, service }) => [
      id,
      byService.get(service)!.length > 1 ? grammar.noted(translated(service), id) : translated(service),
    ]),
  )
}

const declarationOf = ({ declaration, declared_ms }: DrillResult): Cell =>
  declared_ms ?? {
    kind: 'tone',
    tone: ['calm', 'declared'].includes(declaration) ? 'good' : 'bad',
    text: say.declarations[declaration],
  }

const declaring = (team: Team): Section =>
  section('team-declaring', say.declaring.title, [
    matrix('team-declaring', team, 'duration', declarationOf),
    note(say.declaring.note),
  ])

const diagnosis = (team: Team): Section =>
  section('team-diagnosis', drillWords.parts.diagnosis, [
    matrix('team-diagnosis', team, 'count', ({ parts }) => parts.diagnosis),
    note(say.diagnosisNote),
  ])

function damage(team: Team): Section {
  const own = matrix('team-damage', team, 'count', (first) => first.damage.trainee)
  const attempts = team.people.flatMap(firstAttempts)
  const unattended = team.drills.map(({ id }) =>
    median(attempts.flatMap((one) => (one.drill.id === id ? (one.damage.unattended ?? []) : []))),
  )
  const isMeasured = unattended.some((value) => value !== null)
  return section('team-damage', drillWords.damage.title, [
    isMeasured ? { ...own, rows: [...own.rows, [{ kind: 'note', text: say.unattended }, ...unattended]] } : own,
    note(say.damageNote),
  ])
}

/** Drills differ in difficulty, so only attempts at the same drill are compared. */
function progress(team: Team): Section {
  const names = drillNames(team)
  const rows = team.people.flatMap((person) =>
    [...byDrill(person)].flatMap(([id, attempts]): Cell[][] => {
      const [first, last] = [attempts[0]!, attempts.at(-1)!]
      if (first === last) return []
      const change = (text: (attempt: DrillResult) => string): string => `${text(first)} → ${text(last)}`
      return [
        [
          person.name,
          names.get(id)!,
          attempts.length,
          change(({ points }) => count(points)),
          change((one) => (one.declared_ms === null ? say.declarations[one.declaration] : duration(one.declared_ms))),
          change(({ parts }) => count(parts.diagnosis)),
          change((one) => count(one.damage.trainee)),
        ],
      ]
    }),
  )
  const columns = {
    person: null,
    drill: null,
    attempts: 'count',
    points: null,
    declared: null,
    diagnosis: null,
    damage: null,
  } as const
  return section(
    'team-progress',
    say.progress.title,
    rows.length === 0
      ? [note(say.progress.none)]
      : [table('team-progress', columnsOf(say.columns, columns), rows), note(say.progress.note)],
  )
}

function people(team: Team): Section {
  const rows = team.people.map((person): Cell[] => {
    const firsts = firstAttempts(person)
    const faults = firsts.flatMap((attempt) => attempt.failures).filter(({ cause }) => cause !== null)
    const countOf = (kind: DrillResult['declaration']): number =>
      firsts.filter(({ declaration }) => declaration === kind).length
    return [
      person.name,
      firsts.length,
      median(firsts.flatMap(({ declared_ms }) => declared_ms ?? [])),
      countOf('missed'),
      countOf('false-alarm'),
      faults.length === 0 ? null : say.outOf(faults.filter(({ named }) => named).length, faults.length),
      firsts.reduce((sum, { hints }) => sum + hints, 0),
    ]
  })
  const columns = {
    person: null,
    drills: 'count',
    median: 'duration',
    undeclared: 'count',
    alarms: 'count',
    named: null,
    hints: 'count',
  } as const
  return section('team-people', say.people, [table('team-people', columnsOf(say.columns, columns), rows)])
}

function allAttempts(team: Team): Section {
  const names = drillNames(team)
  const rows = team.people.flatMap(({ name, attempts }) =>
    attempts.map((attempt): Cell[] => [
      name,
      names.get(attempt.drill.id)!,
      { kind: 'time', iso: attempt.started },
      attempt.points,
      declarationOf(attempt),
      attempt.parts.diagnosis,
      attempt.damage.trainee,
      attempt.failures.length === 0
        ? say.noIncident
        : attempt.failures.flatMap(({ cause, named }, i) => [
            i > 0 ? grammar.series(['', '']) : '',
            cause === null ? drillWords.unknownCause : toned(named, causeName(cause), say.unnamed(causeName(cause))),
          ]),
      suspicionOf(attempt),
    ]),
  )
  const columns = {
    person: null,
    drill: null,
    started: null,
    points: 'count',
    declared: 'duration',
    diagnosis: 'count',
    damage: 'count',
    failure: null,
    suspected: null,
  } as const
  return section('team-attempts', say.attempts, [table('team-attempts', columnsOf(say.columns, columns), rows)])
}

function suspicionOf({ suspected }: DrillResult): Cell {
  if (suspected === null) return null
  const named = grammar.series(suspected.causes.map(causeName)) || say.nothingWrong
  return suspected.text === '' ? named : grammar.labelled(named, suspected.text)
}
