/**
 * The text editor for plans: YAML with problems, one-click fixes, completion and help. The plan's own checks provide
 * all of them.
 */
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
import { completionsAt, helpAt } from '@shared/plan/assist'
import { fixesOf, offsetOf } from '@shared/plan/fix'
import { parsePlan } from '@shared/plan/parse'
import { handedIn } from '@shared/system/in-plan'
import { t } from '../i18n'

/** Time without a change before the text is checked. */
const CHECK_AFTER_MS = 150
const UNDO_STEPS = 10_000

export function planEditor(): Extension {
  return [
    basicSetup,
    history({ minDepth: UNDO_STEPS }),
    yaml(),
    linter((view) => diagnosticsOf(view.state.doc.toString()), {
      delay: CHECK_AFTER_MS,
      needsRefresh: () => latest.systems !== handedIn(),
    }),
    lintGutter(),
    autocompletion({ override: [complete] }),
    hoverTooltip((view, position) => {
      const help = helpAt(view.state.doc.toString(), position)
      return (
        help && { pos: help.from, end: help.to, above: true, create: () => ({ dom: tooltip(translated(help.text)) }) }
      )
    }),
    syntaxHighlighting(colours),
    theme,
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': t.plans.editor, tabindex: '0' }),
    EditorView.cspNonce.of(document.querySelector<HTMLMetaElement>('meta[name="style-nonce"]')?.content ?? ''),
  ]
}

let latest = { text: '', systems: handedIn(), read: parsePlan('') }

/** Parses a text once: planner and editor check it one after the other. */
export function readPlanText(text: string): ReturnType<typeof parsePlan> {
  const systems = handedIn()
  if (latest.text !== text || latest.systems !== systems) latest = { text, systems, read: parsePlan(text) }
  return latest.read
}

function diagnosticsOf(text: string): Diagnostic[] {
  return readPlanText(text).problems.map((problem) => {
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

function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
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
