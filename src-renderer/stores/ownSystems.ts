/**
 * The user's own descriptions, and the one that is open in the editor. Unsaved text is kept in the window's storage, so
 * that it survives another description, a restart or a crash.
 */
import { EditorState, type Transaction } from '@codemirror/state'
import { computed, markRaw, ref, shallowRef } from 'vue'
import type { Failure, RequestOf, ResponseOf, Result } from '@shared/api/contract'
import type { OwnSystemText, SystemExample } from '@shared/api/systems'
import { asMessage } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { problemAt } from '@shared/yaml/syntax'
import { withSurvey } from '@shared/descriptions/compose/survey'
import type { Description } from '@shared/descriptions/description'
import { completionsInDescription, helpInDescription } from '@shared/descriptions/editing/assist'
import { parseDescription } from '@shared/descriptions/parse'
import type { FoundPart } from '@shared/descriptions/sections/own-parts'
import { withOwnParts } from '@shared/descriptions/sections/parts'
import { serverPartsOf } from '@shared/drafts/adjusting'
import { jsonOf } from '@shared/text'
import type { Problem } from '@shared/yaml/source'
import { t } from '../i18n'
import { call, loadable } from './engine'
import { valueOf } from './notice'
import { createStore } from './store'
import { systems } from './systems'
import { smallestEdit, withLf, yamlEditor } from './yamlEditor'

const CHECK_AFTER_MS = 150
const NO_PROJECT = { found: null, survey: null }

/** `version`: that of the file which the text is based on */
type Unsaved = Pick<OwnSystemText, 'text' | 'version'>
const unsavedKey = (id: string): string => `faultline.system.${id}`

/** Returns the comments that mark what a draft or a template couldn't know. */
const todosIn = (text: string): Problem[] =>
  text.split('\n').flatMap((line, index) => {
    const [, indent, todo] = /^(\s*)# (TODO .*)/.exec(line) ?? []
    return todo ? { ...problemAt(index + 1, indent!.length + 1, asMessage(todo)), severity: 'warning' as const } : []
  })

