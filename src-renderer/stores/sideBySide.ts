/** Recorded runs side by side, and saving their document. */
import { ref, shallowRef } from 'vue'
import type { Failure } from '@shared/api/contract'
import type { Document } from '@shared/result/document'
import type { DocumentFormat } from '@shared/result/formats'
import { describeSideBySide } from '@shared/result/studies/side-by-side'
import { descriptions } from './descriptions'
import { call } from './engine'
import { navigation, type Screen } from './navigation'
import { saveFile } from './notice'
import { createStore } from './store'

export const sideBySide = createStore('sideBySide', () => {
  const document = shallowRef<Document | null>(null)
  const failure = shallowRef<Failure | null>(null)
  const origin = ref<Screen>('runs')
  let newest = 0
  let runs: string[] = []
  const save = (format: DocumentFormat): Promise<void> => saveFile(() => call('runs:save-comparison', { runs, format }))

  /** Shows the runs on their screen. */
  async function open(compared: readonly string[]): Promise<void> {
    const own = ++newest
    runs = [...compared]
    document.value = null
    failure.value = null
    origin.value = navigation.screen
    navigation.go('sideBySide')
    await show(own)
    const again = await Promise.all(runs.map((run) => call('run:judge-again', { run })))
    if (again.some((result) => result.ok && result.value)) await show(own)
  }

  async function show(own: number): Promise<void> {
    const repeats = await call('repeats:compare', { runs })
    if (own !== newest) return
    if (!repeats.ok) return void (failure.value = repeats.error)
    if (repeats.value) return void (document.value = repeats.value.document)
    const results = await Promise.all(runs.map((run) => call('run:result', { run })))
    if (own !== newest) return // others were opened meanwhile
    const failed = results.find((result) => !result.ok)
    if (failed) failure.value = failed.error
    else
      document.value = describeSideBySide(
        results.flatMap((result) => (result.ok ? [result.value] : [])),
        descriptions.value,
      )
  }

  return { document, failure, origin, open, save }
})
