/** Calls a handler once when the process is to stop: on a signal, or when npm, which started it, has ended. */
import { texts } from '@shared/languages'

const PARENT_CHECK_MS = 250

/**
 * Only the first signal counts. Ctrl-C in a terminal arrives twice, because npm forwards it, and later signals must not
 * interrupt the cleanup.
 *
 * @param onStop gets the reason, such as `SIGINT`
 * @returns what removes the handlers at the end of a block
 */
export function onInterrupt(onStop: (reason: string) => void): Disposable {
  let isStopped = false
  const stop = (reason: string) => {
    if (isStopped) return
    isStopped = true
    onStop(reason)
  }
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const
  for (const signal of signals) process.on(signal, stop)
  const parentCheck = watchParent(() => stop(texts.commands.parentEnded))
  return {
    [Symbol.dispose]() {
      for (const signal of signals) process.off(signal, stop)
      clearInterval(parentCheck)
    },
  }
}

/** A killed npm sends no signal. Its children then get another parent, and that shows it. */
function watchParent(onGone: () => void): NodeJS.Timeout | undefined {
  if (process.env.npm_lifecycle_event === undefined) return undefined
  const parent = process.ppid
  return setInterval(() => {
    if (process.ppid !== parent) onGone()
  }, PARENT_CHECK_MS).unref()
}
