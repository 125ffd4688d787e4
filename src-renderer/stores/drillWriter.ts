/** The drill that a trainer writes. The form survives a restart; saving makes it one of the user's plans. */
import { computed, ref, shallowRef, watch } from 'vue'
import { z } from 'zod'
import type { RequestOf } from '@shared/api/contract'
import type { Measuring } from '@shared/api/drills'
import { message } from '@shared/languages/message'
import {
  type DrillForm,
  drillForm,
  drillFormOf,
  drillText,
  newDrillForm,
  withDrillSystem,
} from '@shared/plan/editing/drill-form'
import { valueAt } from '@shared/yaml/edit'
import { outlineOf, parsePlan } from '@shared/plan/parse'
import type { DrillReference } from '@shared/run/drills/drill'
import { isFileReference } from '@shared/descriptions/in-plan'
import { jsonOf } from '@shared/text'
import { t } from '../i18n'
import { descriptions } from './descriptions'
import { drills } from './drills'
import { call } from './engine'
import { library } from './library'
import { notice, valueOf } from './notice'
import { queue, titleIn } from './queue'
import { createStore } from './store'
import { systems } from './systems'

const KEY = 'faultline.drill'
const CHECK_AFTER_MS = 200
const QUEUE_KEY = 'references'
const PROGRESS_EVERY_MS = 1_000

const stored = z.object({
  form: drillForm,
  /** the plan that saving replaces, and the text that it has; null = saving creates one */
  file: z.object({ id: z.string(), name: z.string(), version: z.string(), text: z.string() }).nullable(),
})
type Draft = z.infer<typeof stored>

const emptyDraft = (): Draft => ({ form: newDrillForm(), file: null })
const planOfForm = (form: DrillForm): string => drillText(form, descriptions.value)

export const writer = createStore('drillWriter', () => {
  const draft = ref(stored.safeParse(jsonOf(localStorage.getItem(KEY) ?? '')).data ?? emptyDraft())
  const form = computed(() => draft.value.form)
  /** what the last start from another plan has replaced */
  const replaced = shallowRef<Draft | null>(null)

  /** the plan as of the last check, so that typing causes no work */
  const text = ref(planOfForm(form.value))
  let timer: ReturnType<typeof setTimeout> | undefined
  watch(
    draft,
    () => {
      localStorage.setItem(KEY, JSON.stringify(draft.value))
      clearTimeout(timer)
      timer = setTimeout(check, CHECK_AFTER_MS)
    },
    { deep: true },
  )
  const check = (): void => void (text.value = planOfForm(form.value))

  const parsed = computed(() => parsePlan(text.value, descriptions.value))
  /** what can be read of the plan, also with errors */
  const plan = computed(() => outlineOf(form.value.rest, descriptions.value)?.plan ?? null)
  const errors = computed(() => parsed.value.problems.filter(({ severity }) => severity === 'error'))
  /** Empty fields are marked only once the trainer has tried to use the drill. */
  const isDemanding = ref(false)
  const isSaved = computed(() => draft.value.file?.text === text.value)

  function begin(next: Draft): void {
    replaced.value = planOfForm(form.value) === planOfForm(newDrillForm()) || isSaved.value ? null : draft.value
    draft.value = next
    isDemanding.value = false
    check()
  }

  /** A plan is replaced by later saves only if the form loses nothing of it. Others are copied. */
  async function startFrom(source: RequestOf<'drill:plan'> | null): Promise<void> {
    if (source === null) return begin(emptyDraft())
    const found = valueOf(await call('drill:plan', source))
    if (!found) return
    const system = (valueAt(found.text, 'cluster.system') ?? '').replace(/^["']|["']$/g, '')
    if (isFileReference(system)) await systems.read(system)
    const next = drillFormOf(found.text, descriptions.value)
    if (!next) {
      const { planErrors, openInPlanner } = message.debriefs.errors
      notice.failure = { code: 'usage', message: planErrors, remedy: openInPlanner }
      return
    }
    const own = 'plan' in source ? valueOf(await call('library:read', { id: source.plan })) : null
    begin({ form: next, file: own?.text === planOfForm(next) ? own : null })
  }

  function undoStart(): void {
    if (replaced.value) draft.value = replaced.value
    replaced.value = null
  }

  async function chooseSystem(system: string): Promise<void> {
    if (isFileReference(system)) await systems.read(system)
    draft.value.form = withDrillSystem(form.value, system, descriptions.value)
  }

  /** Returns whether the drill can be used. If not, all its errors are shown. */
  function isComplete(): boolean {
    check()
    isDemanding.value = true
    return errors.value.length === 0
  }

  /** If the plan was changed or deleted elsewhere, this saves a new one. */
  async function save(): Promise<void> {
    const { file } = draft.value
    const updated = file && (await call('library:save', { id: file.id, version: file.version, text: text.value }))
    const saved = valueOf(
      updated?.ok ? updated : await call('library:create', { name: form.value.service, text: text.value }),
    )
    if (!saved) return
    draft.value.file = saved
    void library.load()
  }

  const tryOut = (): Promise<void> => drills.start({ text: text.value }, { isTrial: true })
  const handOut = (): Promise<void> => drills.seal({ text: text.value })

  /** null = this version of the drill was not measured */
  const reference = shallowRef<DrillReference | null>(null)
  const measuring = shallowRef<Measuring | null>(null)

  async function findReference(): Promise<void> {
    const asked = text.value
    const found = errors.value.length === 0 ? await call('drill:references', { source: { text: asked } }) : null
    if (asked === text.value) reference.value = found?.ok ? (found.value[0] ?? null) : null
  }
  watch([text, () => errors.value.length], findReference, { immediate: true })

  async function measure(): Promise<void> {
    measuring.value = { which: 'unattended', nowMs: 0 }
    const progress = setInterval(async () => {
      const now = await call('drill:measuring', {})
      if (now.ok && now.value && measuring.value) measuring.value = now.value
    }, PROGRESS_EVERY_MS)
    const source = { text: text.value }
    const title = titleIn(source.text, t.app.nav.drills)
    await queue.start({ key: QUEUE_KEY, title, stop: null }, () => call('drill:measure', { source }))
    clearInterval(progress)
    await findReference()
    measuring.value = null
  }

  async function stopMeasuring(): Promise<void> {
    if (!queue.cancel(QUEUE_KEY)) valueOf(await call('run:stop', {}))
  }

  return {
    ...{ form, plan, errors, isDemanding, isComplete, isSaved, savedName: computed(() => draft.value.file?.name) },
    ...{ replaced, startFrom, undoStart, chooseSystem, save, tryOut, handOut },
    ...{ reference, measuring, measure, stopMeasuring },
  }
})
