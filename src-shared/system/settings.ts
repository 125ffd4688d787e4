/**
 * The settings of a described system. The default gives type and unit: `downAfter: 5s` takes durations. There are no
 * free texts: a plan can only choose among values that the description allows, so it can't put anything else into a
 * command.
 */
import { isScalar, isSeq, type Node, parseDocument } from 'yaml'
import { choice, described, duration, type Field, flag, integer, size } from '../plan/field'
import { anyOf } from '../plan/nearest'
import { writtenText } from '../plan/source'
import { parseDuration, parseSize } from '../plan/units'

export interface Setting {
  kind: 'duration' | 'size' | 'integer' | 'flag' | 'choice'
  initial: SettingValue
  /** choice only */
  options: string[]
}

/** ms, bytes, a number, or a word */
export type SettingValue = number | boolean | string

const DAY_MS = 86_400_000
const TERABYTE = 2 ** 40

/** Reads the default of a setting. A list has the words to choose from, the default first. */
export function settingFrom(
  node: Node | null,
  resolve: (node: unknown) => Node | null,
): Setting | { problem: string; suggestion: string | null } {
  if (isSeq(node)) {
    const options = node.items.map((item) => writtenText(resolve(item)))
    if (options.length < 2 || options.some((option) => option === null))
      return { problem: 'a list of choices has at least two words', suggestion: '[async, sync]' }
    return { kind: 'choice', initial: options[0]!, options: options as string[] }
  }
  const written = writtenText(node)
  if (written === null) return { problem: `${described(node)} is not a default`, suggestion: '5s' }
  if (isScalar(node) && typeof node.value === 'boolean') return { kind: 'flag', initial: node.value, options: [] }
  if (/^-?\d+$/.test(written)) return { kind: 'integer', initial: Number(written), options: [] }
  const [time, bytes] = [parseDuration(written), parseSize(written)]
  if (time.ok) return { kind: 'duration', initial: time.value, options: [] }
  if (bytes.ok) return { kind: 'size', initial: bytes.value, options: [] }
  return {
    problem: `${described(node)} is neither a duration, a size, a whole number, true nor false`,
    suggestion: `[${written}, OTHER], to choose from these words`,
  }
}

/** Returns the field that reads a plan's value for a setting. */
export function fieldOf(
  name: string,
  { kind, initial, options }: Setting,
): Field<SettingValue> & { initial: SettingValue } {
  const help = `the setting ${name} of the system`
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
  fieldOf(name, setting).read(parseDocument(written).contents as Node | null)

/** Returns the value of every setting. One without a valid text has its default. */
export function valuesOf(
  settings: Readonly<Record<string, Setting>>,
  written: Readonly<Record<string, string>>,
): Record<string, SettingValue> {
  return Object.fromEntries(
    Object.entries(settings).map(([name, setting]) => {
      const reading = Object.hasOwn(written, name) ? readSetting(name, setting, written[name]!) : null
      return [name, reading?.ok ? reading.value : setting.initial]
    }),
  )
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
      return { ok: false, message: String(reading.message).replace(/\S+$/, meant[0]!), suggestion: anyOf(meant) }
    },
  }
}
