/**
 * Draws a result as one HTML file without requests, so that it can be mailed, archived and printed. Only films add
 * a script.
 */
import { createHash } from 'node:crypto'
import { texts, words } from '@shared/languages'
import { language } from '@shared/languages/language'
import { translated } from '@shared/languages/translated'
import { Markup, markup } from '@shared/markup'
import { plotSvg } from '@shared/result/charts/plot-svg'
import { sequenceHtml } from '@shared/result/charts/sequence-drawing'
import type { TimelineChart } from '@shared/result/charts/timeline'
import { type LaneBar, layOut } from '@shared/result/charts/violation-lanes'
import { describeRun } from '@shared/result/describe'
import {
  type Block,
  blocksOf,
  type Cell,
  type Column,
  type Document,
  type Inline,
  type Part,
  plain,
  type Section,
  type Table,
  type RichText,
  cellText,
} from '@shared/result/document'
import { waterfallsHtml } from '@shared/result/charts/waterfall-drawing'
import { splitOpening } from '@shared/result/first-screen'
import { markedMapSvg } from '@shared/result/maps/marked-map'
import { faultDetailsId } from '@shared/result/sections/faults'
import { quantities } from '@shared/result/words/numbers'
import type { Violation } from '@shared/run/figures/data-checks'
import type { ReportModel } from '@shared/run/report'
import { look } from './look'
import { legend, momentAnchor, timelineSvg } from './timeline-svg'

/** Forbids all requests, whatever the file contains. */
export const CONTENT_SECURITY_POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:"

export function renderHtml(model: ReportModel): string {
  return htmlOf(describeRun(model))
}

/** What a page shows before the document. Without scripts, only the document remains. */
export interface Opening {
  markup: Markup
  style: string
  script: string
}

/** @param isOpen whether all sections are open at first */
export const htmlOf = (document: Document, isOpen = false, opening: Opening | null = null): string =>
  new Page(document, isOpen, opening).markup.text

const hashOf = (script: string): string => `'sha256-${createHash('sha256').update(script).digest('base64')}'`

class Page {
  /** times that the text links to, in ms */
  private readonly moments = new Set<number>()
  private readonly all: Block[]

  constructor(
    private readonly document: Document,
    private readonly isOpen: boolean,
    private readonly opening: Opening | null,
  ) {
    this.all = blocksOf(document)
  }

  get markup(): Markup {
    const { opening: top, rest } = splitOpening(this.document)
    const { title, facts, parts } = rest
    // The timeline has a line for each moment that the other parts link to, so the first part and its opening are drawn last.
    const [others, first] = [
      parts.slice(1).map((part) => this.part(part)),
      parts.slice(0, 1).map((part) => this.part(part)),
    ]
    const lead =
      top.length > 0
        ? [
            markup`<section id="opening">
${this.blocks(top)}
</section>`,
          ]
        : []
    const verdict = this.all.find((block) => block.kind === 'verdict')
    const { opening } = this
    // A page in a frame inherits the policy.
    const pages = this.all.filter((block) => block.kind === 'page')
    const hashes = [...new Set([...(opening ? [opening] : []), ...pages].map(({ script }) => script))].map(hashOf)
    const script = hashes.length === 0 ? '' : `; script-src ${hashes.join(' ')}`
    return markup`<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY + script}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
<title>${verdict ? words.outcome.summary(verdict.headline, '') : ''}${title}</title>
<style>${new Markup(look + (opening?.style ?? ''))}</style>
</head>
<body>
${
  opening &&
  markup`${opening.markup}<script>${new Markup(opening.script)}</script>
`
}<header>
<p class="kicker">${words.files.kicker}</p>
<h1>${title}</h1>
<p class="facts">${facts.map((fact) => markup`<span>${this.text(fact)}</span>`)}</p>
</header>
<main>
${[...lead, ...first, ...others]}
</main>
</body>
</html>
`
  }

