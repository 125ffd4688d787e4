/**
 * The public history format (`history.jsonl`) with one operation per line. Runs write it, and `check` reads it.
 * Histories may come from other tools, so all fields are validated, without a schema library because that would be ten
 * times slower. Unknown keys are ignored, so that the format can grow.
 */
import { message } from '../../languages/message'
import { Message } from '../../languages/text'
import type { AnyOperation, Operation } from './operation'

const say = message.histories.format

/** Lines count from 1. */
export interface HistoryError {
  line: number
  message: Message
}

/**
 * Formats an operation as one line without a newline. Keys that don't apply are absent. A named request that is unknown
 * has no end, so `settled_ns` says until when its client waited.
 */
export const formatOperation = (op: AnyOperation): string => formatSince(null, op)

/** @param originNs is added to the times. As numbers, times since 1970 would not be exact */
export function formatSince(originNs: bigint | null, op: AnyOperation): string {
  const { client, key, value, expect, outcome, result, swapped, index, prior, degraded, status, error } = op
  const time = (name: string, ns: number | null | undefined): string =>
    ns === undefined ? '' : `,"${name}":${ns === null || originNs === null ? ns : originNs + BigInt(ns)}`
  const start = JSON.stringify({ client, key, op: op.op, value, expect, outcome, result, swapped, index, prior })
  const times = time('intended_ns', op.intended_ns) + time('start_ns', op.start_ns) + time('end_ns', op.end_ns)
  const waited = key === undefined && op.end_ns === null ? time('settled_ns', op.settled_ns) : ''
  const rest = JSON.stringify({ degraded, status, error })
  return `${start.slice(0, -1)}${times}${waited}${rest === '{}' ? '' : ','}${rest.slice(1)}`
}

/** Sorts in place. A history mostly is in order already. */
export function sortByStart(operations: AnyOperation[]): void {
  const isSorted = operations.every(({ start_ns }, index) => index === 0 || operations[index - 1]!.start_ns <= start_ns)
  if (!isSorted) operations.sort((a, b) => a.start_ns - b.start_ns)
}

/**
 * Reads a history piece by piece, because that of a long run is longer than the longest string.
 *
 * @param take gets each operation in the order of the file
 * @param clock says afterwards what the times count from
 * @returns the error in the first malformed line; null = there is none
 */
export const readHistory = (
  chunks: Iterable<string>,
  take: (operation: Operation) => void,
  clock: HistoryClock = { startNs: null },
): HistoryError | null => readLines(chunks, clock, ofRegister, take)

/** The same for a history of named requests. @param names the requests that it may hold */
export const readNamedHistory = (
  chunks: Iterable<string>,
  names: readonly string[],
  take: (operation: AnyOperation) => void,
  clock: HistoryClock,
): HistoryError | null => readLines(chunks, clock, (fields) => ofNamedRequest(fields, names, clock), take)

function readLines<O extends AnyOperation>(
  chunks: Iterable<string>,
  clock: HistoryClock,
  parse: (fields: Fields, clock: HistoryClock) => O | Message,
  take: (operation: O) => void,
): HistoryError | null {
  for (const { line, text } of recordsIn(chunks)) {
    if (text.trim() === '' || text.startsWith('```')) continue // marks of a Markdown code block
    const fields = fieldsOf(text, clock)
    const parsed = fields instanceof Message ? fields : parse(fields, clock)
    if (parsed instanceof Message) return { line, message: parsed }
    take(parsed)
  }
  return null
}

type Fields = Record<string, unknown>

/** What the times of a history count from. */
export interface HistoryClock {
  /** ns since 1970 to subtract; null = the times count from the load start */
  startNs: bigint | null
}

/** Larger times count from 1970. It is three years in ns. */
const CLOCK_NS_MIN = 1e17

/** Counts times since 1970 from the first operation instead. As numbers they would be too large to be exact. */
function fromStart(fields: Fields, text: string, clock: HistoryClock): void {
  if (typeof fields.start_ns !== 'number' || fields.start_ns < CLOCK_NS_MIN) return
  for (const key of ['start_ns', 'end_ns', 'intended_ns', 'settled_ns']) {
    if (fields[key] === undefined) continue
    const digits = new RegExp(`"${key}"\\s*:\\s*(\\d+)\\s*[,}]`).exec(text)?.[1]
    if (digits === undefined) continue
    clock.startNs ??= BigInt(digits)
    fields[key] = Number(BigInt(digits) - clock.startNs)
  }
}

