/** Tells the lists of the window which stored studies can be continued. */
import { FaultlineError } from '@shared/failure'
import type { Continuable } from '@shared/run/studies/study'
import { otherMeasuringPids } from '../lab/janitor/measuring'
import { logError } from '../lab/processes/error-log'
import type { Study } from './study'

/** These don't rule it out: the window asks for trust, or prepares the project, and then tries again. */
const CURABLE: readonly FaultlineError['code'][] = ['untrusted', 'unprepared']

export class Continuing {
  /** by study: the last answer, and the entry that it is for */
  private readonly answers = new Map<string, { entry: string; answer: Continuable }>()

  /**
   * Asks the study that would continue an unfinished one. That reads all its programs, which would disturb a run. So
   * while one measures, the last answer for the same entry stands.
   *
   * @param entry what the list shows of it
   */
  async ask(
    id: string,
    entry: object,
    create: () => Promise<Pick<Study<object>, 'expectContinuable'>>,
  ): Promise<Continuable> {
    const [last, key] = [this.answers.get(id), JSON.stringify(entry)]
    if (last?.entry === key && otherMeasuringPids().length > 0) return last.answer
    let answer: Continuable = { can_continue: true }
    try {
      await (await create()).expectContinuable()
    } catch (error) {
      if (!(error instanceof FaultlineError)) {
        logError('engine', error) // one entry must not hide the whole list
        answer = { can_continue: false }
      } else if (!CURABLE.includes(error.code)) answer = { can_continue: false, refusal: error.text }
    }
    this.answers.set(id, { entry: key, answer })
    return answer
  }
}
