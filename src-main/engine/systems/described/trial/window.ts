/** `system try` for the window, which asks for the steps and the logs while the trial goes on. */
import { failureOf } from '@shared/api/contract'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { TrialState } from '@shared/system/trial'
import { reserveMeasuring } from '../../../../janitor/measuring'
import type { DataFolder } from '../../../processes/paths'
import { descriptionFor } from '../loading/located'
import { mayRun } from '../loading/trust'
import { trySystem } from './trial'

export class WindowTrial {
  readonly state: TrialState = { steps: [], logs: {}, end: null, failure: null }
  private readonly ended: Promise<void>
  private isAborted = false

  /**
   * Starts the trial. It takes its turn like a run, which it would disturb.
   * @throws FaultlineError `untrusted` until a person has accepted the commands, and `busy` during a run
   */
  constructor(file: string, data: DataFolder) {
    const { text: _, reviewed, ...configured } = descriptionFor({ reference: file, settings: {} })
    if (!mayRun(data, reviewed)) throw new FaultlineError('untrusted', message.systems.untrusted(file), null, { file })
    const measuring = reserveMeasuring()
    const { state } = this
    this.ended = trySystem({
      ...configured,
      data,
      isAborted: () => this.isAborted,
      onStep: (step) => void (this.isAborted || state.steps.push(step)),
      onLogs: (logs) => (state.logs = logs),
    })
      .catch((error: unknown) => {
        state.failure = failureOf(error)
        return false
      })
      .then((works) => {
        measuring.release()
        state.end = this.isAborted ? 'stopped' : works ? 'works' : 'fails'
      })
  }

  /** Resolves when all its processes have ended. */
  stop(): Promise<void> {
    this.isAborted = true
    return this.ended
  }
}
