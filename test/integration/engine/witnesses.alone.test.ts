/**
 * Holds what a result says about links and exits against what the services themselves wrote down: gunicorn, Go, a JVM,
 * Node, `pg` and nginx. This needs the machine alone, because their timeouts are short.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { parseDocument, stringify } from 'yaml'
import { impact } from '@shared/languages/en/impact'
import { unseen, waitsOf } from '@shared/result/sections/links'
import type { LinkPeriod } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import type { Report } from '@shared/run/report'
import { median } from '@shared/stats/quantiles'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { isInstalled, Sandbox } from './command-line'

/** For each caller: the program that it needs, and what the result must say about it. */
const WITNESSES: Record<string, { needs?: string; says: RegExp[] }> = {
  python: { needs: 'gunicorn', says: [/gave up on store .*without a retry/] },
  go: { needs: 'go', says: [/gave up on store .*twice/] },
  java: { needs: 'javac', says: [/to store took/] },
  nginx: { needs: 'nginx', says: [/gave up on pair .*called again/] },
  node: { says: [/gave up on queue/, /would be refused/] },
  sql: { needs: 'postgres', says: [/gave up on db/] },
  patient: { says: [/to ledger took/, /to ledger went unanswered/, /would hang/] },
}

/** macOS has a `javac` even without a JDK. */
const isUsable = (program: string): boolean =>
  program === 'javac' ? spawnSync(program, ['-version']).status === 0 : isInstalled(program)
const absent = Object.entries(WITNESSES).flatMap(([name, { needs }]) => (needs && !isUsable(needs) ? name : []))

const slow = (target: string, latency: string): object => ({
  id: `slow-${target.replace('->', '-')}`,
  at: '0s',
  for: '5s',
  fault: 'latency',
  latency,
  target,
})
const PLAN = {
  faultline: 1,
  title: 'services that write down what they do',
  seed: 1,
  cluster: { system: './system.yaml' },
  load: {
    rate: `${8 * (Object.keys(WITNESSES).length - absent.length)}/s`,
    arrivals: 'constant',
    client: { readTimeout: '1s' },
  },
  phases: { warmup: '3s', baseline: '5s', faults: '18s', recovery: '5s' },
  timeline: [
    ...(absent.includes('nginx') ? [] : [slow('pair1->nginx', '1s')]),
    slow('queue->node', '1s'),
    slow('ledger->patient', '1500ms'),
    ...['python', 'go', 'java'].flatMap((name) => (absent.includes(name) ? [] : slow(`${name}->store`, '1500ms'))),
    ...(absent.includes('sql')
      ? []
      : [
          { id: 'unanswered', at: '0s', for: '5s', fault: 'lost-answer', target: 'sql->db' },
          { id: 'deadlock', at: '8s', for: '3s', fault: 'database-error', target: 'sql->db', share: '50%' },
        ]),
    { id: 'frozen', at: '8s', for: '3s', fault: 'pause', target: 'store' },
    { id: 'reset', at: '8s', for: '3s', fault: 'reset', delay: '1500ms', target: 'patient->ledger' },
    { id: 'cut', at: '14s', for: '3s', fault: 'partition', mode: 'drop', target: 'patient->ledger' },
    { id: 'down', at: '14s', for: '3s', fault: 'crash', target: 'queue' },
    { id: 'restarted', at: '14s', fault: 'restart', target: 'spare' },
  ],
  expect: [{ metric: 'availability', phase: 'baseline', is: '>= 50%' }],
}

const sandbox = new Sandbox()
const folder = join(sandbox.dir, 'witnesses')
let report: Report

beforeAll(async () => {
  cpSync(fileURLToPath(new URL('../../services/witnesses', import.meta.url)), folder, { recursive: true })
  const system = parseDocument(readFileSync(join(folder, 'system.yaml'), 'utf8'))
  for (const name of absent) for (const key of ['services', 'requests']) system.deleteIn([key, name])
  if (absent.includes('sql')) system.deleteIn(['services', 'db'])
  symlinkSync(inRoot('node_modules'), join(folder, 'node_modules'))
  writeFileSync(join(folder, 'system.yaml'), system.toString())
  writeFileSync(join(folder, 'plan.yaml'), stringify(PLAN))
  const env = { ...process.env, CGO_ENABLED: '0' }
  if (!absent.includes('go')) execFileSync('go', ['build', '-o', 'go-caller', 'caller.go'], { cwd: folder, env })
  const { stdout, stderr } = await sandbox.run('run', join(folder, 'plan.yaml'), '--trust', '--json')
  expect(stdout, stderr).toContain('"COMPLETED"')
  report = JSON.parse(stdout) as Report
}, 300_000)
afterAll(() => sandbox.close())

