/**
 * Writes a run as one HTML file that plays it: the window's player above the charts, with the log lines round each
 * fault. The report follows below. A browser without scripts shows only the report.
 */
import { filmOf } from '@shared/film/film'
import { filmWords as words } from '@shared/languages'
import { Markup, markup } from '@shared/markup'
import { inBrief, timelineChart, type TimelineChart } from '@shared/result/charts/timeline'
import { describeRun } from '@shared/result/describe'
import { blocksOf, type Document } from '@shared/result/document'
import { withoutActions } from '@shared/run/drills/without-actions'
import { hadLoad, type ReportModel } from '@shared/run/report'
import { htmlOf, type Opening } from '../html'
import { legend, timelineSvg } from '../timeline-svg'
import { filmLook, framedLook } from './look'

const CHART_HEIGHTS = { requests: 50, latency: 64 }

/** Without load there is nothing to play, so the file has only the report. */
export function renderFilm(model: ReportModel): string {
  const document = describeRun(model)
  const chart = hadLoad(model.report) ? timelineChart(withoutActions(model).timeline, model.drill) : null
  return htmlOf(document, false, chart && openingOf(model, document, chart, true))
}

/** Returns the film without its report, for a frame inside another file. */
export function filmPage(model: ReportModel, chart: TimelineChart): { html: string; script: string } {
  const document = describeRun(model)
  const opening = openingOf(model, document, chart, false)
  return { html: htmlOf({ ...document, facts: [], parts: [] }, false, opening), script: opening.script }
}

const openingOf = (model: ReportModel, document: Document, chart: TimelineChart, hasReport: boolean): Opening => ({
  markup: playerOf(model, document, inBrief(chart), hasReport),
  style: filmLook + (hasReport ? '' : framedLook),
  script: FILM_PLAYER,
})

function playerOf(model: ReportModel, document: Document, chart: TimelineChart, hasReport: boolean): Markup {
  const { timeline } = model
  const verdict = blocksOf(document).find((block) => block.kind === 'verdict')
  return markup`<template id="film"><section class="film" aria-label="${words.film}">
<header>${verdict ? markup`<span class="badge ${verdict.tone}">${verdict.sign} ${verdict.headline}</span>` : null}<h1>${document.title}</h1><p>${verdict ? verdict.sentence : ''}</p>${hasReport ? markup`<a href="#verdict">${words.report} ↓</a>` : null}</header>
<div data-part="player"></div>
<button type="button" data-part="copy" title="${words.copyTitle}">${words.copy}</button>
<div class="axis">
<input type="range" data-part="time" min="${timeline.fromMs}" max="${timeline.toMs}" step="any" aria-label="${words.time}">
${timelineSvg(chart, [], null, CHART_HEIGHTS)}
<div class="chart" data-part="chart"><b data-part="brush"></b><i data-part="cursor"></i></div>
</div>
<p class="legend">${legend(chart)}</p>
</section></template>
<script type="application/json" id="film-data">${new Markup(JSON.stringify(filmOf(model)).replaceAll('<', '\\u003c'))}</script>
`
}
