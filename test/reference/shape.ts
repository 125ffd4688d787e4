/**
 * Finds the keys of a format by watching its reader. The reader records each map that it opens and each value that it
 * looks for, so a few specimens reveal all keys with their types, limits and defaults.
 */
import type { Text } from '@shared/languages/text'
import { faultKinds } from '@shared/plan/faults'
import type { Field } from '@shared/yaml/field'
import { joinPath, type Source } from '@shared/yaml/source'

/** Stands for a name that the user chooses. */
export const NAME = 'NAME'

export interface Format {
  /** the file with the specimens, in this folder */
  specimens: string
  read(text: string): Source
  helpOf(path: string, source: Source): Text | null
  /** by the path of a shape */
  remarks: Record<string, Remark>
}

/** What the reader doesn't record about a key. */
export interface Remark {
  /** replaces all forms that were found: the words for the handbook, and the JSON Schema */
  type?: [words: string, schema: object]
  /** a default that depends on other values, or that the reader applies itself */
  initial?: string
  /** it is required unless the map has this other key */
  unless?: string
  /** a pattern for further keys of the map, which the reader skips */
  ignored?: string
  /** whether the map is a fault, and so also has the parameters of that fault */
  isFault?: true
}

/** All forms that the value of a key can have. */
export interface Shape extends Remark {
  /** without the indexes of lists, such as `timeline.at` or `services.NAME.run` */
  path: string
  help: Text | null
  /** the fields that read it; several if that depends on other keys */
  fields: Field<unknown>[]
  forms: Set<'text' | 'map' | 'texts' | 'maps'>
  /** of the map, or of the maps in the list */
  keys: Map<string, Shape>
  /** the keys without which each of these maps was refused; null = no map was found */
  required: string[] | null
}

type Step = string | number
type Values = Record<Step, unknown>

/** @throws if a key has no help or no known type, with what to add */
export function shapeOf(format: Format, specimens: readonly unknown[]): Shape {
  const root = emptyShape('', format)
  for (const specimen of specimens) addSpecimen(root, specimen, format)
  for (const { path, help, fields, forms, type } of shapesIn(root).slice(1)) {
    if (fields.length === 0 && forms.size === 0 && !type)
      throw new Error(`The type of ${path} is unknown. Add the key to test/reference/${format.specimens}.`)
    if (help === null && !path.endsWith(NAME)) throw new Error(`${path} has no help. Add it to key-help.ts.`)
  }
  return root
}

/** Returns a shape and all that it contains, each before its keys. */
export const shapesIn = (shape: Shape): Shape[] => [shape, ...[...shape.keys.values()].flatMap(shapesIn)]

/** Whether the options of a choice are names from the same file. */
export const isOpen = ({ options = [] }: Field<unknown>): boolean => options.some((option) => option.includes(NAME))

function addSpecimen(root: Shape, specimen: unknown, format: Format): void {
  const source = format.read(JSON.stringify(specimen))
  addValue(root, [], specimen)

  function addValue(shape: Shape, steps: Step[], value: unknown): void {
    const field = source.values.get(pathOf(steps)) as Field<unknown> | undefined
    shape.help ??= format.helpOf(pathOf(steps), source)
    if (field) addField(shape.fields, field)
    if (value === undefined || shape.type) return
    if (Array.isArray(value)) {
      for (const [index, item] of value.entries()) {
        shape.forms.add(typeof item === 'object' ? 'maps' : 'texts')
        if (typeof item === 'object') addMap(shape, [...steps, index], item as Values)
      }
    } else if (typeof value === 'object') {
      shape.forms.add('map')
      addMap(shape, steps, value as Values)
    } else if (!field) shape.forms.add('text')
  }

  function addMap(shape: Shape, steps: Step[], values: Values): void {
    const map = source.maps.get(pathOf(steps))
    if (!map) throw new Error(`The reader has not opened ${pathOf(steps)} in test/reference/${format.specimens}.`)
    const fault = shape.isFault && faultKinds.find(({ kind }) => kind === values['fault'])
    const known = map.known.filter((key) => !(fault && Object.hasOwn(fault.parameters, key)))
    for (const key of known) {
      const name = key.includes(NAME) ? NAME : key
      if (!shape.keys.has(name)) shape.keys.set(name, emptyShape(joinPath(shape.path, name), format))
      addValue(shape.keys.get(name)!, [...steps, key], values[key])
    }
    const candidates = shape.required ?? known.filter((key) => !key.includes(NAME))
    shape.required = candidates.filter((key) => key in values && isMissed(steps, key))
  }

  /** Whether the reader reports an error if the key is left out. */
  function isMissed(steps: Step[], key: string): boolean {
    const copy: unknown = JSON.parse(JSON.stringify(specimen))
    delete steps.reduce((values, step) => values[step] as Values, copy as Values)[key]
    const { problems } = format.read(JSON.stringify(copy))
    return problems.some(({ severity, path }) => severity === 'error' && path === pathOf([...steps, key]))
  }
}

/** Fields with the same help count as one. It is open to any name if one of them is. */
function addField(fields: Field<unknown>[], field: Field<unknown>): void {
  const at = fields.findIndex(({ help }) => String(help) === String(field.help))
  if (at < 0) fields.push(field)
  else if (isOpen(field)) fields[at] = field
}

const emptyShape = (path: string, { remarks }: Format): Shape => ({
  path,
  help: null,
  fields: [],
  forms: new Set(),
  keys: new Map(),
  required: null,
  ...remarks[path],
})

const pathOf = (steps: readonly Step[]): string =>
  steps.reduce<string>((path, step) => (typeof step === 'number' ? `${path}[${step}]` : joinPath(path, step)), '')
