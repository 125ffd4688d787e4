/** The settings of the window. Environment variables take precedence over those about the engine. */
import { z } from 'zod'

export const ZOOM_STEPS = [0.5, 0.67, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2, 2.5, 3, 4]
/** the zoom that grows with the window */
export const PRESENTING = 'presenting'
const zoom = z.union([z.literal(ZOOM_STEPS), z.literal(PRESENTING)])
export type Zoom = z.infer<typeof zoom>

export const settings = z.object({
  theme: z.enum(['system', 'dark', 'light']),
  /** such as `zh`; null = the system's */
  language: z.string().nullable(),
  /** folder of the database and of the user's plans; null = the platform's default */
  dataFolder: z.string().nullable(),
  /** Toxiproxy to use; null = the one that set-up found or built */
  toxiproxy: z.string().nullable(),
  /** nodes of a new playground */
  playgroundNodes: z.number().int().min(1).max(9),
  /** of the main window */
  zoom,
})
export type Settings = z.infer<typeof settings>

export const DEFAULT_SETTINGS: Settings = {
  theme: 'system',
  language: null,
  dataFolder: null,
  toxiproxy: null,
  playgroundNodes: 3,
  zoom: 1,
}

/**
 * `active`: the values that this start of Faultline uses. Languages and paths that were changed since apply after a
 * restart.
 */
const shown = z.object({
  settings,
  active: z.object({ language: z.string().nullable(), dataFolder: z.string(), toxiproxy: z.string().nullable() }),
})

export const settingsChannels = {
  'settings:read': { by: 'shell', request: z.object({}), response: shown },
  'settings:change': {
    by: 'shell',
    request: settings.pick({ theme: true, language: true, playgroundNodes: true, zoom: true }).partial(),
    response: shown,
  },
  /** starts the app again, in the language of the settings */
  'settings:restart': { by: 'shell', request: z.object({}), response: z.object({}) },
  /** lets the user choose a path in a dialog; `reset` returns to the default */
  'settings:choose': {
    by: 'shell',
    request: z.object({ path: z.enum(['dataFolder', 'toxiproxy']), reset: z.boolean() }),
    response: shown,
  },
} as const
