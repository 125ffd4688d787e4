/** The language of a process, and sentences that are translated where they are shown. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { ofProcess } from '@shared/languages/language'

it('a process uses --lang, then FAULTLINE_LANG, then the system’s language', () => {
  const system = { LANG: 'zh_CN.UTF-8' }
  expect(ofProcess([], system)).toBe('zh')
  expect(ofProcess([], { ...system, FAULTLINE_LANG: 'en' })).toBe('en')
  expect(ofProcess(['run', '--lang', 'zh'], { FAULTLINE_LANG: 'en' })).toBe('zh')
  expect(ofProcess(['run', '--lang=zh-Hans'], {})).toBe('zh')
  expect(ofProcess([], { LANG: 'xx_XX.UTF-8' })).toBe('en')
  expect(ofProcess([], { LANG: 'C.UTF-8' })).toBe('en')
})

it('scripts get English unless they name a language', () => {
  expect(ofProcess(['runs', '--json'], { FAULTLINE_LANG: 'zh' })).toBe('en')
  expect(ofProcess(['runs', '--json', '--lang', 'zh'], {})).toBe('zh')
})

describe('in Chinese', () => {
  beforeEach(() => {
    vi.resetModules() // other files share the modules in English
    vi.stubEnv('FAULTLINE_LANG', 'zh')
  })
  afterEach(() => {
    vi.resetModules()
    vi.unstubAllEnvs()
  })
  const translatedIn = async (text: string): Promise<string> =>
    (await import('@shared/languages/translated')).translated(text)

  it('messages keep their values, in the order of the language', async () => {
    expect(await translatedIn('There is no run "x y".')).toBe('没有运行“x y”。')
    expect(await translatedIn('cluster.nodes has 3 items: the next one to add is cluster.nodes[3]')).toBe(
      'cluster.nodes 有 3 项，下一个要加的是 cluster.nodes[3]',
    )
  })

  it('quoted names stay as they are, even if they read like a message', async () => {
    expect(await translatedIn('There is no plan "new node".')).toBe('没有计划“new node”。')
  })

  it('several sentences are translated one by one, and others stay as they are', async () => {
    expect(await translatedIn('Wait until it ends, then try again. Try again in a moment.')).toBe(
      '等它结束后再试。请稍后再试。',
    )
    expect(await translatedIn('My own text. It stays.')).toBe('My own text. It stays.')
  })

  it('numbers, dates, lists and percentages follow the language', async () => {
    const { share, utcTime } = await import('@shared/result/numbers')
    const { listed } = await import('@shared/result/grammar')
    expect([share(0.9986), listed(['n1', 'n2', 'n3']), utcTime('2026-12-24T05:01:15Z')]).toEqual([
      '99.86%',
      'n1、n2 和 n3',
      '2026/12/24 05:01:15 UTC',
    ])
  })

  it('a search finds faults by what people call them', async () => {
    const { searchFaults } = await import('@shared/plan/faults/search')
    expect(searchFaults('网络慢').faults[0]?.fault).toBe('latency')
    expect(searchFaults('节点宕机').faults[0]?.fault).toBe('crash')
    expect(searchFaults('杀掉 leader')).toMatchObject({ target: 'leader' })
    expect(searchFaults('slow network').faults[0]?.fault).toBe('latency')
  })
})
