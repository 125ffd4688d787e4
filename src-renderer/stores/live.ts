/**
 * The run in progress. The engine sends five frames per second. Screens get a new frame at most four times per second,
 * or at once if something important changed.
 */
import { computed, markRaw, ref, shallowRef, triggerRef } from 'vue'
import { unpacked } from '@shared/languages/text'
import type { RequestOf, Result } from '@shared/api/contract'
import { liveFrame, type LiveFrame } from '@shared/run/live'
import { withShipped } from '@shared/languages/shipped'
import { translated } from '@shared/languages/translated'
import { t } from '../i18n'
import { call, engine } from './engine'
import { doctor, examples, scenarios } from './lists'
import { LiveHistory } from './liveHistory'
import { valueOf } from './notice'
import { queue, type Start, titleIn } from './queue'
import { createStore } from './store'
import { systems } from './systems'

const PUBLISH_MS = 250
/** Frames older than this are marked as stale. */
const STALE_MS = 1_500
/** After this time without a frame, the engine is asked whether the run still exists. */
const SILENCE_MS = 4_000
const CLOCK_MS = 200

export const live = createStore('live', () => {
  const frame = shallowRef<LiveFrame | null>(null)
  const history = shallowRef(markRaw(new LiveHistory()))
  /** id of the run in progress */
  const run = ref<string | null>(null)
  /** whether the last run is a drill */
  const isDrill = ref(false)
  const isStarting = ref(false)
  const stopRequestedAtMs = ref<number | null>(null)
  const cleanup = shallowRef<{ done: number; of: number } | null>(null)
  const hasUnreadableFrame = ref(false)
  /** the run ended without a last frame */
  const isLost = ref(false)
  const nowMs = ref(performance.now())
  const lastFrameAtMs = ref(0)

  let latest: LiveFrame | null = null
  let publishedAtMs = 0
  let isPublishPlanned = false
  let isChecking = false
  let checkedAtMs = 0

  const isRunning = computed(() => run.value !== null)
  /** ids of the faults that were injected by hand */
  const manual = ref<string[]>([])
  const canInject = computed(
    () =>
      isRunning.value &&
      !isDrill.value &&
      stopRequestedAtMs.value === null &&
      ['warmup', 'baseline', 'faults', 'recovery'].includes(frame.value?.phase ?? ''),
  )
  const canStart = computed(() => !isStarting.value && !engine.isGone && doctor.isReady !== false)
  const isStopping = computed(() => stopRequestedAtMs.value !== null && isRunning.value)
  /** age of the last frame if it is stale; otherwise null */
  const staleForMs = computed(() => {
    const ageMs = nowMs.value - lastFrameAtMs.value
    return isRunning.value && frame.value !== null && ageMs > STALE_MS ? ageMs : null
  })

  function receive(raw: unknown): void {
    const parsed = liveFrame.safeParse(raw)
    hasUnreadableFrame.value = !parsed.success
    if (!parsed.success) return
    isLost.value = false
    const isUrgent = isImportantChange(latest, parsed.data)
    latest = { ...parsed.data, title: translated(parsed.data.title), drill: withShipped(parsed.data.drill) }
    lastFrameAtMs.value = performance.now()
    history.value.add(latest, lastFrameAtMs.value)
    run.value = latest.ended && latest.repeat?.isOver !== false ? null : latest.run
    isDrill.value = latest.drill !== null
    if (isUrgent || lastFrameAtMs.value - publishedAtMs >= PUBLISH_MS) planPublish()
  }

  function planPublish(): void {
    if (isPublishPlanned) return
    isPublishPlanned = true
    requestAnimationFrame(() => {
      isPublishPlanned = false
      publishedAtMs = performance.now()
      frame.value = latest
      triggerRef(history)
    })
  }

  /**
   * @param what id of an example or scenario, the text of a plan, a playground, or a drill
   * @returns whether it has begun or waits in the queue
   */
  function start(what: string | StartRequest): Promise<boolean> {
    const request = typeof what === 'string' ? { plan: what } : what
    const whole = 'text' in request ? { ...request, text: systems.withWholePaths(request.text) } : request
    return new Promise((resolve) => {
      const [key, title, onWait] = [JSON.stringify(whole), titleOf(whole), () => resolve(true)]
      void queue
        .start({ key, title, stop: 'run:stop', measures: planOf(whole), onWait }, () => begin(whole))
        .then((run) => resolve(run !== null))
    })
  }

  async function begin(request: StartRequest): Promise<Result<{ run: string }>> {
    isStarting.value = true
    isLost.value = false
    checkedAtMs = performance.now()
    stopRequestedAtMs.value = null
    cleanup.value = null
    manual.value = []
    frame.value = null
    isDrill.value = 'source' in request
    const started = await ('source' in request ? call('drill:start', request) : call('run:start', request))
    isStarting.value = false
    if (started.ok && latest?.run !== started.value.run) run.value = started.value.run // a frame may arrive before the response
    return started
  }

  /** Injects a fault into the current run. The caller shows a refusal. */
  async function tryInject(fault: RequestOf<'run:inject'>): Promise<Result<{ id: string }>> {
    const injected = await call('run:inject', fault)
    if (injected.ok) manual.value = [...manual.value, injected.value.id]
    return injected
  }

  const inject = async (fault: RequestOf<'run:inject'>): Promise<void> => void valueOf(await tryInject(fault))

  const endFault = async (id: string): Promise<void> => void valueOf(await call('run:end-fault', { id }))

  async function stop(): Promise<void> {
    if (isStarting.value && !isRunning.value) return void call('run:stop', {})
    if (!isRunning.value || isStopping.value) return
    stopRequestedAtMs.value = performance.now()
    const stopped = valueOf(await call('run:stop', {}))
    if (stopped) cleanup.value = stopped.cleanup
    else stopRequestedAtMs.value = null
  }

  /** Asks the engine for the current run if no frame has arrived for a while. */
  async function checkSilence(): Promise<void> {
    if (!isRunning.value || isChecking || nowMs.value - Math.max(lastFrameAtMs.value, checkedAtMs) < SILENCE_MS) return
    isChecking = true
    const result = await call('run:current', {})
    isChecking = false
    checkedAtMs = performance.now()
    if (!result.ok || result.value.run !== null || !isRunning.value || checkedAtMs - lastFrameAtMs.value < SILENCE_MS)
      return
    isLost.value = true
    abandon()
  }

  /** Marks the run as over because its engine is gone. The last frame stays visible. */
  function abandon(): void {
    run.value = null
    stopRequestedAtMs.value = null
  }

  /** Receives frames, also of a run that began before the page was loaded. Returns a function that ends this. */
  function watchFrames(): () => void {
    const unsubscribe = window.faultline.onLive((frame) => receive(unpacked(frame)))
    const clock = setInterval(() => {
      nowMs.value = performance.now()
      void checkSilence()
    }, CLOCK_MS)
    void call('run:current', {}).then((result) => {
      if (result.ok && result.value.run !== null) run.value = result.value.run
    })
    return () => {
      unsubscribe()
      clearInterval(clock)
    }
  }

  return {
    frame,
    history,
    run,
    isDrill,
    nowMs,
    canStart,
    isStarting,
    isRunning,
    isStopping,
    isLost,
    staleForMs,
    stopRequestedAtMs,
    cleanup,
    hasUnreadableFrame,
    manual,
    canInject,
    inject,
    tryInject,
    endFault,
    start,
    stop,
    abandon,
    watchFrames,
  }
})

