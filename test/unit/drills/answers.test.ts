/** Which diagnoses earn the points of a drill on services. */
import { describe, expect, it } from 'vitest'
import { debrief } from '@shared/result/sections/debrief'
import { drillResultOf } from '@shared/run/drills/drill-result'
import type { DrillCause } from '@shared/vocabulary/diagnosis'
import { trueCauseOf } from '../../../src-main/judge/drill/truth'
import { planWith, played, suspects } from './played'

const FROZEN = 'fault: pause, target: cache'

function diagnosed(faults: string[], hit: string[], said: DrillCause, at: string, drill = '', system = 'shop') {
  const events = [suspects(said, at)]
  const { model, points } = played(planWith(faults, drill, system), { hit: hit.map((one) => [one]), events })
  const { failures } = drillResultOf(model.drill!, { ...model, report: { run: '20261123-213805-k3f9' } }, 'Ada')
  return { model, earned: points['diagnosis'], named: failures.map(({ named }) => named) }
}

describe('what can’t be told apart from outside earns the same', () => {
  it.each<[string, DrillCause, number]>([
    [FROZEN, 'pause', 30],
    [FROZEN, 'no-answer', 30],
    [FROZEN, 'partition', 10],
    [FROZEN, 'stuck-worker', 20],
    ['fault: crash, target: cache', 'no-answer', 10],
    ['fault: partition, mode: refuse, target: cache', 'error-answers', 30],
    ['fault: partition, mode: drop, target: cache', 'error-answers', 10],
    ['fault: partition, mode: drop, target: cache', 'no-answer', 30],
    ['fault: lost-call, target: stock->cache', 'partition', 30],
    ['fault: latency, latency: 1s, target: cache', 'cpu', 10],
  ])('for %s, %s earns %d', (fault, said, points) => {
    expect(diagnosed([fault], ['cache'], said, 'cache')).toMatchObject({ earned: points, named: [points === 30] })
  })

  it('a frozen worker is a stuck one', () => {
    const frozen = ['fault: pause, target: mailer']
    expect(diagnosed(frozen, ['mailer'], 'stuck-worker', 'mailer', '', 'ticket-shop').earned).toBe(30)
  })
})

describe('an answer of the author', () => {
  const two = ['fault: crash, target: cache', 'fault: pause, target: orders']
  const answers = 'answers: [{ cause: cold-cache, at: cache }, { cause: overload }]'
  const earned = (said: DrillCause, at: string, drill: string) => diagnosed(two, ['cache', 'orders'], said, at, drill)

  it('earns all points for several faults, and names them', () => {
    expect(earned('cold-cache', 'cache', answers)).toMatchObject({ earned: 30, named: [true, true] })
    expect(earned('cold-cache', 'cache', '')).toMatchObject({ earned: 5, named: [false, false] })
  })

  it('needs its place, if it has one', () => {
    expect(earned('cold-cache', 'gateway', answers).earned).toBe(20)
    expect(earned('overload', 'gateway', answers).earned).toBe(30)
  })

  it('opens the debrief', () => {
    const sentence = (drill: string) => JSON.stringify(debrief(earned('crash', 'cache', drill).model))
    expect(sentence(answers)).toContain('"Cold cache on cache since')
    expect(sentence('')).toContain('"Crash on cache since')
  })
})

it('a deployment is a bad change at the replicas that it hit', () => {
  const row = { id: 'd', cause: null, nodes: ['orders'], links: [], fromMs: 0, toMs: 1, isFelt: true, said: null }
  const plan = planWith([FROZEN])
  expect(trueCauseOf({ ...row, fault: 'deploy' }, [], plan)).toMatchObject({ cause: 'bad-change', nodes: ['orders'] })
  expect(trueCauseOf({ ...row, fault: 'deploy', isFelt: false }, [], plan).cause).toBeNull()
  expect(trueCauseOf({ ...row, fault: 'scale' }, [], plan).cause).toBeNull()
})
