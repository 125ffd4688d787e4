// Rules about links, each tested just above and just below its threshold.
import { describe, expect, it } from 'vitest'
import { causesOf, findingsOf, isOdd, type Odd, trip } from './watched'

const between = (a: string, b: string, node: string, peer: string): boolean =>
  (node === a && peer === b) || (node === b && peer === a)

describe('partition', () => {
  /** n2 receives nothing from n3, so its own round trips fail too. Its messages arrive. */
  const cut = (silentMs: number, isBoth = false, readings: ReturnType<typeof trip> | null = null): Odd => ({
    link: (node, peer, second) =>
      isOdd(second) && between('n2', 'n3', node, peer)
        ? { readings, ...((node === 'n2' || isBoth) && { silentMs }) }
        : {},
  })
  it('is a peer that was silent for longer than an election timeout while both nodes respond', () => {
    expect(findingsOf(cut(151, true))).toMatchObject([
      {
        cause: 'partition',
        nodes: [],
        links: ['n2->n3', 'n3->n2'],
        detail: 'only n1 reaches all nodes',
        foundMs: 13_000,
      },
    ])
    expect(causesOf(cut(150, true))).toEqual([])
  })
  it('can be one-way', () => {
    expect(findingsOf(cut(800))).toMatchObject([{ links: ['n3->n2'], detail: 'one-way: the other direction works' }])
  })
  it('is not a slow link that still works', () => {
    expect(causesOf(cut(300, true, trip(1)))).toEqual([])
  })
  it('differs from a crashed node', () => {
    const gone: Odd = {
      ...cut(2_000, true),
      report: (node, second) => (node === 'n3' && isOdd(second) ? null : {}),
      probe: (node, second) => (node === 'n3' && isOdd(second) ? { answeredMs: null } : {}),
    }
    expect(causesOf(gone)).toEqual(['crash'])
  })
  it('includes the other links of its node, even if they were silent for two seconds only', () => {
    const silent = (sure: string): Odd => ({
      link: (node, peer, second) => {
        const lasts = node === 'n3' && peer === sure ? 4 : 2
        return node === 'n3' && isOdd(second, lasts)
          ? { silentMs: 900, readings: null }
          : peer === 'n3' && isOdd(second, lasts)
            ? { readings: null }
            : {}
      },
    })
    expect(findingsOf(silent('n2'))).toMatchObject([
      { links: ['n1->n3', 'n2->n3'], detail: 'one-way: n3 can send but not receive' },
    ])
    expect(causesOf(silent('none'))).toEqual([])
  })
  it('can affect the clients’ path only', () => {
    const odd: Odd = {
      probe: (node, second, way) => (node === 'n1' && way === 'client' && isOdd(second) ? { answeredMs: null } : {}),
    }
    expect(findingsOf(odd)).toMatchObject([{ cause: 'partition', links: ['client->n1'] }])
  })
})

describe('flapping link', () => {
  /** silent for 400 ms in each of these seconds */
  const flaps = (times: number): Odd => ({
    seconds: 30,
    link: (node, peer, second) =>
      second >= 10 && second < 10 + 3 * times && second % 3 === 1 && between('n1', 'n3', node, peer)
        ? { silentMs: 400 }
        : {},
  })
  it('was silent three times within 30 s', () => {
    expect(findingsOf(flaps(3))).toMatchObject([{ cause: 'flapping', links: ['n1->n3', 'n3->n1'] }])
    expect(causesOf(flaps(2))).toEqual([])
  })
})

describe('delay', () => {
  const slow = (usualMs: number, readings: ReturnType<typeof trip>): Odd => ({
    link: (node, peer, second) =>
      between('n2', 'n3', node, peer) ? { readings: isOdd(second) ? readings : trip(usualMs) } : {},
  })
  it('is latency from three times the baseline and 10 ms more', () => {
    expect(findingsOf(slow(1, trip(11)))).toMatchObject([
      { cause: 'latency', links: ['n2->n3', 'n3->n2'], evidence: [{ value: 11, usual: 1 }, {}] },
    ])
    expect(causesOf(slow(1, trip(10.9)))).toEqual([])
    expect(causesOf(slow(6, trip(18)))).toEqual(['latency'])
    expect(causesOf(slow(6, trip(17.9)))).toEqual([])
  })
  it('counts only if both ends measure it', () => {
    const atOneEnd: Odd = {
      link: (node, peer, second) =>
        node === 'n2' && peer === 'n3' && isOdd(second) ? { readings: trip(30, 1, 90) } : {},
    }
    expect(causesOf(atOneEnd)).toEqual([])
  })
  it('is jitter if the slowest round trips take more than twice the median', () => {
    expect(causesOf(slow(1, trip(10, 1, 20.1)))).toEqual(['jitter'])
    expect(causesOf(slow(1, trip(20, 1, 40)))).toEqual(['latency'])
  })
  it('is a narrow link if it grows, on links that carry the log only', () => {
    const narrow = (isOther: boolean): Odd => ({
      link: (node, peer, second) => {
        if (!isOdd(second)) return {}
        if (between('n1', 'n3', node, peer)) return { readings: trip(50 * (second - 8)) }
        return isOther && between('n2', 'n3', node, peer) ? { readings: trip(60) } : {}
      },
    })
    expect(findingsOf(narrow(false))).toMatchObject([{ cause: 'bandwidth', links: ['n1->n3', 'n3->n1'] }])
    expect(causesOf(narrow(true))).toEqual(['latency'])
  })
  it('on a full link is not flapping, even if the follower misses the leader repeatedly: all messages arrive in the end', () => {
    const held = (slowestMs: number): Odd => ({
      seconds: 30,
      link: (node, peer, second) =>
        second >= 10 && node === 'n3' && peer === 'n1'
          ? { silentMs: second % 2 ? 700 : 30, readings: trip(1, 1, slowestMs) }
          : {},
    })
    expect(causesOf(held(900))).toEqual(['bandwidth'])
    expect(causesOf(held(1))).toEqual(['flapping'])
  })
  it('can affect the clients’ path only', () => {
    const odd = (answeredMs: number): Odd => ({
      probe: (_node, second, way) => (way === 'client' && isOdd(second) ? { answeredMs } : {}),
    })
    expect(findingsOf(odd(11))).toMatchObject([{ cause: 'latency', links: ['client->n1', 'client->n2', 'client->n3'] }])
    expect(causesOf(odd(10.9))).toEqual([])
  })
  it('is attributed to the clients’ path only if it shows in every second and no direct probe takes as long', () => {
    const odd = (isLate: (second: number) => boolean, straightMs: number): Odd => ({
      probe: (node, second, way) =>
        node === 'n3' && isOdd(second) && isLate(second)
          ? { answeredMs: way === 'client' ? 30 : 1 }
          : { answeredMs: node === 'n2' ? straightMs : 1 },
    })
    const each = (): boolean => true
    expect(findingsOf(odd(each, 1))).toMatchObject([{ cause: 'latency', links: ['client->n3'] }])
    expect(causesOf(odd((second) => second % 2 === 0, 1))).toEqual([])
    expect(causesOf(odd(each, 25))).toEqual([])
  })
})
