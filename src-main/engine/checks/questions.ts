/** Asks the request, the query or the command of a check once, and compares the answer with what is expected. */
import { message } from '@shared/languages/message'
import { isMet } from '@shared/plan/expectations/condition'
import {
  type Command,
  type ExpectedValue,
  isCounting,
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

  /** Never rejects. @param values those of the request that it is about */
  async ask(question: Question, values: Values): Promise<Finding> {
    if (question.kind === 'request') return this.reader.read(question, values)
    const texts = this.textsFor(question, values)
    if (question.kind === 'command') return this.run(question, texts)
    const answer = await this.query(question, texts)
    if (answer.kind === 'unknown') return { found: 'unreadable', why: answer.why }
    const { rows } = answer
    const value = rows[0]?.[0] ?? null
    const isFound = question.is ? isExpected(value, question.is, texts) : countOf(question, rows) > 0
    if (isFound) return { found: 'holds' }
    const isGone = value === null || countOf(question, rows) === 0
    return { found: 'fails', why: isGone ? say.noRow : say.otherValue, isGone }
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

/** Redis answers a missing key with one nil, which is no row. */
function countOf(query: Query, rows: readonly (string | null)[][]): number {
  if (isCounting(query)) return Number(rows[0]?.[0] ?? 0)
  return query.language === 'redis' ? rows.filter(([value]) => value !== null).length : rows.length
}

/** MySQL has 1 and 0 for true and false. */
function isExpected(value: string | null, is: ExpectedValue, texts: Texts): boolean {
  if (is.kind === 'nothing' || value === null) return is.kind === 'nothing' && value === null
  if (is.kind === 'number') return value.trim() !== '' && !Number.isNaN(+value) && isMet(is, +value) === true
  const expected = is.text.replace(PLACEHOLDER, (_, name: string) => texts[name] ?? '')
  return value === expected || (expected === 'true' && value === '1') || (expected === 'false' && value === '0')
}
