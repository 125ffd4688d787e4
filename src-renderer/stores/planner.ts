/**
 * The plan that is open in the planner. Its text is the only document: lanes and forms change the text, and the
 * editor's history undoes every change. Unsaved text is kept as a draft, so that it survives another plan, a restart or
 * a crash.
 */
import { redo, redoDepth, undo, undoDepth } from '@codemirror/commands'
import { EditorState, type Transaction } from '@codemirror/state'
import { computed, markRaw, ref, shallowRef } from 'vue'
import type { Failure } from '@shared/api/contract'
import type { OwnPlanText } from '@shared/api/plans'
import { translated } from '@shared/languages/translated'
import { applyEdit, applyEdits, asYaml, type EditResult, removeValue, setValue, valueAt } from '@shared/yaml/edit'
import { offersFor } from '@shared/plan/editing/offers'
import { type PlanPreview, previewOf } from '@shared/plan/editing/preview'
import { idsIn, type NewFault, newFault, retargetSameAs } from '@shared/plan/editing/timeline-edit'
import { outlineOf } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { emptyPlan } from '@shared/plan/templates/new-plan'
import type { Problem } from '@shared/yaml/source'
import { t } from '../i18n'
import { descriptions } from './descriptions'
import { allDrafts, type PlanDraft, forgetDraft, storeDraft } from './drafts'
import { call } from './engine'
import { valueOf } from './notice'
import { planEditor, parseCached } from './planEditor'
import { createStore } from './store'
import { smallestEdit, withLf } from './yamlEditor'

const CHECK_AFTER_MS = 150
/** the key of the open plan, which is opened again after a restart */
const OPEN = 'faultline.open'

const NEW = 'new-'

/** Translates title and hypothesis of an example, which then belong to the user. */
function inOwnLanguage(plan: string): string {
  return ['title', 'hypothesis'].reduce((text, path) => {
    const written = (valueAt(text, path) ?? '').replace(/^"(.*)"$/, '$1')
    return translated(written) === written
      ? text
      : applyEdits(text, [(now) => setValue(now, path, asYaml(translated(written)))])
  }, plan)
}

