/** The step of a run that goes call by call. It takes the place of the load: it records each attempt, and shows progress. */
import type { Attempt } from '@shared/run/records/attempt'
import { judgeEffects } from '../call-by-call/search/judge'
import { Explorer } from '../call-by-call/attempts/explorer'
import type { Experiment, ExperimentContext } from './experiment'
import type { AttemptProgress } from './journal'
import { sparingly } from './judging'
import type { Step } from './steps'

export function attemptsStep(context: ExperimentContext, { cluster, linkUse }: Experiment): Step {
  const { plan, clock, halt, journal, recorder, source } = context
  let explorer: Explorer | null = null
  let all: readonly Attempt[] = []
  let judged: Omit<AttemptProgress, 'attempts'> = { faultsHit: 0, findings: [], questions: 0 }
  let areLinksChecked = false

  const judge = sparingly(() => {
    const { faults_hit: faultsHit, findings, questions = [] } = judgeEffects(plan, all)
    judged = { faultsHit, findings, questions: questions.length }
  })

  const show = (isLast: boolean): void => {
    judge(isLast)
    journal.progress({ attempts: all.length, ...judged })
  }

  /** Waits until each request has been sent, so that it has used its links. */
  const checkLinks = async (): Promise<void> => {
    const isSent = (name: string): boolean => all.some((one) => one.kind === 'request' && one.request === name)
    if (areLinksChecked || !plan.callByCall!.requests.every(isSent)) return
    areLinksChecked = true
    await cluster.system.serviceLinks!.check(linkUse)
  }

  const explore = async (): Promise<void> => {
    source.loadStartNs = clock.nowNs()
    journal.phase('faults')
    explorer = new Explorer(plan, cluster, halt, {
      step: (what) => journal.step(what),
      note: (text) => journal.note('warning', text),
      async attempt(attempt, attempts) {
        all = attempts
        recorder.add('attempts', [attempt])
        show(false)
        // The first request may reach a real host in place of its stand-in.
        if (all.filter(({ kind }) => kind === 'request').length === 1 && attempt.kind === 'request')
          await cluster.system.serviceLinks!.checkStandIns(linkUse)
        await checkLinks()
      },
    })
    source.faultsOnCalls = () => explorer!.armedFaults.map((fault) => ({ origin: 'attempt', ...fault }))
    void halt.halted.then(() => explorer?.close())
    try {
      await explorer.explore()
    } finally {
      show(true)
    }
  }

  return { do: explore, undo: () => [{ act: async () => explorer?.close() }] }
}
