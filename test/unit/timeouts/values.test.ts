/** From a measured timeout to a better value: its range, its place in the user's files, and the choice among values. */
import { describe, expect, it } from 'vitest'
import { placeOfValue } from '@shared/descriptions/value-place'
import { message } from '@shared/languages/message'
import { packed, type Text, unpacked } from '@shared/languages/text'
import { inOwnForm, proposedMs, valuesToCompare } from '@shared/plan/timeout-values'
import { describeValues } from '@shared/result/studies/timeout-values'
import { reasonsFor } from '@shared/result/timeouts/advice'
import type { ValueCosts, ValuesQuestion } from '@shared/run/studies/value-comparison'
import { rangeOf } from '@shared/timeouts/range'
import { slowAnswers } from '@shared/timeouts/slow-answers'
import type { CallTimeouts, Reaction, Timeouts, TimeoutSetting } from '@shared/timeouts/timeouts'
import { chooseValue } from '../../../src-main/studies/compare/analysis/timeout-values'

const [OUTER, INNER] = ['edge->web', 'web->pay']

/** Returns the range of a call inside another one. Both usually take no time. */
function range({
  outerMs = 10_000,
  promisedMs = 30_000,
  latencyMs = 0,
  silence = {} as Partial<Reaction>,
  isLate = false,
}) {
  const call = (link: string, ms: number, reaction: Partial<Reaction> = {}): CallTimeouts => ({
    link,
    call: 'GET /',
    request: 'order',
    kind: 'read',
    usual_ms: 0,
    waits: { answer: { ms, watched_ms: ms, seen: 'closed' } },
    after: { silence: { attempts: 1, total: null, pauses_ms: [], repeated_on: [], fallbacks: [], ...reaction } },
    goes_on: {},
  })
  const calls = [call(OUTER, outerMs), { ...call(INNER, 5_000, silence), ...(isLate && { is_late: true as const }) }]
  const nested = calls.map(({ link }, depth) => ({
    link,
    call: 'GET /',
    depth,
    is_awaited: !isLate,
    at_ms: 0,
    usual_ms: 0,
  }))
  const measured = {
    links: calls.map((one) => ({ link: one.link, protocol: 'http', calls: [one] })),
    requests: [{ name: 'order', to: 'edge', usual_ms: 0, calls: nested }],
  } as Timeouts
  const latencies_ms = { 'web->spare': 250, ...(latencyMs > 0 && { [INNER]: latencyMs }) }
  return rangeOf(measured, calls[1]!, {
    promised_ms: promisedMs,
    is_default_promise: promisedMs === 2_000,
    latencies_ms,
  })
}

const variable = (value: string, value_ms: number): TimeoutSetting => ({
  kind: 'variable',
  service: 'web',
  name: 'T',
  value,
  value_ms,
})

describe('the range', () => {
  it('lets all attempts, their pauses and a fallback fit into the outer timeout', () => {
    const silence = { attempts: 3, pauses_ms: [100, 300], fallbacks: [{ link: 'web->spare', call: 'GET /' }] }
    expect(range({ outerMs: 3_000, silence }).upper[0]).toMatchObject({ by: 'outer', outer: OUTER, ms: 600 })
  })

  it('counts the retries of outer callers against the promise, and says if that is only the default', () => {
    const found = range({ promisedMs: 2_000, silence: { attempts: 2, total: 6 } })
    expect(found.upper[0]).toMatchObject({ by: 'default-promise', ms: 300 })
    expect(reasonsFor(found)[0]).toContain('only the default')
  })

  it('has no lower end without a stated latency, and pads one that is stated', () => {
    expect([0, 10, 200].map((latencyMs) => range({ latencyMs }).lower?.ms)).toEqual([undefined, 60, 400])
  })

  it('has no upper end for a call that nobody waits for', () => {
    expect(range({ isLate: true }).upper).toEqual([])
  })

  it('says what would help if it is empty, and that does help', () => {
    const tight = { outerMs: 1_000, latencyMs: 200, silence: { attempts: 3 } }
    expect(range(tight).is_empty).toBe(true)
    expect(reasonsFor(range(tight)).at(-1)).toMatch(/Raise the timeout of edge->web to 1\.40 s, make only 2 attempts/)
    expect(range({ ...tight, outerMs: 1_400 }).is_empty).toBe(false)
    expect(range({ ...tight, silence: { attempts: 2 } }).is_empty).toBe(false)
  })
})

