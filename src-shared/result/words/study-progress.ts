/** How far a study is, in the words of the window and the terminal. */
import { texts } from '../../languages'
import type { StudyProgress } from '../../run/studies/study'
import type { StudyKind } from '../../vocabulary/studies'
import { duration } from './numbers'

const say = texts.studies.progress

/** Their results decide how many runs follow. */
const OPEN_ENDED: readonly StudyKind[] = ['checkup', 'search']

/** Returns the number of the measurement in progress, such as "Run 2 of about 9". */
export function currentText({ kind, done, of }: Pick<StudyProgress, 'kind' | 'done' | 'of'>): string {
  const number = Math.max(1, Math.min(of, done + 1))
  return say.current(kind, number, OPEN_ENDED.includes(kind) && number >= of ? null : of)
}

export const estimateText = (ms: number): string => duration(Math.ceil(ms / 1_000) * 1_000)

export const leftText = (leftMs: number): string => (leftMs > 0 ? say.left(estimateText(leftMs)) : say.overdue)