/** A call as its caller saw it. Attempt 0 is a health check. Points in time are those of `Date.now()`. */
interface Note {
  atMs: number
  tookMs: number
  attempt: number
  ending: 'answer' | 'timeout' | 'refused' | 'error'
  /** of a statement's error */
  code?: string
  /** when its new connection opened, if the caller writes that down */
  connectedMs?: number
}

const lines = (file: string): string[] => readFileSync(join(folder, file), 'utf8').trim().split('\n')
const sinceLoadStart = (atMs: number): number => atMs - Date.parse(report.load_start!)

function notesOf(caller: string): Note[] {
  if (caller !== 'nginx') return lines(`${caller}.jsonl`).map((line) => JSON.parse(line) as Note)
  return lines('nginx.log').flatMap((line) => {
    const [[endS], statuses, times] = line.split('|').map((field) => field.split(', ').map(Number)) as number[][] as [
      [number],
      number[],
      number[],
    ]
    return times.map((tookS, i): Note => {
      const atMs = 1_000 * times.slice(i).reduce((s, later) => s - later, endS)
      return { atMs, tookMs: 1_000 * tookS, attempt: i + 1, ending: statuses[i] === 200 ? 'answer' : 'timeout' }
    })
  })
}

/** The two sides take their times at different places, and calls at the edges of a period may fall on either side. */
const isNear = (a: number, b: number, least: number): boolean => Math.abs(a - b) <= Math.max(least, 0.1 * b)
const timeoutsIn = (notes: Note[]): Note[] => notes.filter(({ ending }) => ending === 'timeout')
const attemptsIn = (notes: Note[]): number => Math.max(...notes.map(({ attempt }) => attempt))
const hasTimeout = ({ timeout }: LinkPeriod, notes: Note[]): boolean =>
  isNear(timeout!.ms, median(timeoutsIn(notes).map(({ tookMs }) => tookMs)) ?? 0, 30)
/** The longest call is often the first of its period. It also counts there if it was in flight when the fault began. */
const hasWaited = (period: LinkPeriod, all: Note[], isAnswered: boolean): boolean =>
  within(period, all, -EDGE_MS).some(
    ({ attempt, atMs, tookMs, ending }) =>
      sinceLoadStart(atMs) + tookMs >= period.from_ms &&
      sinceLoadStart(atMs) < period.to_ms + 30 &&
      attempt > 0 &&
      (ending === 'answer') === isAnswered &&
      isNear(period.waited_ms!, tookMs, 30),
  )

/** It takes a moment to apply or undo a fault. */
const EDGE_MS = 300
const within = ({ from_ms, to_ms }: LinkPeriod, notes: Note[], edgeMs = 0): Note[] =>
  notes.filter(({ atMs }) => sinceLoadStart(atMs) >= from_ms + edgeMs && sinceLoadStart(atMs) < to_ms - edgeMs)
const isAll = (notes: Note[], test: (note: Note) => boolean): boolean => notes.length > 0 && notes.every(test)

/** For each sentence about calls: how to recognize it, and when it is true. */
const CLAIMS: Record<string, [RegExp, (period: LinkPeriod, notes: Note[], all: Note[]) => boolean]> = {
  gaveUpOnce: [
    /gave up on \w+ after [\d.]+\sm?s( and called again|, without a retry)?$/,
    (period, notes) => hasTimeout(period, notes) && period.timeout!.retried !== (attemptsIn(notes) === 1),
  ],
  gaveUpOften: [
    /for one request$/,
    (period, notes) => hasTimeout(period, notes) && period.timeout!.times === attemptsIn(timeoutsIn(notes)),
  ],
  gaveUpOnStep: [/without an answer;/, hasTimeout],
  took: [/took up to/, (period, _notes, all) => hasWaited(period, all, true)],
  unanswered: [/went unanswered/, (period, _notes, all) => hasWaited(period, all, false)],
  partOf: [
    /^During a part of/,
    (period, notes) =>
      notes.some((note) =>
        period.unseen === 'refused' ? note.ending === 'refused' : (note.connectedMs ?? 0) - note.atMs > EDGE_MS,
      ),
  ],
  hanging: [
    /would hang/,
    (period, notes) =>
      isAll(
        within(period, notes, EDGE_MS).filter(({ connectedMs }) => connectedMs !== undefined),
        ({ connectedMs }) => sinceLoadStart(connectedMs!) >= period.to_ms - EDGE_MS,
      ),
  ],
  refused: [
    /would be refused/,
    (period, notes) => isAll(within(period, notes, EDGE_MS), ({ ending }) => ending === 'refused'),
  ],
}

