/** Containers take turns for their first start. */
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { RunningContainer } from '../../../../src-main/applications/compose/running-container'
import { newFolder } from '../../../folder'

it('a container that still waits for its turn when the lab ends is never started, and counts as killed', async () => {
  const turn = Promise.withResolvers<void>()
  const engine = { inTurn: (start) => turn.promise.then(start) }
  const [command, beforeStart, exited] = [vi.fn(), vi.fn(), vi.fn()]
  let isClosing = false
  const running = new RunningContainer(
    {
      container: { id: 'a', command, watch: { engine, signal: new AbortController().signal } },
      logFile: join(newFolder(), 'a.log'),
      nowNs: () => 0,
      isSystemUp: () => false,
      isClosing: () => isClosing,
      beforeStart,
    },
    null,
  ).on('exit', exited)
  isClosing = true
  running.kill('SIGKILL')
  turn.resolve()
  await running.untilEnded()
  expect([beforeStart.mock.calls, command.mock.calls, exited.mock.calls]).toEqual([[], [], [[null, 'SIGKILL']]])
})
