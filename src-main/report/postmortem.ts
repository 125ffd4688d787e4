/** Renders the postmortem of a drill, for the window and the command line. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Document } from '@shared/result/document'
import { describePostmortem } from '@shared/result/postmortem/postmortem'
import { isDrill } from '@shared/run/drills/outages'
import type { Postmortem, PostmortemFormat } from '@shared/run/drills/postmortem'
import type { ReportModel } from '@shared/run/report'
import { type Printer, renderDocument } from './formats'
import { markdownOf } from './markdown'

/** @throws FaultlineError if the run was no drill */
export function postmortemOf(model: ReportModel, written: Postmortem): Document {
  if (!isDrill(model))
    throw new FaultlineError('usage', message.postmortems.noDrill(model.report.run), message.postmortems.useReport)
  return describePostmortem(model, written)
}

/** Its Markdown is no comment on a pull request, so it has no limit. */
export const renderPostmortem = async (
  document: Document,
  format: PostmortemFormat,
  print: Printer,
): Promise<string | Uint8Array> =>
  format === 'md' ? markdownOf(document, Infinity) : renderDocument(document, format, print)