it('proposes only values that the variable can express', () => {
  const [wide, narrow] = [range({ outerMs: 3_000, latencyMs: 200 }), range({ outerMs: 1_000, latencyMs: 200 })]
  const seconds = variable('15', 15_000)
  expect([proposedMs(15_000, wide, seconds), proposedMs(15_000, narrow, seconds)]).toEqual([1_000, null])
  expect(valuesToCompare(seconds, wide)).toEqual([1_000, 2_000, 15_000])
  expect(valuesToCompare(variable('1s', 1_000), wide)).toEqual([200, 400, 1_000])
  expect(inOwnForm(variable('1s', 1_000), 400)?.value).toBe('400ms')
})

it('slow answers have the stated P99, and a quarter of it as their median', () => {
  const above = (ms: number): number =>
    slowAnswers(1_000).reduce((sum, one) => sum + (one.delayMs > ms ? one.share : 0), 0)
  expect([0, 250, 1_000, 1_577].map((ms) => Number(above(ms).toFixed(4)))).toEqual([1, 0.5, 0.01, 0.001])
})

describe('the place of a value', () => {
  const placeIn = (yaml: string, env: Record<string, string> = {}, kind: TimeoutSetting['kind'] = 'variable') => {
    const files = {
      yaml: [{ file: 'a.yaml', text: yaml }],
      env: Object.entries(env).map(([file, text]) => ({ file, text })),
    }
    const place = placeOfValue({ kind, name: 'T', value: '15' }, ['web'], files)
    return place && `${place.file}:${place.line} ${place.before}15${place.after}`
  }
  const web = (body: string): string => `services:\n  api: { env: { T: 15 } }\n  web:\n    ${body}\n`

  it.each([
    ['a map', web('env: { KEY: secret, OTHER_T: 15, T: "15" }'), {}, 'a.yaml:4 T: "15"'],
    ['a list, below a comment', web('environment:\n      # T=15\n      - T=15'), {}, 'a.yaml:6 T=15'],
    ['a default', web('environment:\n      T: ${WAIT:-15}'), {}, 'a.yaml:5 T: ${WAIT:-15}'],
    [
      'the file that overrides a default',
      web('environment:\n      T: ${WAIT:-15}'),
      { '.env': 'A=1\nWAIT=15' },
      '.env:2 WAIT=15',
    ],
    [
      "the service's own env file",
      web('env_file: web.env'),
      { 'api.env': 'T=15', 'web.env': '\nT=15' },
      'web.env:2 T=15',
    ],
    ['an anchor', 'x-env: &env\n  T: 15\nservices:\n  web: { environment: *env }\n', {}, 'a.yaml:2 T: 15'],
    [
      'its env file, not the anchor of another service',
      `x-env: &env\n  T: 15\n${web('env_file: web.env')}  worker: { environment: *env }\n`,
      { 'web.env': 'T=15', '.env': 'T=15' },
      'web.env:1 T=15',
    ],
    [
      'a merged anchor',
      'x-a: &a\n  T: 15\nx-b: &b\n  T: 15\nservices:\n  web:\n    environment: { <<: *b }\n',
      {},
      'a.yaml:4 T: 15',
    ],
    ['no argument of the build', web('build: { args: { T: 15 } }\n    environment: { T: 15 }'), {}, 'a.yaml:5 T: 15'],
    ['no line of another service, if a plan has changed the value', web('env: { T: 150 }'), {}, null],
  ])('is %s', (_, yaml, env, place) => expect(placeIn(yaml, env)).toBe(place))

  it('is not a line that another file overrides', () => {
    const yaml = ['${WAIT}', '15'].map((value, at) => ({
      file: `${at}.yaml`,
      text: web(`environment:\n      T: ${value}`),
    }))
    const files = { yaml, env: [{ file: '.env', text: 'WAIT=15' }] }
    expect(placeOfValue(variable('15', 15_000), ['web'], files)?.file).toBe('.env')
  })

  it('of a setting is under settings', () => {
    expect(placeIn('name: x\nsettings:\n  T: 15 # seconds\n', {}, 'setting')).toBe('a.yaml:3 T: 15')
  })
})

