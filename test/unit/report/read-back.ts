/** Reads the verdict and the key figures back from an exported report, in each format. */
import { constants, inflateSync } from 'node:zlib'
import type { ReportFormat } from '@shared/result/formats'
import type { Report } from '@shared/run/report'

export interface Read {
  verdict: string
  availability: string
  p99: string
  recovery: string
}

export const readBack: Record<ReportFormat, (file: string) => Read> = {
  html: (file) => readText(textOfHtml(file)),
  film: (file) => readText(textOfHtml(withoutScripts(file))),
  pdf: (file) => readText(textOfPdf(Buffer.from(file, 'latin1'))),
  md: (file) => readText(file.replace(/^.*?^## /ms, '').replaceAll(/[*:]/g, '')),
  csv: readCsv,
  junit: readJunit,
  json: readJson,
}

function readText(text: string): Read {
  const words = text.replace(/\s+/g, ' ')
  const after = (name: string): string => new RegExp(`${name} ([\\d.]+ \\S+)`).exec(words)?.[1] ?? 'missing'
  return {
    verdict: /[✓✕?!] (NOT HELD|HELD|INCONCLUSIVE|INVALID)\b/.exec(words)?.[1] ?? 'missing',
    availability: after('Availability'),
    p99: after('P99 response time'),
    recovery: after('Recovery'),
  }
}

function readCsv(file: string): Read {
  const rows = file
    .replace(/^\uFEFF/, '')
    .split('\r\n')
    .map((line) => line.split(','))
  const after = (name: string): string =>
    rows
      .find(([first, value]) => first === name && /^[\d.]+$/.test(value ?? ''))!
      .slice(1, 3)
      .join(' ')
  return {
    verdict: rows[rows.findIndex(([first, second]) => first === 'Verdict' && second === 'Reason') + 1]![0]!,
    availability: after('Availability'),
    p99: after('P99 response time'),
    recovery: after('Recovery'),
  }
}

function readJunit(file: string): Read {
  const property = (name: string): string =>
    new RegExp(`<property name="${name}" value="([^"]*)"/>`).exec(file)?.[1] ?? 'missing'
  return {
    verdict: property('Verdict'),
    availability: property('Availability'),
    p99: property('P99 response time'),
    recovery: property('Recovery'),
  }
}

function readJson(file: string): Read {
  const { verdict, availability, response_ms, faults } = JSON.parse(file) as Report
  const { effective_ms, restored_ms } = faults.find((fault) => fault.restored_ms !== null)!
  return {
    verdict: verdict.replace('_', ' '),
    availability: `${Number((availability.requests! * 100).toFixed(2))} %`,
    p99: `${response_ms!.all.p99} ms`,
    recovery: `${restored_ms! - effective_ms!} ms`,
  }
}

/** Removes what a browser without scripts doesn't show. */
export const withoutScripts = (html: string): string => html.replace(/<(template|script)[ >][^]*?<\/\1>/g, '')

/** Returns what a reader sees: no markup, entities resolved, white space folded. */
export function textOfHtml(html: string): string {
  const entities: Record<string, string> = { '&amp;': '&', '&lt;': '<', '&gt;': '>', '&quot;': '"', '&#39;': "'" }
  const body = html.slice(html.indexOf('<body>')).replace(/<[^>]*>/g, ' ')
  return body.replace(/&(amp|lt|gt|quot|#39);/g, (entity) => entities[entity] ?? entity).replace(/\s+/g, ' ')
}

/**
 * Returns the text of a PDF by Chromium, where the font `F5` is object 5. Its glyphs have a table that maps them to
 * characters.
 */
export function textOfPdf(pdf: Buffer): string {
  const objects = new Map<string, string>()
  for (const { 1: id, index } of pdf.toString('latin1').matchAll(/(?:^|\n)(\d+) 0 obj\n/g)) {
    const from = pdf.indexOf('\n', index + 1) + 1
    const [end, stream] = [pdf.indexOf('endobj', from), pdf.indexOf('stream\n', from)]
    const isPacked = stream > 0 && stream < end && pdf.subarray(from, stream).includes('FlateDecode')
    objects.set(
      id!,
      isPacked
        ? inflateSync(pdf.subarray(stream + 7), { finishFlush: constants.Z_SYNC_FLUSH }).toString('latin1')
        : pdf.toString('latin1', from, end),
    )
  }
  const glyphsOf = (font: string): Map<string, string> =>
    glyphs(objects.get(/\/ToUnicode (\d+) 0 R/.exec(objects.get(font) ?? '')?.[1] ?? '') ?? '')
  const fonts = new Map([...objects.keys()].map((id) => [id, glyphsOf(id)] as const).filter(([, map]) => map.size > 0))
  return [...objects.values()]
    .filter((content) => content.includes(' Tf\n'))
    .map((content) => drawnText(content, fonts))
    .join('\n')
}

/** @returns characters by glyph, as hexadecimal digits */
function glyphs(table: string): Map<string, string> {
  const map = new Map<string, string>()
  for (const [, from, to, code] of table.matchAll(/^<(\w+)>(?: <(\w+)>)? <(\w{4})>$/gm)) {
    const first = parseInt(from!, 16)
    for (let glyph = first; glyph <= parseInt(to ?? from!, 16); glyph++) {
      map.set(
        glyph.toString(16).toUpperCase().padStart(from!.length, '0'),
        String.fromCodePoint(parseInt(code!, 16) + glyph - first),
      )
    }
  }
  return map
}

function drawnText(content: string, fonts: Map<string, Map<string, string>>): string {
  let font = new Map<string, string>()
  let text = ''
  for (const [, name, codes = '', end] of content.matchAll(/\/F(\d+) [\d.]+ Tf|<([\dA-F]+)> Tj|\n(ET)\n/g)) {
    const digits = [...font.keys()][0]?.length ?? 4
    if (name !== undefined) font = fonts.get(name) ?? new Map()
    else if (end !== undefined) text += ' '
    else for (let at = 0; at < codes.length; at += digits) text += font.get(codes.slice(at, at + digits)) ?? ''
  }
  return text
}
