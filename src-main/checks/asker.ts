/** Makes one reading of a declared check, and excuses what other requests may have changed. */
import { message } from '@shared/languages/message'
import type { CheckReading } from '@shared/run/records/check-reading'
import { addressOf, type DeclaredCheck, placeholdersIn } from '@shared/descriptions/checks/check'
import type { ReadFinding, NamedReader } from '../load/named/reader'
import { valueText } from '../load/named/template'
import type { Data } from '../cluster/data'
import { withoutSecrets } from '../lab/processes/logs'
import { Questions } from './questions'
import type { RequestCheck, CheckSubject, Subjects } from './subjects'

const say = message.declaredChecks.found

const LABEL_CHARS = 80

export type ReadCheck = Exclude<DeclaredCheck, { kind: 'one-call' }>

/** One thing to ask about. `finally` has one without a subject. */
export interface AskedItem {
  subject: CheckSubject | null
  /** null = it was not asked yet */
  last: CheckReading | null
  /** Each of its readings goes to the next replica, since one of them may lack what another one has. */
  turn: number
  /** true if the item's last reading got a 429 */
  isThrottled: boolean
}

export class Asker {
  private readonly questions: Questions

  constructor(
    private readonly check: ReadCheck,
    private readonly subjects: Subjects,
    private readonly reader: NamedReader,
    data: Data | undefined,
  ) {
    this.questions = new Questions(reader, data)
  }

  /** Returns the reading, which also becomes the item's last one. */
  async read(item: AskedItem, atNs: number, waitedMs: number): Promise<CheckReading> {
    const { check } = this
    const { subject, last } = item
    const { found, why, rows, isDoubled, isThrottled = false } = await this.find(subject, item.turn++)
    item.isThrottled = isThrottled
    const missedNs = last?.missedNs ?? (found === 'fails' ? atNs : undefined)
    item.last = {
      name: check.name,
      atNs,
      waitedMs,
      found,
      ...(why !== undefined && { why: typeof why === 'string' ? withoutSecrets(why) : why }),
      ...(subject && { request: last?.request ?? this.requestOf(subject) }),
      ...(missedNs !== undefined && { missedNs }),
      ...(isDoubled && { isDoubled }),
      ...(rows !== undefined && { rows }),
      ...(subject?.reissuedNs !== undefined && { reissuedNs: subject.reissuedNs }),
    }
    return item.last
  }

  private async find(
    subject: CheckSubject | null,
    turn: number,
  ): Promise<Pick<CheckReading, 'found' | 'why' | 'rows'> & Pick<ReadFinding, 'isDoubled' | 'isThrottled'>> {
    const { check, questions } = this
    const values = subject?.values ?? new Map()
    if (check.kind === 'one-row')
      return subject!.isReplaced ? { found: 'unreadable', why: say.sharedValues } : questions.count(check.asks, values)
    if (subject?.isDeleted) return { found: 'excused' }
    const finding: ReadFinding = await questions.ask(check.asks, values, turn)
    if (finding.found !== 'fails' || check.kind !== 'effect') return finding
    if (subject!.isReplaced && !finding.isGone) return { found: 'excused' }
    if (this.subjects.isDoubtful(check)) return { found: 'unreadable', why: say.tooMany }
    // Nobody has said that the content stays as it is.
    return check.isImplied && !finding.isGone ? { found: 'excused' } : finding
  }

  private requestOf({ values, outcome, startNs, settledNs }: CheckSubject): NonNullable<CheckReading['request']> {
    const { asks } = this.check as RequestCheck
    const { requests } = this.reader
    const telling = (names: string[]): string[] => names.filter((one) => values.has(one) && !requests.isCredential(one))
    const [names = []] = [addressOf(asks), placeholdersIn(asks)].map(telling).filter((some) => some.length > 0)
    const text = names.map((name) => `${name}=${valueText(values.get(name)!)}`).join(', ')
    // It is shortened only afterwards, because half a secret would not be recognized.
    const label = withoutSecrets(requests.secrets.scrub(text)).replace(/\p{Cc}+/gu, ' ')
    return { label: label.slice(0, LABEL_CHARS), outcome, startNs, settledNs }
  }
}
