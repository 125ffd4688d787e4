/** `faultline checkup --weaknesses` and `--again`: the list of a system's weaknesses, and the choice from it. */
import { resolve } from 'node:path'
import type { Checkup } from '@shared/checkup/checkup'
import { recheckCommand } from '@shared/checkup/document/earlier'
import { listedIn } from '@shared/checkup/harm'
import type { KnownWeakness, WeaknessList } from '@shared/checkup/history/history'
import type { Tracked } from '@shared/checkup/history/list'
import { isFileReference } from '@shared/descriptions/in-plan'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import type { Document } from '@shared/result/document'
import { localTime } from '@shared/result/words/numbers'
import { chooseWeaknesses, requireWeaknesses } from '../checkup/history'
import { type ChosenSystem, wholeReference } from '../plans/system-plan'
import { Archive } from '../run/archive/archive'
import { note, type Output } from './output'
import { displayPath, referenceOf } from './projects'
import { summaryOfDocument } from './summary'
import { usageError } from './values'

const say = texts.recheck
const { errors } = message.recheck

interface Given {
  again: boolean
  weaknesses: boolean
  list: boolean
  only: readonly string[] | undefined
}

/** @param names the words after the system @throws FaultlineError for options that contradict each other */
export function checkRecheckOptions(system: string | undefined, names: readonly string[], given: Given): void {
  if (names.length > 0 && !given.again)
    throw usageError(message.usage.unexpectedArgument(names[0]!), errors.onlyWithAgain)
  const option = given.weaknesses ? 'weaknesses' : given.again ? 'again' : null
  if (option === null) return
  if (system === undefined) throw usageError(errors.needsSystem(option))
  const others = given.weaknesses ? (['again', 'list', 'only'] as const) : (['only'] as const)
  const other = others.find((name) => given[name])
  if (other) throw usageError(errors.notWith(option, other))
}

async function weaknessesOf({ system, set }: ChosenSystem): Promise<Tracked[]> {
  using archive = await Archive.open()
  return requireWeaknesses(archive.store, { system: wholeReference(system, resolve('.')), set })
}

export async function listWeaknesses(chosen: ChosenSystem, out: Output): Promise<void> {
  const weaknesses = (await weaknessesOf(chosen)).map(({ known }) => known)
  const listed = weaknesses.filter(({ state }) => state !== 'expected')
  out.line(listed.length === 0 ? say.list.empty : listed.map(entryText).join('\n\n'))
  if (listed.some(({ state }) => state === 'open')) out.line(`\n${say.list.hint(commandFor(chosen))}`)
  const system = wholeReference(chosen.system, resolve('.'))
  out.document({ system, set: [...chosen.set], weaknesses } satisfies WeaknessList)
}

function entryText({ number, id, state, weakness, first_seen, last_seen, came_back, ended }: KnownWeakness): string {
  const { grammar } = texts
  const events = [
    [say.list.first, first_seen],
    [say.isBack, came_back],
    [say.list.last, last_seen],
    [say.list.states[state], ended],
  ] as const
  const word = say.list.states[state]
  const status = weakness.confirmed ? word : grammar.noted(word, texts.checkupReport.weakness.unconfirmed)
  const reason = ended?.sentence ?? weakness.accepted
  const details = [
    id,
    ...events.flatMap(([label, at]) =>
      at ? grammar.labelled(label, grammar.noted(localTime(at.started), at.checkup)) : [],
    ),
    ...(reason === undefined ? [] : [translated(reason)]),
  ]
  return [
    `${number}. ${grammar.labelled(status, translated(weakness.title))}`,
    ...details.map((line) => `   ${line}`),
  ].join('\n')
}

/** Returns the weaknesses that these numbers or ids name, or else all open ones. It says so if there are none. */
export async function weaknessesToRecheck(
  chosen: ChosenSystem,
  names: readonly string[],
  out: Output,
): Promise<Tracked[]> {
  const asked = chooseWeaknesses(await weaknessesOf(chosen), names)
  for (const { known } of asked) note(say.verb.checking(known.number ?? null, translated(known.weakness.title)))
  if (asked.length > 0) return asked
  out.line(say.verb.nothingOpen)
  out.document({ answer: 'passed', earlier: [] } satisfies Partial<Checkup>)
  return asked
}

/** Returns the answers of a recheck, which are the first section of its document. */
export const summaryOfRecheck = ({ parts: [first], ...rest }: Document): string =>
  summaryOfDocument({ ...rest, parts: [{ ...first!, sections: first!.sections.slice(0, 1) }] })

/** Names the command for a recheck, if the system has something open. */
export function recheckHints(checkup: Checkup): string[] {
  const { subject, earlier = [] } = checkup
  const isOpen = listedIn(checkup).some(({ accepted }) => accepted === undefined)
  return isOpen || earlier.some(({ answer }) => answer === 'unknown') ? [say.verb.hint(commandFor(subject))] : []
}

const commandFor = ({ system, set }: ChosenSystem): string =>
  recheckCommand({ system: isFileReference(system) ? referenceOf(displayPath(system)) : system, set: [...set] })