  private part({ id, question, sections }: Part): Markup {
    if (question === null) return markup`${sections.map((section) => this.openSection(section))}`
    return markup`<section id="${id}">
<h2>${question}</h2>
${sections.map((section) => this.section(section))}
</section>`
  }

  private openSection({ id, title, isTitled, blocks }: Section): Markup {
    return markup`<section id="${id}"${isTitled ? markup` class="titled"` : null}>
<h2>${title}</h2>
${this.blocks(blocks)}
</section>`
  }

  private section({ id, title, summary, blocks }: Section): Markup {
    return markup`<details class="section" id="${id}"${this.open}>
<summary><h3>${withWholeArrows(title)}</h3> <span>${this.text(summary ?? '')}</span></summary>
${this.blocks(blocks)}
</details>`
  }

  private get open(): Markup {
    return new Markup(this.isOpen ? ' open' : '')
  }

  private blocks(blocks: readonly Block[]): Markup[] {
    return blocks.map((block) => this.block(block))
  }

  private block(block: Block): Markup {
    switch (block.kind) {
      case 'verdict':
        return markup`<div class="verdict ${block.tone}"><span class="sign">${block.sign}</span><strong>${block.headline}</strong>${
          block.lines
            ? markup`<span class="line">${block.sentence}</span></div>`
            : markup`<span class="end">${block.end}</span></div>\n<p class="sentence">${block.sentence}</p>`
        }`
      case 'text':
        return markup`<p class="${block.look ?? 'text'}">${this.text(block.text)}</p>`
      case 'list': {
        const items = block.items.map((item) => markup`<li>${this.text(item)}</li>`)
        return block.isNumbered ? markup`<ol>${items}</ol>` : markup`<ul>${items}</ul>`
      }
      case 'code':
        return markup`${block.title === undefined ? null : markup`<h4>${block.title}</h4>`}<pre>${block.text}</pre>`
      case 'figures':
        return markup`<div class="figures">${block.figures.map(
          ({ name, value, quantity, note }) =>
            markup`<div><span>${name}</span><strong>${this.text(cellText(value, quantity))}</strong><small>${note}</small></div>`,
        )}</div>`
      case 'facts':
        return markup`<dl>${block.facts.map(({ name, value }) => markup`<div><dt>${name}</dt><dd>${this.text(value)}</dd></div>`)}</dl>`
      case 'table':
        return this.table(block)
      case 'details':
        return markup`<details id="${block.id}"${this.open}>
<summary>${block.summary.map((text) => markup`<span>${this.text(text)}</span>`)}</summary>
${this.blocks(block.blocks)}
</details>`
      case 'timeline':
        return markup`<figure>${timelineSvg(block.chart, this.moments, this.hasDetailsOf(block.chart) ? faultDetailsId : null)}
<figcaption>${legend(block.chart)}
<p>${block.chart.caption}</p></figcaption></figure>`
      case 'plot':
        return markup`<figure class="plot"><h4>${block.plot.title}</h4>
${new Markup(plotSvg(block.plot))}
<figcaption><p>${block.plot.caption}</p></figcaption></figure>`
      case 'map':
        return markup`<figure class="map${block.map.labels ? ' labelled' : null}">${new Markup(markedMapSvg(block.map))}
<figcaption>${block.map.caption}</figcaption></figure>`
      case 'page':
        return markup`<details class="page"><summary>${block.title}</summary>
<iframe title="${block.title}" sandbox="allow-scripts" loading="lazy" srcdoc="${block.html}"></iframe></details>`
      case 'sequence':
        return markup`<div class="scroll">${sequenceHtml(block.sequence)}</div>`
      case 'waterfalls':
        return markup`<figure>${waterfallsHtml(block.waterfalls)}
<figcaption>${texts.timeoutReport.waterfall.caption}</figcaption></figure>`
      case 'operations':
        return markup`<figure>${operationsSvg(block.violation)}</figure>`
    }
  }

