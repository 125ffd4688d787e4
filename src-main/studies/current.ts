/** The study that the window has started. It runs in the background, and only one runs at a time. */
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { StudyKind } from '@shared/vocabulary/studies'
import type { Study } from './study'

type Any = Pick<Study<object>, 'id' | 'begin' | 'execute' | 'stop'>

interface Current {
  kind: StudyKind
  /** null = it is being created */
  study: Any | null
  stoppedBy: string | null
  creation: AbortController
  ended?: Promise<unknown>
}

export class CurrentStudy {
  private current: Current | null = null

  /** null = none is in progress */
  get kind(): StudyKind | null {
    return this.current?.kind ?? null
  }

  /**
   * Resolves with its id as soon as measuring has begun. It can be stopped from this call on.
   * @param create gets the signal that tells it to stop
   * @throws FaultlineError when it can't begin
   */
  async begin(kind: StudyKind, create: (signal: AbortSignal) => Any | Promise<Any>): Promise<string> {
    const { inProgress, waitOrStop } = message.configurations.errors
    if (this.current) throw new FaultlineError('busy', inProgress, waitOrStop)
    const current: Current = (this.current = { kind, study: null, stoppedBy: null, creation: new AbortController() })
    const begun = (async () => {
      const study = (current.study = await create(current.creation.signal))
      if (current.stoppedBy !== null) study.stop(current.stoppedBy)
      await study.begin()
      return study
    })()
    const execute = (study: Any): Promise<unknown> =>
      study.execute().catch((error: unknown) => process.stderr.write(`${kind} ${study.id}: ${messageOf(error)}\n`))
    current.ended = begun.then(execute, () => undefined).finally(() => (this.current = null))
    return begun.then(
      ({ id }) => id,
      (error: unknown) => current.ended!.then(() => Promise.reject(error)),
    )
  }

  /** Resolves when everything is cleaned up. Does nothing if no study is in progress. */
  async stop(by: string): Promise<void> {
    if (!this.current) return
    this.current.stoppedBy ??= by
    if (this.current.study) this.current.study.stop(by)
    else this.current.creation.abort()
    await this.current.ended
  }
}