/** Returns the fields of a line, or an error message. */
function fieldsOf(text: string, clock: HistoryClock): Fields | Message {
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch (error) {
    return say.notJson(error instanceof Error ? error.message : String(error))
  }
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return say.notAnObject
  const fields = json as Fields
  fromStart(fields, text, clock)
  return fields
}

const KINDS = ['get', 'put', 'delete', 'cas', 'append']
const OUTCOMES = ['ok', 'fail', 'unknown']

function ofRegister(fields: Fields, clock: HistoryClock): Operation | Message {
  const { key, op } = fields
  if (key === undefined && typeof op === 'string' && !KINDS.includes(op)) return say.namedRequest(op)
  return wrongRequest(fields) ?? wrongTimes(fields, clock) ?? wrongAnswer(fields) ?? pick(fields)
}

function ofNamedRequest(fields: Fields, names: readonly string[], clock: HistoryClock): AnyOperation | Message {
  const { client, op, outcome, intended_ns, start_ns, end_ns, settled_ns } = fields
  if (typeof client !== 'string' || client === '') return must('client', say.nonEmptyString, client)
  if (!names.includes(op as string)) return must('op', say.requestOf(names), op)
  if (!OUTCOMES.includes(outcome as string)) return must('outcome', say.outcomes, outcome)
  const operation = { client, op, outcome, ...(intended_ns !== undefined && { intended_ns }), start_ns, end_ns }
  const hasSettled = Number.isSafeInteger(settled_ns) && Number(settled_ns) >= Number(start_ns)
  return (
    wrongTimes(fields, clock) ?? withReason({ ...operation, ...(hasSettled && { settled_ns }) } as AnyOperation, fields)
  )
}

/** Other tools may use these two keys in their own way, so values of another type are ignored. */
function withReason<O extends AnyOperation>(operation: O, { status, error }: Fields): O {
  if (isCount(status)) operation.status = status
  if (typeof error === 'string') operation.error = error
  return operation
}

function wrongRequest({ client, key, op, value, expect, outcome }: Fields): Message | null {
  if (typeof client !== 'string' || client === '') return must('client', say.nonEmptyString, client)
  if (typeof key !== 'string' || key === '') return must('key', say.nonEmptyString, key)
  if (!KINDS.includes(op as string)) return must('op', say.operations, op)
  if (!OUTCOMES.includes(outcome as string)) return must('outcome', say.outcomes, outcome)
  if (op === 'get' || op === 'delete') {
    if (value !== undefined) return say.notFor(op, 'value')
  } else if (typeof value !== 'string') return must('value', say.string, value)
  if (op === 'cas') {
    if (!isStringOrNull(expect)) return must('expect', say.stringOrNull, expect)
  } else if (expect !== undefined) return say.notFor(op as string, 'expect')
  return null
}

function wrongTimes({ outcome, intended_ns, start_ns, end_ns }: Fields, { startNs }: HistoryClock): Message | null {
  const moment = say.moment
  // The first operation of a file may have begun later than others.
  const isMoment = (value: unknown): value is number =>
    startNs === null ? isCount(value) : Number.isSafeInteger(value)
  if (!isMoment(start_ns)) return must('start_ns', moment, start_ns)
  if (intended_ns !== undefined && !isMoment(intended_ns)) return must('intended_ns', moment, intended_ns)
  if (outcome === 'unknown') return end_ns === null ? null : must('end_ns', say.nullIfUnknown, end_ns)
  if (end_ns === null && outcome === 'fail') return null
  if (!isMoment(end_ns)) return must('end_ns', moment, end_ns)
  return end_ns < start_ns ? say.endBeforeStart(end_ns, start_ns) : null
}

/** Only ok operations have the fields of a response. */
function wrongAnswer({ op, outcome, result, swapped, index, prior }: Fields): Message | null {
  if (op === 'get' && outcome === 'ok') {
    if (!isStringOrNull(result)) return must('result', say.stringOrNull, result)
  } else if (result !== undefined) return say.onlyGet
  if (op === 'cas' && outcome === 'ok') {
    if (typeof swapped !== 'boolean') return must('swapped', say.boolean, swapped)
  } else if (swapped !== undefined) return say.onlyCas
  if (index !== undefined) {
    if (outcome !== 'ok') return say.onlyOk
    if (!isCount(index)) return must('index', say.index, index)
  }
  if (prior !== undefined) {
    if (op === 'get' || outcome !== 'ok') return say.onlyWrite
    if (!isStringOrNull(prior)) return must('prior', say.stringOrNull, prior)
  }
  return null
}

