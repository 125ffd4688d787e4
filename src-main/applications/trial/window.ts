/** `system try` and `record` for the window, which asks for the steps and the logs while the trial goes on. */
import { once } from 'node:events'
import { failureOf } from '@shared/api/contract'
import type { Text } from '@shared/languages/text'
import type { RecordingState, TrialState } from '@shared/descriptions/trial'
import { reserveMeasuring } from '../../lab/janitor/measuring'
import type { DataFolder } from '../../lab/processes/paths'
import { forgetImages } from '../compose/images'
import { SystemLibrary } from '../loading/library'
import { trustedAt } from '../loading/located'
import { OWN_USE, prepareProject } from '../compose/preparation/prepare'
import { recordSystem } from '../recording/record'
import { describeSaved, saveRequests } from '../recording/save'
import type { TrialOptions } from './steps'
import { trySystem } from './trial'

const ANSWERS_SHOWN_MAX = 100

export class WindowTrial {
  readonly state: TrialState = { progress: null, steps: [], recording: null, logs: {}, end: null, failure: null }
  private readonly ended: Promise<void>
  private readonly stopping = new AbortController()
  private readonly finishing = new AbortController()

  /**
   * Starts the trial. It takes its turn like a run, which it would disturb.
   * @throws FaultlineError `untrusted` until a person has accepted the commands, and `busy` during a run
   */
  constructor(file: string, data: DataFolder, isRecording: boolean) {
    if (isRecording) new SystemLibrary(data).requireListed(file) // a recording writes to it
    const { text, ...configured } = trustedAt(file, data)
    const measuring = reserveMeasuring()
    forgetImages()
    const { state } = this
    const { signal } = this.stopping
    const options: TrialOptions = {
      ...configured,
      data,
      isAborted: () => signal.aborted,
      onProgress: this.show,
      onStep(step) {
        state.progress = null
        if (!signal.aborted) state.steps.push(step)
      },
      onLogs: (logs) => (state.logs = logs),
    }
    this.ended = (isRecording ? this.record(file, text, options) : trySystem(options))
      .catch((error: unknown) => {
        if (!signal.aborted) state.failure = failureOf(error)
        return false
      })
      .then((works) => {
        measuring.release()
        state.progress = null
        state.end = signal.aborted ? 'stopped' : works ? 'works' : 'fails'
      })
  }

  /** Ends the recording, and keeps its requests. */
  finish(): void {
    this.finishing.abort()
  }

  /** Resolves when all its processes have ended. A recording that isn't finished is discarded. */
  stop(): Promise<void> {
    this.stopping.abort()
    this.finish()
    return this.ended
  }

  private readonly show = (doing: Text): void => void (this.state.progress = doing)

  private async record(file: string, text: string, options: TrialOptions): Promise<boolean> {
    const { state, show, finishing } = this
    const { signal } = this.stopping
    const preparing = { data: options.data, shown: file, signal, onProgress: show, onNote: show }
    const recording: RecordingState = { urls: {}, answers: [], isFull: false, outcome: [] }
    return recordSystem({
      ...options,
      ...(options.description.compose && { description: await prepareProject({ file, use: OWN_USE }, preparing) }),
      targets: [],
      onAnswer(service, route, status) {
        recording.answers = [{ service, route, status }, ...recording.answers].slice(0, ANSWERS_SHOWN_MAX)
      },
      onFull: () => (recording.isFull = true),
      async whileRecording(urls) {
        state.recording = Object.assign(recording, { urls: Object.fromEntries(urls) })
        if (!finishing.signal.aborted) await once(finishing.signal, 'abort')
      },
      onRecorded(recorded) {
        recording.urls = {}
        if (signal.aborted) state.recording = null
        else recording.outcome = describeSaved(saveRequests(recorded, file, text))
      },
    })
  }
}
