/** The calls that keep the delays on a proxy added up while faults begin and end. */
import { describe, expect, it } from 'vitest'
import type { Call } from '@shared/plan/schedule'
import { ActiveToxics } from '../../../src-main/cluster/active-toxics'

const add = (name: string, latency: number, jitter = 0, stream = 'upstream'): Call => ({
  method: 'POST',
  path: '/proxies/n1-n2/toxics',
  body: { name, type: 'latency', stream, toxicity: 1, attributes: { latency, jitter } },
})
const remove = (name: string): Call => ({ method: 'DELETE', path: `/proxies/n1-n2/toxics/${name}`, body: null })
const change = (name: string, latency: number): Call => ({
  method: 'PATCH',
  path: `/proxies/n1-n2/toxics/${name}`,
  body: { ...(add(name, latency).body as object) },
})

/** A call as `POST base 60±5`: method, toxic and delay. `END a` sets a toxicity of 0. */
const words = (calls: Call[]): string[] =>
  calls.map(({ method, path, body }) => {
    const toxic = body as { name: string; toxicity: number; attributes: { latency: number; jitter: number } } | null
    if (toxic?.toxicity === 0) return `END ${toxic.name}`
    return toxic
      ? `${method} ${toxic.name} ${toxic.attributes.latency}±${toxic.attributes.jitter}`
      : `${method} ${path.split('/').at(-1)}`
  })

function toxics(...before: Call[]): ActiveToxics {
  const made = new ActiveToxics(() => 0)
  for (const call of before) made.take(call)
  return made
}

describe('delays on one stream', () => {
  it('need no calls besides those of the schedule if there is only one', () => {
    const made = toxics()
    for (const call of [add('a', 50, 10), change('a', 80)]) expect(made.take(call)).toEqual([call])
    expect(words(made.take(remove('a')))).toEqual(['END a'])
  })

  it('are summed in the first toxic, whichever ends first', () => {
    const made = toxics(add('base', 60, 5))
    expect(words(made.take(add('a', 50, 10)))).toEqual(['POST a 50±10', 'PATCH a 0±0', 'PATCH base 110±15'])
    expect(words(made.take(add('b', 40)))).toEqual(['POST b 40±0', 'PATCH b 0±0', 'PATCH base 150±15'])
    expect(words(made.take(remove('a')))).toEqual(['PATCH base 100±5', 'END a'])
    expect(words(made.take(remove('b')))).toEqual(['PATCH base 60±5', 'END b'])
  })

  it('move to the next toxic before the one with the sum is removed', () => {
    const made = toxics(add('a', 50), add('b', 40), add('c', 30))
    expect(words(made.take(remove('a')))).toEqual(['PATCH b 70±0', 'END a'])
    expect(words(made.take(remove('c')))).toEqual(['PATCH b 40±0', 'END c'])
  })

  it('follow a jitter spike', () => {
    const made = toxics(add('base', 60), add('spikes', 100))
    expect(words(made.take(change('spikes', 5)))).toEqual(['PATCH spikes 5±0', 'PATCH spikes 0±0', 'PATCH base 65±0'])
    expect(words(made.take(change('spikes', 100)))).toEqual([
      'PATCH spikes 100±0',
      'PATCH spikes 0±0',
      'PATCH base 160±0',
    ])
  })

  it('are not added to those of the other stream', () => {
    expect(words(toxics(add('up', 50)).take(add('down', 40, 0, 'downstream')))).toEqual(['POST down 40±0'])
  })

  it('are the same after a restart of Toxiproxy', () => {
    expect(words(toxics(add('base', 60), add('a', 50), add('b', 40), remove('a')).calls())).toEqual([
      'POST base 100±0',
      'POST b 0±0',
    ])
  })
})

describe('a toxic that holds data back', () => {
  it('is removed later, and only once', () => {
    const made = toxics(add('a', 50), remove('a'))
    expect(made.take(remove('a'))).toEqual([])
    expect([words(made.tidy('n1-n2')), made.tidy('n1-n2')]).toEqual([['DELETE a'], []])
  })

  it('is removed before the next toxic on its stream is added, which may have its name', () => {
    const made = toxics(add('a', 50), remove('a'))
    expect(words(made.take(add('down', 5, 0, 'downstream')))).toEqual(['POST down 5±0'])
    expect(words(made.take(add('a', 70)))).toEqual(['DELETE a', 'POST a 70±0'])
  })
})

describe('the delay of everything except one fault', () => {
  it('is known for any period in which it did not change', () => {
    let nowNs = 0
    const made = new ActiveToxics(() => nowNs)
    const steps: [number, Call][] = [
      [0, add('base', 60)],
      [10, add('a', 50)],
      [20, add('b-up', 40)],
      [20, add('b-down', 40, 0, 'downstream')],
      [30, remove('a')],
    ]
    for (const [atNs, call] of steps) {
      nowNs = atNs
      made.take(call)
    }
    expect(made.delayBesideMs('a', 'n1-n2', 'both', 1, 19)).toBe(60)
    expect(made.delayBesideMs('a', 'n1-n2', 'both', 1, 20)).toBeNull()
    expect(made.delayBesideMs('b', 'n1-n2', 'both', 11, 29)).toBe(110)
    expect(made.delayBesideMs('a', 'n1-n2', 'both', 25, 40)).toBe(140)
    expect(made.delayBesideMs('a', 'n2-n1', 'both', 0, 40)).toBe(0)
  })
})

describe('the proxy of a node that is down', () => {
  const enabling = (enabled: boolean): Call => ({ method: 'PATCH', path: '/proxies/n1-n2', body: { enabled } })

  it('stays disabled when a fault that refuses connections ends, and after a restart of Toxiproxy', () => {
    const made = toxics(enabling(false))
    expect(made.follow('n1-n2', false)).toEqual([])
    expect(made.take(enabling(true))).toEqual([enabling(false)])
    expect(made.calls()).toEqual([enabling(false)])
    expect(made.follow('n1-n2', true)).toEqual([enabling(true)])
    expect(made.calls()).toEqual([])
  })

  it('is not enabled by the return of the node while a fault refuses connections', () => {
    const made = toxics()
    expect(made.follow('n1-n2', false)).toEqual([enabling(false)])
    made.take(enabling(false))
    expect(made.follow('n1-n2', true)).toEqual([])
    expect(made.take(enabling(true))).toEqual([enabling(true)])
  })

  it('may still hold answers for the sum of its delays towards the client', () => {
    const made = toxics(add('a', 50, 10, 'downstream'), add('b', 20, 0, 'downstream'), add('c', 500))
    expect(made.answerDelayMsMax('n1-n2')).toBe(80)
  })
})
