/**
 * Lets every call on a link fail, and sends the requests that use it one after the other. Only the answers to the users
 * count, so a request that hangs doesn't hold up the next one.
 */
import { message } from '@shared/languages/message'
import { traitsOf } from '@shared/protocols/protocols'
import type { Target } from '@shared/run/records/round'
import type { HeldRequest } from '../../load/named/sender'
import { QUIET_MS } from '../analysis/reactions'
import { outcomeOf } from '../analysis/uses'
import { AT_ONCE_MS } from '../analysis/waits'
import type { Aftermath } from './aftermath'
import type { Bench } from './bench'

export class FailingLinks {
  constructor(
    private readonly bench: Bench,
    private readonly aftermath: Aftermath,
  ) {}

  /**
   * Resolves when each use has its outcome, or has had a round of its own.
   * @param uses of one link
   */
  async ask(uses: readonly Target[], kind: 'reset' | 'error'): Promise<void> {
    const { bench } = this
    const isOpen = (use: Target): boolean =>
      !bench.isOver && !bench.broken.has(use.request!) && outcomeOf(bench.survey, use, kind) === null
    if (!uses.some(isOpen)) return
    bench.listener.step(message.timeouts.run.failingLink(uses[0]!.link, kind))
    const together = uses.filter((use) => isOpen(use) && !use.isCached && !bench.usesProgram(use.request))
    if (together.length > 1) await this.send(together, kind, false)
    for (const use of uses) {
      if (isOpen(use) && !use.isCached) await this.send([use], kind, false)
      if (isOpen(use)) await this.sendUncached(use, kind)
    }
  }

  /** A cache in a store is passed by letting it fail too, and one in the caller by a restart. */
  private async sendUncached(use: Target, kind: 'reset' | 'error'): Promise<void> {
    const cache = this.bench.survey.seen.find(
      ({ request, link, protocol, kind: callKind }) =>
        request === use.request &&
        use.before.includes(link) &&
        traitsOf(protocol).dataIn === 'keys' &&
        callKind === 'read',
    )
    if (cache) {
      const { link, call, protocol } = cache
      await this.send(
        [{ ...use, behind: [{ link, call, protocol: protocol!, nth: 1, failure: 'error' }] }],
        kind,
        false,
      )
    }
    if (outcomeOf(this.bench.survey, use, kind) === null && !this.bench.isOver) await this.send([use], kind, true)
  }

  private async send(uses: readonly Target[], kind: 'reset' | 'error', restarts: boolean): Promise<void> {
    const { bench } = this
    const prepared: [Target, HeldRequest][] = []
    for (const use of uses) {
      const request = await bench.prepare(use.request!, 'uncached')
      if (request) prepared.push([use, request])
    }
    if (prepared.length === 0) return
    if (restarts) await bench.restart(uses)
    using round = await bench.open('link')
    bench.takeCrashed()
    for (const [target, request] of prepared) {
      if (round.exits.length > 0) break
      const index = await round.ask({ kind, target, isOfLink: true }, request, 'always')
      Object.assign(round.sendings[index]!, { isBrief: true }, prepared.length === 1 && { isAlone: true })
      const usualMs = bench.survey.requests.get(request.name)!.answer!.tookMs
      await round.until(() => round.isAnswered(index), 2 * (usualMs + AT_ONCE_MS))
    }
    await round.until(() => round.sendings.every((_, index) => round.isAnswered(index)), bench.shortWaitMs)
    await round.watch(QUIET_MS)
    await round.releaseAll()
    await round.until(() => round.sendings.every(({ answer }) => answer), 2 * AT_ONCE_MS)
    bench.keep(round)
    await this.aftermath.recover(round, uses)
    round.addLateExits(bench.takeCrashed())
    bench.save()
  }
}
