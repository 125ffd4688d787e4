import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { filmOf } from '@shared/film/film'
import { type FilmMoves, fragmentOf, momentOf, moveOf, speedFrom, stepFrom } from '@shared/film/playback'
import { stateAt } from '@shared/film/state'
import { renderFilm } from '../../../src-main/report/film/film'
import { renderHtml } from '../../../src-main/report/html'
import { sceneMarkup } from '../../../src-renderer/player/scene'
import { changed, model } from './model'
import { textOfHtml, withoutScripts } from './read-back'

const film = filmOf(model)
const linkAt = (of: typeof film, atMs: number, name: string) =>
  stateAt(of, atMs).links.find(({ from, to }) => `${from}->${to}` === name)!.fault

describe('the state of the cluster in a film', () => {
  it('has the leader, or how long there has been none', () => {
    expect(stateAt(film, 16_999)).toMatchObject({ leader: { node: 'n2', term: 'term 1' }, leaderlessMs: 0, faults: [] })
    expect(stateAt(film, 17_100)).toMatchObject({
      leader: null,
      leaderlessMs: 100,
      faults: [{ id: 'crash-1', text: 'crash on n2' }],
    })
    expect(stateAt(film, 17_100).nodes.find(({ id }) => id === 'n2')).toMatchObject({
      state: 'down',
      faults: [{ id: 'crash-1' }],
    })
    expect(stateAt(film, 17_300).leader).toEqual({ node: 'n3', term: 'term 2' })
  })

  it('has no map if the nodes are not known, as in a run that was judged from a history', () => {
    const judged = filmOf({ ...model, timeline: { ...model.timeline, nodes: [], leadership: [] } })
    expect(sceneMarkup(film).text).toContain('data-part="map"')
    expect(sceneMarkup(judged).text).not.toContain('data-part="map"')
    expect(stateAt(judged, 17_100).faults).toMatchObject([{ id: 'crash-1' }])
  })

  it('is known at the very end, and outside the film as at its edges', () => {
    expect(stateAt(film, 60_000).leader?.node).toBe('n3')
    expect(stateAt(film, 70_000)).toEqual(stateAt(film, 60_000))
    expect(stateAt(film, -5)).toEqual(stateAt(film, 0))
  })

  it('shows a fault only on the links that its calls name, with what it does there', () => {
    const cut = filmOf(
      changed(({ report, timeline, faults }) => {
        report.faults.push({ ...report.faults[0]!, id: 'cut-1', fault: 'partition', targets: ['n1'] })
        timeline.faults.push({
          id: 'cut-1',
          fault: 'partition',
          family: 'network',
          targets: ['n1'],
          planned: null,
          effective: [31_000, 32_000],
        })
        const calls = ['POST /proxies/n1-n4/toxics', 'POST /proxies/client-n1/toxics']
        faults.push({ ...faults[0]!, id: 'cut-1', fault: 'partition', parameters: [], calls })
      }),
    )
    expect(linkAt(cut, 30_500, 'n1->n4')).toMatchObject({ id: 'slow-1' })
    expect(linkAt(cut, 31_500, 'n1->n4')).toMatchObject({ id: 'cut-1', effect: 'cut' })
    expect(linkAt(cut, 31_500, 'n1->n3')).toBeNull()
    expect(
      stateAt(cut, 31_500)
        .nodes.filter(({ faults }) => faults.length > 0)
        .map(({ id }) => id),
    ).toEqual(['n1'])
  })
})

