/** The size of all that a window shows. A team reads a shared screen from a distance, or through a video call. */
import type { BrowserWindow, MenuItemConstructorOptions } from 'electron'
import { PRESENTING, type Zoom, ZOOM_STEPS } from '@shared/api/settings'
import { texts } from '@shared/languages'

/** The smallest page on which a drill has room for its map or its graphs, beside its actions. */
const PRESENTED_SIZE = { width: 1024, height: 700 }

/** Returns the factor of a zoom in a window of this size. Presenting takes the largest at which a drill still fits. */
export function zoomFactor(zoom: Zoom, { width, height }: { width: number; height: number }): number {
  if (zoom !== PRESENTING) return zoom
  return Math.max(1, Math.min(width / PRESENTED_SIZE.width, height / PRESENTED_SIZE.height))
}

/** Returns the next step from a factor, which may lie between two steps. */
export const stepZoom = {
  in: (factor: number): number => ZOOM_STEPS.find((step) => step > factor + 0.01) ?? ZOOM_STEPS.at(-1)!,
  out: (factor: number): number => ZOOM_STEPS.findLast((step) => step < factor - 0.01) ?? ZOOM_STEPS[0]!,
  reset: (): number => 1,
}

export function applyZoom(window: BrowserWindow, zoom: Zoom): void {
  window.webContents.setZoomFactor(zoomFactor(zoom, window.getContentBounds()))
}

/** Returns the entries of the menu that zoom the focused window. */
export function zoomMenu(setZoom: (window: BrowserWindow, factor: number) => void): MenuItemConstructorOptions[] {
  const item = (step: keyof typeof stepZoom, key: string): MenuItemConstructorOptions => ({
    id: `zoom-${step}`,
    label: texts.window.app.zoom[step],
    accelerator: `CommandOrControl+${key}`,
    click(_item, focused) {
      const window = focused as BrowserWindow | undefined
      if (window) setZoom(window, stepZoom[step](window.webContents.getZoomFactor()))
    },
  })
  // On many keyboards, + needs Shift, and shares its key with =.
  return [item('reset', '0'), item('in', 'Plus'), item('out', '-'), { ...item('in', '='), visible: false }]
}
