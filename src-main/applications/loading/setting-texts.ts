/** Checks the values of settings against their description, before they reach a command. */
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { nearestWord } from '@shared/yaml/nearest'
import type { Description } from '@shared/descriptions/description'
import { readSetting, type SettingTexts, settingText } from '@shared/descriptions/sections/settings'

/**
 * Returns the text of every setting.
 *
 * @param written the values that differ from the defaults
 * @param settingLabel how a message names a setting
 * @throws FaultlineError for an unknown setting or a wrong value
 */
export function settingsOf(
  { settings }: Description,
  written: Readonly<Record<string, string>>,
  settingLabel: (setting: string) => string,
): SettingTexts {
  const texts = Object.fromEntries(Object.entries(settings).map(([name, { text }]) => [name, text]))
  for (const [name, value] of Object.entries(written)) {
    const setting = Object.hasOwn(settings, name) ? settings[name] : undefined
    if (!setting) {
      const near = nearestWord(name, Object.keys(settings))
      throw new FaultlineError(
        'usage',
        message.systems.noSuchSetting(settingLabel(name)),
        near ? message.systems.didYouMean(near) : message.systems.settingsAre(Object.keys(settings)),
      )
    }
    const reading = readSetting(name, setting, value)
    if (!reading.ok) throw mistake(message.grammar.labelled(settingLabel(name), reading.message), reading.suggestion)
    texts[name] = settingText(setting, value, reading.value)
  }
  return texts
}

/** Returns the error for a value that the description doesn't allow. */
export const mistake = (problem: Message, suggestion: string | null): FaultlineError =>
  new FaultlineError(
    'usage',
    message.systems.sentence(problem),
    suggestion ? message.systems.didYouMean(suggestion) : null,
  )
