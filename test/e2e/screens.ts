/** The ways to the screens of the window. */
import type { Locator, Page } from '@playwright/test'
import { answerWith, type Lab } from './lab'

/** The keys that open a screen together with Ctrl. Those of the navigation come first. */
export const SCREEN_KEYS = ['1', 'd', '2', '4', '7', '9', '3', 'u', '5', '6', '8']

/** Returns an entry of the navigation. */
export const entry = (page: Page, name: string): Locator =>
  page.getByRole('navigation').getByRole('button', { name: new RegExp(`^${name}`) })

/** Opens Compare from the list of experiments. */
export async function openCompare(page: Page): Promise<void> {
  await entry(page, 'Experiments').click()
  await page.getByRole('button', { name: 'Compare', exact: true }).click()
}

/** Opens the page of a system from the list of systems. */
export async function openBuiltIn(page: Page, name: string): Promise<void> {
  await entry(page, 'Systems').click()
  await page.getByRole('button', { name, exact: true }).click()
}

/** Replaces the text of the editor. */
export async function paste(page: Page, text: string): Promise<void> {
  const editor = page.locator('.cm-content')
  await editor.press('ControlOrMeta+a')
  await editor.evaluate((element, pasted) => {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', pasted)
    element.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
  }, text)
}

/** Opens the page of a description through the dialog for files. */
export async function openDescription(lab: Lab, file: string): Promise<void> {
  await entry(lab.page, 'Systems').click()
  await answerWith(lab, file)
  await lab.page.getByRole('button', { name: 'Open a description…' }).click()
}

/** Chooses one of the rarer actions on a system's page. */
export async function chooseMore(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'More' }).click()
  await page.getByRole('menuitem', { name }).click()
}