  private hasDetailsOf({ timeline }: TimelineChart): boolean {
    const ids = timeline.faults.map(({ id }) => faultDetailsId(id))
    return this.all.some((block) => block.kind === 'details' && ids.includes(block.id))
  }

  private table({ title, columns, rows }: Table): Markup {
    const numeric = columns.map(({ quantity }) => quantity !== undefined)
    const classOf = (i: number): Markup => new Markup(numeric[i] ? ' class="number"' : '')
    return markup`${title === undefined ? null : markup`<h4>${title}</h4>`}
<div class="scroll"><table>
<thead><tr>${columns.map(({ name }, i) => markup`<th${classOf(i)}>${name}</th>`)}</tr></thead>
<tbody>${rows.map((row) => markup`<tr>${row.map((cell, i) => markup`<td${classOf(i)}>${this.cell(cell, columns[i]!)}</td>`)}</tr>`)}</tbody>
</table></div>`
  }

  private cell(cell: Cell, { quantity }: Column): Markup {
    return this.text(cellText(cell, quantity))
  }

  private text(text: RichText): Markup {
    const parts = typeof text !== 'string' && 'length' in text ? text : [text]
    return new Markup(parts.map((part) => this.inline(part).text).join(''))
  }

  private inline(part: Inline): Markup {
    if (typeof part === 'string') return markup`${part}`
    switch (part.kind) {
      case 'fault':
        return markup`<a href="#${faultDetailsId(part.id)}">${part.id}</a>`
      case 'moment':
        this.moments.add(Math.round(part.atMs))
        return markup`<a href="#${momentAnchor(part.atMs)}">${quantities.moment.text(part.atMs)}</a>`
      case 'time':
        return markup`<time datetime="${part.iso}">${plain(part)}</time>`
      case 'run':
        return markup`<code>${part.id}</code>`
      case 'code':
        return markup`<code>${part.text}</code>`
      case 'strong':
        return markup`<b>${part.text}</b>`
      case 'note':
        return markup`<small>${part.text}</small>`
      case 'tone':
        return markup`<span class="${part.tone}">${plain(part)}</span>`
    }
  }
}

/** A browser would break the name of a link between `-` and `>`. */
const withWholeArrows = (title: string): Markup =>
  new Markup(markup`${title}`.text.replaceAll('-&gt;', '<span class="whole">-&gt;</span><wbr>'))

const WIDTH = 1040
const LEFT = 60
const LANE = 34
/** average width of a character at 11 px */
const CHAR = 6.2

/**
 * Draws the operations of a linearizability violation: a lane for each client, and a bar for each operation in the
 * order of events.
 */
function operationsSvg(violation: Violation): Markup {
  const { lanes, momentsNs } = layOut(violation)
  const x = (moment: number): number => LEFT + (moment / momentsNs.length) * (WIDTH - LEFT)
  /** An operation without a response continues to the right edge. */
  const endOf = ({ to }: LaneBar): number => (to === null ? WIDTH : x(to))
  const rows = lanes.map(({ client, bars }, i) => {
    const top = i * LANE
    const drawn = bars.map((bar, j) => {
      const next = bars[j + 1]
      const place = violation.longest_order.indexOf(bar.position)
      const sign = place >= 0 ? String(place + 1) : bar.to === null ? '?' : '✕'
      const text = `${sign}  ${translated(bar.label)}`
      const room = (next === undefined ? WIDTH : x(next.from)) - x(bar.from)
      return markup`<rect class="${sign === '✕' ? 'misplaced' : 'placed'}" x="${x(bar.from)}" y="${top + 18}" width="${endOf(bar) - x(bar.from)}" height="8"><title>${text}</title></rect>
<text x="${x(bar.from)}" y="${top + 13}">${text.length * CHAR <= room ? text : sign}</text>`
    })
    return markup`<text class="client" x="0" y="${top + 26}">${client}</text>${drawn}`
  })
  return markup`<svg class="operations" viewBox="0 0 ${WIDTH} ${lanes.length * LANE}" role="img" aria-label="${violation.key}">${rows}</svg>`
}
