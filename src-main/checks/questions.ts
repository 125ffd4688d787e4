/** Asks the request, the query or the command of a check once, and compares the answer with what is expected. */
import { message } from '@shared/languages/message'
import {
  addressOf,
  type Command,
  type ExpectedValue,
  placeholdersIn,
  type Query,
  type Question,
} from '@shared/descriptions/checks/check'
import { PLACEHOLDER } from '@shared/descriptions/texts/names'
import { isMet } from '@shared/yaml/condition'
import { type ReadFinding, type NamedReader, valueTexts } from '../load/named/reader'
import type { TemplateValues } from '../load/named/template'
import type { Data, NoAnswer, QueryAnswer, QueryValues } from '../cluster/data'
import { meaningOfRedis } from './redis-answers'
import { type Meaning, meaningOfSql, needsControl } from './sql-answers'

const say = message.declaredChecks.found
const { oneValue } = message.declaredChecks.read

/** As with `test`, `grep` and `diff`, higher exit codes mean that the command itself has failed. */
const VIOLATED_CODE = 1

type Texts = Record<string, string>

/** What a query has answered. `doubt`: why its control could not be read. */
type Answer = (Meaning & { kind: 'read'; first: string | null; isBoolean: boolean; doubt?: NoAnswer['why'] }) | NoAnswer

export class Questions {
  /** by query: see `meaningOfSql` */
  private readonly controls = new Map<Query, QueryAnswer>()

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
  async ask(question: Question, values: TemplateValues, turn: number): Promise<ReadFinding> {
    if (question.kind === 'request') return this.reader.read(question, values, turn)
    const texts = this.textsFor(question, values)
    if (question.kind === 'command') return this.run(question, texts)
    const answer = await this.query(question, texts)
    if (answer.kind === 'unknown') return { found: 'unreadable', why: answer.why }
    const { first, presence, isCount } = answer
    const isGone = first === null || presence === 'nothing'
    const { is } = question
    if (is ? isExpected(first, is, texts) : presence === 'there') return { found: 'holds' }
    if (!is && presence === 'unclear') return { found: 'unreadable', why: say.unclear }
    if (!is && answer.isBoolean && first !== null) return { found: 'fails', why: say.isFalse, isGone }
    if (is && isCount && isExpected('1', is, texts) && Number(first) > 1)
      return { found: 'fails', why: say.rows(Number(first)), isDoubled: true }
    return { found: 'fails', why: first === null || (isGone && !answer.isBoolean) ? say.noRow : say.otherValue, isGone }
  }

  /** Counts the rows that a query finds, of which there may be one. */
  async count(query: Query, values: TemplateValues): Promise<ReadFinding & { rows?: number }> {
    const answer = await this.query(query, this.textsFor(query, values))
    if (answer.kind === 'unknown') return { found: 'unreadable', why: answer.why }
    const { rows, doubt } = answer
    if (doubt !== undefined) return { found: 'unreadable', why: doubt }
    if (typeof rows !== 'number') return { found: 'unreadable', why: rows === 'single' ? oneValue : say.unclearRows }
    return rows > 1 ? { found: 'fails', why: say.rows(rows), rows } : { found: 'holds', rows }
  }

  private async query(query: Query, texts: Texts): Promise<Answer> {
    const answer = await this.send(query, texts)
    if (answer.kind === 'unknown') return answer
    const read = {
      kind: 'read',
      first: answer.rows[0]?.[0] ?? null,
      isBoolean: answer.columns[0]?.type === 'boolean',
    } as const
    if (query.language === 'redis') return { ...read, ...meaningOfRedis(query.text, answer) }
    const control = needsControl(answer) ? await this.controlOf(query, texts) : undefined
    if (control?.kind === 'unknown') return { ...read, ...meaningOfSql(answer), doubt: control.why }
    return { ...read, ...meaningOfSql(answer, control) }
  }

  /** Returns the answer when no row matches; undefined = the query has no values that could be left out. */
  private async controlOf(query: Query, texts: Texts): Promise<QueryAnswer | undefined> {
    const names = addressOf(query).filter((name) => Object.hasOwn(texts, name))
    if (names.length === 0) return undefined
    if (this.controls.get(query)?.kind !== 'rows')
      this.controls.set(query, await this.send(query, Object.fromEntries(names.map((name) => [name, null]))))
    return this.controls.get(query)
  }

  private async send({ store, text }: Query, values: QueryValues): Promise<QueryAnswer> {
    return (await this.data?.query(store, text, values)) ?? ELSEWHERE
  }

  private async run({ text, is }: Command, texts: Texts): Promise<ReadFinding> {
    const answer = (await this.data?.run(text)) ?? ELSEWHERE
    if (answer.kind === 'unknown') return { found: 'unreadable', why: answer.why }
    const { code, output } = answer
    if (code !== 0) return { found: code === VIOLATED_CODE && !is ? 'fails' : 'unreadable', why: say.exited(code) }
    const isRight = is === null || isExpected(output.trim() || null, is, texts)
    return isRight ? { found: 'holds' } : { found: 'fails', why: say.otherOutput }
  }

  private textsFor(question: Question, values: TemplateValues): Texts {
    const all = placeholdersIn(question).flatMap((name) => {
      const value = values.get(name) ?? this.reader.requests.fixedValueOf(name)
      return value === undefined ? [] : [[name, value] as const]
    })
    return valueTexts(new Map(all))
  }
}

const ELSEWHERE: NoAnswer = { kind: 'unknown', why: say.elsewhere }

/** MySQL has 1 and 0 for true and false. A decimal column pads its values, so 9.5 is also `9.50`. */
function isExpected(value: string | null, is: ExpectedValue, texts: Texts): boolean {
  if (is.kind === 'nothing' || value === null) return is.kind === 'nothing' && value === null
  if (is.kind === 'number') return value.trim() !== '' && !Number.isNaN(+value) && isMet(is, +value) === true
  const expected = is.text.replace(PLACEHOLDER, (_, name: string) => texts[name] ?? '')
  if (expected === 'true' || expected === 'false') return value === expected || value === String(+(expected === 'true'))
  return unpadded(value) === unpadded(expected)
}

const unpadded = (text: string): string => (/^-?\d+\.\d+$/.test(text) ? text.replace(/\.?0+$/, '') : text)
