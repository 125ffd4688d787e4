/** The user's own plans: files in the data folder or elsewhere, and drafts that were never saved. */
import { computed, ref, shallowRef } from 'vue'
import type { OwnPlan } from '@shared/api/plans'
import { message } from '@shared/languages/message'
import { decodeText } from '@shared/text'
import { allDrafts, type PlanDraft, moveDraft, storeDraft, takeDraft } from './drafts'
import { call, loadable } from './engine'
import { notice, valueOf } from './notice'
import { planner } from './planner'
import { createStore } from './store'

/** The plan that was deleted or discarded last. */
interface Deleted {
  /** null = it was never saved */
  id: string | null
  name: string
  draft: PlanDraft | null
}

export const library = createStore('library', () => {
  const { value, failure, load: loadFiles } = loadable('library:list')
  /** the last changed first */
  const files = computed(() => value.value ?? [])
  const plans = computed(() => files.value.filter(({ unreadable }) => unreadable === null))
  const drafts = ref<PlanDraft[]>([])
  /** drafts without a file, the newest first: new plans, and those whose file is gone */
  const unsaved = computed(() => drafts.value.filter(({ key }) => !files.value.some(({ id }) => id === key)))
  const isEmpty = computed(() => value.value !== null && files.value.length + unsaved.value.length === 0)
  const deleted = shallowRef<Deleted | null>(null)

  async function load(): Promise<void> {
    await loadFiles({})
    drafts.value = allDrafts()
  }

  const hasDraft = (id: string): boolean => drafts.value.some(({ key }) => key === id)

  /** Returns the text of a plan as it was saved; null = it can't be read, and the notice says why. */
  const savedText = async ({ id }: OwnPlan): Promise<string | null> =>
    valueOf(await call('library:read', { id }))?.text ?? null

  async function duplicate(plan: OwnPlan): Promise<void> {
    const text = await savedText(plan)
    if (text !== null) planner.openCopy(plan.name, text)
  }

  async function rename(plan: OwnPlan, name: string): Promise<void> {
    if (name.trim() === '' || name === plan.name) return
    const renamed = valueOf(await call('library:rename', { id: plan.id, name }))
    if (renamed) moveDraft(plan.id, renamed.id)
    await load()
  }

  /** Deletes a plan. A file outside the data folder is only removed from the list. */
  async function remove(plan: OwnPlan): Promise<void> {
    if (valueOf(await call('library:remove', { id: plan.id })) === null) return
    deleted.value = plan.outside === null ? { id: plan.id, name: plan.name, draft: takeDraft(plan.id) } : null
    await load()
  }

  function discard({ key, name }: PlanDraft): void {
    deleted.value = { id: null, name, draft: takeDraft(key) }
    void load()
  }

  /** Brings back the plan that was deleted last, with its unsaved changes. */
  async function restore(): Promise<void> {
    if (!deleted.value) return
    const { id, draft } = deleted.value
    const restored = id === null ? null : valueOf(await call('library:restore', { id }))
    if (id !== null && restored === null) return
    deleted.value = null
    if (draft) storeDraft({ ...draft, key: restored?.id ?? draft.key })
    await load()
  }

  /** Lets the user choose a file, and opens it where it is. */
  async function openFile(): Promise<void> {
    const chosen = valueOf(await call('library:choose', {}))
    if (chosen) planner.showSaved(chosen)
  }

  /** Opens files that were dropped on the window as new plans. */
  async function importFiles(dropped: readonly File[]): Promise<void> {
    for (const file of dropped) {
      const decoded = decodeText(new Uint8Array(await file.arrayBuffer()))
      if ('text' in decoded) planner.openCopy(file.name.replace(/\.ya?ml$/, ''), decoded.text)
      else
        notice.failure = {
          code: 'usage',
          message: message.reading.undecodable(file.name, decoded.problem),
          remedy: decoded.remedy,
        }
    }
  }

  return {
    files,
    plans,
    unsaved,
    isEmpty,
    failure,
    deleted,
    load,
    hasDraft,
    savedText,
    duplicate,
    rename,
    remove,
    discard,
    restore,
    openFile,
    importFiles,
  }
})
