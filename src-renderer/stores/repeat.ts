/** The open result of a repeat, and saving its report. */
import type { RepeatFormat } from '@shared/result/formats'
import { call, loadable } from './engine'
import { navigation } from './navigation'
import { saveFile } from './notice'
import { createStore } from './store'

export const repeat = createStore('repeat', () => {
  const { value: model, failure, isLoading, load } = loadable('repeat:result')
  const save = (format: RepeatFormat): Promise<void> =>
    saveFile(() => call('repeat:save', { repeat: model.value!.result.repeat, format }))

  /** Shows the result on its screen. */
  async function open(repeat: string): Promise<void> {
    navigation.go('repeat')
    if (model.value?.result.repeat !== repeat) model.value = null
    await load({ repeat })
  }

  return { model, failure, isLoading, open, save }
})