describe('moving through a film', () => {
  it('steps from event to event, and to the ends beyond the last one', () => {
    const log = [0, 17_000, 17_000, 17_300, 99_000].map((atMs) => ({ atMs, source: 'n1', text: 'an event' }))
    const times = filmOf({ ...model, timeline: { ...model.timeline, log } }).events.map(({ atMs }) => atMs)
    expect(times).toEqual([0, 17_000, 17_000, 17_300])
    expect(stepFrom(times, 0, 1, film)).toBe(17_000)
    expect(stepFrom(times, 17_000, 1, film)).toBe(17_300)
    expect(stepFrom(times, 17_300, 1, film)).toBe(60_000)
    expect(stepFrom(times, 17_300, -1, film)).toBe(17_000)
    expect(stepFrom([17_000], 17_000, -1, film)).toBe(0)
  })

  it('follows the keys of the player, unless a focused control uses them', () => {
    const told: string[] = []
    const tell = (name: string) => (direction?: number) => void told.push(`${name} ${direction ?? ''}`.trim())
    const moves: FilmMoves = {
      play: tell('play'),
      event: tell('event'),
      fault: tell('fault'),
      speed: tell('speed'),
      mark: (end) => void told.push(end),
      search: tell('search'),
    }
    const pressed = (key: string, focused = '') => ({
      key,
      ctrlKey: false,
      metaKey: false,
      altKey: false,
      target: { matches: (selectors: string) => selectors.split(', ').includes(focused) } as unknown as EventTarget,
    })
    for (const key of [' ', ',', ']', '>', 'o', '/']) moveOf(pressed(key))!(moves)
    expect(told).toEqual(['play', 'event -1', 'fault 1', 'speed 1', 'toMs', 'search'])
    expect([
      moveOf(pressed(' ', 'button')),
      moveOf(pressed('.', 'textarea')),
      moveOf(pressed('x')),
      moveOf({ ...pressed(','), ctrlKey: true }),
    ]).toEqual([null, null, null, null])
    expect([speedFrom(1, 1), speedFrom(0.1, -1)]).toEqual([2, 0.1])
  })

  it('reads the moment of a link as it was written, and as people type it', () => {
    for (const ms of [0, 17_020, 61_005, -250]) expect(momentOf(fragmentOf(ms))).toBe(ms)
    expect(['#t=12.5s', '#t=1:05', '#t=7'].map(momentOf)).toEqual([12_500, 65_000, 7_000])
    expect(['', '#fault-1', '#t=', '#t=soon', '#at-12'].map(momentOf)).toEqual([null, null, null, null, null])
  })
})

describe('the file of a film', () => {
  const html = renderFilm(model)

  it('allows only its own script and no request, and is small', () => {
    const [, script] = /<script>([^]*?)<\/script>/.exec(html)!
    expect(html.replaceAll('&#39;', "'")).toContain(
      `content="default-src 'none'; style-src 'unsafe-inline'; img-src data:; script-src 'sha256-${createHash('sha256').update(script!).digest('base64')}'"`,
    )
    expect(html.match(/<script>/g)).toHaveLength(1)
    expect(html).not.toMatch(/(src|href)="(?!#|data:)/)
    expect(Buffer.byteLength(html)).toBeLessThan(1_000_000)
  })

  it('shows the whole report without scripts', () => {
    expect(textOfHtml(withoutScripts(html))).toBe(textOfHtml(renderHtml(model)))
  })

  it('keeps texts of users as text', () => {
    const evil = '</script></template><script>alert(1)</script>'
    const file = renderFilm(
      changed((copy) => {
        copy.report.plan.title = evil
        copy.timeline.log.push({ atMs: 20_000, source: evil, text: evil })
        copy.logs = { lines: [{ atMs: 20_000, process: evil, text: evil }], recorded: 1, thinned: [evil] }
        copy.timeline.faults[0]!.targets = [evil]
      }),
    )
    expect(file).not.toContain('<script>alert')
    expect(file.match(/<\/template>/g)).toHaveLength(1)
    expect(file.match(/<\/script>/g)).toHaveLength(2)
  })

  it('is the report alone if no load was recorded', () => {
    const unplayed = changed(({ timeline }) => {
      timeline.toMs = timeline.fromMs
    })
    expect(renderFilm(unplayed)).toBe(renderHtml(unplayed))
  })
})
