/** The game master's view of a game day, and their moves. Only the game master's window can use it. */
import { computed, ref } from 'vue'
import { withShipped } from '@shared/languages/shipped'
import type { MasterMove } from '@shared/run/drills/game-day'
import { call, engine, loadable } from './engine'
import { live } from './live'
import { valueOf } from './notice'
import { createStore } from './store'

export const master = createStore('master', () => {
  const loaded = loadable('master:view')
  const isKnown = ref(false)
  /** null = no game day is on */
  const view = computed(() => (engine.isGone ? null : withShipped(loaded.value.value)))
  const hasBegun = computed(() => live.frame !== null && live.frame.state !== 'STARTING')
  /** the system has started, and the incident has not ended */
  const isPlaying = computed(() => hasBegun.value && !live.frame?.drill?.over)

  async function load(): Promise<void> {
    await loaded.load({})
    isKnown.value = true
  }

  /** Returns whether the move was made. The notice explains a failure. */
  async function move(next: MasterMove): Promise<boolean> {
    const result = await call('master:move', next)
    valueOf(result)
    void load()
    return result.ok
  }

  return { view, isKnown, hasBegun, isPlaying, load, move, hide: () => call('master:hide', {}) }
})