describe('the choice among values', () => {
  function choose(costs: Record<number, Partial<ValueCosts>>) {
    const all = Object.entries(costs).map(([name, own]) => {
      const ms = Number(name)
      return { name, value_ms: ms, costs: { timeout_ms: ms, is_applied: true, lost: 0, waited_ms: ms, ...own } }
    })
    const question = {
      link: INNER,
      setting: variable('1000', 1_000),
      range: range({ promisedMs: 2_000, latencyMs: 200 }),
    }
    const { answer, name, sentences } = chooseValue(all as never, question as ValuesQuestion)
    return [answer, name, sentences.join(' ')]
  }

  it('takes the shortest one with the whole padding', () => {
    const said = expect.stringMatching(/200 ms is too short: it lost 1 %.*3 s is too long.*1 s fits too/)
    expect(choose({ 200: { lost: 0.01 }, 350: {}, 400: {}, 1_000: {}, 3_000: {} })).toEqual(['change', '400', said])
  })

  it("keeps today's value, or says that none fits", () => {
    expect(choose({ 200: { lost: 0.01 }, 1_000: {} })[0]).toBe('keep')
    expect(choose({ 200: { lost: 0.01 }, 3_000: {} }).slice(0, 2)).toEqual(['none-fits', null])
  })

  it('names none if a longer value has lost more than a shorter one', () => {
    const said = expect.stringContaining('inconclusive: 400 ms lost 5 %')
    expect(choose({ 200: { lost: 0.01 }, 400: { lost: 0.05 }, 1_000: {} })).toEqual(['open', null, said])
    expect(choose({ 400: {}, 1_000: { lost: 0.0001 } })[0]).toBe('change')
  })

  it('opens a stored result with the best value, in whatever words it was stored', () => {
    const opened = (sentence: Text) => {
      const result = {
        ...{ title: '', invalid: [], valid: true, seconds: 1, also_sets: [], latency_ms: 200, call: 'GET /' },
        ...{ link: INNER, setting: variable('400', 400), range: range({ latencyMs: 200 }) },
        configurations: [{ name: '400', value_ms: 400, runs: [], costs: { lost: 0, hidden: 0, waited_ms: 400 } }],
        recommendation: { answer: 'keep', name: '400', sentence },
      }
      const { blocks } = describeValues(unpacked(packed(result)) as never).parts[0]!.sections[0]!
      return [blocks.find((block) => block.kind === 'verdict')!.sentence, JSON.stringify(blocks).includes('Too long.')]
    }
    expect(opened(message.grammar.sentences(['Earlier words.', 'Too long.']))).toEqual(['Earlier words.', true])
    expect(opened('Plain text. Too long.')).toEqual(['Plain text. Too long.', true])
  })

  it('names none if the service ignores them', () => {
    const ignored = { timeout_ms: 1_000, waited_ms: 1_000, is_applied: false }
    const said = expect.stringContaining('With T at 400 ms, the timeout was 1 s.')
    expect(choose({ 400: ignored, 1_500: ignored })).toEqual(['no-difference', null, said])
  })
})
