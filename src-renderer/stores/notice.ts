/**
 * What the window says about the user's last request: why it failed, or where a file was saved. Every screen has it at
 * the top.
 */
import { shallowReactive } from 'vue'
import type { Failure, Result } from '@shared/api/contract'
import { t } from '../i18n'

export const notice = shallowReactive({
  failure: null as Failure | null,
  saved: null as string | null,
  /** a file is being saved */
  isSaving: false,
})

/** Returns the value of a response; null after a failure, which the notice explains. */
export function valueOf<T>(result: Result<T>): T | null {
  notice.saved = null
  notice.failure = result.ok ? null : result.error
  return result.ok ? result.value : null
}

/** Saves a report or a drill in a file that the user chooses. @param send asks the shell to save it */
export async function saveFile(send: () => Promise<Result<{ path: string | null }>>): Promise<void> {
  if (notice.isSaving) return
  notice.isSaving = true
  const path = valueOf(await send())?.path
  notice.isSaving = false
  if (path) notice.saved = t.result.saved(path)
}
