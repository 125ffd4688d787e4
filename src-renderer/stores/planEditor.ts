/** The text editor for plans. The plan's own checks provide its problems, completion and help. */
import type { Extension } from '@codemirror/state'
import { completionsAt, helpAt } from '@shared/plan/editing/assist'
import { parsePlan } from '@shared/plan/parse'
import { t } from '../i18n'
import { descriptions } from './descriptions'
import { yamlEditor } from './yamlEditor'

export const planEditor = (): Extension =>
  yamlEditor({
    label: t.plans.editor,
    problemsOf: (text) => parseCached(text).problems,
    isOutdated: () => latest.systems !== descriptions.value,
    completionsAt: (text, offset) => completionsAt(text, offset, descriptions.value),
    helpAt: (text, offset) => helpAt(text, offset, descriptions.value),
  })

let latest = { text: '', systems: descriptions.value, read: parsePlan('', descriptions.value) }

/** Parses a text once: planner and editor check it one after the other. */
export function parseCached(text: string): ReturnType<typeof parsePlan> {
  const systems = descriptions.value
  if (latest.text !== text || latest.systems !== systems) latest = { text, systems, read: parsePlan(text, systems) }
  return latest.read
}
