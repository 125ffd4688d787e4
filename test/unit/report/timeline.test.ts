import { describe, expect, it } from 'vitest'
import { timelineChart } from '@shared/result/charts/timeline'
import type { Timeline } from '@shared/run/timeline'
import { timelineSvg } from '../../../src-main/report/timeline-svg'
import { timelineText } from '../../../src-main/report/timeline-text'
import { changed, model } from './model'

const svgOf = (timeline: Timeline): string => timelineSvg(timelineChart(timeline)!, [], (fault) => fault).text

describe('the timeline as SVG', () => {
  const svg = svgOf(model.timeline)

  it('shades an effective fault through the charts from its effect to its end, and not a planned one', () => {
    const bands = svg.match(/<rect class="band \w+" x="[\d.]+" y="[\d.]+" width="[\d.]+"/g)
    // the axis runs from x = 108 to 1026 over 60 s
    expect(bands).toHaveLength(2)
    expect(bands?.[0]).toMatch(/process" x="368.4" y="\d+" width="78.6"/)
  })

  it('leaves a gap where there is no value', () => {
    const gap = changed(({ timeline: { bins } }) => bins.availability.fill(null, 100, 200)).timeline
    const lines = (of: string): number => /class="line availability" d="([^"]*)"/.exec(of)![1]!.split('M').length - 1
    expect(lines(svgOf(gap))).toBe(lines(svg) + 1)
  })

  it('does not grow with the length of the run', () => {
    const times = 40
    const repeated = <T>(values: T[]) => Array.from({ length: times }, () => values).flat()
    const long = changed(({ timeline }) => {
      const { bins } = timeline
      timeline.toMs *= times
      timeline.bins = {
        ...{
          widthMs: bins.widthMs,
          startMs: Array.from({ length: bins.startMs.length * times }, (_, i) => i * bins.widthMs),
        },
        ...{ ok: repeated(bins.ok), fail: repeated(bins.fail), unknown: repeated(bins.unknown) },
        ...{
          availability: repeated(bins.availability),
          p50: repeated(bins.p50),
          p99: repeated(bins.p99),
          max: repeated(bins.max),
        },
      }
    }).timeline
    expect(svgOf(long).length).toBeLessThan(2 * svg.length)
  })
})

it('the timeline as text fits its width, and shows a short outage', () => {
  const lines = timelineText(timelineChart(model.timeline)!, 90)
  expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(90)
  const lane = (name: string): string => lines.find((line) => line.startsWith(name))!
  expect(lane('n2')).toMatch(/^n2 +█ term 1 █+×+─+$/)
  expect(lane('Leader')).toMatch(/─×─/)
  expect(lane('Availability')).toMatch(/█▆+█+ 0 % to 100 %$/)
})
