/**
 * Names a SQL statement by its shape: `insert into t values (1, 'a'), (2, 'b')` becomes `INSERT INTO t VALUES (?, ?)`.
 * A shape has no value and no comment, and doesn't depend on the length of a list.
 */
import { hash } from 'node:crypto'
import { CALL_NAME_CHARS_MAX } from '@shared/run/records/calls'
import { transactionStepOf } from '@shared/run/records/transactions'
import type { Request } from '../protocol'
import { callKindOf, isChanging, type Kind, kindOf } from './kinds'
import { type Dialect, isKeyword, MORE, tokensOf, VALUE, wordSet } from './tokens'

export interface Statement extends Request {
  /** of each statement of its text, in order */
  kinds: readonly Kind[]
}

/** A reader keeps this much of a statement's text. */
export const STATEMENT_BYTES_MAX = 64 * 1024

/** These begin like a step of a transaction, but clear the session, open a block, or return to a savepoint. */
const NO_STEP = /^(?:DISCARD|BEGIN NOT|ROLLBACK \S+ TO)\b/i

/** A prepared statement whose text the reader has not seen, or has forgotten. */
export const UNKNOWN_STATEMENT: Statement = namedStatement(`EXECUTE ${VALUE}`, ['write'])

/**
 * Returns the shape of a text, which may have several statements.
 *
 * @param isCut the text is only the beginning of what was sent
 */
export function statementOf(text: string, dialect: Dialect, isCut = false): Statement {
  if (isCut || text.length > REMEMBERED_CHARS_MAX) return shapeOf(text, dialect, isCut)
  const known = remembered[dialect.name][Number(dialect.hasBackslashEscapes)]!
  let statement = known.get(text)
  if (statement) return statement
  if (known.size === REMEMBERED_MAX) known.clear()
  known.set(text, (statement = shapeOf(text, dialect, false)))
  return statement
}

/** Returns the request for a text of this name. Its first statement says what it does to the transaction. */
export function namedStatement(name: string, kinds: readonly Kind[]): Statement {
  const transactionStep = NO_STEP.test(name) ? undefined : transactionStepOf(name)
  const kind = transactionStep ? 'transaction' : callKindOf(kinds)
  return { name, kind, transactionStep, kinds, isChanging: kinds.some(isChanging) }
}

/** Most drivers send the same few texts again and again. This keeps their shapes, for each dialect. */
const remembered: Record<Dialect['name'], Map<string, Statement>[]> = {
  postgresql: [new Map(), new Map()],
  mysql: [new Map(), new Map()],
}
const [REMEMBERED_MAX, REMEMBERED_CHARS_MAX] = [1_000, 4_096]

function shapeOf(text: string, dialect: Dialect, isCut: boolean): Statement {
  const statements = split(tokensOf(text, dialect, isCut)).map((tokens) =>
    withoutRepeats(withoutBareValues(withoutSettings(tokens))),
  )
  const kinds = statements.map((tokens) => kindOf(tokens, dialect))
  const tokens = statements
    .filter((one, index) => !isSame(one, statements[index - 1] ?? []))
    .flatMap((one, index) => (index === 0 ? one : [';', ...one]))
  if (isCut && tokens.at(-1) !== MORE) tokens.push(MORE)
  // A slice of a string keeps the whole string in memory, and a copy doesn't.
  return namedStatement(tokens.length === 0 ? ';' : Buffer.from(shortened(tokens)).toString(), kinds)
}

/**
 * Returns the statements of a text that stand before one of them, each with its semicolon.
 *
 * @param index of that statement in `kinds`
 */
export function textBefore(text: Buffer, index: number, dialect: Dialect): Buffer {
  const ends: number[] = []
  // In Latin-1, the position of a character is that of its byte.
  if (index > 0) tokensOf(text.toString('latin1'), dialect, true, ends)
  return text.subarray(0, ends[index - 1] ?? 0)
}

/** Drivers number their savepoints, cursors and prepared statements. */
const BEFORE_MADE_UP_NAME = wordSet('SAVEPOINT RELEASE DEALLOCATE PREPARE DECLARE CLOSE FETCH MOVE ROLLBACK')
const FETCH_WORDS = /^(?:FORWARD|BACKWARD|NEXT|PRIOR|FIRST|LAST|ABSOLUTE|RELATIVE|WORK|PREPARED|NO|CHAIN|\W)$/i
const DEFINITIONS = wordSet('CREATE ALTER DROP RENAME')
const ACCOUNTS = /^(?:USER|ROLE|GROUP|SERVER|SUBSCRIPTION)$/i

function split(tokens: readonly string[]): string[][] {
  const statements: string[][] = [[]]
  for (const token of tokens)
    if (token === ';') statements.push([])
    else statements.at(-1)!.push(token)
  return statements.filter((one) => one.length > 0)
}

/** MariaDB's drivers give a statement its timeout with `SET STATEMENT max_statement_time = 5 FOR …`. */
function withoutSettings(tokens: string[]): string[] {
  const at = tokens[0] === 'SET' && tokens[1]?.toUpperCase() === 'STATEMENT' ? tokens.indexOf('FOR') + 1 : 0
  return at === 0 || at === tokens.length ? tokens : [tokens[at]!.toUpperCase(), ...tokens.slice(at + 1)]
}

