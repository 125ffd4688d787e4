/**
 * What users wrote and stored with a release keeps working: verbs, options, exit codes, JSON fields, plans and data
 * folders.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { Report } from '@shared/run/report'
import type { RunSummary } from '@shared/run/run-summary'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { judge } from '../../../src-main/judge/judge'
import { optionsOf } from '../../../src-main/cli/verb'
import { verbNamed, type VerbName } from '../../../src-main/cli/verbs'
import { parseSystem, systemsFrom } from '../../../src-main/applications/loading/read-system'
import { openStore } from '../../../src-main/store/store'
import { Sandbox } from '../engine/command-line'
import { type Command, HISTORY, missingIn, placed, type Release } from './release'

const here = import.meta.dirname
const releases = readdirSync(here)
  .filter((name) => name.endsWith('.json'))
  .map((name) => name.replace('.json', ''))

interface Ended {
  code: number | null
  stderr: string
  document: unknown
}

/** Results of commands that don't depend on a release. */
const common = new Map<string, Promise<Ended>>()

describe.each(releases)('release %s', (name) => {
  const release = JSON.parse(readFileSync(join(here, `${name}.json`), 'utf8')) as Release
  let sandbox: Sandbox
  let named: Record<string, string>
  beforeAll(() => {
    sandbox = new Sandbox()
    mkdirSync(sandbox.data)
    writeFileSync(join(sandbox.data, 'faultline.db'), brotliDecompressSync(readFileSync(join(here, `${name}.db.br`))))
    named = {
      RUN: release.run,
      COMPARISON: release.comparison ?? '',
      CHECKUP: release.checkup ?? '',
      GAME_DAY: release.gameDay ?? '',
      PLAN: sandbox.file('plan.yaml', plans.find(([path]) => path === 'resources/plans/quick.yaml')![1]),
      BAD_PLAN: sandbox.file('bad.yaml', 'faultline: 1\ntitel: Typo\n'),
      HISTORY: sandbox.file('history.jsonl', HISTORY),
      OUT: join(sandbox.dir, 'out'),
    }
  })
  afterAll(() => sandbox.close())

  async function documentOf({ line, exit }: Pick<Command, 'line' | 'exit'>): Promise<unknown> {
    const isOwn = /^runs|[A-Z]{3}|\d{8}/.test(line)
    const running = (!isOwn && common.get(line)) || ended(line)
    if (!isOwn) common.set(line, running)
    const { code, stderr, document } = await running
    expect(code, `${line}\n${stderr}`).toBe(exit)
    return document
  }

  async function ended(line: string): Promise<Ended> {
    const words = [...placed(line, named), '--json']
    // `clean` looks for other processes, and starts some.
    const { stdout, ...rest } = await (line === 'clean' ? sandbox.run(...words) : sandbox.call(...words))
    return { ...rest, document: JSON.parse(stdout) }
  }

  it('its runs keep their verdicts and figures, before and after they are opened', async () => {
    const listed = async () => ((await documentOf({ line: 'runs', exit: 0 })) as { runs: RunSummary[] }).runs
    await expect.poll(async () => (await listed()).every(({ verdict }) => verdict !== null)).toBe(true) // one run was killed, so it is judged now
    const before = await listed()
    for (const { run } of before) await documentOf({ line: `show ${run}`, exit: 0 })
    expect(await documentOf({ line: 'show RUN', exit: 0 })).toMatchObject(release.report)
    expect(await listed()).toEqual(before)
    const { verdict, valid, availability, latency_ms } = release.report
    expect(before.find(({ run }) => run === release.run)).toMatchObject({
      verdict,
      valid,
      figures: { availability: availability.requests, p99_ms: latency_ms.p99 },
    })
  })

  it('its runs get the response times that their records have', async () => {
    const { response_ms: times, requests } = (await documentOf({ line: 'show RUN', exit: 0 })) as Report
    const store = openStore(join(sandbox.data, 'faultline.db'))
    const records = store.loadRecords(release.run)
    store.close()
    expect(times).toEqual(judge(records, parsePlan(records.header.planText, noDescriptions).plan!).report.response_ms)
    expect(times!.failed.requests).toBe(requests.fail + requests.unknown)
    const { runs } = (await documentOf({ line: 'runs', exit: 0 })) as { runs: RunSummary[] }
    expect(runs.find(({ run }) => run === release.run)!.figures!.response!.p99_ms).toBe(times!.all.p99)
  })

  it('its commands end with the same exit code, and their JSON has the same fields', async () => {
    for (const command of release.commands) {
      const document = await documentOf(command)
      expect(missingIn(document, command.fields), command.line).toEqual([])
      expect((document as { error?: { code: string } }).error?.code, command.line).toBe(command.error)
    }
    expect(readdirSync(named.OUT!)).toEqual(expect.arrayContaining(['report.html', 'report.json']))
  })

  it('its options exist', async () => {
    for (const [verb, flags] of Object.entries(release.flags)) {
      const options = Object.entries(optionsOf((await verbNamed(verb as VerbName)).forms))
      expect(Object.fromEntries(options.map(([flag, { type }]) => [flag, type !== undefined])), verb).toMatchObject(
        flags,
      )
    }
  })

  it('a new run has all fields of its reports', () => {
    const store = openStore(join(sandbox.data, 'faultline.db'))
    const records = store.openRecords(release.run) // unlike `loadRecords`, it has the logs
    const { report } = judge(records, parsePlan(records.header.planText, noDescriptions).plan!)
    store.close()
    const { fields } = release.commands.find(({ line }) => line === 'show RUN')!
    expect(missingIn(JSON.parse(JSON.stringify(report)), fields)).toEqual([])
  })

  const plans = readFileSync(join(here, `${name}.plans.yaml`), 'utf8')
    .split(/^---\n/m)
    .map((text): [string, string] => [/^# (.*)/.exec(text)![1]!, text])
  it.each(plans)('its plan or description %s is valid', (path, text) => {
    const parsed = /^system: 1/m.test(text) ? parseSystem(text) : parsePlan(text, systemsFrom(here))
    expect('plan' in parsed ? parsed.plan : parsed.description, JSON.stringify(parsed.problems)).not.toBeNull()
  })
})
