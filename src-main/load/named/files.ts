/** Reads the files that named requests need: lists, and certificates. */
import { X509Certificate } from 'node:crypto'
import { parse } from 'csv-parse/sync'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { ListItem, List } from '@shared/descriptions/named/request'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { decodeText } from '@shared/text'
import { MIB, readRegularFile, TooLarge } from '../../files/read'

const say = message.requests.files

const MEGABYTES_MAX = 32
const SEPARATORS = [',', ';', '\t', '|']
/** A title or comments can stand above the names of the columns. */
const HEADER_WITHIN_ROWS = 20
/** Excel's own way to name the separator. */
const SEPARATOR_LINE = /^"?sep=.?"?[ \t]*(?=\r?\n)/i

/** One item of a list, by placeholder: `term`, or `user.email` and `user.name`. */
export type ListRow = Readonly<Record<string, ListItem>>

/**
 * Returns the rows of a list. A `.txt` file has one value on each line; any other file is CSV with named columns.
 *
 * @param used the placeholders that name the list
 * @param secrets for the items that are written in the description
 * @throws FaultlineError that says what is wrong with the file
 */
export function rowsOf(name: string, list: List, used: readonly string[], secrets = new Secrets()): ListRow[] {
  const filled = (item: ListItem): ListItem => (typeof item === 'string' ? secrets.fill(item) : item)
  if ('items' in list)
    return list.items.map((item) =>
      typeof item === 'object'
        ? Object.fromEntries(Object.entries(item).map(([column, value]) => [`${name}.${column}`, filled(value)]))
        : { [name]: filled(item) },
    )
  const { file } = list
  if (/\.(?:xlsx?|ods|numbers)$/i.test(file)) throw refusal(say.spreadsheet(file))
  const decoded = decodeText(bytesOf(file, `lists.${name}`))
  if ('problem' in decoded) throw refusal(say.notText(file, decoded.problem), decoded.remedy)
  const isPlain = /\.txt$/i.test(file) && used.every((placeholder) => placeholder === name)
  const rows = isPlain
    ? decoded.text.split('\n').flatMap((line): ListRow[] => (line.trim() === '' ? [] : [{ [name]: line.trim() }]))
    : rowsOfCsv(file, decoded.text.replace(SEPARATOR_LINE, ''), name, used)
  if (rows.length === 0) throw refusal(say.empty(file))
  return rows
}

/** Returns the certificates of a file in PEM or DER, as PEM. @throws FaultlineError if it has none */
export function certificatesOf(file: string): string[] {
  const bytes = bytesOf(file, 'client.ca')
  const decoded = decodeText(bytes)
  const blocks =
    'text' in decoded ? decoded.text.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) : null
  try {
    return (blocks ?? [bytes]).map((one) => new X509Certificate(one).toString())
  } catch {
    throw refusal(say.noCertificate(file))
  }
}

function bytesOf(file: string, key: string): Buffer {
  try {
    return readRegularFile(file, MEGABYTES_MAX * MIB)
  } catch (error) {
    if (error instanceof TooLarge) throw refusal(say.tooLarge(file, MEGABYTES_MAX))
    const reason = error instanceof FaultlineError ? error.text : messageOf(error).split(',')[0]!
    throw refusal(say.unreadable(file, key, reason), say.relative)
  }
}

const refusal = (what: Message, remedy: Message | null = null): FaultlineError =>
  new FaultlineError('usage', what, remedy)

interface Header {
  separator: string
  /** the header's place among the rows that aren't empty */
  index: number
  cells: string[]
}

/** `E-Mail` is the column of `${user.email}`. */
const plain = (column: string): string => column.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

function rowsOfCsv(file: string, text: string, list: string, used: readonly string[]): ListRow[] {
  const columns = used.map((placeholder) => (placeholder === list ? list : placeholder.slice(list.length + 1)))
  const header = headerOf(file, text, columns, used.includes(list) ? list : null)
  const width = widthOf(header.cells)
  const places = columns.map((column) => placeOf(file, header.cells, column))
  let records: CsvRecord[]
  try {
    records = recordsOf(text, header.separator).slice(header.index + 1)
  } catch (error) {
    const line = (error as { lines?: number }).lines ?? 1
    throw refusal(say.invalid(file, line), say.quoteCells) // the library's message would show a cell, such as a password
  }
  const names = header.cells.join('\0')
  return records
    .filter(({ record }) => record.join('\0') !== names) // files that were joined repeat their header
    .map(({ record, info }) => {
      if (widthOf(record) > width || places.some((place) => place >= record.length))
        throw refusal(say.otherWidth(file, info.lines, widthOf(record), width), say.quoteCells)
      return Object.fromEntries(used.map((placeholder, index) => [placeholder, record[places[index]!]!]))
    })
}

/**
 * Finds the row that names the wanted columns, and with it the separator.
 * @param bare the list, if a placeholder names it without a column
 */
function headerOf(file: string, text: string, columns: readonly string[], bare: string | null): Header {
  const candidates = SEPARATORS.flatMap((separator) =>
    firstRowsOf(text, separator).map((cells, index): Header => ({ separator, index, cells })),
  ).toSorted((a, b) => a.index - b.index || widthOf(b.cells) - widthOf(a.cells))
  if (candidates.length === 0) throw refusal(text.trim() === '' ? say.empty(file) : say.invalid(file, 1))
  const lacking = ({ cells }: Header): string[] => {
    const names = namesOf(cells)
    return columns.filter((column) => !names.includes(plain(column)))
  }
  const best = candidates.reduce((most, one) => (lacking(one).length < lacking(most).length ? one : most))
  const [column] = lacking(best)
  if (column === undefined || (column === bare && columns.length === 1 && widthOf(best.cells) === 1)) return best
  const names = best.cells.filter((cell) => cell !== '')
  throw refusal(column === bare ? say.whichColumn(file, bare, names[0]!) : say.noColumn(file, column, names))
}

const namesOf = (cells: readonly string[]): string[] => cells.map(plain)

/** The only column of a file can have any name. */
function placeOf(file: string, cells: readonly string[], column: string): number {
  const placesBy = (isMeant: (cell: string) => boolean): number[] =>
    cells.flatMap((cell, place) => (isMeant(cell) ? [place] : []))
  const exact = placesBy((cell) => cell === column)
  const places = exact.length > 0 ? exact : placesBy((cell) => plain(cell) === plain(column))
  if (places.length > 1) throw refusal(say.twoColumns(file, column))
  return places[0] ?? 0
}

/** Spreadsheets add empty cells at the end. */
const widthOf = (cells: readonly string[]): number => cells.findLastIndex((cell) => cell !== '') + 1

interface CsvRecord {
  record: string[]
  info: { lines: number }
}

function recordsOf(text: string, separator: string, more: { to?: number; skip_records_with_error?: boolean } = {}) {
  return parse(text, {
    delimiter: separator,
    record_delimiter: ['\r\n', '\n', '\r'],
    info: true,
    trim: true,
    relax_quotes: true,
    relax_column_count: true,
    skip_records_with_empty_values: true,
    ...more,
  }) as unknown as CsvRecord[]
}

const firstRowsOf = (text: string, separator: string): string[][] =>
  recordsOf(text.slice(0, 2 ** 16), separator, { to: HEADER_WITHIN_ROWS, skip_records_with_error: true }).map(
    ({ record }) => record,
  )