it('every sentence about links has a check', () => {
  // These word a figure that is compared below, or claim nothing about a service.
  const others = 'calls statements connections per notAttributed background during summary seriesPer'.split(' ')
  const sentences = Object.entries({ ...impact.links, ...impact.links.unseen }).flatMap(([name, text]) =>
    typeof text === 'function' ? name : [],
  )
  const checked = [...Object.keys(CLAIMS), 'fed'] // no witness has a feed: `feeds.alone` compares its bytes
  expect(sentences.filter((name) => !others.includes(name) && !checked.includes(name))).toEqual([])
})

it.for(Object.entries(WITNESSES))(
  'what the result says about the calls of %s is what it did',
  ([caller, { needs, says }], { skip }) => {
    skip(absent.includes(caller), `${needs} is not installed`)
    const link = report.links!.find((one) => endsOf(one.link)[0] === caller)!
    const all = notesOf(caller)
    expect.soft(link.background !== undefined, 'background').toBe(all.some(({ attempt }) => attempt === 0))
    expect.soft(link.protocol, 'protocol').toBe(caller === 'sql' ? 'postgresql' : undefined)
    expect.soft(link.unread, 'unread').toBe(caller === 'node' ? 'other' : undefined)
    if (link.used_by !== null) expect.soft(link.used_by).toEqual([caller])

    const said: string[] = []
    for (const period of link.periods) {
      const own = within(period, all)
      const notes = own.filter(({ attempt }) => attempt > 0)
      const figures = [
        ['calls', period.calls ?? notes.length, notes.length],
        ['background calls', period.background_calls ?? 0, own.length - notes.length],
        ['given up', period.given_up, timeoutsIn(notes).length],
        ['deadlocks', period.errors?.['40P01'] ?? 0, notes.filter(({ code }) => code === '40P01').length],
      ] as const
      for (const [name, seen, written] of figures) {
        const isTrue = isNear(seen, written, 3) || (period.unseen !== undefined && seen < written)
        expect.soft(isTrue, `${name} in ${period.fault}: ${seen} seen, ${written} written`).toBe(true)
      }
      const links = [{ ...link, periods: [period] }]
      for (const text of [...waitsOf({ ...report, links }).map((wait) => wait.text), ...unseen(links, report.faults)]) {
        const claim = Object.values(CLAIMS).find(([pattern]) => pattern.test(text))
        expect.soft(claim?.[1](period, notes, all), `${period.fault}: ${text}`).toBe(true)
        said.push(text)
      }
    }
    for (const pattern of says) expect.soft(said.join('\n')).toMatch(pattern)
  },
)

it('a request that waits beyond the read timeout ends when and how its service says it did', () => {
  const ends = report.impact!.flatMap(({ requests }) =>
    requests.flatMap(({ name, real_ends: own = [] }) => own.map((end) => ({ name, ...end }))),
  )
  expect(ends).toContainEqual(expect.objectContaining({ name: 'patient', ending: 'ok' }))
  // The other callers answer within the read timeout, unless a request waits for a worker.
  for (const { name, ending, ms } of ends.filter((end) => ['patient', 'java'].includes(end.name))) {
    const fits = (note: Note): boolean =>
      ending === 'waiting'
        ? note.tookMs >= 0.9 * ms
        : isNear(ms, note.tookMs, 30) && (ending === 'ok') === (note.ending === 'answer')
    expect.soft(notesOf(name).some(fits), `${name}: ${ending} after ${ms} ms`).toBe(true)
  }
})

it('the exits in the result are those that the services wrote down', () => {
  const lives = lines('lives.jsonl')
    .map((line) => JSON.parse(line) as { service: string; event: 'start' | 'exit'; atMs: number; code?: number })
    .map((note) => ({ ...note, atMs: sinceLoadStart(note.atMs) }))
    .filter(({ atMs }) => atMs >= 0 && atMs < report.service_facts!.at(-1)!.to_ms)
  const exits = report.service_facts!.flatMap(({ facts }) => facts.filter((fact) => fact.kind === 'exited'))
  expect(Object.fromEntries(exits.map((exit) => [exit.service, exit]))).toMatchObject({
    node: { by_lab: false, code: 3 },
    spare: { by_lab: true, code: 7 },
    queue: { by_lab: true, signal: 'SIGKILL' },
  })
  expect(exits).toHaveLength(3)
  for (const { service, code, at_ms: atMs, back_ms: backMs } of exits) {
    const [exit, start] = ['exit', 'start'].map((event) =>
      lives.find((one) => one.service === service && one.event === event),
    )
    // A program that is killed writes nothing.
    expect.soft(code, service).toBe(exit?.code ?? null)
    if (exit) expect.soft(Math.abs(atMs - exit.atMs), service).toBeLessThan(EDGE_MS)
    expect.soft(backMs !== null, service).toBe(start !== undefined)
    if (start) expect.soft([atMs < start.atMs, start.atMs < backMs! + EDGE_MS], service).toEqual([true, true])
  }
})
