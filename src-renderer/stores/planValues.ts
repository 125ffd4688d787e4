/** The values of a plan that can differ between runs, with their names. Only those that its system has are offered. */
import { parse } from 'yaml'
import { grammar } from '@shared/languages'
import type { Text } from '@shared/languages/text'
import { capabilitiesOf, type Capability, USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { valueAt } from '@shared/yaml/edit'
import { outlineOf } from '@shared/plan/parse'
import { fieldName, t } from '../i18n'
import { descriptions } from './descriptions'

export interface PlanValue {
  /** with the id of a fault instead of its index */
  path: string
  /** as problems have it */
  at: string
  name: string
  /** the name of the part of the plan that it belongs to */
  group: string
  help: Text
  isNumber: boolean
  /** as written, or its default; may be empty */
  value: string
}

const say = t.study.fields

/** The parts of a plan that are offered, with the system's own values first. */
const PARTS = [
  { part: 'settings', pattern: /^cluster\.settings\./ },
  { part: 'variables', pattern: /^cluster\.env\./ },
  { part: 'raft', pattern: /^cluster\.raft\.(?!snapshot)/ },
  { part: 'faults', pattern: /^timeline\b/ },
  { part: 'load', pattern: /^load\b/ },
  { part: 'cluster', pattern: /^cluster\.(?!settings|env|raft)/ },
  { part: 'snapshots', pattern: /^cluster\.raft\.snapshot/ },
  { part: 'objectives', pattern: /^slos\b/ },
] as const
type Part = (typeof PARTS)[number]['part']

/** These keys identify or place an entry. */
const NAMES = /^(?!cluster\.(settings|env)\.).*\.(id|name|fault|phase|until)$/

/** The reader of plans looks for these values in every plan, but they act only where the capability is. */
const NEEDS: readonly [RegExp, Capability][] = [
  [/^cluster\.raft\./, 'raft'],
  [/^cluster\.raft\.requestTimeout$/, 'request-timeout'],
  [/^load\b.*\.(keys|keyPrefix|valueSize|fallback)$/, 'register'],
  [/^load\b.*\.(followLeader|sticky)$/, 'leader'],
  [/^(load|slos)\b/, 'load'],
]

/** Whether a value can act in a plan with these capabilities. */
export const isPossible = (at: string, capabilities: readonly Capability[]): boolean =>
  NEEDS.every(([pattern, need]) => !pattern.test(at) || capabilities.includes(need))

/** Returns what the reader of plans looks for in this one, so that the settings of its system are included. */
export function planValues(text: string): PlanValue[] {
  const outline = outlineOf(text, descriptions.value)
  const capabilities = outline?.plan ? capabilitiesOf(outline.plan) : USUAL_CAPABILITIES
  const offered = [...(outline?.source.values ?? [])].filter(
    ([at]) => !NAMES.test(at) && (isPossible(at, capabilities) || valueAt(text, at) !== null),
  )
  return PARTS.flatMap(({ part, pattern }) =>
    offered
      .filter(([at]) => pattern.test(at))
      .map(([at, { kind, help, initial, format }]) => ({
        path: at.replace(/^timeline\[\d+\]/, (entry) => `timeline.${textAt(text, `${entry}.id`)}`),
        at,
        ...namesOf(text, at, part),
        help,
        isNumber: !['flag', 'text', 'choice'].includes(kind),
        value: valueAt(text, at) ?? (initial == null ? '' : format(initial as never)),
      })),
  )
}

const textAt = (text: string, path: string): string => String(parse(valueAt(text, path) ?? '""'))

/** Settings, variables, requests and the parameters of faults keep the names that they have in the files. */
function namesOf(text: string, at: string, part: Part): Pick<PlanValue, 'name' | 'group'> {
  const [entry = '', ...keys] = at.split('.')
  const key = keys.join('.')
  if (part === 'settings') return { name: keys.at(-1)!, group: say.groups.settings }
  if (part === 'variables') return { name: grammar.labelled(keys[1]!, keys[2]!), group: say.variables(keys[1]!) }
  if (part === 'faults') {
    const id = textAt(text, `${entry}.id`)
    const names: Record<string, string> = say.ofFaults
    return { name: grammar.labelled(id, names[key] ?? key), group: say.fault(id) }
  }
  const name = key.startsWith('mix.') ? say.weight(keys[1]!) : fieldName(at.replace(/\[\d+\]/, ''))
  const owner = entry.endsWith(']') ? textAt(text, `${entry}.name`) : ''
  return { name: owner ? grammar.labelled(owner, name) : name, group: say.groups[part] }
}
