/** Reserves this computer for all runs of a command, and waits for that if `--wait` is given. */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { ASK_EVERY_MS, busyError, joinQueue, type QueuePlace } from '../lab/janitor/measuring'
import { waitingText } from '../lab/janitor/waiting-time'
import { onInterrupt } from './interrupt'
import { flag } from './options'
import { note } from './output'

export const waitOption = flag(texts.help.options.wait)

/**
 * @param title tells others what they wait for
 * @param lengthMs how long the command's only run or study is expected to take; absent = that is not known
 * @returns what ends the turn at the end of a block; null = the command may measure beside others, and needs no turn
 * @throws FaultlineError `busy` if others come first and it may not wait, and `canceled` after Ctrl-C
 */
export async function takeTurn(
  title: Text,
  { wait, 'allow-concurrent': allowConcurrent }: { wait: boolean; 'allow-concurrent'?: boolean },
  { lengthMs = null, alternative }: { lengthMs?: number | null; alternative?: Text | undefined } = {},
): Promise<Disposable | null> {
  if (allowConcurrent && !wait) return null
  const place = joinQueue(translated(title))
  place.announce(lengthMs)
  try {
    const ahead = place.ask()
    if (ahead.length > 0 && !wait) throw busyError(ahead, alternative)
    await turnOf(place)
  } catch (error) {
    place.release()
    throw error
  }
  return { [Symbol.dispose]: place.release }
}

async function turnOf(place: QueuePlace): Promise<void> {
  let [isCanceled, said] = [false, '']
  using _ = onInterrupt(() => (isCanceled = true))
  for (let ahead = place.ask(); ahead.length > 0; ahead = place.ask()) {
    const line = translated(waitingText(ahead))
    if (line !== said) note((said = line))
    await delay(ASK_EVERY_MS)
    if (isCanceled) throw new FaultlineError('canceled', message.janitor.leftQueue)
  }
}
