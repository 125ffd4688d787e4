/** "What to change" in the result of measuring timeouts: each timeout's range, its reasons, and the line to edit. */
import { callerOf } from '../../call-by-call/settings'
import { grammar, texts } from '../../languages'
import type { ReportModel } from '../../run/report'
import type { TimeoutChange, TimeoutRange } from '../../timeouts/advice'
import { typedLink } from '../../timeouts/link-names'
import { sideOf, waysToFit } from '../../timeouts/range'
import { figuresOf, type TimeoutSetting, type Timeouts } from '../../timeouts/timeouts'
import { type Block, type Cell, list, note, section, type Section, signed, strong, table } from '../document'
import { shellWord } from '../words/shell'

const say = texts.timeoutValues.changes

export const ADVICE_SECTION = 'timeout-advice'

export function timeoutAdvice({ report: { timeouts } }: Pick<ReportModel, 'report'>): Section | null {
  const { changes = [], system = '' } = timeouts?.advice ?? {}
  if (!timeouts || changes.length === 0) return null
  const settingOf = (change: TimeoutChange) => figuresOf(timeouts, change)?.setting
  const isWrong = ({ timeout_ms, range }: TimeoutChange): boolean => sideOf(timeout_ms, range) !== null
  const wrong = changes.filter(isWrong)
  const example = [...wrong, ...changes].find(settingOf)
  const unstated = changes.find(({ link }) => !Object.hasOwn(timeouts.advice!.latencies_ms, link))
  const command = (text: string): Block => ({ kind: 'code', text })
  const stated = example?.range.lower?.latency_ms
  return section(
    ADVICE_SECTION,
    say.title,
    [
      {
        ...table(
          'timeout-ranges',
          Object.values(say.columns),
          changes.map((one) => rowOf(one, timeouts)),
        ),
        isWide: true,
      },
      wrong.length > 0 &&
        list(
          wrong.map((one) => [
            strong(nameOf(one, changes)),
            grammar.labelled('', grammar.sentences(adviceOn(one, settingOf(one), wereSettingsSought(timeouts)))),
          ]),
        ),
      unstated && note(say.unknownLower),
      unstated && command(`faultline timeouts ${shellWord(system)} --latency ${typedLink(unstated.link)}=200ms`),
      example && note(say.compare),
      example &&
        command(
          `faultline timeouts ${shellWord(system)} --link ${typedLink(example.link)} --latency ${stated ?? 200}ms`,
        ),
    ],
    { isTitled: true },
  )
}

/** Only `ask: failures` has `uses`, and it doesn't look for the setting behind a timeout. */
const wereSettingsSought = ({ uses }: Timeouts): boolean => uses === undefined

export const rangeText = ({ lower, upper, is_empty }: TimeoutRange): string =>
  is_empty ? say.empty : say.range(lower?.ms ?? null, upper[0]?.ms ?? null)

/** Says where both ends of a range come from, and what would help if it is empty. */
export function reasonsFor(range: TimeoutRange): string[] {
  const { lower, upper, is_empty, unmeasured_outer } = range
  const [end] = upper
  const room = end && lower && is_empty ? waysToFit(lower.ms, end) : null
  return [
    end
      ? say.upper(
          end.ms,
          say.limit(end.by, end.outer ?? '', end.limit_ms),
          end.attempts,
          end.pauses_ms,
          end.fallback_ms,
        )
      : say.noUpper,
    ...(end?.before_ms ? [say.failedBefore(end.before_ms)] : []),
    ...(lower ? [say.lower(lower.ms, lower.latency_ms)] : []),
    ...(is_empty ? [say.whatHelps(end!.outer ?? null, room?.limitMs ?? null, room?.attempts ?? 0)] : []),
    ...(unmeasured_outer.length > 0 ? [say.unmeasuredOuter(unmeasured_outer)] : []),
  ]
}

/** Says what to edit in the user's own files. @param value in the setting's own form */
export function editText({ kind, service, name, value: old, place }: TimeoutSetting, value: string): string {
  if (!place) return say.editUnplaced(kind, name, service, old, value)
  const { file, line, before, after } = place
  return say.edit(`${file}:${line}`, `${before}${old}${after}`, `${before}${value}${after}`)
}

/** Returns the same as a difference; null if the place is unknown. */
export const editBlock = ({ value: old, place }: TimeoutSetting, value: string): Block | null =>
  place
    ? {
        kind: 'code',
        text: [
          `${place.file}:${place.line}`,
          `- ${place.before}${old}${place.after}`,
          `+ ${place.before}${value}${place.after}`,
        ].join('\n'),
      }
    : null

const nameOf = ({ link, call }: TimeoutChange, all: readonly TimeoutChange[]): string =>
  all.filter((one) => one.link === link).length > 1 ? texts.timeouts.callOn(call, link) : link

function rowOf(change: TimeoutChange, timeouts: Timeouts): Cell[] {
  const { timeout_ms: ms, range } = change
  const { setting, waits } = figuresOf(timeouts, change)!
  const side = sideOf(ms, range)
  const today = ms === null ? say.none(waits.answer!.watched_ms) : say.today(ms, side)
  const place = setting?.place && `${setting.place.file.split(/[\\/]/).at(-1)!}:${setting.place.line}`
  const noSetting = wereSettingsSought(timeouts) ? say.inCode : say.notSought
  return [
    nameOf(change, timeouts.advice!.changes),
    side === null ? today : signed('bad', today),
    rangeText(range),
    setting ? (place ? grammar.noted(setting.name, place) : setting.name) : ms === null ? null : noSetting,
  ]
}

function adviceOn(
  { link, timeout_ms, range, proposed, shared }: TimeoutChange,
  setting: TimeoutSetting | undefined,
  wasSought: boolean,
): string[] {
  if (shared?.is_nested) return [say.sharedNested(setting!.name, shared.links)]
  const reasons = [
    ...reasonsFor(range),
    ...(shared ? [say.shared(setting!.name, shared.links)] : []),
    ...(shared?.unstated.length ? [say.sharedUnstated(shared.unstated)] : []),
  ]
  if (range.is_empty) return reasons
  if (!setting)
    return [
      (timeout_ms === null || !wasSought ? say.setOne : say.editCode)(callerOf(link), proposed?.ms ?? null),
      ...reasons,
    ]
  return [proposed ? editText(setting, proposed.value!) : say.tooCoarse(setting.name), ...reasons]
}
