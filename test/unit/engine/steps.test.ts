/** A run's steps are undone whatever happens. */
import { describe, expect, it } from 'vitest'
import { performSteps, type Step, undoSteps } from '../../../src-main/run/steps'

/** Three steps that write down what happens to them. */
function steps(change: Partial<Step> = {}): { log: string[]; list: Step[] } {
  const log: string[] = []
  const step = (name: string): Step => ({
    shows: `starting ${name}`,
    do: () => log.push(name),
    undo: () => [{ what: `${name} ended`, act: async () => void log.push(`no ${name}`) }],
  })
  return { log, list: [step('nodes'), { ...step('load'), ...change }, step('faults')] }
}
const ALL_UNDONE = ['no faults', 'no load', 'no nodes']

describe('steps', () => {
  it('are shown and performed in order, and undone in reverse order', async () => {
    const { log, list } = steps()
    const shown: string[] = []
    await performSteps(
      list,
      () => false,
      (text) => shown.push(text),
    )
    const reported: string[] = []
    const items = await undoSteps(list, ({ what }) => reported.push(what))
    expect(shown).toEqual(['starting nodes', 'starting load', 'starting faults'])
    expect(log).toEqual(['nodes', 'load', 'faults', ...ALL_UNDONE])
    expect(items).toEqual(['faults ended', 'load ended', 'nodes ended'].map((what) => ({ what, ok: true })))
    expect(reported).toEqual(items.map(({ what }) => what))
  })

  it('are all undone when one fails halfway', async () => {
    const { log, list } = steps({ do: () => Promise.reject(new Error('no port is free')) })
    await expect(performSteps(list, () => false)).rejects.toThrow('no port is free')
    await undoSteps(list)
    expect(log).toEqual(['nodes', ...ALL_UNDONE])
  })

  it('are all undone when the run is stopped', async () => {
    const { log, list } = steps()
    await performSteps(list, () => log.length > 0)
    await undoSteps(list)
    expect(log).toEqual(['nodes', ...ALL_UNDONE])
  })

  it.each([
    { name: 'fails', act: () => Promise.reject(new Error('it is still running')), detail: 'it is still running' },
    { name: 'hangs', act: () => new Promise<null>(() => undefined), detail: 'not done after 20 ms' },
  ])('are undone although the undo of one $name, which is reported', async ({ act, detail }) => {
    const { log, list } = steps({ undo: () => [{ what: 'load ended', act }] })
    expect(await undoSteps(list, undefined, 20)).toEqual([
      { what: 'faults ended', ok: true },
      { what: 'load ended', ok: false, detail },
      { what: 'nodes ended', ok: true },
    ])
    expect(log).toEqual(['no faults', 'no nodes'])
  })
})
