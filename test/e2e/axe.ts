/** Checks the accessibility of the current page with axe-core. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { expect, type Page } from '@playwright/test'
import type axe from 'axe-core'
import { shoot } from './lab'

declare global {
  interface Window {
    readonly axe: typeof axe
  }
}

/** Injected through the debugger, since the page's content policy blocks other scripts. */
const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
const GRAVE = ['serious', 'critical']

/** Expects no serious violation in either theme. Leaves the page in the dark theme. */
export async function expectAccessible(page: Page): Promise<void> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(SOURCE)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    const rules = colorScheme === 'light' ? {} : { runOnly: ['color-contrast'] } // no other rule depends on the theme
    const { violations } = await page.evaluate(
      (which) => window.axe.run({ resultTypes: ['violations'], ...which }),
      rules,
    )
    const grave = violations.filter(({ impact }) => GRAVE.includes(String(impact)))
    const found = grave.flatMap(({ id, nodes }) =>
      nodes.map(({ target, failureSummary }) => `${id}: ${target.join(' ')}: ${failureSummary}`),
    )
    expect(found, `${colorScheme}: ${found.length} found`).toEqual([])
  }
}

/** Takes a screenshot in both themes, and checks accessibility. */
export const shots =
  (page: Page) =>
  async (name: string): Promise<void> => {
    await shoot(page, name)
    await page.emulateMedia({ colorScheme: 'light' })
    await shoot(page, `${name}-light`)
    await expectAccessible(page)
  }
