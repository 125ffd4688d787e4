/**
 * What the user has started and what has not begun yet. This computer measures one thing at a time, so each start waits
 * for its turn, behind other runs of this window and of other processes.
 */
import { reactive, ref } from 'vue'
import type { Failure, RequestOf, Result } from '@shared/api/contract'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { call } from './engine'
import { valueOf } from './notice'
import { createStore } from './store'
import { systems } from './systems'

/** A start that takes longer is shown, so that it can be stopped. */
const SLOW_START_MS = 1_000
const PROGRESS_EVERY_MS = 300
const TITLE_LENGTH_MAX = 200
const CANCELED = { ok: false, error: { code: 'canceled', message: message.janitor.leftQueue, remedy: null } } as const

export interface Start {
  /** identifies the request: a second click doesn't queue it again */
  key: string
  title: string
  /** stops it while it begins; null = its own screen can */
  stop: 'run:stop' | 'study:stop' | null
  /** tells those behind it how long they wait; absent = its length is not known */
  measures?: RequestOf<'turn:length'> | undefined
  /** called if it has to wait */
  onWait?: () => void
}

export interface QueueEntry extends Start {
  id: string
  /** for whom it waits; null = it is beginning */
  waiting: Text | null
  hasTurn: boolean
  /** how far the preparation of its compose project is; null = there is none in progress */
  progress: Text | null
  isShown: boolean
  isCanceled: boolean
}

export const queue = createStore('queue', () => {
  const entries = ref<QueueEntry[]>([])
  let count = 0

  /**
   * Sends a request that starts a measurement, when it is its turn.
   * @returns null if it was canceled, is in the queue already, or failed, which the notice explains
   */
  async function start<T>(what: Start, send: () => Promise<Result<T>>): Promise<T | null> {
    if (entries.value.some(({ key, isCanceled }) => key === what.key && !isCanceled)) return null
    const result = await systems.trusted(() => inTurn(what, send)) // nobody waits behind an open question
    return !result.ok && result.error.code === 'canceled' ? null : valueOf(result)
  }

  async function inTurn<T>(what: Start, send: () => Promise<Result<T>>): Promise<Result<T>> {
    const id = `place-${++count}`
    const entry = reactive<QueueEntry>({
      ...what,
      id,
      waiting: null,
      hasTurn: false,
      progress: null,
      isShown: false,
      isCanceled: false,
    })
    entries.value.push(entry)
    let timer: ReturnType<typeof setTimeout> | undefined
    let lengthMs: number | undefined
    try {
      do {
        const request = { id, title: what.title.slice(0, TITLE_LENGTH_MAX), lengthMs }
        lengthMs = undefined // the engine writes a file each time that it gets one
        const asked = await call('turn:ask', request)
        if (entry.isCanceled) return CANCELED
        if (!asked.ok) return asked
        if (asked.value.waiting !== null && entry.waiting === null && what.measures)
          void call('turn:length', what.measures).then(
            (got) => (lengthMs = (got.ok && got.value.lengthMs) || undefined),
          )
        entry.waiting = asked.value.waiting
        entry.isShown = entry.waiting !== null
        if (entry.isShown) what.onWait?.()
      } while (entry.waiting !== null)
      entry.hasTurn = true
      timer = setTimeout(() => (entry.isShown = what.stop !== null), SLOW_START_MS)
      return await whenPrepared(entry, send)
    } finally {
      clearTimeout(timer)
      entries.value = entries.value.filter((one) => one.id !== id)
      void call('turn:leave', { id })
    }
  }

  /** Sends a request, and again after each compose project that has to be prepared for it. */
  async function whenPrepared<T>(entry: QueueEntry, send: () => Promise<Result<T>>): Promise<Result<T>> {
    const result = await send()
    if (result.ok || result.error.code !== 'unprepared') return result
    if (entry.isCanceled) return CANCELED
    const prepared = await prepare(entry, result.error)
    return entry.isCanceled ? CANCELED : prepared.ok ? whenPrepared(entry, send) : prepared
  }

  async function prepare(entry: QueueEntry, { message: first, file, use }: Failure): Promise<Result<void>> {
    entry.progress = first
    const timer = setInterval(async () => {
      const now = await call('project:progress', {})
      if (now.ok && now.value !== null && entry.progress !== null) entry.progress = now.value
    }, PROGRESS_EVERY_MS)
    const prepared = await call('project:prepare', { file: file!, use })
    clearInterval(timer)
    entry.progress = null
    void systems.refresh() // plans are checked with the links that were found
    return prepared
  }

  /** @returns false if no such start is in the queue, or only its own screen can stop it now */
  function cancel(key: string): boolean {
    const entry = entries.value.find((one) => one.key === key && !one.isCanceled)
    if (!entry) return false
    const stop = entry.progress === null ? entry.stop : 'project:stop'
    if (entry.hasTurn && stop === null) return false
    entry.isCanceled = true
    if (entry.hasTurn) void call(stop!, {})
    return true
  }

  /** A page that was loaded again can't start what the one before it had queued. */
  const forgetEarlier = (): void => void call('turn:leave', { id: null })

  return { entries, start, cancel, forgetEarlier }
})

/** Returns the title of a plan without parsing all of it, or `otherwise`. */
export const titleIn = (planText: string, otherwise: string): string =>
  /^title: *(["']?)(.+?)\1 *$/m.exec(planText)?.[2] ?? otherwise
