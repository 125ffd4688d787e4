/** What the stores of check-ups and comparisons share. */
import type { StudyFrame } from '@shared/api/contract'

/**
 * Follows the progress of studies. Returns a function that ends this.
 * @param list is called when the window gets the focus. After an edit in another program, a study may no longer continue
 */
export function followStudies(list: () => Promise<void>, onProgress: (sent: StudyFrame) => void): () => void {
  const refresh = (): void => void list()
  const stop = window.faultline.onStudy(onProgress)
  window.addEventListener('focus', refresh)
  return () => {
    window.removeEventListener('focus', refresh)
    stop()
  }
}
