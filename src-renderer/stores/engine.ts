/** Requests to the engine, and the state of the engine process. */
import { computed, ref, shallowRef, type Ref, type ShallowRef, watch } from 'vue'
import { unpacked } from '@shared/languages/text'
import type { Bridge, EngineStatus, Failure, PageChannel, RequestOf, ResponseOf, Result } from '@shared/api/contract'
import { createStore } from './store'

declare global {
  interface Window {
    /** provided by the preload script */
    readonly faultline: Bridge
  }
}

export const engine = createStore('engine', () => {
  const status = shallowRef<EngineStatus | null>(null)
  const isRestarting = ref(false)
  const isGone = computed(() => status.value?.state === 'gone')
  const isStopping = computed(() => status.value?.state === 'stopping')

  /** Follows the state of the engine. Returns a function that ends this. */
  function watchEngine(): () => void {
    void call('engine:status', {}).then((result) => {
      if (result.ok) status.value = result.value
    })
    return window.faultline.onEngine((changed) => (status.value = unpacked(changed)))
  }

  async function restart(): Promise<void> {
    isRestarting.value = true
    const result = await call('engine:restart', {})
    isRestarting.value = false
    if (result.ok) status.value = result.value
  }

  return { status, isGone, isStopping, isRestarting, watchEngine, restart }
})

/** Sends a request. It never throws: a failure is a value. */
export const call = <C extends PageChannel>(channel: C, request: RequestOf<C>): Promise<Result<ResponseOf<C>>> =>
  window.faultline
    .call(channel, request)
    .then(unpacked)
    .catch((error: unknown) => ({ ok: false, error: { code: 'window', message: String(error), remedy: null } }))

export interface Loadable<C extends PageChannel> {
  /** the last response; null before the first one */
  value: ShallowRef<ResponseOf<C> | null>
  failure: ShallowRef<Failure | null>
  isLoading: Ref<boolean>
  load(request: RequestOf<C>): Promise<void>
}

/**
 * Returns a value that can be loaded repeatedly. The previous value remains until the new one arrives. A request that
 * is repeated before its response arrives is sent once more afterwards, however often it was repeated. So quick clicks
 * can't make others wait.
 */
export function loadable<C extends PageChannel>(channel: C): Loadable<C> {
  const value = shallowRef<ResponseOf<C> | null>(null) as ShallowRef<ResponseOf<C> | null>
  const failure = shallowRef<Failure | null>(null)
  const isLoading = ref(false)
  let current: { key: string; isRepeated: boolean; done: Promise<void> } | null = null

  function load(request: RequestOf<C>): Promise<void> {
    const key = JSON.stringify(request)
    if (current?.key === key) {
      current.isRepeated = true
      return current.done
    }
    const own = (current = { key, isRepeated: false, done: Promise.resolve() })
    return (own.done = send(request, own))
  }

  async function send(request: RequestOf<C>, own: NonNullable<typeof current>): Promise<void> {
    isLoading.value = true
    do {
      own.isRepeated = false
      const result = await call(channel, request)
      if (own !== current) return // a later request replaces this one
      failure.value = result.ok ? null : result.error
      if (result.ok) value.value = result.value
    } while (own.isRepeated)
    isLoading.value = false
    current = null
  }
  return { value, failure, isLoading, load }
}

/**
 * Returns the response to a request that can change. It is null until that response has arrived, so it never belongs
 * to an earlier request.
 *
 * @param request null = there is nothing to ask
 */
export function loaded<C extends PageChannel>(
  channel: C,
  request: () => RequestOf<C> | null,
): Pick<Loadable<C>, 'value' | 'failure'> {
  const value = shallowRef(null) as Loadable<C>['value']
  const failure = shallowRef<Failure | null>(null)
  watch(
    () => JSON.stringify(request()),
    async (_now, _before, onCleanup) => {
      let isCurrent = true
      onCleanup(() => (isCurrent = false))
      value.value = failure.value = null
      const asked = request()
      const result = asked && (await call(channel, asked))
      if (!result || !isCurrent) return
      if (result.ok) value.value = result.value
      else failure.value = result.error
    },
    { immediate: true },
  )
  return { value, failure }
}
