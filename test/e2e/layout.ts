/** Checks whether everything important is visible at a given size of the window. */
import { expect, type Page } from '@playwright/test'
import type { BrowserWindow } from 'electron'
import { isShooting, type Lab, shoot } from './lab'

/** @param zoom factor of the page; 1 = normal */
export async function resize({ app, page }: Lab, width: number, height: number, zoom = 1): Promise<void> {
  const own = await app.browserWindow(page)
  await own.evaluate(
    (window: BrowserWindow, to) => {
      window.setContentSize(to.width, to.height)
      window.webContents.setZoomFactor(to.zoom)
    },
    { width, height, zoom },
  )
  await expect
    .poll(() =>
      page.evaluate(([x, y]) => Math.max(Math.abs(innerWidth - x), Math.abs(innerHeight - y)), [
        width / zoom,
        height / zoom,
      ] as const),
    )
    .toBeLessThan(2)
}

/** Returns the elements that the window or a surrounding box cuts off, and text that doesn't fit its box. */
export function cutOff(page: Page, selectors: readonly string[]): Promise<string[]> {
  return page.evaluate((selectors) => {
    const isWhole = (element: Element): boolean => {
      const own = element.getBoundingClientRect()
      const boxes = [new DOMRect(0, 0, innerWidth, innerHeight)]
      for (let box = element.parentElement; box; box = box.parentElement) {
        if (getComputedStyle(box).overflow !== 'visible') boxes.push(box.getBoundingClientRect())
      }
      return boxes.every(
        (box) =>
          own.left >= box.left - 1 &&
          own.top >= box.top - 1 &&
          own.right <= box.right + 1 &&
          own.bottom <= box.bottom + 1,
      )
    }
    return selectors.flatMap((selector) => {
      const found = [...document.querySelectorAll(selector)]
      if (found.length === 0) return [`no ${selector}`]
      return found
        .filter(
          (element) =>
            !isWhole(element) ||
            (element.scrollWidth > element.clientWidth + 1 &&
              element instanceof HTMLElement &&
              getComputedStyle(element).display !== 'inline'),
        )
        .map((element) => `${selector}: ${element.textContent?.trim().slice(0, 60)}`)
    })
  }, selectors)
}

const patient = expect.configure({ soft: true })

/**
 * Expects in three sizes that the screen need not be scrolled sideways. Screenshots show the usual sizes in both
 * themes.
 */
export async function expectToFit(lab: Lab, name: string): Promise<void> {
  const { page } = lab
  for (const [width, height] of [
    [1024, 700],
    [1920, 1080],
    [1280, 800],
  ] as const) {
    await resize(lab, width, height)
    // Charts follow the window a little later.
    await patient
      .poll(
        () => page.locator('.screen').evaluate((screen) => screen.scrollWidth - screen.clientWidth),
        `${name}, ${width}×${height}`,
      )
      .toBe(0)
    if (!isShooting) continue
    for (const colorScheme of width === 1920 ? (['dark'] as const) : (['light', 'dark'] as const)) {
      await page.emulateMedia({ colorScheme })
      await shoot(page, `screens/${name}-${width}x${height}-${colorScheme}`)
    }
  }
}

/** Returns the visible texts that are drawn smaller than this, each with its size. It counts the scale of a drawing. */
export function textsSmallerThan(page: Page, leastPx: number): Promise<string[]> {
  return page.evaluate((leastPx) => {
    const found: string[] = []
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const [text, box] = [walker.currentNode.textContent!.trim(), walker.currentNode.parentElement!]
      if (text === '' || !box.checkVisibility()) continue
      const { a, b } = (box instanceof SVGGraphicsElement && box.getScreenCTM()) || { a: 1, b: 0 }
      const px = (Number.parseFloat(getComputedStyle(box).fontSize) * Math.hypot(a, b)).toFixed(1)
      if (Number(px) < leastPx) found.push(`${text}: ${px} px`)
    }
    return found
  }, leastPx)
}
