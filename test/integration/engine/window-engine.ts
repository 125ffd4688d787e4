/** Starts a check-up in the built engine as the window does, and collects what the window would get. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import type { ProcessMessage, RequestOf } from '@shared/api/contract'
import type { CheckupMoment, CheckupProgress } from '@shared/checkup/checkup'
import { unpacked } from '@shared/languages/text'
import type { Sandbox } from './command-line'

const ENGINE = fileURLToPath(new URL('../../../out/main/engine.js', import.meta.url))

/** Resolves when the check-up and the engine have ended. */
export async function progressOfCheckup<Channel extends 'checkup:start' | 'checkup:again' | 'checkup:continue'>(
  { data, dir }: Sandbox,
  channel: Channel,
  request: RequestOf<Channel>,
): Promise<(CheckupProgress | CheckupMoment)[]> {
  const engine = fork(ENGINE, [], { env: { ...process.env, FAULTLINE_DATA: data, XDG_RUNTIME_DIR: dir }, execArgv: [] })
  const sent: (CheckupProgress | CheckupMoment)[] = []
  const ended = new Promise<void>((resolve, reject) => {
    engine.on('message', (packed) => {
      const message = unpacked(packed as ProcessMessage)
      if ('result' in message && !message.result.ok) reject(new Error(String(message.result.error.message)))
      if (!('study' in message) || message.study.kind !== 'checkup') return
      sent.push(message.study)
      if ('step' in message.study && message.study.step === 'ended') resolve()
    })
    engine.send({ id: 1, channel, request })
  })
  try {
    await ended
  } finally {
    engine.disconnect()
    await once(engine, 'exit')
  }
  return sent
}
