import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import type { ReportFormat } from '@shared/result/formats'
import type { Report, ReportModel } from '@shared/run/report'
import { completed } from '../../../src-main/run/archive/archive'
import { renderCsv } from '../../../src-main/report/csv'
import { type Printer, render, renderJson, type TextFormat, textFormats } from '../../../src-main/report/formats'
import { renderJunit } from '../../../src-main/report/junit'
import { markdownOf, renderMarkdown } from '../../../src-main/report/markdown'
import { writeFiles, writeNew } from '../../../src-main/files/write'
import { proposedPath, reportFileName, saveAs, saveReport } from '../../../src-main/report/save'
import { schemaProblems } from './junit-schema'
import { changed, model } from './model'
import { readBack } from './read-back'
import { newFolder } from '../../folder'

const missed = changed(({ report }) => {
  report.verdict = 'NOT_HELD'
  report.expectations[1] = { ...report.expectations[1]!, observed: 3_210, held: false }
})

describe('every text format', () => {
  const names = Object.keys(textFormats) as TextFormat[]

  it.each(names)('%s has the same verdict, availability, P99 and recovery', (format) => {
    const figures = { availability: '99.31 %', p99: '31.8 ms', recovery: '310 ms' }
    expect(readBack[format](textFormats[format](model))).toEqual({ verdict: 'HELD', ...figures })
    expect(readBack[format](textFormats[format](missed))).toEqual({ verdict: 'NOT HELD', ...figures })
  })

  it.each(names)('%s can be made from the stored result of the first version', (format) => {
    const first = changed((copy) => {
      const { report, timeline } = copy
      const later = [
        'summary',
        'slos',
        'alerts',
        'uptime_windows',
        'onsets_ms',
        'unavailability_ms',
        'stale_leader_ms',
        'split_brain_ms',
        'calibration',
        'goodput',
        'groups',
      ] as const
      for (const key of later) delete (report as Partial<Report>)[key]
      for (const fault of report.faults)
        for (const key of ['suspected_ms', 'committed_ms', 'alert_ms'] as const) delete fault[key]
      for (const fault of timeline.faults) delete (fault as Partial<typeof fault>).family
      for (const key of ['requests', 'failed'] as const) delete report.latency_ms[key]
      delete (report.fidelity as Partial<Report['fidelity']>).gates
      delete timeline.alerts
      delete (copy as Partial<typeof copy>).faults
    })
    const text = textFormats[format](completed(first))
    expect(text).not.toMatch(/NaN|undefined|\[object/)
    expect(readBack[format](text)).toMatchObject({ verdict: 'HELD', availability: '99.31 %' })
  })
})

describe('Markdown', () => {
  it('begins with the verdict, and stays below the limit of a comment by leaving out whole sections', () => {
    const long = changed(({ timeline }) => {
      timeline.log = Array.from({ length: 1_000 }, (_, i) => ({
        atMs: i,
        source: 'n1',
        text: `something happened, and this is its long description (${i})`,
      }))
    })
    const text = renderMarkdown(long)
    expect(text.indexOf('HELD')).toBeLessThan(200)
    expect(Buffer.byteLength(text)).toBeLessThan(64_000)
    expect(text).toContain('\n\nLeft out, to keep this short enough for a comment: Events. The HTML report has them.\n')
    expect(text.match(/<details>/g)).toHaveLength(text.match(/<\/details>/g)!.length)
    expect(renderMarkdown(model)).not.toContain('Left out')
  })

  it('leaves out the details of many faults before anything that explains the result', () => {
    const many = changed((copy) => {
      copy.faults = Array.from({ length: 200 }, (_, i) => ({ ...copy.faults[0]!, id: `crash.${i + 1}` }))
    })
    expect(renderMarkdown(many)).toMatch(
      /<b>Validity checks<\/b>[^]*\n\nLeft out, to keep this short enough for a comment: Fault details\. /,
    )
  })

  it('shows a text from the plan as it was written', () => {
    const text = renderMarkdown(
      changed((copy) => {
        copy.report.plan.title = 'a | b <img> *c* #7'
        copy.planText = 'title: "```"'
      }),
    )
    expect(text).toContain('# a \\| b \\<img\\> \\*c\\* `#7`\n')
    expect(text).toContain('````\ntitle: "```"\n````')
  })

  it.each([
    '@ann',
    '@acme/on-call',
    '#123',
    'acme/shop#1',
    'GH-7',
    '!12',
    'https://a.example/b',
    'www.a.example',
    ':tada:',
  ])('has %s only as code, in every place of a document', (word) => {
    const said = `错误${word} <img src=x>\r# \`${word}|[a](b)`
    const blocks = [
      { kind: 'verdict', tone: 'bad', sign: '✕', headline: said, sentence: said, end: said },
      { kind: 'text', text: [said, { kind: 'strong', text: said }, { kind: 'code', text: said }] },
      { kind: 'figures', figures: [{ name: said, value: said, note: said }] },
      { kind: 'facts', facts: [{ name: said, value: said }] },
      { kind: 'table', id: 't', title: said, columns: [{ name: said }], rows: [[said]] },
    ] as const
    const sections = [{ id: 's', title: said, summary: said, isTitled: true, blocks }] as const
    const parts = [null, said].map((question) => ({ id: 'p', question, sections }))
    const text = markdownOf({ title: said, facts: [said], parts })
    expect(text).toContain(`\`${word}\``)
    const outsideCode = text.replace(/\\.|`[^`]+`|<code>.*?<\/code>/g, '')
    expect(outsideCode).not.toContain(word)
    expect(outsideCode.replace(/<summary>.*/g, '')).not.toMatch(/<img|\r|\[a\]/)
  })
})

describe('CSV', () => {
  const lines = renderCsv(model).split('\r\n')

  it('has units in its headers and raw numbers below them', () => {
    const at = lines.indexOf('Faults and recovery')
    expect(lines[at + 1]).toMatch(/^Fault,Kind,Targets,Effective at \(s\),First failure after \(ms\)/)
    expect(lines[at + 2]).toBe('crash-1,crash,n2,17.02,0,80,180,280,310,1080,22.16')
    expect(lines).toContain('0,20,0,0,100,1.66,5.24,8.44,,,0')
  })

  it('lets a spreadsheet execute nothing', () => {
    const expectation = { metric: 'elections', expected: '== 0', observed: 0, held: true }
    const text = renderCsv(
      changed(({ report }) =>
        Object.assign(report, { expectations: [expectation, { ...expectation, expected: '=HYPERLINK("x,y")' }] }),
      ),
    )
    expect(text).toContain("elections,'== 0,0,")
    expect(text).toContain(`elections,"'=HYPERLINK(""x,y"")",0,`)
  })
})

describe('JUnit XML', () => {
  const casesOf = (of: ReportModel) =>
    [
      ...renderJunit(of).matchAll(
        /<testcase classname="([^"]*)" name="([^"]*)" time="[\d.]+">(?:<(\w+) message="([^"]*)"[^>]*>([^<]*)<)?/g,
      ),
    ].map(([, ...found]) => found)

  it('has a case for each expectation, and gives a missed one its whole sentence twice', () => {
    const [first, second] = casesOf(missed)
    expect(first).toEqual([
      'faultline.Leader crash under load',
      'availability &gt;= 95%',
      undefined,
      undefined,
      undefined,
    ])
    const sentence =
      'recovery of crash-1: expected &lt;= 2s, observed 3.21 s, n = 1. Report: faultline report 20261123-213805-k3f9'
    expect(second).toEqual([
      'faultline.Leader crash under load',
      'recovery of crash-1 &lt;= 2s',
      'failure',
      sentence,
      sentence,
    ])
  })

  it('marks every case of an invalid run as an error, and an expectation without a value as skipped', () => {
    const invalid = casesOf(
      changed(({ report }) => Object.assign(report, { valid: false, invalid: ['the host slept'] })),
    )
    expect(invalid.map(([, , outcome]) => outcome)).toEqual(['error', 'error', 'error', 'error'])
    expect(invalid[0]![3]).toContain('INVALID: The host slept.')
    const open = casesOf(
      changed(({ report }) => {
        report.verdict = 'INCONCLUSIVE'
        report.expectations[0] = { ...report.expectations[0]!, observed: null, held: null }
      }),
    )
    expect(open.map(([, , outcome]) => outcome)).toEqual(['skipped', undefined, undefined, undefined])
  })

  it('is never green without a verdict', () => {
    const inconclusive = casesOf(
      changed(({ report }) => Object.assign(report, { verdict: 'INCONCLUSIVE', expectations: [] })),
    )
    expect(inconclusive.map(([, name, outcome]) => [name, outcome])).toEqual([['verdict', 'skipped']])
  })

  it.each<[string, ReportModel]>([
    ['held', model],
    ['not held', missed],
    ['invalid', changed(({ report }) => Object.assign(report, { valid: false, invalid: ['the host slept'] }))],
    [
      'without expectations',
      changed(({ report }) => Object.assign(report, { verdict: 'INCONCLUSIVE', expectations: [] })),
    ],
    ['an odd length', changed(({ timeline }) => Object.assign(timeline, { toMs: 59_999.987_654 }))],
    ['an odd title', changed(({ report }) => Object.assign(report.plan, { title: '"<&>\'' }))],
  ])('is valid for the schema of Jenkins: %s', (_name, of) => {
    expect(schemaProblems(renderJunit(of))).toEqual([])
  })

  it('has unique names, no dot in the title, and no character that XML forbids', () => {
    const twice = changed(({ report }) => {
      report.plan.title = 'v1.2\u0007'
      report.expectations = [report.expectations[0]!, report.expectations[0]!]
    })
    expect(casesOf(twice).map(([group, name]) => [group, name])).toEqual([
      ['faultline.v1_2\uFFFD', 'availability &gt;= 95%'],
      ['faultline.v1_2\uFFFD', 'availability &gt;= 95% (2)'],
    ])
  })
})

/** Writes a copy as the command line does. */
const saveCopy = async (
  of: ReportModel,
  format: ReportFormat,
  to: string,
  printer: Printer,
  purpose?: 'result',
): Promise<string> =>
  writeNew(
    join(to, reportFileName(of.report.plan.title, of.report.run, format)),
    await render(of, format, printer),
    purpose,
  )
const removePrevious = (dir: string): string[] => writeFiles(dir, 'result', {}, { removesOthers: true })

describe('files', () => {
  let dir = ''
  beforeEach(() => {
    dir = newFolder()
  })
  const print = (html: string) => Promise.resolve(Buffer.from(`%PDF ${html.length}`))

  it('JSON is exactly the report', () => {
    expect(JSON.parse(renderJson(model))).toStrictEqual(model.report)
  })

  it('in the folder of a run have fixed names', () => {
    const out = join(dir, 'made')
    expect(saveReport(model, 'json', out)).toBe(join(out, 'report.json'))
    saveReport(model, 'html', out)
    expect(readdirSync(out).toSorted()).toEqual(['.faultline-files', 'report.html', 'report.json'])
    expect(readFileSync(join(out, 'report.html'), 'utf8')).toBe(textFormats.html(model))
  })

  it('of the run before are removed, and nothing else', async () => {
    const other = changed(({ report }) => Object.assign(report, { run: '20260101-000000-abcd' }))
    const mine = [
      'notes.md',
      'k3f9.md',
      'Leader-crash-under-load.md',
      'Leader-crash-under-load-20261123-213805-k3f9.md.bak',
      'Leader-crash-under-load-20261123-213805-k3f9.txt',
      'results.xml',
    ]
    for (const name of mine) writeFileSync(join(dir, name), 'mine')
    const kept = [...mine, basename(await saveCopy(other, 'md', dir, print))]
    saveReport(model, 'json', dir)
    saveReport(model, 'html', dir)
    for (const format of ['md', 'md', 'junit', 'pdf', 'csv'] as const)
      await saveCopy(model, format, dir, print, 'result')
    writeFiles(dir, 'result', { 'traces.jsonl': '', 'history.jsonl': '' })
    removePrevious(dir)
    expect(readdirSync(dir).toSorted()).toEqual(['.faultline-files', ...kept].toSorted())
  })

  it('of other programs stay, whatever their names are', () => {
    writeFileSync(join(dir, 'report.json'), '{"run":"nightly","plan":{"title":"x"}}')
    writeFileSync(join(dir, 'logs.jsonl'), 'mine')
    removePrevious(dir)
    removePrevious(join(dir, 'none'))
    expect(readdirSync(dir)).toEqual(expect.arrayContaining(['report.json', 'logs.jsonl']))
  })

  it('fail in a folder that can’t be created', () => {
    expect(() => saveReport(model, 'json', '/dev/null/out')).toThrow('Could not write to /dev/null/out')
  })

  // Only Linux has a folder at hand in which mkdir reports ENOENT.
  it.runIf(process.platform === 'linux')('fail where a recursive mkdir would never return', () => {
    expect(() => saveReport(model, 'json', '/proc/none/out')).toThrow('Could not write to /proc/none/out')
  })

  it('a copy is named after plan and run, and never replaces a file', async () => {
    const name = reportFileName(model.report.plan.title, model.report.run, 'pdf')
    expect(name).toBe('Leader-crash-under-load-20261123-213805-k3f9.pdf')
    writeFileSync(join(dir, name), 'mine')
    const copies = [await saveCopy(model, 'pdf', dir, print), await saveCopy(model, 'pdf', dir, print)]
    expect(copies.map((path) => basename(path))).toEqual([
      name.replace('.pdf', '-2.pdf'),
      name.replace('.pdf', '-3.pdf'),
    ])
    expect(basename(proposedPath(name, dir))).toBe(name.replace('.pdf', '-4.pdf'))
    expect(readFileSync(join(dir, name), 'utf8')).toBe('mine')
    expect(readFileSync(copies[1]!, 'utf8')).toMatch(/^%PDF \d+$/)
    expect(readdirSync(dir)).toHaveLength(3)
  })

  it('a PDF that can’t be printed offers HTML instead, and leaves no file', async () => {
    const failed = saveCopy(model, 'pdf', dir, () => Promise.reject(new Error('GPU process crashed')))
    await expect(failed).rejects.toMatchObject({
      message: 'The PDF could not be printed: GPU process crashed',
      remedy: expect.stringContaining('HTML'),
    })
    expect(readdirSync(dir)).toEqual([])
  })

  it('a chosen file is replaced, but not one whose name only came about by adding the extension', () => {
    writeFileSync(join(dir, 'mine.xml'), 'mine')
    expect(saveAs(join(dir, 'mine'), 'junit', 'report')).toBe(join(dir, 'mine-2.xml'))
    expect(readFileSync(join(dir, 'mine.xml'), 'utf8')).toBe('mine')
    expect(saveAs(join(dir, 'mine.xml'), 'junit', 'report')).toBe(join(dir, 'mine.xml'))
    expect(readFileSync(join(dir, 'mine.xml'), 'utf8')).toBe('report')
  })

  it.each([
    ['Leader crash under load', 'Leader-crash-under-load-r1.html'],
    ['../../etc/passwd', 'etc-passwd-r1.html'],
    ['a/b\\c:d*e?"<>|\n\u0000 . ', 'a-b-c-d-e-r1.html'],
    ['Führungswechsel 選挙', 'Führungswechsel-選挙-r1.html'],
    ['CON', 'CON-r1.html'],
    ['💥', 'report-r1.html'],
    ['長'.repeat(200), `${'長'.repeat(40)}-r1.html`],
  ])('the title %j gives a name that every file system accepts', (title, name) => {
    expect(reportFileName(title, 'r1', 'html')).toBe(name)
  })
})
