/** Writes the shape of a format as a page of the handbook: one table for each map. */
import { texts } from '@shared/languages'
import { describeParameter } from '@shared/plan/faults/catalogue'
import type { Field } from '@shared/yaml/field'
import { choices, code, paragraphs, plain, table } from './markdown'
import { isOpen, NAME, type Shape, shapesIn } from './shape'

export function keysPage(root: Shape): string {
  const maps = shapesIn(root).filter(hasTable)
  // Maps with the same keys share the table of the one with the shortest path.
  const alike = Map.groupBy(maps, (shape) => JSON.stringify(rowsOf(shape, () => '')))
  const groups = [...alike.values()].map((group) => group.toSorted((a, b) => a.path.length - b.path.length))
  const groupOf = (shape: Shape): Shape[] => groups.find((group) => group.includes(shape))!
  const anchorOf: Anchors = (shape) => groupOf(shape)[0]!.path.toLowerCase().replaceAll('.', '')
  return paragraphs(
    maps.flatMap((shape) => {
      const [first, ...others] = groupOf(shape)
      if (shape !== first) return []
      const paths = others.map(({ path }) => code(path))
      return [
        headingOf(shape),
        ...(paths.length > 0 ? [`The same keys apply to ${texts.grammar.and(paths)}.`] : []),
        table(['key', 'type', 'default', 'meaning'], rowsOf(shape, anchorOf)),
      ]
    }),
  )
}

/** Returns the default as it is written in a file; null = there is none. */
export const defaultOf = (field: Field<unknown>): string | null =>
  field.initial === undefined || (field.initial === null && !field.words) ? null : field.format(field.initial) || null

type Anchors = (shape: Shape) => string

const hasTable = ({ keys }: Shape): boolean => [...keys.keys()].some((key) => key !== NAME)

function headingOf({ path }: Shape): string {
  if (path === '') return '## Top level'
  return `${path.replace(`.${NAME}`, '').includes('.') ? '###' : '##'} ${code(path)}`
}

function rowsOf({ keys, required }: Shape, anchorOf: Anchors): string[][] {
  return [...keys].flatMap(([key, shape]) => {
    // A key whose meaning depends on other keys has a row for each.
    const meanings =
      shape.fields.length > 1 ? shape.fields.map((one) => ({ ...shape, fields: [one], help: one.help })) : [shape]
    return meanings.map(({ fields, initial, help }) => {
      const own = fields[0] && defaultOf(fields[0])
      return [
        code(key),
        typeOf(shape, anchorOf, fields),
        initial ?? (required!.includes(key) ? 'required' : own ? code(own) : '–'),
        help === null ? 'the text for the node with this name' : meaningOf(String(help)),
      ]
    })
  })
}

/** Sets the example at the end of a help text as code. */
function meaningOf(help: string): string {
  const [, meaning, example, rest] = /^(.*, e\.g\. )([^;]+)(.*)$/.exec(help) ?? []
  return example === undefined ? plain(help) : `${plain(meaning!)}${code(example)}${plain(rest!)}`
}

function typeOf(shape: Shape, anchorOf: Anchors, fields = shape.fields): string {
  const { type, forms, keys } = shape
  if (type) return type[0]
  const map = (word: string): string =>
    hasTable(shape) ? `[${word}](#${anchorOf(shape)})` : `${word} of names (each: ${typeOf(keys.get(NAME)!, anchorOf)})`
  return [
    ...fields.map(typeOfField),
    ...(forms.has('text') ? ['text'] : []),
    ...(forms.has('texts') ? ['list'] : []),
    ...(forms.has('map') ? [map('map')] : []),
    ...(forms.has('maps') ? [map('list of maps')] : []),
  ]
    .filter((words, index, all) => all.indexOf(words) === index)
    .join(', or ')
}

function typeOfField(field: Field<unknown>): string {
  const { kind, options, least, most } = describeParameter('', field)
  if (kind === 'choice') return isOpen(field) ? 'name' : choices(options)
  const range = least === null || most === null ? '' : ` from ${least} to ${most}`
  return [`${texts.commands.faults.kinds[kind]}${range}`, ...(field.words ?? []).map(code)].join(', or ')
}
