/** The text editor for plans and descriptions: YAML with problems, one-click fixes, completion and help. */
import { autocompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete'
import { history } from '@codemirror/commands'
import { yaml } from '@codemirror/lang-yaml'
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language'
import { type Diagnostic, linter, lintGutter } from '@codemirror/lint'
import type { Extension } from '@codemirror/state'
import { EditorView, hoverTooltip } from '@codemirror/view'
import { tags } from '@lezer/highlight'
import { basicSetup } from 'codemirror'
import { translated } from '@shared/languages/translated'
import type { TextEdit } from '@shared/yaml/edit'
import { fixesOf, offsetOf } from '@shared/plan/editing/fix'
import type { Completions, Help } from '@shared/yaml/completion'
import type { Problem } from '@shared/yaml/source'
import { t } from '../i18n'

/** Time without a change before the text is checked. */
const CHECK_AFTER_MS = 150
const UNDO_STEPS = 10_000

/** What the editor knows about a kind of file. */
export interface YamlFormat {
  /** names the editor for screen readers */
  label: string
  problemsOf: (text: string) => readonly Problem[]
  /** whether the problems of the same text may have changed */
  isOutdated: () => boolean
  completionsAt: (text: string, offset: number) => Completions | null
  helpAt: (text: string, offset: number) => Help | null
}

export function yamlEditor({ label, problemsOf, isOutdated, completionsAt, helpAt }: YamlFormat): Extension {
  return [
    basicSetup,
    history({ minDepth: UNDO_STEPS }),
    yaml(),
    linter((view) => diagnosticsOf(view.state.doc.toString(), problemsOf), {
      delay: CHECK_AFTER_MS,
      needsRefresh: isOutdated,
    }),
    lintGutter(),
    autocompletion({ override: [(context) => complete(context, completionsAt)] }),
    hoverTooltip((view, position) => {
      const help = helpAt(view.state.doc.toString(), position)
      return (
        help && { pos: help.from, end: help.to, above: true, create: () => ({ dom: tooltip(translated(help.text)) }) }
      )
    }),
    syntaxHighlighting(colours),
    theme,
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    EditorView.cspNonce.of(document.querySelector<HTMLMetaElement>('meta[name="style-nonce"]')?.content ?? ''),
  ]
}

/** The editor ends lines with LF. When a text is saved, its file gets its own line ends back. */
export const withLf = (text: string): string => text.replace(/\r\n?/g, '\n')

/** Returns the smallest edit that turns one text into another, so that selection and folds stay. */
export function smallestEdit(now: string, next: string): TextEdit {
  let from = 0
  while (from < now.length && now[from] === next[from]) from++
  let after = 0
  while (after < now.length - from && after < next.length - from && now.at(-1 - after) === next.at(-1 - after)) after++
  return { from, to: now.length - after, insert: next.slice(from, next.length - after) }
}

function diagnosticsOf(text: string, problemsOf: YamlFormat['problemsOf']): Diagnostic[] {
  return problemsOf(text).map((problem) => {
    const from = offsetOf(text, problem.line, problem.column)
    const word = /^[^\s,{}[\]]*/.exec(text.slice(from))![0]
    return {
      from,
      to: from + word.length,
      severity: problem.severity,
      message: translated(problem.message),
      actions: fixesOf(text, problem).map(({ value, edit }) => ({
        name: t.plans.use(translated(value)),
        apply: (view) => view.dispatch({ changes: edit, userEvent: 'input.fix' }),
      })),
    }
  })
}

function complete(
  { state, pos, explicit }: CompletionContext,
  completionsAt: YamlFormat['completionsAt'],
): CompletionResult | null {
  const found = completionsAt(state.doc.toString(), pos)
  if (!found || (found.from === pos && !explicit)) return null
  return {
    from: found.from,
    options: found.options.map(({ label, help, insert }) => ({ label, detail: translated(help), apply: insert })),
  }
}

function tooltip(text: string): HTMLElement {
  const dom = document.createElement('div')
  dom.className = 'plan-help'
  dom.textContent = translated(text)
  return dom
}

const colours = HighlightStyle.define([
  { tag: [tags.propertyName, tags.definition(tags.propertyName)], color: 'var(--accent)' },
  { tag: tags.comment, color: 'var(--text-soft)', fontStyle: 'italic' },
  { tag: [tags.string, tags.content], color: 'var(--text)' },
])

const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--text)', backgroundColor: 'var(--panel)', fontSize: 'var(--text-small)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '19px' },
  '.cm-content': { caretColor: 'var(--text)' },
  '.cm-cursor': { borderLeftColor: 'var(--text)' },
  '.cm-gutters': { backgroundColor: 'var(--panel)', color: 'var(--text-soft)', border: '0' },
  '.cm-activeLine, .cm-activeLineGutter': { backgroundColor: 'var(--raised)' },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground, .cm-selectionBackground': {
    backgroundColor: 'var(--selected)',
  },
  '.cm-tooltip': {
    backgroundColor: 'var(--raised)',
    color: 'var(--text)',
    border: '1px solid var(--line-strong)',
    borderRadius: '4px',
  },
  '.cm-tooltip .plan-help': { maxWidth: '420px', padding: '4px 8px' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    backgroundColor: 'var(--accent-fill)',
    color: 'var(--on-accent)',
  },
  '.cm-completionDetail': { marginLeft: '12px', fontStyle: 'normal', opacity: '0.8' },
  '.cm-panels': { backgroundColor: 'var(--raised)', color: 'var(--text)' },
})
