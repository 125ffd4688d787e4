/** Reads the settings of the window. A missing or damaged file results in the defaults. */
import { readFileSync } from 'node:fs'
import { DEFAULT_SETTINGS, settings, type Settings } from '@shared/api/settings'
import { texts } from '@shared/languages'

export function readAppSettings(path: string): Settings {
  try {
    return settings.parse({ ...DEFAULT_SETTINGS, ...(JSON.parse(readFileSync(path, 'utf8')) as object) })
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOENT'))
      process.stderr.write(`${texts.shell.log.settingsIgnored(path, String(error))}\n`)
    return DEFAULT_SETTINGS
  }
}

/** Passes the settings about the engine on to it. Variables that the user has set take precedence. */
export function applyToEnvironment({ dataFolder, toxiproxy }: Settings, env: NodeJS.ProcessEnv): void {
  if (dataFolder !== null) env.FAULTLINE_DATA ||= dataFolder
  if (toxiproxy !== null) env.FAULTLINE_TOXIPROXY ||= toxiproxy
}
