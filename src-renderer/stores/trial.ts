/** The trial of the open description: its steps and logs while it goes on, and the lines that its failures are about. */
import { computed, ref, shallowRef, watch } from 'vue'
import { asMessage } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { problemAt } from '@shared/yaml/syntax'
import type { Description } from '@shared/descriptions/description'
import { placeOfFailure, placeOfStep, type TrialState, type TrialStep } from '@shared/descriptions/trial'
import type { Problem } from '@shared/yaml/source'
import { call } from './engine'
import { valueOf } from './notice'
import { ownSystems } from './ownSystems'
import { queue } from './queue'
import { createStore } from './store'
import { systems } from './systems'

const ASK_EVERY_MS = 200
const QUEUE_KEY = 'trial'
const ANSWER_CHARS_MAX = 160

/** What was tried. */
interface Subject {
  path: string
  text: string
  description: Description
}

export const trial = createStore('trial', () => {
  const subject = shallowRef<Subject | null>(null)
  const latest = shallowRef<TrialState | null>(null)
  const isBusy = ref(false)
  const isStopping = ref(false)
  const elapsedMs = ref(0)

  /** null = the open description has not been tried */
  const state = computed(() => (subject.value?.path === ownSystems.file?.file ? latest.value : null))
  const isOutdated = computed(() => subject.value?.text !== ownSystems.text)

  // The trial of a compose file stays in view when its description gets a file.
  watch(
    () => ownSystems.file,
    (now, before) => {
      if (now && before?.isComposeFile && subject.value?.path === before.file)
        subject.value = { ...subject.value, path: now.file }
    },
    { flush: 'sync' },
  )

  /** @param isRecording whether the user sends the requests, which are then added to the description */
  async function start(isRecording = false): Promise<void> {
    if (isBusy.value) return
    isBusy.value = true
    const saved = await ownSystems.settle()
    const { text } = ownSystems
    const first =
      saved &&
      (await queue.start({ key: QUEUE_KEY, title: saved.description.name, stop: null }, () =>
        call('trial:start', { file: saved.path, isRecording }),
      ))
    if (saved && first) await follow({ ...saved, text }, first)
    isBusy.value = isStopping.value = false
  }

  async function follow(tried: Subject, first: TrialState): Promise<void> {
    const startMs = performance.now()
    subject.value = tried
    for (let now: TrialState | null = first; ;) {
      latest.value = now
      elapsedMs.value = performance.now() - startMs
      if (now === null) return // the engine has ended
      if (now.end !== null) return conclude(tried, now)
      await new Promise((resolve) => setTimeout(resolve, ASK_EVERY_MS))
      const asked = await call('trial:state', {})
      now = asked.ok ? asked.value : null
    }
  }

  /** Marks the problems, and shows what the trial has added: the links of a compose project, and recorded requests. */
  async function conclude(tried: Subject, ended: TrialState): Promise<void> {
    if (state.value === null) return // another description is open
    ownSystems.mark(tried.text, problemsOf(tried, ended))
    if (ended.recording && !ownSystems.isChanged && (await ownSystems.reload()))
      subject.value = { ...subject.value!, text: ownSystems.text }
    await Promise.all([ownSystems.readParts(), systems.refresh()])
  }

  const finish = (): void => void call('trial:finish', {})
  const browse = async (service: string): Promise<void> => void valueOf(await call('trial:browse', { service }))

  async function stop(): Promise<void> {
    isStopping.value = isBusy.value
    if (!queue.cancel(QUEUE_KEY)) await call('trial:stop', {})
  }

  return { state, isBusy, isStopping, isOutdated, elapsedMs, start, finish, browse, stop }
})

function problemsOf({ text, description }: Subject, { steps, failure }: TrialState): Problem[] {
  const at = (offset: number | null, says: Text, severity: Problem['severity']): Problem[] => {
    if (offset === null) return []
    const lines = text.slice(0, offset).split('\n')
    return [{ ...problemAt(lines.length, lines.at(-1)!.length + 1, asMessage(says)), severity }]
  }
  const failed = steps.filter(({ ok, warning }) => !ok && !warning)
  // After a failure, most warnings only follow from it, such as links that no request has reached.
  const [shown, severity] =
    failed.length > 0 ? [failed, 'error' as const] : [steps.filter(({ warning }) => warning), 'warning' as const]
  return [
    ...(failure ? at(placeOfFailure(text, description, failure.message), failure.message, 'error') : []),
    ...shown.flatMap((step) => at(placeOfStep(text, description, step), sayingOf(step), severity)),
  ]
}

/** Returns the first line of a step's answer, then what to do. */
function sayingOf({ answer, remedy }: TrialStep): string {
  const came = translated(answer ?? '')
    .split('\n')[0]!
    .slice(0, ANSWER_CHARS_MAX)
  return [came, translated(remedy ?? '')].filter(Boolean).join(' → ')
}
