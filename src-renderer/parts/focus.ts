/** Lets a component catch up with what the user has done in other programs. */
import { onBeforeUnmount, onMounted } from 'vue'

/** Calls a function whenever the window gets the focus, for as long as the component is shown. */
export function onWindowFocus(refresh: () => unknown): void {
  const listener = (): void => void refresh()
  onMounted(() => window.addEventListener('focus', listener))
  onBeforeUnmount(() => window.removeEventListener('focus', listener))
}
