/** What a description says for a check-up: what its system promises, and which settings may remedy a finding. */
import { message } from '../../languages/message'
import { choice, duration, flag, text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import { type FindingKind, FINDINGS } from '../../vocabulary/checkup'
import { fieldOf, type Setting, settingText } from './settings'

const { help, unknownName, noSetting } = message.checkups.description

export interface Promises {
  /** an acknowledged write is never lost */
  keepsWrites: boolean
  /** a read returns the latest write */
  freshReads: boolean
  /** a later answer is not a good one */
  withinMs: number
  /** how long requests may fail when a node does */
  outageMs: number
  /** how long users of services may wait for an error */
  waitsMs: number
  /** for named requests, the services without which they may fail */
  needs: Record<string, string[]>
  /** the times that the description states itself, even if they equal the defaults; absent = none */
  stated?: ('within' | 'waits')[]
}

export interface Remedy {
  prevents: FindingKind
  /** patterns for the ids of experiments; empty = all */
  in: string[]
  /** values as a plan has them */
  settings: Record<string, string>
}

const fields = {
  keepsWrites: { ...flag({ help: help.keepsWrites }), initial: true },
  freshReads: { ...flag({ help: help.freshReads }), initial: true },
  within: { ...duration({ help: help.within, min: 1, max: 30_000 }), initial: 500 },
  outage: { ...duration({ help: help.outage, min: 100, max: 300_000, usual: 's' }), initial: 2_000 },
  waits: { ...duration({ help: help.waits, min: 100, max: 30_000, usual: 's' }), initial: 2_000 },
}
const prevents = choice<FindingKind>({ help: help.prevents, options: FINDINGS })
const patterns = { ...text({ help: help.in, maxLength: 500 }), initial: '' }

/** Those of a description without `promises`, of our nodes and of etcd. */
export const USUAL_PROMISES: Promises = {
  keepsWrites: fields.keepsWrites.initial,
  freshReads: fields.freshReads.initial,
  withinMs: fields.within.initial,
  outageMs: fields.outage.initial,
  waitsMs: fields.waits.initial,
  needs: {},
}

/** Returns how long users may wait for an error; null = the description doesn't say. */
export const ownWaitMs = (description: { promises: Promises } | null): number | null =>
  description?.promises.stated?.includes('waits') ? description.promises.waitsMs : null

export function readPromises(root: PlanMap, requests: readonly string[], services: readonly string[]): Promises {
  const map = root.map('promises', { known: [...Object.keys(fields), ...(services.length > 0 ? ['needs'] : [])] })
  const values = map.values(fields)
  const needs = map.map('needs', { known: requests })
  const neededBy = (request: string): string[] => {
    const written = wordsOf(needs, request)
    for (const name of written.filter((one) => !services.includes(one)))
      root.source.error(needs.at(request), unknownName(name, services), nearestWord(name, services))
    return written
  }
  const stated = (['within', 'waits'] as const).filter((key) => map.has(key))
  return {
    ...values,
    ...(stated.length > 0 && { stated }),
    freshReads: values.keepsWrites && values.freshReads, // the read of a lost write can't be fresh
    needs: Object.fromEntries(needs.keys.map((request) => [request, neededBy(request)])),
  }
}

export function readRemedies(root: PlanMap, settings: Readonly<Record<string, Setting>>): Remedy[] {
  return root.maps('remedies', ['prevents', 'in', 'settings']).flatMap((map) => {
    const chosen = map.map('settings', { known: Object.keys(settings) })
    if (chosen.keys.length === 0 && !root.source.isBroken(chosen.path)) root.source.error(chosen.path, noSetting)
    const values = chosen.keys.map((name) => {
      const value = chosen.readOr(name, fieldOf(name, settings[name]!))
      return [name, settingText(settings[name]!, writtenText(chosen.node(name)) ?? '', value)] as const
    })
    const finding = map.read('prevents', prevents)
    root.source.values.set(map.at('in'), patterns)
    return finding ? [{ prevents: finding, in: wordsOf(map, 'in'), settings: Object.fromEntries(values) }] : []
  })
}

/** Reads a list of words, or a single one. */
function wordsOf(map: PlanMap, key: string): string[] {
  const single = writtenText(map.node(key))
  return single === null ? map.items(key).map(({ node }) => writtenText(node) ?? '') : single.split(/\s*,\s*/)
}
