/** The keys of the whole window; off while someone types into a field. */
import { onBeforeUnmount, onMounted } from 'vue'
import { examples } from './stores/lists'
import { live } from './stores/live'
import { navigation, shortcuts } from './stores/navigation'
import { ownSystems } from './stores/ownSystems'
import { planner } from './stores/planner'
import { timeView } from './stores/timeView'
import { trial } from './stores/trial'

export function useKeys(): void {
  /** Runs the plan that is open in the planner, tries the description that is open, or else runs the sample. */
  async function runSelected(): Promise<void> {
    if (navigation.screen === 'systems' && ownSystems.file) return trial.start()
    const isPlanning = navigation.screen === 'plans' && planner.isOpen
    const plan = isPlanning ? { text: planner.text } : examples.sample?.id
    if (!plan || live.isStarting || (isPlanning && !planner.isValid)) return
    if (await live.start(plan)) navigation.go('live')
  }

  function press(event: KeyboardEvent): void {
    if (event.defaultPrevented) return // a dialog has used it up
    if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
      event.preventDefault()
      navigation.isPaletteOpen = true
      return
    }
    if (event.key === 'F1') return navigation.go('handbook')
    if (event.target instanceof HTMLElement && event.target.matches('input, textarea, select, [contenteditable]'))
      return
    const action = actionOf(event)
    if (!action) return
    event.preventDefault()
    action()
  }

  /** Runs the plan also from the text editor, which would insert a line otherwise. */
  function pressInEditor(event: KeyboardEvent): void {
    const isRun =
      (event.ctrlKey || event.metaKey) &&
      event.key === 'Enter' &&
      event.target instanceof HTMLElement &&
      event.target.closest('.cm-editor') !== null
    if (!isRun) return
    event.preventDefault()
    event.stopPropagation()
    void runSelected()
  }

  function actionOf(event: KeyboardEvent): (() => void) | null {
    const isCommand = (event.ctrlKey || event.metaKey) && !event.altKey
    if (isCommand && event.shiftKey) return event.code === 'Period' ? () => void live.stop() : null
    if (isCommand) {
      if (event.key === 'Enter') return () => void runSelected()
      const item = shortcuts.find(({ key }) => key === event.key.toUpperCase())
      return item ? () => navigation.go(item.screen) : null
    }
    if (event.key === '?') return () => (navigation.isHelpOpen = true)
    const isResult = navigation.screen === 'result' || navigation.screen === 'sideBySide'
    if (event.key === 'Escape' && isResult && document.querySelector('[role="menu"], [role="dialog"]') === null)
      return () => timeView.reset()
    return null
  }

  onMounted(() => {
    window.addEventListener('keydown', press)
    window.addEventListener('keydown', pressInEditor, { capture: true })
  })
  onBeforeUnmount(() => {
    window.removeEventListener('keydown', press)
    window.removeEventListener('keydown', pressInEditor, { capture: true })
  })
}
