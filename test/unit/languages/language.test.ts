/** The language of a process, and what follows from it. */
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

  it('numbers, dates, lists and percentages follow the language', async () => {
    const { share, utcTime } = await import('@shared/result/words/numbers')
    const { grammar } = await import('@shared/languages')
    expect([share(0.9986), grammar.and(['n1', 'n2', 'n3']), utcTime('2026-12-24T05:01:15Z')]).toEqual([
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
