/** Decides where windows open. The main one gets its last position; without a valid file, the default position. */
import { readFileSync } from 'node:fs'
import type { Rectangle } from 'electron'
import { z } from 'zod'
import { texts } from '@shared/languages'

const windowState = z.object({
  x: z.number().int(),
  y: z.number().int(),
  width: z.number().int().min(1),
  height: z.number().int().min(1),
  maximized: z.boolean(),
})
export type WindowState = z.infer<typeof windowState>

export const SIZE_DEFAULT = { width: 1280, height: 800 }
export const SIZE_MIN = { width: 1024, height: 640 }
/** smallest part of the window that must be on a screen, in pixels; otherwise the user could not find it */
const VISIBLE_MIN = 120

export function readWindowState(path: string): WindowState | null {
  try {
    return windowState.parse(JSON.parse(readFileSync(path, 'utf8')))
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return null
    process.stderr.write(`${texts.shell.log.positionIgnored(path, String(error))}\n`)
    return null
  }
}

/**
 * @returns the bounds for a new window: the saved ones, limited to the size of their screen, or the default size,
 * which the system centers, if no screen shows them any more
 */
export function placeWindow(
  saved: WindowState | null,
  screens: readonly Rectangle[],
): Partial<Rectangle> & Pick<Rectangle, 'width' | 'height'> {
  const screen = saved && screens.find((area) => overlap(saved, area) >= VISIBLE_MIN)
  if (!saved || !screen) return SIZE_DEFAULT
  return {
    x: saved.x,
    y: saved.y,
    width: Math.max(SIZE_MIN.width, Math.min(saved.width, screen.width)),
    height: Math.max(SIZE_MIN.height, Math.min(saved.height, screen.height)),
  }
}

/** @returns the bounds for a second window: in the middle of another screen than that of the first, if there is one */
export function placeApart(first: Rectangle, screens: readonly Rectangle[]): Rectangle {
  const area = screens.toSorted((a, b) => overlap(first, a) - overlap(first, b))[0]!
  const width = Math.max(SIZE_MIN.width, Math.min(SIZE_DEFAULT.width, area.width))
  const height = Math.max(SIZE_MIN.height, Math.min(SIZE_DEFAULT.height, area.height))
  const margin = (free: number): number => Math.max(0, Math.floor(free / 2))
  return { x: area.x + margin(area.width - width), y: area.y + margin(area.height - height), width, height }
}

/** @returns the shorter side of the common part of two areas; 0 or less when they don't overlap */
function overlap(a: Rectangle, b: Rectangle): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return Math.min(width, height)
}