/** Copies the known keys that are present. Their types were checked before. */
function pick(fields: Fields): Operation {
  const operation = {
    client: fields.client,
    key: fields.key,
    op: fields.op,
    outcome: fields.outcome,
    start_ns: fields.start_ns,
    end_ns: fields.end_ns,
  } as Operation & Fields
  for (const name of OPTIONAL_KEYS) if (fields[name] !== undefined) operation[name] = fields[name]
  return withReason(operation, fields)
}

const OPTIONAL_KEYS = ['value', 'expect', 'result', 'swapped', 'index', 'prior', 'intended_ns']

export function isStringOrNull(value: unknown): value is string | null {
  return value === null || typeof value === 'string'
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

function must(key: string, valid: Message, value: unknown): Message {
  if (value === undefined) return say.missing(key, valid)
  const shown = JSON.stringify(value)
  return say.wrong(key, valid, shown.length > 40 ? `${shown.slice(0, 40)}…` : shown)
}

interface TextRecord {
  /** where it begins, counted from 1 */
  line: number
  text: string
}

/** A record that is longer than this is passed on unfinished, because it is not one of a history. */
const RECORD_LENGTH_MAX = 16 * 1024 * 1024

/**
 * Splits text into JSON records: one a line, or the items of an array, which can take several lines.
 * @param chunks pieces of any length, because a file can be longer than the longest string
 */
function* recordsIn(chunks: Iterable<string>): Generator<TextRecord> {
  let isByLine: boolean | null = null
  let rest: TextRecord = { line: 1, text: '' }
  for (const chunk of chunks) {
    rest.text += chunk
    isByLine ??= hasRecordPerLine(rest.text, false)
    if (isByLine !== null) rest = yield* isByLine ? lines(rest, false) : items(rest)
    if (rest.text.length <= RECORD_LENGTH_MAX) continue
    yield rest
    rest = { line: rest.line, text: '' }
  }
  isByLine ??= hasRecordPerLine(rest.text, true)
  rest = yield* isByLine ? lines(rest, true) : items(rest)
  const unfinished = withoutGap(rest)
  if (unfinished.text !== '') yield unfinished
}

/** Removes what separates the items of an array. */
function withoutGap({ line, text }: TextRecord): TextRecord {
  const [gap] = /^[\s,[\]]*/.exec(text)!
  return { line: line + newlinesIn(gap), text: text.slice(gap.length) }
}

/** Returns null as long as the first line is incomplete. */
function hasRecordPerLine(text: string, isWhole: boolean): boolean | null {
  const start = text.trimStart()
  if (start.startsWith('[')) return false
  const end = start.indexOf('\n')
  if (end < 0 && !isWhole) return null
  const first = (end < 0 ? start : start.slice(0, end)).trimEnd()
  return !(first.startsWith('{') && !first.endsWith('}'))
}

/** Yields complete lines, and returns what is left. */
function* lines({ line, text }: TextRecord, isWhole: boolean): Generator<TextRecord, TextRecord> {
  let from = 0
  for (let to = text.indexOf('\n'); to >= 0; to = text.indexOf('\n', from)) {
    yield { line: line++, text: text.slice(from, to) }
    from = to + 1
  }
  if (isWhole && from < text.length) yield { line, text: text.slice(from) }
  return { line, text: isWhole ? '' : text.slice(from) }
}

/**
 * Yields complete objects, and returns what is left. Text between them, other than commas and brackets, belongs to the
 * next one.
 */
function* items({ line, text }: TextRecord): Generator<TextRecord, TextRecord> {
  const marks = /["{}]/g
  let from = 0
  let depth = 0
  for (let mark = marks.exec(text); mark; mark = marks.exec(text)) {
    if (mark[0] === '"') {
      const end = endOfString(text, mark.index)
      if (end < 0) break
      marks.lastIndex = end
    } else depth += mark[0] === '{' ? 1 : -1
    if (mark[0] !== '}' || depth > 0) continue
    const record = withoutGap({ line, text: text.slice(from, mark.index + 1) })
    yield record
    line = record.line + newlinesIn(record.text)
    from = mark.index + 1
    depth = 0
  }
  return { line, text: text.slice(from) }
}

/** Returns the index after the closing quotation mark; -1 = it is missing. */
function endOfString(text: string, start: number): number {
  const rest = /[\\"]/g
  rest.lastIndex = start + 1
  for (let mark = rest.exec(text); mark; mark = rest.exec(text)) {
    if (mark[0] === '"') return mark.index + 1
    rest.lastIndex = mark.index + 2
  }
  return -1
}

const newlinesIn = (text: string): number => text.split('\n').length - 1
