/** Performs any study on the terminal: its estimate, a line for each run, a status line, and Ctrl-C. */
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { Plan } from '@shared/plan/plan'
import { summaryOf } from '@shared/result/outcome'
import { currentText, estimateText, leftText } from '@shared/result/words/study-progress'
import type { LiveFrame } from '@shared/run/live'
import type { StudyProgress, StudyRun } from '@shared/run/studies/study'
import type { RunListener } from '../studies/run-study'
import type { Study, StudyListener } from '../studies/study'
import { onInterrupt } from './interrupt'
import { note } from './output'
import { Progress } from './progress'

const say = texts.studies.progress

/** Ctrl-C comes too late for a study that is cleaning up, but it still holds for the next one of the command. */
let isInterrupted = false

/** A line about the result so far. Each key is printed once. */
export interface News {
  key: string
  line: string
}

interface Display<Result> {
  plan: Plan
  print: (line: string) => void
  /** prints every event of the runs */
  isVerbose: boolean
  /** the result so far in a few words, for the status line */
  detail?: (result: Result) => string
  news?: (result: Result) => News[]
  /** lines about the run in progress. Each is printed once, and not again as news */
  live?: (frame: LiveFrame) => News[]
  /** the line for a run that has ended; by default, its verdict */
  ended?: (run: StudyRun, progress: Pick<StudyProgress, 'kind' | 'done' | 'of'>, before: Result) => string
}

/**
 * Performs a study, or its part until a person stops it.
 * @throws FaultlineError when it can't begin
 */
export async function performStudy<Result extends object>(
  create: (listener: StudyListener<Result> & RunListener) => Study<Result>,
  { plan, print, isVerbose, detail, news, live, ended = verdictLine }: Display<Result>,
): Promise<Study<Result>> {
  using progress = new Progress(print, plan, isVerbose ? 'log' : 'none')
  const told = new Set<string>()
  const toldLive = new Set<string>()
  const study: Study<Result> = create({
    ...progress.listener,
    onFrame(frame) {
      for (const { key, line } of live?.(frame) ?? []) {
        if (!told.has(key)) progress.line(line)
        told.add(key)
        toldLive.add(line)
      }
      progress.listener.onFrame(frame)
    },
    onNote: (text) => note(translated(text)),
    onProgress(now, result) {
      for (const { key, line } of news?.(result) ?? []) {
        if (!told.has(key) && !toldLive.has(line)) progress.line(line)
        told.add(key)
      }
      const soFar = detail?.(result) ?? ''
      if (now.step !== 'ended') progress.study(() => [statusOf(study.progress), soFar].join('  ').trim())
    },
    onResult: (run) => progress.line(ended(run, study.progress, study.result)),
  })
  using _ = onInterrupt((reason) => {
    note(`\n${texts.commands.run.stopping(reason)}`)
    isInterrupted = true
    study.stop('person')
  })
  if (isInterrupted) study.stop('person')
  await study.begin()
  const { kind, done, of, leftMs } = study.progress
  progress.line(say.estimate(kind, of - done, leftMs === null ? null : estimateText(leftMs)))
  await study.execute()
  return study
}

const verdictLine = ({ variant, report }: StudyRun, { done, of }: Pick<StudyProgress, 'done' | 'of'>): string =>
  say.ended(done + 1, of, variant, report.plan.seed, translated(summaryOf(report)))

function statusOf(progress: StudyProgress): string {
  const { step, leftMs } = progress
  if (step !== 'measuring' && step !== 'starting') return say.steps[step]
  return texts.grammar.clauses([currentText(progress), ...(leftMs === null ? [] : [leftText(leftMs)])])
}
