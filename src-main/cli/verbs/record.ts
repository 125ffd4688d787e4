import { once } from 'node:events'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { visible } from '@shared/visible'
import { systemFileNamed } from '../../engine/shipped'
import { recordSystem, type Target } from '../../engine/systems/described/recording/record'
import { EXIT } from '../../setup/exit-codes.mjs'
import { repeatable, words } from '../options'
import type { Output } from '../output'
import { type SavedRequests, saveRequests, summaryOf } from '../recorded-requests'
import { requireProgram, runTests } from '../test-command'
import { prepareTrial, trialOptions } from '../trial'
import { integer, usageError, type ValueType } from '../values'
import { verb } from '../verb'

const say = texts.recording

const target: ValueType<Target> = {
  placeholder: 'SERVICE[=PORT]',
  read(typed, option) {
    const [service = '', ...port] = typed.split('=')
    return { service, port: port.length === 0 ? null : integer(1, 65_535).read(port.join('='), option) }
  },
}

export const record = verb({
  example: 'faultline record ./shop.yaml -- npm test',
  notes: say.verb.notes,
  argument: words('FILE [-- COMMAND…]', [1, Infinity], say.verb.argument),
  options: { to: repeatable(target, say.verb.to), ...trialOptions },
  async run({ argument: [name, ...command], options, out }) {
    if (systemFileNamed(name!).isShipped) throw usageError(message.recording.shipped(name!), message.recording.draftOne)
    const [program] = command
    if (program !== undefined) requireProgram(program)
    using prepared = await prepareTrial(name!, options, out)
    const { file, text, steps, interrupt } = prepared
    let [hasEndedByHand, hasCommandFailed] = [false, false]
    let saved = null as SavedRequests | null
    const isCanceled = (): boolean => interrupt.aborted && !hasEndedByHand
    const hasWorked = await recordSystem({
      ...prepared.options,
      targets: options.to,
      isAborted: isCanceled,
      onAnswer(service, route, status) {
        if (program === undefined) out.line(`  ${status ?? '---'}  ${service}  ${visible(route)}`)
      },
      onFull: () => out.line(say.full),
      async whileRecording(urls, token) {
        out.line(['', ...[...urls].map(([service, url]) => say.address(service, url))].join('\n'))
        if (program === undefined) {
          await untilFinished(interrupt, out)
          hasEndedByHand = true
          return
        }
        const failure = await runTests(command, { url: [...urls.values()][0]!, token, interrupt, out })
        out.line('') // its last line may not have ended
        hasCommandFailed = failure !== null
        if (failure !== null && !interrupt.aborted) out.line(say.commandFailed(program, failure))
      },
      onRecorded(recorded) {
        if (!isCanceled()) saved = saveRequests(recorded, file, text)
      },
    })
    const { count = 0, names = [], leftOut = [] } = saved ?? {}
    const ok = hasWorked && !hasCommandFailed && names.length > 0
    if (saved) out.line(`\n${summaryOf(saved)}`)
    else if (!isCanceled()) out.line(texts.commands.system.fails)
    out.document({ ok, file: saved?.file ?? file, recorded: count, requests: names, leftOut, steps })
    return isCanceled() ? EXIT.canceled : ok ? EXIT.held : EXIT.notHeld
  },
})

/** Waits for Enter in a terminal, or for an interrupt. */
async function untilFinished(interrupt: AbortSignal, out: Output): Promise<void> {
  const { stdin } = process
  out.line(stdin.isTTY ? say.pressEnter : say.interruptIt)
  if (interrupt.aborted) return
  await Promise.race([once(interrupt, 'abort'), ...(stdin.isTTY ? [once(stdin, 'data')] : [])])
  if (stdin.isTTY) stdin.pause()
}
