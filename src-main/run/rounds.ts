/** The step of a run that measures timeouts. It takes the place of the load, and records each round. */
import { settingsMatching, trialValues } from '@shared/plan/timeout-settings'
import { withPlace } from '../applications/loading/user-files'
import { judgeTimeouts } from '../timeouts/analysis/judge'
import { Bench } from '../timeouts/rounds/bench'
import { Measurement } from '../timeouts/rounds/measurement'
import type { Experiment, ExperimentContext } from './experiment'
import { sparingly } from './judging'
import type { Step } from './steps'

export function roundsStep(context: ExperimentContext, { cluster, linkUse }: Experiment): Step {
  const { plan, clock, halt, journal, recorder, source, testbed } = context
  let bench: Bench | null = null

  const measure = async (): Promise<void> => {
    const { description } = testbed.system.described!
    const links = cluster.system.serviceLinks!
    source.loadStartNs = clock.nowNs()
    journal.phase('faults')
    bench = new Bench(plan, cluster, halt, {
      step: (what) => journal.step(what),
      note: (text) => journal.note('warning', text),
      round: (round) => recorder.add('rounds', [round]),
      saved: sparingly(() => journal.measured(() => judgeTimeouts(plan, bench!.rounds, undefined))),
    })
    source.faultsOnCalls = () => bench!.brokenLinks.map((link) => ({ origin: 'round', ...link }))
    void halt.halted.then(() => bench?.close())
    await new Measurement(bench, {
      settingsMatching: (service, timeoutMs) =>
        settingsMatching(description, plan, service, timeoutMs).map((one) =>
          withPlace(one, plan.cluster.described!.reference, description),
        ),
      trialValues: (settings) => trialValues(settings, { description, plan }),
      checkStandIns: () => links.checkStandIns(linkUse),
      checkLinks: () => links.check(linkUse),
    }).perform()
  }

  return { do: measure, undo: () => [{ act: async () => bench?.close() }] }
}
