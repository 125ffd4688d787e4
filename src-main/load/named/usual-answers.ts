/**
 * Compares the successful answers during and after faults with those before the first fault.
 *
 * An answer is wrong only with proof: it has an error of the lab in place of its content, or it is broken JSON. Any other
 * departure may be a fallback. Such an answer stays good, and is counted, so that the result can say what it has not judged.
 */
import { INJECTED } from '@shared/run/figures/wrong-answer'
import type { ComparedAnswers, Departure } from '@shared/run/records/answers'
import { checksContent, type NamedRequest } from '@shared/descriptions/named/request'
import type { HttpAnswer } from './answer'
import { Form, LEARNED_MIN, Unparsed } from './form'

/** A departure is reported if healthy variation would put all its cases after the fault less often than this. */
const BY_CHANCE_MAX = 0.001
const DEPARTURES_MAX = 50
const REPORTED_MAX = 3
/** After a longer body the comparison pauses, so that parsing can't delay the load: it reads about 5 MB a second. */
const SHORT_CHARS = 4_096
const PAUSE_NS_PER_CHAR = 200

/** What is known about the answers to one request that have one status. */
interface Usual {
  form: Form
  /** the body, as long as all were the same; null = they differ */
  text?: string | null
  wasJson: boolean
  pausesUntilNs: number
}

interface Tally extends Pick<ComparedAnswers, 'op' | 'fault' | 'answers' | 'unjudged'> {
  firstNs: number
  /** `among`: the answers until its latest case */
  departures: Map<string, Departure & { answers: number; among: number; learned: number }>
}

export class UsualAnswers {
  private readonly usual = new Map<string, Usual>()
  private readonly tallies = new Map<string, Tally>()
  private readonly inForce = new Set<string>()
  /** null = no fault has begun, so answers are still learned */
  private latest: string | null = null

  noteFault(id: string, isInForce: boolean): void {
    if (isInForce) this.inForce.add((this.latest = id))
    else this.inForce.delete(id)
  }

  /**
   * Learns from an answer that has passed the checks of its request, or compares it.
   *
   * @param isWhole false = only the beginning of its body was kept
   * @returns why it is certainly wrong; null = nothing shows that
   */
  judge(request: NamedRequest, answer: HttpAnswer, isWhole: boolean): string | null {
    const { status, endNs, text } = answer
    const usual = this.usualOf(`${request.name} ${status}`)
    const isMarked = text.includes(INJECTED)
    if (endNs < usual.pausesUntilNs && text.length > SHORT_CHARS && !isMarked) return null
    if (text.length > SHORT_CHARS) usual.pausesUntilNs = endNs + text.length * PAUSE_NS_PER_CHAR
    const content = contentOf(answer, isWhole)
    if (this.latest === null) {
      // The message that a fault has begun may have arrived together with this answer, and is read first then.
      if (!isMarked) setImmediate(() => this.latest === null && learn(usual, content, text))
      return null
    }
    const isChecked = checksContent(request)
    if (isMarked && usual.form.isDisplaced(content, isChecked)) return 'the answer has the error that the fault made up'
    const isBroken = isWhole && content instanceof Unparsed && content.type !== 'empty' && declaresJson(answer)
    if (isBroken && usual.wasJson && usual.form.count >= LEARNED_MIN) return 'the answer is not JSON'
    if (!isChecked) this.compare(request.name, usual, content, answer)
    return null
  }

  /** Returns what the answers have shown for each fault and request, unless all were as usual. */
  results(): { compared: ComparedAnswers; firstNs: number }[] {
    return [...this.tallies.values()].flatMap(({ firstNs, departures: all, ...counts }) => {
      const seen = [...all.values()]
      const sure = seen.filter(({ answers, among, learned }) => byChance(answers, among, learned) < BY_CHANCE_MAX)
      // Most answers have departed, but they are too few to rule out chance.
      const open = seen
        .filter((one) => !sure.includes(one) && 2 * one.answers > one.among)
        .map(({ answers }) => answers)
      const unjudged = Math.max(counts.unjudged, ...open)
      const departures = sure
        .sort((a, b) => Number(a.how === 'blank') - Number(b.how === 'blank') || b.answers - a.answers)
        .slice(0, REPORTED_MAX)
        .map(({ how, field, answers }) => ({ how, field, answers }))
      return departures.length + unjudged > 0 ? [{ compared: { ...counts, unjudged, departures }, firstNs }] : []
    })
  }

  private compare(op: string, { form, text: constant }: Usual, content: unknown, answer: HttpAnswer): void {
    const { text, endNs, problem } = answer
    const departures = new Map(form.departures(content).map((one) => [`${one.how} ${one.field}`, one]))
    const hasForm = form.count >= LEARNED_MIN && !(content instanceof Unparsed)
    const isJudged = problem === null && (hasForm || text === '' || text === constant)
    for (const fault of this.inForce.size > 0 ? this.inForce : [this.latest!]) {
      const key = `${op} ${fault}`
      if (!this.tallies.has(key))
        this.tallies.set(key, { op, fault, answers: 0, unjudged: 0, firstNs: endNs, departures: new Map() })
      const tally = this.tallies.get(key)!
      tally.answers++
      if (!isJudged) tally.unjudged++
      for (const [name, departure] of departures) {
        const before = tally.departures.get(name)?.answers ?? 0
        if (before > 0 || tally.departures.size < DEPARTURES_MAX)
          tally.departures.set(name, { ...departure, answers: before + 1, among: tally.answers, learned: form.count })
      }
    }
  }

  private usualOf(key: string): Usual {
    if (!this.usual.has(key)) this.usual.set(key, { form: new Form(), wasJson: true, pausesUntilNs: 0 })
    return this.usual.get(key)!
  }
}

function learn(usual: Usual, content: unknown, text: string): void {
  usual.form.learn(content)
  usual.text = usual.text === undefined || usual.text === text ? text : null
  usual.wasJson &&= !(content instanceof Unparsed)
}

const declaresJson = (answer: HttpAnswer): boolean => /[/+]json\s*(?:;|$)/i.test(answer.header('content-type') ?? '')

function contentOf(answer: HttpAnswer, isWhole: boolean): unknown {
  const { text } = answer
  const mayBeJson = isWhole && (/^\s*[[{]/.test(text) || declaresJson(answer))
  if (mayBeJson && answer.json !== undefined) return answer.json
  const isPage = answer.header('content-type')?.includes('html')
  return new Unparsed(isWhole && text === '' ? 'empty' : isPage ? 'html' : 'text', text)
}

/**
 * Returns the probability that all of so many cases fall among the later answers, and none among those that were learned,
 * if they are equally likely in both (Fisher's exact test).
 */
function byChance(cases: number, later: number, learned: number): number {
  let probability = 1
  for (let at = 0; at < cases; at++) probability *= (later - at) / (later + learned - at)
  return probability
}
