/**
 * Renders reports. To add a text format, write a function of the model, add it here, and name the format in
 * `@shared/result/formats`.
 */
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import { describeRun } from '@shared/result/describe'
import type { Document } from '@shared/result/document'
import { forPrint } from '@shared/result/for-print'
import type { DocumentFormat, RepeatFormat, ReportFormat } from '@shared/result/formats'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { withToday } from '@shared/checkup/document/today'
import type { SystemToday } from '@shared/checkup/overview/overview'
import { describeRepeat, type RepeatModel } from '@shared/result/studies/repeat'
import type { ReportModel } from '@shared/run/report'
import type { Checkup } from '@shared/checkup/checkup'
import { checkupPage, type ModelOf } from './checkup-page'
import { csvOf, renderCsv } from './csv'
import { renderFilm } from './film/film'
import { forScripts } from './for-scripts'
import { htmlOf, renderHtml } from './html'
import { renderJunit } from './junit'
import { commentOf, markdownOf, renderMarkdown } from './markdown'

export type TextFormat = Exclude<ReportFormat, 'pdf'>

/** Converts an HTML page to a PDF. */
export type Printer = (html: string) => Promise<Uint8Array>

export const textFormats: Record<TextFormat, (model: ReportModel) => string> = {
  html: renderHtml,
  film: renderFilm,
  md: renderMarkdown,
  csv: renderCsv,
  junit: renderJunit,
  json: renderJson,
}

export async function render(model: ReportModel, format: ReportFormat, print: Printer): Promise<string | Uint8Array> {
  if (format === 'pdf') return printed(forPrint(describeRun(model)), print)
  return format === 'csv' || format === 'junit' ? forScripts(format, model) : textFormats[format](model)
}

const documentFormats = { html: htmlOf, md: markdownOf, csv: csvOf }

export async function renderDocument(
  document: Document,
  format: DocumentFormat,
  print: Printer,
): Promise<string | Uint8Array> {
  return format === 'pdf' ? printed(document, print) : documentFormats[format](document)
}

export async function renderRepeat(
  model: RepeatModel,
  format: RepeatFormat,
  print: Printer,
): Promise<string | Uint8Array> {
  if (format === 'json') return `${JSON.stringify(model.result, null, 2)}\n`
  if (format === 'junit') return forScripts('repeatJunit', model)
  return format === 'csv' ? forScripts('repeatCsv', model) : renderDocument(describeRepeat(model), format, print)
}

/** @param today opens the report. JUnit has no place for it, and stays the record of the check-up */
export async function renderCheckup(
  checkup: Checkup,
  format: RepeatFormat,
  print: Printer,
  modelOf: ModelOf,
  today?: SystemToday,
): Promise<string | Uint8Array> {
  if (format === 'json') return `${JSON.stringify({ ...checkup, today }, null, 2)}\n`
  if (format === 'junit') return forScripts('checkupJunit', checkup)
  if (format === 'csv') return forScripts('checkupCsv', checkup, today)
  if (format === 'md') return commentOf(withToday(describeCheckup(checkup, { evidenceOf: () => [] }), checkup, today))
  const page = await checkupPage(checkup, modelOf, { hasFilms: format === 'html' })
  return renderDocument(withToday(page, checkup, today), format, print)
}

/** @throws FaultlineError when the browser engine fails; HTML still works then */
async function printed(document: Document, print: Printer): Promise<Uint8Array> {
  const html = htmlOf(document, true)
  try {
    return await print(html)
  } catch (error) {
    if (error instanceof FaultlineError) throw error
    throw new FaultlineError(
      'missing',
      message.results.files.pdfFailed(messageOf(error)),
      message.results.files.printInBrowser,
    )
  }
}

/** `report.json` contains only the public report, not the rest of the model. */
export function renderJson({ report, drill }: ReportModel): string {
  return `${JSON.stringify({ ...report, ...(drill && { drill }) }, null, 2)}\n`
}
