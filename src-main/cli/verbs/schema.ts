/** `faultline schema` gives editors the JSON Schema of plans or of descriptions. */
import { readFileSync } from 'node:fs'
import { texts } from '@shared/languages'
import { resourcePath } from '../../lab/processes/paths'
import { flag } from '../options'
import { form, type Verb } from '../verb'

const help = texts.help.verbs.schema

export const schema: Verb = {
  example: 'faultline schema plan > plan.schema.json',
  notes: help.notes,
  forms: (['plan', 'description'] as const).map((action) =>
    form({
      action,
      help: help[action],
      options: { path: flag(help.path) },
      async run({ options, out }) {
        const path = resourcePath('schemas', `${action}.schema.json`)
        const text = readFileSync(path, 'utf8')
        out.line(options.path ? path : text.trimEnd())
        out.document(options.path ? { path } : JSON.parse(text))
      },
    }),
  ),
}
