/** Random use of the planner in a real window, with keys only. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { drawIndex, seededRandom } from '@shared/stats/random'
import { TEST_SEED } from '../seed'
import { expect, testInSharedWindow as test } from './lab'

const EDITS = Number(process.env.FAULTLINE_FUZZ_EDITS ?? 50)
const MOVES = ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'PageUp', 'PageDown', 'Home', 'End']
const TEXTS = ['5s', ' ', '#', '"', ': ', '{', '}', '\n', 'é', 'nodes: 5', 'fault: pause']
const DELETIONS = ['Backspace', 'Delete', 'Control+Backspace']
const ON_BARS = [
  'ArrowLeft',
  'ArrowRight',
  'Shift+ArrowRight',
  'PageUp',
  'Control+ArrowLeft',
  'Control+ArrowRight',
  'Delete',
]

const textOf = (page: Page): Promise<string> =>
  page.evaluate(() => (JSON.parse(localStorage.getItem('faultline.drafts')!) as { text: string }[]).at(-1)!.text)

test('random edits of text and timeline lose nothing, and survive a restart', async ({ lab: { page, data } }) => {
  const random = seededRandom(TEST_SEED, 'edits in the window')
  const any = (all: readonly string[]): string => all[drawIndex(random, all.length)]!
  await page.keyboard.press('Control+2')
  await page.getByRole('button', { name: 'A tour of the faults', exact: true }).click()
  await expect(page.locator('[data-fault]').first()).toBeVisible()
  const before = await textOf(page)
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()
  const editor = page.getByRole('textbox', { name: 'Plan as YAML' })

  /** Moves the focus to a bar of the timeline. @returns false if there is none */
  const focusBar = (): Promise<boolean> =>
    page.locator('[data-fault]').evaluateAll((bars, share) => {
      const bar = bars[Math.floor(share * bars.length)] as HTMLElement | undefined
      bar?.focus()
      return bar !== undefined
    }, random())

  for (let i = 0; i < EDITS; i++) {
    if (random() < 0.5 && (await focusBar())) await page.keyboard.press(any(ON_BARS))
    else {
      await editor.press(any(MOVES))
      if (random() < 0.6) await page.keyboard.insertText(any(TEXTS))
      else await page.keyboard.press(any(DELETIONS))
    }
    const hasErrors = (await page.getByText('this is the last valid state').count()) > 0
    if (hasErrors || random() < 0.4) await page.keyboard.press('Control+Z')
  }

  await editor.press('ControlOrMeta+End')
  await page.keyboard.insertText('\n# the last line')
  await expect.poll(() => textOf(page)).toContain('# the last line')
  const after = await textOf(page)
  await page.reload()
  await page.getByRole('button', { name: 'Experiments' }).click()
  await expect(page.getByText('Unsaved changes')).toBeVisible()
  expect(await textOf(page)).toBe(after)
  await page.getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByText('Saved', { exact: true })).toBeVisible()
  expect(readFileSync(join(data, 'plans', readdirSync(join(data, 'plans'))[0]!), 'utf8')).toBe(before)
})
