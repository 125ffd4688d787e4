/**
 * Entry point of the desktop app. It determines the language before the other modules load, which keep texts in
 * constants.
 */
import { join } from 'node:path'
import { app } from 'electron'
import { readSettings } from './settings'

const { language } = readSettings(join(app.getPath('userData'), 'settings.json'))
// Engines inherit the variable.
process.env.FAULTLINE_LANG ||=
  app.commandLine.getSwitchValue('lang') || (language ?? app.getPreferredSystemLanguages()[0] ?? '')
await import('./main')
