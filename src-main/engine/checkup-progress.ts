/** Sends the progress of a check-up to the window, which gets no frames of a study's runs. */
import type { CheckupMoment, CheckupProgress } from '@shared/checkup/checkup'
import type { CheckupRequest } from '../checkup/checkups'

type Listeners = Required<Pick<CheckupRequest, 'onProgress' | 'onEarly' | 'onTrying' | 'onResult'>>

/** Returns the listeners. During a run they send only what has changed, because copying the result would disturb it. */
export function sendingProgress(send: (progress: CheckupProgress | CheckupMoment) => void): Listeners {
  let study: string | undefined
  let now: CheckupMoment['now'] = { early: [] }
  const change = (next: CheckupMoment['now']): void => {
    if (JSON.stringify(next) === JSON.stringify(now)) return
    now = next
    if (study !== undefined) send({ kind: 'checkup', study, now })
  }
  return {
    onProgress(progress, result) {
      study = progress.study
      send({ ...progress, kind: 'checkup', result, ...now })
    },
    onEarly: (early) => change({ ...now, early }),
    onTrying: (trying) => change({ early: now.early, ...(trying && { trying }) }),
    onResult: () => void (now = { early: [] }),
  }
}
