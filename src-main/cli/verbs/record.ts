import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { systemFileNamed } from '../../plans/shipped'
import type { RecordingTarget } from '../../applications/recording/record'
import { EXIT } from '../../setup/exit-codes.mjs'
import { repeatable, words } from '../options'
import { prepareSystem, systemNamed } from '../projects'
import { recordRequests } from '../recording'
import { requireProgram } from '../test-command'
import { prepareTrial, readAssignments, trialOptions } from '../trial'
import { integer, usageError, type ValueType } from '../values'
import { verb } from '../verb'

const say = texts.recording

const target: ValueType<RecordingTarget> = {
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
    const [system, use] = [systemNamed(name!), readAssignments(options.set)]
    await prepareSystem(system, options, use) // which services can be recorded depends on the survey
    using prepared = await prepareTrial(system, use, options, out)
    const { saved, ok, isCanceled } = await recordRequests(prepared, options.to, command, out)
    const { file = prepared.file, count = 0, names = [], leftOut = [] } = saved ?? {}
    out.document({ ok, file, recorded: count, requests: names, leftOut, steps: prepared.steps })
    return isCanceled ? EXIT.canceled : ok ? EXIT.held : EXIT.notHeld
  },
})
