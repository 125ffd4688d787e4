/**
 * The settings of a described system. The default gives type and unit: `downAfter: 5s` takes durations. There are no
 * free texts: a plan can only choose among values that the description allows, so it can't put anything else into a
 * command.
 */
import { isScalar, isSeq, type Node, parseDocument, Scalar } from 'yaml'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { choice, describeValue, duration, type Field, flag, integer, size } from '../../yaml/field'
import { anyOf } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { parseDuration, parseSize } from '../../yaml/units'

export interface Setting {
  kind: 'duration' | 'size' | 'integer' | 'flag' | 'choice'
  initial: SettingValue
  /** the default as a program gets it */
  text: string
  /** choice only */
  options: string[]
}

/** ms, bytes, a number, or a word */
export type SettingValue = number | boolean | string

/** The value of every setting as a program gets it: `60s` stays `60s`, and `0027` stays `0027`. */
export type SettingTexts = Record<string, string>

const DAY_MS = 86_400_000
const TERABYTE = 2 ** 40

/** Reads the default of a setting. A list has the words to choose from, the default first. */
export function settingFrom(
  node: Node | null,
  resolve: (node: unknown) => Node | null,
): Setting | { problem: Message; suggestion: string | null } {
  if (isSeq(node)) {
    const options = node.items.map((item) => writtenText(resolve(item)))
    if (options.length < 2 || options.some((option) => option === null))
      return { problem: message.descriptions.settings.tooFewChoices, suggestion: '[async, sync]' }
    return { kind: 'choice', initial: options[0]!, text: options[0]!, options: options as string[] }
  }
  const written = writtenText(node)
  if (written === null)
    return { problem: message.descriptions.settings.notDefault(describeValue(node)), suggestion: '5s' }
  const typed = (kind: Setting['kind'], initial: SettingValue): Setting => {
    const setting = { kind, initial, text: '', options: [] }
    return { ...setting, text: settingText(setting, written, initial) }
  }
  if (isScalar(node) && typeof node.value === 'boolean') return typed('flag', node.value)
  if (/^-?\d+$/.test(written)) return typed('integer', Number(written))
  const [time, bytes] = [parseDuration(written), parseSize(written)]
  if (time.ok) return typed('duration', time.value)
  if (bytes.ok) return typed('size', bytes.value)
  return {
    problem: message.descriptions.settings.unknownKind(describeValue(node)),
    suggestion: `[${written}, OTHER]`,
  }
}

/** Returns the field that reads a plan's value for a setting. */
export function fieldOf(
  name: string,
  { kind, initial, options }: Setting,
): Field<SettingValue> & { initial: SettingValue } {
  const help = message.descriptions.help.setting(name)
  const field = {
    duration: () => withUsualUnits(duration({ help, min: 0, max: DAY_MS }), initial as number, ['ms']),
    size: () => withUsualUnits(size({ help, min: 0, max: TERABYTE }), initial as number, ['B']),
    integer: () => integer({ help, min: Number.MIN_SAFE_INTEGER, max: Number.MAX_SAFE_INTEGER }),
    flag: () => flag({ help }),
    choice: () => choice({ help, options }),
  }[kind]() as Field<SettingValue>
  return { ...field, initial }
}

/** Reads the text of a setting's value, as a plan or `--set` has it. */
export const readSetting = (name: string, setting: Setting, written: string) =>
  fieldOf(name, setting).read(
    setting.options.includes(written) ? new Scalar(written) : (parseDocument(written).contents as Node | null),
  )

/** Returns the value of a setting, or its default without a valid text. */
export function settingValue(name: string, setting: Setting, written: string | undefined): SettingValue {
  const reading = written === undefined ? null : readSetting(name, setting, written)
  return reading?.ok ? reading.value : setting.initial
}

/** Returns the value of every setting. */
export const valuesOf = (
  settings: Readonly<Record<string, Setting>>,
  written: Readonly<SettingTexts>,
): Record<string, SettingValue> =>
  Object.fromEntries(
    Object.entries(settings).map(([name, setting]) => [
      name,
      settingValue(name, setting, Object.hasOwn(written, name) ? written[name] : undefined),
    ]),
  )

/**
 * Returns what a program gets for a valid value: the text as it was typed. Blanks and separators are not passed on,
 * since a script would split the value there: `1 500ms` becomes `1500ms`.
 */
export const settingText = (setting: Setting, written: string, value: SettingValue): string =>
  setting.kind !== 'choice' && /^[-+]?[\p{L}\d.]+$/u.test(written) ? written : fieldOf('', setting).format(value)

/** Writes a value that Faultline proposes in the unit of the default, which the program is known to understand. */
export function likeDefault(setting: Setting, value: number): string {
  const [, amount, unit] = /^([\d.]+)(\p{L}+)$/u.exec(setting.text) ?? []
  const scaled = (value * Number(amount)) / Number(setting.initial)
  return Number.isInteger(scaled) ? `${scaled}${unit}` : fieldOf('', setting).format(value)
}

/** A reading that is so many times larger or smaller than the default isn't meant. */
const FAR = 100

/**
 * Suggests the default's unit for a number without one: with the default 5s, `1` can only mean `1s`, but `100` can mean
 * `100ms` or `100s`.
 */
function withUsualUnits(field: Field<number>, initial: number, units: readonly string[]): Field<number> {
  return {
    ...field,
    read(node) {
      const written = writtenText(node)?.trim() ?? ''
      const reading = field.read(node)
      if (reading.ok || !/^\d+(\.\d+)?$/.test(written)) return reading
      const readings = [...new Set([...units, field.format(initial).replace(/^[\d.]+/, '')])].map(
        (unit) => `${written}${unit}`,
      )
      const likely = readings.filter((text) => {
        const parsed = field.kind === 'size' ? parseSize(text) : parseDuration(text)
        return parsed.ok && parsed.value < FAR * initial && parsed.value * FAR > initial
      })
      const meant = likely.length > 0 ? likely : readings
      const { noUnit, size: aSize, duration: aDuration } = message.planValues.units
      const problem = noUnit(written, field.kind === 'size' ? aSize : aDuration, meant[0]!)
      return { ok: false, message: problem, suggestion: anyOf(meant) }
    },
  }
}
