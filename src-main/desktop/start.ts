/**
 * Entry point of the desktop app. It determines the language before the other modules load, which keep texts in
 * constants. So it must not import any module with texts.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { app } from 'electron'

// Engines inherit the variable.
process.env.FAULTLINE_LANG ||=
  app.commandLine.getSwitchValue('lang') || (chosenLanguage() ?? app.getPreferredSystemLanguages()[0] ?? '')
await import('./main')

function chosenLanguage(): string | null {
  try {
    const text = readFileSync(join(app.getPath('userData'), 'settings.json'), 'utf8')
    const { language } = JSON.parse(text) as { language?: unknown }
    return typeof language === 'string' ? language : null
  } catch {
    return null // `readSettings` reports a damaged file
  }
}
