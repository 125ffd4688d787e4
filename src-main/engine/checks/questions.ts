/** Asks the request, the query or the command of a check once, and compares the answer with what is expected. */
import { message } from '@shared/languages/message'
import { isMet } from '@shared/plan/expectations/condition'
import {
  answerKindOf,
  type Command,
  type ExpectedValue,
  isYesOrNo,
  placeholdersIn,
  type Query,
  type Question,
} from '@shared/system/checks/check'
import { PLACEHOLDER } from '@shared/system/texts/names'
import { type Finding, type NamedReader, textsOf } from '../../workload/named/reader'
import type { Values } from '../../workload/named/template'
import type { Data, NoAnswer } from '../cluster/data'

const say = message.declaredChecks.found

/** As with `test`, `grep` and `diff`, higher exit codes mean that the command itself has failed. */
const VIOLATED_CODE = 1

type Texts = Record<string, string>

export class Questions {
  /** @param data absent = the system runs elsewhere */
  constructor(
    private readonly reader: NamedReader,
    private readonly data: Data | undefined,
  ) {}

  /**
   * Never rejects.
   * @param values those of the request that it is about
   * @param turn chooses the replica for a request
   */
  async ask(question: Question, values: Values, turn: number): Promise<Finding> {
    if (question.kind === 'request') return this.reader.read(question, values, turn)
    const texts = this.textsFor(question, values)
    if (question.kind === 'command') return this.run(question, texts)
    const answer = await this.query(question, texts)
    if (answer.kind === 'unknown') return { found: 'unreadable', why: answer.why }
    const { rows } = answer
    const value = rows[0]?.[0] ?? null
    const isFound = question.is ? isExpected(value, question.is, texts) : countOf(question, rows) > 0
    if (isFound) return { found: 'holds' }
    const expectsOne = question.is !== null && answerKindOf(question) === 'count' && isExpected('1', question.is, texts)
    if (expectsOne && Number(value) > 1) return { found: 'fails', why: say.rows(Number(value)), isDoubled: true }
    const isGone = value === null || countOf(question, rows) === 0
    return { found: 'fails', why: isGone && !isYesOrNo(question) ? say.noRow : say.otherValue, isGone }
  }

  /** Counts the rows that a query finds, of which there may be one. */
  async count(query: Query, values: Values): Promise<Finding & { rows?: number }> {
    const answer = await this.query(query, this.textsFor(query, values))
    if (answer.kind === 'unknown') return { found: 'unreadable', why: answer.why }
    const rows = countOf(query, answer.rows)
    return rows > 1 ? { found: 'fails', why: say.rows(rows), rows } : { found: 'holds', rows }
  }

  private async query({ store, text }: Query, texts: Texts) {
    return (await this.data?.query(store, text, texts)) ?? ELSEWHERE
  }

  private async run({ text, is }: Command, texts: Texts): Promise<Finding> {
    const answer = (await this.data?.run(text)) ?? ELSEWHERE
    if (answer.kind === 'unknown') return { found: 'unreadable', why: answer.why }
    const { code, output } = answer
    if (code !== 0) return { found: code === VIOLATED_CODE && !is ? 'fails' : 'unreadable', why: say.exited(code) }
    const isRight = is === null || isExpected(output.trim() || null, is, texts)
    return isRight ? { found: 'holds' } : { found: 'fails', why: say.otherOutput }
  }

  private textsFor(question: Question, values: Values): Texts {
    const all = placeholdersIn(question).flatMap((name) => {
      const value = values.get(name) ?? this.reader.requests.fixedValueOf(name)
      return value === undefined ? [] : [[name, value] as const]
    })
    return textsOf(new Map(all))
  }
}

const ELSEWHERE: NoAnswer = { kind: 'unknown', why: say.elsewhere }

/** What the commands of Redis that never answer with nil say about a missing key. */
const MISSING_KEY: Record<string, string> = { STRLEN: '0', TTL: '-2', PTTL: '-2', TYPE: 'none' }

/** A missing key of Redis is one nil, and the `sum` of no rows is one NULL. Neither is a row. */
function countOf(query: Query, rows: readonly (string | null)[][]): number {
  const first = rows[0]?.[0] ?? null
  if (isYesOrNo(query)) return first === 'true' || first === '1' ? 1 : 0
  if (query.language === 'redis' && first === MISSING_KEY[query.text.trim().split(/\s/)[0]!.toUpperCase()]) return 0
  const kind = answerKindOf(query)
  if (kind === 'count') return Number(first)
  return kind === 'one' || query.language === 'redis' ? rows.filter(([value]) => value !== null).length : rows.length
}

/** MySQL has 1 and 0 for true and false. A decimal column pads its values, so 9.5 is also `9.50`. */
function isExpected(value: string | null, is: ExpectedValue, texts: Texts): boolean {
  if (is.kind === 'nothing' || value === null) return is.kind === 'nothing' && value === null
  if (is.kind === 'number') return value.trim() !== '' && !Number.isNaN(+value) && isMet(is, +value) === true
  const expected = is.text.replace(PLACEHOLDER, (_, name: string) => texts[name] ?? '')
  if (expected === 'true' || expected === 'false') return value === expected || value === String(+(expected === 'true'))
  return unpadded(value) === unpadded(expected)
}

const unpadded = (text: string): string => (/^-?\d+\.\d+$/.test(text) ? text.replace(/\.?0+$/, '') : text)
