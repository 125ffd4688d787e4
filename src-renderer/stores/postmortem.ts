/** The postmortem that is being edited. Each change is saved at once. */
import { computed, ref, shallowRef } from 'vue'
import type { Failure } from '@shared/api/contract'
import { outlineOf } from '@shared/result/postmortem/postmortem'
import type { DrillModel } from '@shared/run/drills/outages'
import {
  type ActionItem,
  type Postmortem,
  type PostmortemFormat,
  unwritten,
  type WrittenPart,
} from '@shared/run/drills/postmortem'
import { call } from './engine'
import { navigation } from './navigation'
import { saveFile, valueOf } from './notice'
import { createStore } from './store'

export const postmortem = createStore('postmortem', () => {
  const model = shallowRef<DrillModel | null>(null)
  const outline = computed(() => model.value && outlineOf(model.value))
  const written = shallowRef<Postmortem>(unwritten())
  /** why the newest change is not saved */
  const failure = shallowRef<Failure | null>(null)
  const unanswered = ref(0)
  const isSaving = computed(() => unanswered.value > 0)

  /** A text that could not be saved stays, instead of the stored one. */
  async function open(drill: DrillModel): Promise<void> {
    if (drill.report.run !== model.value?.report.run || !failure.value) {
      const stored = valueOf(await call('postmortem:read', { run: drill.report.run }))
      if (!stored) return
      ;[model.value, written.value, failure.value] = [drill, stored, null]
    }
    navigation.go('postmortem', navigation.current)
  }

  /** Requests are handled in their order, so the newest change wins. Resolves to whether it is saved. */
  async function store(next = written.value): Promise<boolean> {
    written.value = next
    unanswered.value++
    const result = await call('postmortem:write', { run: model.value!.report.run, postmortem: next })
    unanswered.value--
    if (written.value === next) failure.value = result.ok ? null : result.error
    return result.ok
  }

  /** @param text undefined = its draft */
  function write(part: WrittenPart, text: string | undefined): void {
    const { [part]: _, ...others } = written.value.texts
    void store({ ...written.value, texts: text === undefined ? others : { ...others, [part]: text } })
  }

  const setItems = (actionItems: ActionItem[]): void => void store({ ...written.value, actionItems })

  async function save(format: PostmortemFormat): Promise<void> {
    if (await store()) await saveFile(() => call('postmortem:save', { run: model.value!.report.run, format }))
  }

  return { model, outline, written, failure, isSaving, open, store, write, setItems, save }
})
