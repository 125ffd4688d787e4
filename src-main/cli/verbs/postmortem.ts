import { texts } from '@shared/languages'
import { postmortemFormatNames } from '@shared/run/drills/postmortem'
import { Archive } from '../../run/archive/archive'
import { postmortemOf, renderPostmortem } from '../../report/postmortem'
import { exporter, exportOptions, formatList } from '../export'
import { oneWord, withDefault } from '../options'
import { path } from '../values'
import { verb } from '../verb'

const { help } = texts.training

export const postmortem = verb({
  example: 'faultline postmortem 20261123-213805-k3f9 --format pdf,md',
  notes: texts.postmortems.notes,
  argument: oneWord('RUN', help.run, 'run'),
  options: {
    ...exportOptions(postmortemFormatNames),
    format: withDefault(formatList(postmortemFormatNames), 'html', texts.help.verbs.report.format),
    out: withDefault(path('DIR'), '.', help.out),
  },
  async run({ argument: run, options, out }) {
    const save = await exporter(options, postmortemFormatNames, renderPostmortem)
    using archive = await Archive.open()
    const document = postmortemOf(await archive.model(run), archive.postmortem(run))
    const files = await save(document, document.title, run, options.out)
    for (const file of files) out.line(file)
    out.document({ files })
  },
})
