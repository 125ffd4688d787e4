import { describe, expect, it } from 'vitest'
import { type ActiveFault, endAfter, endTogether } from '../../../src-main/faults/active-fault'

/** A fake fault that records the steps of its end. */
function lease(name: string, endsFirst: boolean, steps: string[], fails = false): ActiveFault {
  let released: Promise<boolean> | null = null
  const release = (): Promise<boolean> =>
    (released ??= (async () => {
      steps.push(`${name} begins`)
      await new Promise((resolve) => setImmediate(resolve))
      if (fails) throw new Error('a bug')
      steps.push(`${name} is undone`)
      return true
    })())
  return { endsFirst, release, end: release } as unknown as ActiveFault
}

describe('faults that end at the same time', () => {
  it('resume paused processes before toxics are removed', async () => {
    const steps: string[] = []
    await endTogether([lease('latency', false, steps), lease('pause', true, steps), lease('cut', false, steps)])
    expect(steps.slice(0, 2)).toEqual(['pause begins', 'pause is undone'])
    expect(steps).toHaveLength(6)
  })

  it('do so even if each is ended separately, and never wait for themselves', async () => {
    const steps: string[] = []
    const [pause, latency] = [lease('pause', true, steps), lease('latency', false, steps)]
    await Promise.all([endAfter(latency, [pause, latency]), endAfter(pause, [pause, latency])])
    expect(steps).toEqual(['pause begins', 'pause is undone', 'latency begins', 'latency is undone'])
  })

  it('all end even if one of them throws, and that one is reported', async () => {
    const steps: string[] = []
    expect(
      await endTogether([lease('a', false, steps), lease('b', true, steps, true), lease('c', false, steps)]),
    ).toEqual([true, false, true])
  })
})
