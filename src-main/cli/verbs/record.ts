import { relative } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { TrialStep } from '@shared/system/trial'
import { visible } from '@shared/visible'
import { dataFolder } from '../../engine/processes/paths'
import { systemFileNamed } from '../../engine/shipped'
import { recordSystem, type WantedAddress } from '../../engine/systems/described/recording/record'
import { sweepAll } from '../../janitor/sweep'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { repeatable, words } from '../options'
import { runTests, saveRequests, summaryOf, untilFinished } from '../recording'
import { descriptionToTry, stepLines, trialOptions } from '../trial'
import { takeTurn } from '../turn'
import { integer, usageError, type ValueType } from '../values'
import { verb } from '../verb'

const say = texts.recording

const address: ValueType<WantedAddress> = {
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
  options: { to: repeatable(address, say.verb.to), ...trialOptions },
  async run({ argument: [name, ...command], options, out }) {
    if (systemFileNamed(name!).isShipped) throw usageError(message.recording.shipped(name!), message.recording.draftOne)
    const { file, text, ...system } = await descriptionToTry(name!, options)
    using _turn = options.wait ? await takeTurn(system.description.name, options) : null
    const data = dataFolder()
    await sweepAll(data.root)
    const interrupt = new AbortController()
    using _ = onInterrupt(() => interrupt.abort())
    const steps: TrialStep[] = []
    let [isRecording, hasCommandFailed] = [false, false]
    const recorded = await recordSystem({
      ...system,
      data,
      wanted: options.to,
      isAborted: () => interrupt.signal.aborted && !isRecording,
      onStep(step) {
        steps.push(step)
        out.line(stepLines(step))
      },
      onAnswer(service, method, path, status) {
        if (command.length === 0) out.line(`  ${status ?? '---'}  ${service}  ${visible(`${method} ${path}`)}`)
      },
      async whileRecording(urls) {
        isRecording = true
        out.line(['', ...[...urls].map(([service, url]) => say.address(service, url))].join('\n'))
        if (command.length === 0) return untilFinished(interrupt.signal, out)
        const failure = await runTests(command, [...urls.values()][0]!, interrupt.signal, out)
        if (failure !== null) out.line(say.commandFailed(command[0]!, failure))
        hasCommandFailed = failure !== null
      },
    })
    if (recorded === null) {
      if (!interrupt.signal.aborted) out.line(texts.commands.system.fails)
      out.document({ ok: false, file, recorded: 0, requests: [], leftOut: [], steps })
      return interrupt.signal.aborted ? EXIT.canceled : EXIT.notHeld
    }
    const saved = saveRequests(recorded, file, text)
    const { requests, leftOut } = saved
    const ok = requests.length > 0 && recorded.hasWorked && !hasCommandFailed
    out.line(`\n${summaryOf(recorded.count, saved, saved.file === file ? name! : relative('.', saved.file))}`)
    out.document({ ok, file: saved.file, recorded: recorded.count, requests, leftOut, steps })
    return ok ? EXIT.held : EXIT.notHeld
  },
})