/** Removes the values that are written as names: of a setting, of a password, and of what a driver has numbered. */
function withoutBareValues(tokens: string[]): string[] {
  const verb = tokens[0]!
  const upTo = (at: number): string[] => (at < 0 ? tokens : [...tokens.slice(0, at + 1), VALUE])
  const objectAt = tokens[2] === 'REPLACE' ? 3 : 1
  const isAccount = DEFINITIONS.has(verb) && ACCOUNTS.test(tokens[objectAt] ?? '')
  if (isAccount) return upTo(objectAt)
  if (verb === 'GRANT' || verb === 'REVOKE') return upTo(tokens.indexOf(verb === 'GRANT' ? 'TO' : 'FROM'))
  if (verb === 'SET' || (verb === 'ALTER' && /^(?:SYSTEM|DATABASE)$/i.test(tokens[1] ?? '')))
    return upTo(tokens.findIndex((token) => /^(?:=|:=|TO|ROLE|AUTHORIZATION|PASSWORD|ZONE)$/i.test(token)))
  if (!BEFORE_MADE_UP_NAME.has(verb)) return tokens
  const at = tokens.findIndex((token, index) => index > 0 && !isKeyword(token) && !FETCH_WORDS.test(token))
  return at < 0 ? tokens : tokens.with(at, VALUE)
}

/** What is known about one open parenthesis. The positions are those in the result. */
interface Group {
  /** equal neighbours count once, as in `IN (?, ?)` */
  isList: boolean
  /** where its previous element and its current one begin */
  previous: number
  current: number
  /** it is a row after `VALUES` */
  isRow: boolean
}

/** Keeps one of the equal elements of `IN (…)` and `ARRAY[…]`, and the first row of `VALUES`. */
function withoutRepeats(tokens: readonly string[]): string[] {
  const kept: string[] = []
  const groups: Group[] = []
  const endElement = (group: Group): void => {
    const { previous, current } = group
    const isRepeat =
      previous >= 0 &&
      kept.length - current === current - 1 - previous &&
      isSame(kept.slice(current), kept.slice(previous, current - 1))
    if (isRepeat) kept.length = current - 1
    else group.previous = current
    group.current = kept.length + 1
  }
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at]!
    const isClosing = token === ')' || token === ']'
    const group = isClosing ? groups.pop() : groups.at(-1)
    if (group?.isList && (isClosing || token === ',')) endElement(group)
    if (token === '(' || token === '[') {
      const before = kept.at(-1)
      // After `=`, MySQL's `VALUES(column)` is a function.
      const isRow = before === 'VALUES' && kept.at(-2) !== '='
      groups.push({ isList: before === 'IN' || before === 'ARRAY', previous: -1, current: kept.length + 1, isRow })
    }
    kept.push(token)
    if (isClosing && group?.isRow)
      while (tokens[at + 1] === ',' && (tokens[at + 2] ?? '(') === '(') at = endOfGroup(tokens, at + 2)
  }
  // A text that was cut ends within some element.
  const open = groups.find(({ isList, previous }) => isList && previous >= 0)
  if (open) kept.length = open.current - 1
  return kept
}

/** Returns the position of the parenthesis that closes this one, or else of the end. */
function endOfGroup(tokens: readonly string[], from: number): number {
  let depth = 0
  for (let at = from; at < tokens.length; at++)
    if (tokens[at] === '(') depth++
    else if (tokens[at] === ')' && --depth === 0) return at
  return tokens.length
}

const isSame = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((token, at) => token === b[at])

const NO_SPACE_BEFORE = wordSet(', ; ) ] [ . ::')
const NO_SPACE_AFTER = wordSet('( [ . :: @ @@')

function joined(tokens: readonly string[]): string {
  const parts: string[] = []
  for (let at = 0; at < tokens.length; at++) {
    const [token, before] = [tokens[at]!, tokens[at - 1]]
    const isCall = token === '(' && /^\w/.test(before ?? '') && !isKeyword(before) && !isTable(tokens, at - 1)
    if (before !== undefined && !isCall && !NO_SPACE_BEFORE.has(token) && !NO_SPACE_AFTER.has(before)) parts.push(' ')
    parts.push(token)
  }
  return parts.join('')
}

const isTable = (tokens: readonly string[], at: number): boolean =>
  /^(?:INTO|TABLE|COPY|EXISTS)$/.test(tokens[tokens[at - 1] === '.' ? at - 3 : at - 1] ?? '')

/**
 * Returns the shape as text. A long one loses the rest of each list first, because the table and the condition say more
 * than an ORM's columns. It then ends with a hash of the whole shape, so that different shapes keep different names.
 */
function shortened(tokens: readonly string[]): string {
  const whole = joined(tokens)
  if (whole.length <= CALL_NAME_CHARS_MAX) return whole
  const mark = ` #${hash('sha1', whole).slice(0, 6)}`
  const text = joined(withShortLists(tokens))
  const room = CALL_NAME_CHARS_MAX - mark.length
  return (text.length <= room ? text : text.slice(0, room - 1).replace(/[\ud800-\udbff]$/, '') + MORE) + mark
}

const AFTER_LIST = wordSet(') ; FROM WHERE RETURNING ORDER GROUP HAVING LIMIT FOR UNION SELECT INSERT UPDATE DELETE')

function withShortLists(tokens: readonly string[]): string[] {
  const kept: string[] = []
  for (let at = 0; at < tokens.length; at++) {
    kept.push(tokens[at]!)
    if (tokens[at] !== ',') continue
    kept.push(MORE)
    while (at + 1 < tokens.length && !AFTER_LIST.has(tokens[at + 1]!))
      at = tokens[at + 1] === '(' ? endOfGroup(tokens, at + 1) : at + 1
  }
  return kept
}
