/** Writes the shape of a format as a page of the handbook: one table for each map, and each shared row once. */
import { isDeepStrictEqual } from 'node:util'
import { texts } from '@shared/languages'
import { describeParameter } from '@shared/plan/faults/catalogue'
import type { Field } from '@shared/yaml/field'
import { choices, code, paragraphs, plain, table } from './markdown'
import { isOpen, NAME, type Shape, shapesIn } from './shape'

/** A sentence that refers to fewer rows would be as long as they are. */
const SHARED_ROWS_MIN = 3

export function keysPage(root: Shape): string {
  const maps = shapesIn(root).filter(hasTable)
  // Maps with the same keys share the table of the one with the shortest path.
  const alike = Map.groupBy(maps, (shape) => JSON.stringify(rowsOf(shape, () => '')))
  const groups = [...alike.values()].map((group) => group.toSorted((a, b) => a.path.length - b.path.length))
  const groupOf = (shape: Shape): Shape[] => groups.find((group) => group.includes(shape))!
  const anchorOf: Anchors = (shape) => groupOf(shape)[0]!.path.toLowerCase().replaceAll('.', '')
  const printed: Table[] = []
  return paragraphs(
    maps.flatMap((shape) => {
      const [first, ...others] = groupOf(shape)
      if (shape !== first) return []
      const paths = others.map(({ path }) => code(path))
      const { own, shared } = splitRows(rowsOf(shape, anchorOf), printed)
      printed.push({ link: `[${code(shape.path)}](#${anchorOf(shape)})`, rows: own })
      return [
        headingOf(shape),
        ...(paths.length > 0 ? [`The same keys apply to ${texts.grammar.and(paths)}.`] : []),
        ...shared.map(({ link, rows }) => `As in ${link}: ${rows.map(([key]) => key).join(', ')}.`),
        ...(own.length > 0 ? [table(['key', 'type', 'default', 'meaning'], own)] : []),
      ]
    }),
  )
}

/** Returns the default as it is written in a file; null = there is none. */
export const defaultOf = (field: Field<unknown>): string | null =>
  field.initial === undefined || (field.initial === null && !field.words) ? null : field.format(field.initial) || null

type Anchors = (shape: Shape) => string

interface Table {
  link: string
  rows: string[][]
}

/** Separates the rows that earlier tables already have, beginning with the table that has most of them. */
function splitRows(rows: string[][], earlier: readonly Table[]): { own: string[][]; shared: Table[] } {
  const [most] = earlier
    .map((one) => ({ ...one, rows: rows.filter((row) => one.rows.some((other) => isDeepStrictEqual(other, row))) }))
    .toSorted((a, b) => b.rows.length - a.rows.length)
  if (!most || most.rows.length < SHARED_ROWS_MIN) return { own: rows, shared: [] }
  const rest = rows.filter((row) => !most.rows.includes(row))
  const { own, shared } = splitRows(rest, earlier)
  return { own, shared: [most, ...shared] }
}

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