export const ownSystems = createStore('ownSystems', () => {
  const listing = loadable('own-systems:list')
  const all = computed(() => listing.value.value ?? [])
  const shippedParts = loadable('systems:parts')
  /** those that the text uses, as the engine has read them last */
  const ownParts = shallowRef<Record<string, FoundPart>>({})
  const project = shallowRef<ResponseOf<'own-system:project'>>(NO_PROJECT)
  const parts = withOwnParts(
    () => shippedParts.value.value ?? {},
    (reference) => ownParts.value[reference] ?? null,
    () => project.value.found,
  )

  /** the open description, as it was read or saved last */
  const file = shallowRef<OwnSystemText | null>(null)
  const state = shallowRef<EditorState | null>(null)
  /** the transaction that led to `state`, for the editor */
  const last = shallowRef<Transaction | null>(null)
  const failure = shallowRef<Failure | null>(null)
  const text = computed(() => state.value?.doc.toString() ?? '')
  const isChanged = computed(() => file.value !== null && text.value !== withLf(file.value.text))

  /** the text as of the last check */
  const checkedText = ref('')
  const parsed = computed(() => {
    const { description, problems: found } = parseDescription(checkedText.value, parts)
    const { survey } = project.value
    return {
      description: description?.compose && survey ? withSurvey(description, survey) : description,
      problems: found,
    }
  })
  /** the last description without errors; the map shows it while the text has some */
  const valid = shallowRef<Description | null>(null)
  /** what a trial has found, and the text that it has tried */
  const tried = shallowRef<{ text: string; problems: readonly Problem[] } | null>(null)
  const problems = computed(() =>
    [
      ...parsed.value.problems,
      ...(tried.value?.text === checkedText.value ? tried.value.problems : []),
      ...todosIn(checkedText.value),
    ].toSorted((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error') || a.line - b.line),
  )

  let timer: ReturnType<typeof setTimeout> | undefined
  /** those that the editor shows */
  let marked: readonly Problem[] = []

  const editor = () =>
    yamlEditor({
      label: t.ownSystems.editor,
      problemsOf() {
        check()
        return (marked = problems.value)
      },
      isOutdated: () => marked !== problems.value,
      completionsAt: (now, offset) => completionsInDescription(now, offset, parts),
      helpAt: (now, offset) => helpInDescription(now, offset, parts),
    })

  function check(): void {
    clearTimeout(timer)
    if (!file.value) return
    if (checkedText.value !== text.value) void readParts()
    checkedText.value = text.value
    valid.value = parsed.value.description ?? valid.value
    const { id, version } = file.value
    try {
      if (isChanged.value) localStorage.setItem(unsavedKey(id), JSON.stringify({ text: text.value, version }))
      else localStorage.removeItem(unsavedKey(id))
    } catch {
      failure.value = { code: 'storage', message: t.plans.noSpace, remedy: null }
    }
  }
  // Text that was typed just before the window closes has not been checked yet.
  addEventListener('pagehide', check)

  /** Reads the team's own parts and the compose project again, and checks the text with them if they have changed. */
  async function readParts(): Promise<void> {
    if (!file.value) return
    const asked = { id: file.value.id, text: text.value }
    const [used, named] = await Promise.all([call('own-system:parts', asked), call('own-system:project', asked)])
    if (!used.ok || !named.ok || file.value?.id !== asked.id || text.value !== asked.text) return
    if (JSON.stringify([used.value, named.value]) === JSON.stringify([ownParts.value, project.value])) return
    ownParts.value = used.value
    project.value = named.value
    check()
    dispatch(state.value!.update({})) // the editor checks it too
  }
  // They are edited in another program.
  addEventListener('focus', () => void readParts())

  function dispatch(transaction: Transaction): void {
    last.value = markRaw(transaction)
    state.value = markRaw(transaction.state)
    if (!transaction.docChanged) return
    clearTimeout(timer)
    timer = setTimeout(check, CHECK_AFTER_MS)
  }

  /** Replaces the text, as one step of the editor's history. */
  function change(next: string): void {
    if (state.value && next !== text.value)
      dispatch(state.value.update({ changes: smallestEdit(text.value, next), userEvent: 'input.form' }))
    check()
  }

  /** Shows the problems that a trial has found, for as long as the text is the one that it has tried. */
  function mark(triedText: string, found: readonly Problem[]): void {
    tried.value = { text: triedText, problems: found }
    if (state.value) dispatch(state.value.update({})) // the editor checks it too
  }

  /** Opens the description of a response, with its unsaved changes if there are any. */
  async function show(response: Promise<Result<OwnSystemText | null>>): Promise<boolean> {
    const [result] = await Promise.all([response, shippedParts.value.value ?? shippedParts.load({})])
    const opened = valueOf(result)
    if (!opened) return false
    close()
    const unsaved = jsonOf(localStorage.getItem(unsavedKey(opened.id)) ?? '') as Unsaved | null
    file.value = { ...opened, version: unsaved?.version ?? opened.version }
    state.value = markRaw(EditorState.create({ doc: withLf(opened.text), extensions: editor() }))
    change(unsaved?.text ?? text.value)
    await readParts()
    return true
  }

  function close(): void {
    check()
    file.value = state.value = failure.value = valid.value = tried.value = null
    project.value = NO_PROJECT
    void listing.load({})
  }

  /** @param overwrite replaces a file that another program has changed */
  async function write(overwrite: boolean, keepsTrust: boolean): Promise<boolean> {
    if (!file.value) return false
    const { id, version, text: before } = file.value
    const content = text.value.replaceAll('\n', before.includes('\r\n') ? '\r\n' : '\n')
    const result = await call('own-system:save', { id, text: content, version: overwrite ? null : version, keepsTrust })
    if (file.value?.id !== id) return false // it was closed meanwhile
    failure.value = result.ok ? null : result.error
    if (!result.ok) return false
    localStorage.removeItem(unsavedKey(id)) // the description of a compose file gets another id with its own file
    file.value = result.value
    check()
    void systems.refresh()
    return true
  }

  let saving: Promise<boolean> | null = null
  /** Saves the text, once even after a double click. */
  const save = (overwrite = false, keepsTrust = false): Promise<boolean> =>
    (saving ??= write(overwrite, keepsTrust).finally(() => (saving = null)))

  /** Returns why a text is not a valid description; null = it is one. */
  const errorIn = (other: string): Text | null =>
    parseDescription(other, parts).problems.find(({ severity }) => severity === 'error')?.message ?? null

  /**
   * Saves the change that a form has made.
   * @param typedInto the text with which the form began, if the user has typed all changes there. If that is the file's
   *   text, the file stays trusted
   */
  async function apply(next: string, typedInto?: string): Promise<void> {
    await saving
    change(next)
    await save(false, file.value !== null && typedInto === withLf(file.value.text))
  }

  /** Replaces the text by that of the file. Undo brings the own text back. */
  async function reload(): Promise<boolean> {
    if (!file.value) return false
    const { id } = file.value
    const before = text.value
    const result = await call('own-system:read', { id })
    if (file.value?.id !== id || text.value !== before) return false // the user has gone on meanwhile
    failure.value = result.ok ? null : result.error
    if (!result.ok) return false
    file.value = result.value
    change(withLf(result.value.text))
    return true
  }

  /**
   * Makes editor and file agree, before the system is started: it saves changes, or else loads those of other programs.
   * @returns null if that has failed, or the description has errors
   */
  async function settle(): Promise<{ path: string; description: Description } | null> {
    if (!(await (isChanged.value ? save() : reload()))) return null
    await readParts()
    const { description } = parsed.value
    return description && file.value && !isChanged.value ? { path: file.value.file, description } : null
  }

  async function forget(id: string): Promise<void> {
    valueOf(await call('own-system:forget', { id }))
    await listing.load({})
  }

  return {
    ...{ all, file, state, last, failure, text, isChanged, valid, problems },
    isValid: computed(() => parsed.value.description !== null),
    serverParts: computed(() => serverPartsOf(parts)),
    load: () => listing.load({}),
    open: (id: string) => show(call('own-system:read', { id })),
    choose: (from: RequestOf<'own-system:choose'>['from']) => show(call('own-system:choose', { from })),
    copy: (example: SystemExample) => show(call('own-system:copy', { example })),
    ...{ dispatch, change, mark, close, save, reload, readParts, settle, forget, errorIn, apply },
  }
})