export const planner = createStore('planner', () => {
  const file = shallowRef<Pick<OwnPlanText, 'id' | 'version' | 'outside'> | null>(null)
  const key = ref('')
  const name = ref('')
  const savedText = ref('')
  const lineEnd = ref('\n')
  const state = shallowRef<EditorState | null>(null)
  const problems = shallowRef<readonly Problem[]>([])
  /** the last state without errors; lanes show it while the text has some */
  const valid = shallowRef<{ plan: Plan; preview: PlanPreview } | null>(null)
  const isValid = ref(false)
  /** it was just created, so its title comes first */
  const isNew = ref(false)
  const failure = shallowRef<Failure | null>(null)
  /** id of the timeline entry that is selected */
  const selected = ref<string | null>(null)

  const text = computed(() => state.value?.doc.toString() ?? '')
  /** the text as of the last check; forms read this one, so that typing causes no work for them */
  const checkedText = ref('')
  /** what can be read of it, also with errors: its values and their fields */
  const outline = computed(() => outlineOf(checkedText.value, descriptions.value))
  /** false = the plan sends one request at a time */
  const hasLoad = computed(() => !outline.value?.plan?.callByCall && !outline.value?.plan?.timeouts)
  /** the ids of the timeline's entries, also of those with errors */
  const faultIds = computed(() => idsIn(checkedText.value))
  const offers = computed(() => offersFor(checkedText.value, descriptions.value))
  const isOpen = computed(() => state.value !== null)
  const isChanged = computed(() => isOpen.value && (file.value === null || text.value !== savedText.value))
  const canUndo = computed(() => state.value !== null && undoDepth(state.value) > 0)
  const canRedo = computed(() => state.value !== null && redoDepth(state.value) > 0)
  const errors = computed(() => problems.value.filter(({ severity }) => severity === 'error'))

  let timer: ReturnType<typeof setTimeout> | undefined

  function check(): void {
    clearTimeout(timer)
    const formerIds = faultIds.value
    checkedText.value = text.value
    followRename(formerIds, faultIds.value)
    const { plan, problems: found } = parseCached(text.value)
    problems.value = found
    isValid.value = plan !== null
    if (plan) {
      if (file.value === null && name.value === valid.value?.plan.title) name.value = plan.title // the name of its file, once it is saved
      valid.value = { plan, preview: previewOf(plan) }
    }
    keepDraft()
  }

  /** Checks the text again after something outside it has changed, such as the description of its system. */
  function checkAgain(): void {
    if (!state.value) return
    dispatch(state.value.update({})) // the editor checks it too
    check()
  }

  /** Keeps a fault selected when it gets another name. */
  function followRename(before: readonly string[], after: readonly string[]): void {
    const index = selected.value === null ? -1 : before.indexOf(selected.value)
    if (index >= 0 && before.length === after.length && !after.includes(before[index]!)) selected.value = after[index]!
  }

  /** the transaction that led to `state`, for the editor */
  const last = shallowRef<Transaction | null>(null)

  /** Applies transactions of the editor, of undo and of `change`. */
  function dispatch(transaction: Transaction): void {
    last.value = markRaw(transaction)
    state.value = markRaw(transaction.state)
    if (!transaction.docChanged) return
    clearTimeout(timer)
    timer = setTimeout(check, CHECK_AFTER_MS)
  }

  /** Shows a draft. If its file has not changed since, Undo leads back to the saved text. */
  function show(draft: PlanDraft, saved: OwnPlanText | null): void {
    leave()
    file.value = saved && { ...saved, version: draft.version ?? saved.version }
    key.value = draft.key
    localStorage.setItem(OPEN, draft.key)
    name.value = draft.name
    savedText.value = withLf(saved?.text ?? '')
    lineEnd.value = saved?.text.includes('\r\n') ? '\r\n' : '\n'
    selected.value = null
    isNew.value = false
    failure.value = null
    valid.value = null
    const isBasedOnFile = saved !== null && saved.version === draft.version
    state.value = markRaw(
      EditorState.create({ doc: isBasedOnFile ? savedText.value : draft.text, extensions: planEditor() }),
    )
    check()
    change(draft.text)
  }

  /** Opens a plan of the library, with its unsaved changes if there are any. */
  async function open(id: string): Promise<boolean> {
    const plan = valueOf(await call('library:read', { id }))
    if (plan) showSaved(plan)
    return plan !== null
  }

  function showSaved(plan: OwnPlanText): void {
    show(
      allDrafts().find((draft) => draft.key === plan.id) ?? {
        key: plan.id,
        name: plan.name,
        text: withLf(plan.text),
        version: plan.version,
      },
      plan,
    )
  }

  /** Opens a text as a new plan, which is a draft until it is saved. */
  function openCopy(copyName: string, copy: string): void {
    show({ key: `${NEW}${crypto.randomUUID()}`, name: copyName, text: withLf(copy) }, null)
  }

  /** the text of the open example; null = no example is open */
  const example = ref<string | null>(null)
  const isExample = computed(() => file.value === null && text.value === example.value)

  /** Opens an example as a copy. The copy is kept only if it is changed. */
  function openExample(copyName: string, copy: string): void {
    openCopy(translated(copyName), inOwnLanguage(copy))
    example.value = text.value
  }

  /** Opens a plan without faults. */
  function openNew(): void {
    const text = emptyPlan()
    openExample(valueAt(text, 'title')!, text)
    isNew.value = true
  }

  /** Keeps what was typed last, before another plan is shown or none. */
  function leave(): void {
    if (!isOpen.value) return
    clearTimeout(timer)
    if (isExample.value) forgetDraft(key.value)
    else keepDraft()
    example.value = null
  }

  /**
   * Opens a text in a dialog, which isn't kept.
   * @returns a function that closes it, so that Plans shows the former plan again
   */
  function openInDialog(title: string, shown: string): () => void {
    const former = localStorage.getItem(OPEN)
    openCopy(title, shown)
    return () => {
      discard(key.value)
      if (former !== null) localStorage.setItem(OPEN, former)
    }
  }

  const openDraft = (draft: PlanDraft): void => show(draft, null)

  /** Opens the plan that was open before a restart. */
  async function reopen(): Promise<void> {
    const last = localStorage.getItem(OPEN)
    if (last === null || isOpen.value) return
    const saved = last.startsWith(NEW) ? null : await call('library:read', { id: last })
    if (isOpen.value) return // another plan was opened meanwhile
    if (saved?.ok) return showSaved(saved.value)
    const draft = allDrafts().find((one) => one.key === last)
    if (draft) openDraft(draft)
    else localStorage.removeItem(OPEN)
  }

  /** Replaces the text by that of the file, which another program has changed. Undo brings the own text back. */
  async function reload(): Promise<void> {
    if (!file.value) return
    const result = await call('library:read', { id: file.value.id })
    failure.value = result.ok ? null : result.error
    if (!result.ok) return
    file.value = result.value
    savedText.value = withLf(result.value.text)
    change(savedText.value)
  }

  /** Continues with a new plan, and leaves the file to the program that has changed it. */
  function detach(): void {
    const former = key.value
    openCopy(name.value, text.value)
    forgetDraft(former)
  }

  /** Replaces the text by the smallest change, as one step of the history. */
  function change(next: string): void {
    const now = text.value
    if (!state.value || next === now) return
    dispatch(state.value.update({ changes: smallestEdit(now, next), userEvent: 'input.form' }))
    check()
  }

  /** Applies edits one after the other. If one of them is refused, nothing changes and `failure` says why. */
  function edit(...edits: ((text: string) => EditResult)[]): boolean {
    let next = text.value
    for (const one of edits) {
      const result = one(next)
      if ('refused' in result) {
        failure.value = { code: 'usage', message: result.refused, remedy: null }
        return false
      }
      next = applyEdit(next, result.edit)
    }
    failure.value = null
    change(next)
    return true
  }

  /**
   * Returns the paths of the expectations about a fault, the last one first, so that each can be removed. The last
   * valid plan may have others.
   */
  function expectationsAbout(id: string): string[] {
    const paths: string[] = []
    for (let i = 0; valueAt(text.value, `expect[${i}]`) !== null; i++) {
      if ([id, `"${id}"`].includes(valueAt(text.value, `expect[${i}].fault`) ?? '')) paths.unshift(`expect[${i}]`)
    }
    return paths
  }

  /** Adds a fault to the timeline and selects it. @returns its id; null = the text can't be changed now */
  function addFault(fault: NewFault): string | null {
    const { id, edits } = newFault(text.value, fault, descriptions.value)
    if (!edit(...edits)) return null
    selected.value = id
    return id
  }

  /** Removes an entry of the timeline, and its expectations. Faults on the same nodes inherit its target. */
  const removeFault = (path: string, id: string): boolean =>
    edit(
      ...retargetSameAs(text.value, id, valueAt(text.value, `${path}.target`) ?? 'leader'),
      ...[path, ...expectationsAbout(id)].map((one) => (now: string) => removeValue(now, one)),
    )

  const step = (command: typeof undo) => (): void => {
    if (state.value && command({ state: state.value, dispatch })) check()
  }

  let saving: Promise<boolean> | null = null

  /**
   * Saves the text, once even after a double click.
   *
   * @param overwrite replaces a file that another program has changed
   */
  function save(overwrite = false): Promise<boolean> {
    saving ??= write(overwrite).finally(() => (saving = null))
    return saving
  }

  async function write(overwrite: boolean): Promise<boolean> {
    const written = text.value
    const content = written.replaceAll('\n', lineEnd.value)
    const { value: now } = file
    const result = now
      ? await call('library:save', { id: now.id, text: content, version: overwrite ? null : now.version })
      : await call('library:create', { name: name.value, text: content })
    failure.value = result.ok ? null : result.error
    if (!result.ok) return false
    forgetDraft(key.value)
    forgetDraft(result.value.id) // of a deleted plan with this name
    file.value = result.value
    key.value = result.value.id
    localStorage.setItem(OPEN, key.value)
    name.value = result.value.name
    savedText.value = written
    return true
  }

  function close(): void {
    leave()
    localStorage.removeItem(OPEN)
    state.value = null
    file.value = null
  }

  function keepDraft(): void {
    const own: PlanDraft = {
      key: key.value,
      name: name.value,
      text: text.value,
      ...(file.value && { version: file.value.version }),
    }
    try {
      if (isChanged.value) storeDraft(own)
      else forgetDraft(own.key)
    } catch {
      failure.value = {
        code: 'storage',
        message: t.plans.noSpace,
        remedy: t.plans.noSpaceRemedy,
      }
    }
  }

  // Text that was typed just before the window closes has not been checked yet.
  addEventListener('pagehide', () => isOpen.value && keepDraft())

  function discard(draft: string): void {
    if (draft === key.value) close()
    forgetDraft(draft)
  }

  return {
    ...{
      file,
      name,
      state,
      last,
      text,
      checkedText,
      outline,
      hasLoad,
      faultIds,
      offers,
      problems,
      errors,
      valid,
      isValid,
      isOpen,
      isNew,
      isExample,
      isChanged,
      canUndo,
      canRedo,
      failure,
      selected,
    },
    checkAgain,
    ...{
      dispatch,
      open,
      openCopy,
      openExample,
      openNew,
      openInDialog,
      openDraft,
      reopen,
      showSaved,
      reload,
      detach,
      change,
      edit,
      expectationsAbout,
      addFault,
      removeFault,
      undo: step(undo),
      redo: step(redo),
      save,
      close,
    },
  }
})
