/** The named requests and the links of a run in progress, as tables for the window and the terminal. */
import type { LiveFrame } from '../../run/live'
import { texts } from '../../languages'
import { LATE } from '../../run/figures/impact'
import { linkTitle } from '../charts/link-charts'
import { byteCount, duration, NONE, roughShare } from '../words/numbers'
import { padded, widthOf } from '../words/width'

const say = texts.liveServices

export interface LiveTable {
  head: string[]
  rows: { id: string; cells: string[]; isBad: boolean }[]
}

/** A rate below 10 keeps a decimal, so that a few failures don't show as none. */
export const perSecond = (value: number): string => `${value < 10 ? Number(value.toFixed(1)) : Math.round(value)}/s`

/** Returns the calls on a link, or its bytes if single calls are not seen. */
export const trafficText = ({ perS, bytesPerS }: LiveFrame['calls'][number]): string =>
  perS === null ? `${byteCount(Math.round(bytesPerS))}/s` : perSecond(perS)

export const requestsTable = ({ requests, timeLimitMs }: Pick<LiveFrame, 'requests' | 'timeLimitMs'>): LiveTable => ({
  head: [say.request, say.good, say.median, say.error],
  rows: requests.map(({ name, availability, medianMs, error }) => ({
    id: name,
    cells: [
      name,
      roughShare(availability),
      duration(medianMs),
      error === LATE ? say.late(timeLimitMs ?? null) : (error ?? ''),
    ],
    isBad: error !== null,
  })),
})

export const callsTable = (calls: LiveFrame['calls']): LiveTable => ({
  head: [say.link, say.traffic, say.failed, say.givenUp, say.median],
  rows: calls.map((one) => ({
    id: one.link,
    cells: [
      linkTitle(one.link),
      trafficText(one),
      one.perS === null ? NONE : perSecond(one.failedPerS),
      perSecond(one.givenUpPerS),
      duration(one.medianMs),
    ],
    isBad: one.failedPerS + one.givenUpPerS > 0,
  })),
})

/** Returns both tables as aligned lines. */
export const servicesText = (frame: Pick<LiveFrame, 'requests' | 'timeLimitMs' | 'calls'>): string =>
  [say.caption, ...[requestsTable(frame), callsTable(frame.calls)].map(tableText)].join('\n\n')

export function tableText({ head, rows }: LiveTable): string {
  const lines = [head, ...rows.map(({ cells }) => cells)]
  const widths = head.map((_, column) => Math.max(...lines.map((cells) => widthOf(cells[column]!))))
  return lines
    .map((cells) =>
      cells
        .map((cell, column) => padded(cell, widths[column]!))
        .join('  ')
        .trimEnd(),
    )
    .join('\n')
}