type StartRequest = RequestOf<'run:start'> | RequestOf<'drill:start'>

function titleOf(request: StartRequest): string {
  if ('source' in request) return t.app.nav.drills
  if ('playground' in request) return t.app.queue.playground
  if ('text' in request) return titleIn(request.text, t.app.queue.run)
  const example = examples.plans.find(({ id }) => id === request.plan)
  const scenario = scenarios.scenarios.find((one) => one.configurations.some(({ plan }) => plan === request.plan))
  return (example ?? scenario)?.title ?? request.plan
}

/** A drill and a playground last until a person ends them. */
function planOf(request: StartRequest): Start['measures'] {
  if ('source' in request || 'playground' in request) return undefined
  if ('text' in request) return { text: request.text, runs: request.repeat ?? 1 }
  const found =
    examples.plans.find(({ id }) => id === request.plan) ??
    scenarios.scenarios.flatMap((one) => one.configurations).find(({ plan }) => plan === request.plan)
  return found && { text: found.text, runs: 1 }
}

/** Returns whether to show a frame at once: the run, phase, state, leader or a fault changed, or the run ended. */
export function isImportantChange(before: LiveFrame | null, now: LiveFrame): boolean {
  if (!before || before.run !== now.run || now.ended !== null) return true
  if (before.phase !== now.phase || before.state !== now.state || before.leader?.node !== now.leader?.node) return true
  return now.faults.some((fault, i) => before.faults[i]?.state !== fault.state)
}
