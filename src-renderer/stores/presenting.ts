/** Whether the window has its size for presenting. The shell keeps that among the settings. */
import { computed } from 'vue'
import { PRESENTING } from '@shared/api/settings'
import { call, loadable } from './engine'
import { valueOf } from './notice'
import { createStore } from './store'

export const presenting = createStore('presenting', () => {
  const read = loadable('settings:read')
  const isOn = computed(() => read.value.value?.settings.zoom === PRESENTING)

  /** Follows the zoom, which the menu changes too. Returns a function that ends this. */
  function watchZoom(): () => void {
    let ratio: number | undefined
    // The zoom changes this ratio, and dragging the window's edge doesn't.
    const load = (): void => {
      if (ratio !== window.devicePixelRatio) void read.load({})
      ratio = window.devicePixelRatio
    }
    load()
    window.addEventListener('resize', load)
    return () => window.removeEventListener('resize', load)
  }

  async function toggle(): Promise<void> {
    valueOf(await call('settings:change', { zoom: isOn.value ? 1 : PRESENTING }))
    await read.load({})
  }

  return { isOn, watchZoom, toggle }
})
