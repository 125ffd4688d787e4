/** The window's places in the queue. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Turns } from '../../../src-main/engine/turns'
import { newFolder } from '../../folder'

beforeEach(() => void vi.stubEnv('XDG_RUNTIME_DIR', newFolder()))
afterEach(() => void vi.unstubAllEnvs())

it('a place gets its turn when the one before it has left, and the last run is stored', async () => {
  let isIdle = true
  const turns = new Turns(() => isIdle)
  expect(await turns.ask('first', 'First')).toBeNull()
  expect(await turns.ask('second', 'Second')).not.toBeNull()
  isIdle = false
  turns.leave('first')
  expect(await turns.ask('second', 'Second')).not.toBeNull()
  isIdle = true
  expect(await turns.ask('second', 'Second')).toBeNull()
  turns.close()
})

it('nothing that waits gets its turn while the window closes', async () => {
  const turns = new Turns(() => true)
  await turns.ask('first', 'First')
  await turns.ask('second', 'Second')
  const asked = turns.ask('second', 'Second')
  turns.close()
  await expect(asked).rejects.toMatchObject({ code: 'canceled' })
  await expect(turns.ask('third', 'Third')).rejects.toMatchObject({ code: 'canceled' })
})
