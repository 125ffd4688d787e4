/** A repeat is the study of one plan with one seed after another. Gates and baselines consist of repeats. */
import type { LiveFrame } from '@shared/run/live'
import type { Plan } from '@shared/plan/plan'
import { attemptOf, tallyOf } from '@shared/run/studies/repeat'
import { type Design, lackingSlots, roundsOf } from '@shared/run/studies/study'
import type { Tally } from '@shared/vocabulary/studies'
import { RunStudy, type RunStudyRequest } from '../run-study'

export type RepeatRequest = Omit<RunStudyRequest<Tally>, 'title'> & { plan: Plan }

/** The frames of its runs also say how far it is. One more frame follows when it has ended. */
export function repeatStudy({ plan, onFrame, onProgress, ...request }: RepeatRequest): RunStudy<Tally> {
  let last: LiveFrame | null = null
  const show = (frame: LiveFrame): void => {
    const { leftMs, note, step } = study.progress
    last = frame
    onFrame?.({
      ...frame,
      repeat: { repeat: study.id, ...study.result, leftMs: leftMs ?? 0, note, isOver: step === 'ended' },
    })
  }
  const study = new RunStudy(designOf(plan, request.planText), {
    ...request,
    title: plan.title,
    onFrame: show,
    onProgress(progress, tally) {
      onProgress?.(progress, tally)
      if (progress.step === 'ended' && last) show({ ...last, bins: [], log: [] })
    },
  })
  return study
}

/** The only variant needs no name. */
const ONLY = ''

/** The archive computes the whole result from the runs whenever it is opened, so a tally is enough here. */
const designOf = (plan: Plan, text: string): Design<Tally> => ({
  kind: 'repeat',
  plans: [plan],
  endsOnFailure: true,
  variant: () => ({ plan, text }),
  agenda(soFar) {
    const lacking = lackingSlots(ONLY, roundsOf(ONLY, soFar))
    return { next: lacking[0] ?? null, done: soFar.seeds.length - lacking.length, left: lacking.length }
  },
  combine: (soFar) =>
    tallyOf(
      roundsOf(ONLY, soFar).flatMap((run) => (run ? [attemptOf(run.report)] : [])),
      soFar.seeds.length,
    ),
})
