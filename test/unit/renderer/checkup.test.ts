// Opening a check-up while one is measuring.
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import type { CheckupProgress } from '@shared/checkup/checkup'
import { clearNotice, notice } from '../../../src-renderer/stores/notice'

afterEach(() => {
  clearNotice()
  vi.restoreAllMocks()
  vi.unstubAllGlobals()
})

it('shows a notice for an old check-up, and the screen for the one in progress', async () => {
  vi.stubGlobal('addEventListener', () => undefined) // the planner's store calls it when it is loaded
  const { checkup } = await import('../../../src-renderer/stores/checkup')
  const { navigation } = await import('../../../src-renderer/stores/navigation')
  onTestFinished(() => void (checkup.progress = null))
  const go = vi.spyOn(navigation, 'go').mockReturnValue()
  checkup.progress = { study: 'new' } as CheckupProgress
  await checkup.open('old')
  expect(notice.failure).toMatchObject({ code: 'busy' })
  expect(go).not.toHaveBeenCalled()
  await checkup.open('new')
  expect(go).toHaveBeenCalledWith('checkup')
})
