/**
 * Sets values of a plan by their paths, as `--set cluster.nodes=3` does, and explains placeholders such as `${NODES}`
 * that nobody filled in.
 */
import { parseDocument, Scalar } from 'yaml'
import { wrongKindOf } from '../../file-kinds'
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { Systems } from '../../descriptions/in-plan'
import { splitShortPath } from '../sections/env'
import { applyEdit, asYaml, pathSteps, setValue } from '../../yaml/edit'
import { outlineOf, type ParsedPlan, parsePlan, PLAN_BYTES_MAX } from '../parse'
import { nearestWord } from '../../yaml/nearest'
import { joinPath, type Source } from '../../yaml/source'
import { sortProblems, problemAt } from '../../yaml/syntax'
import { masked, TEMPLATE_PLACEHOLDER, unmasked, withVariablesHidden, withVariablesShown } from '../../yaml/template'
import { applySettings } from './variants'

/** Why a value can't be set, and what to write instead. */
export interface Refusal {
  refused: Message
  suggestion: string | null
}

/**
 * Sets one value after the other.
 *
 * @param settings as on the command line: `cluster.nodes=3`, `timeline[0].for=5s`,
 *   `variants.bad["cluster.raft.preVote"]=false`
 */
export function setValues(text: string, settings: readonly string[], systems: Systems): { text: string } | Refusal {
  if (wrongKindOf(text, 'plan') !== null) return { text } // reading it says what it is
  let now = masked(text)
  for (const setting of settings) {
    const [, typed = '', value = ''] = /^((?:\[[^\]]*\]|"[^"]*"|'[^']*'|[^="'[])+)=([^]*)$/.exec(setting) ?? []
    const path = wholePath(typed, now, systems)
    if (path === '') return { refused: message.planSyntax.set.incomplete(setting), suggestion: '--set cluster.nodes=3' }
    const changed = withValue(now, path.trim(), asYaml(value.trim()), systems)
    if (typeof changed !== 'string')
      return {
        refused: message.grammar.labelled(`--set ${setting}`, changed.refused),
        suggestion: nearestPath(path, now, systems),
      }
    if (isUnknown(path, changed, systems))
      return { refused: message.planSyntax.set.unknownPath(setting, path), suggestion: nearestPath(path, now, systems) }
    now = changed
  }
  return { text: unmasked(now) }
}

/** Returns the path that a command line means: `web.PAY_TIMEOUT_MS` is short for `cluster.env.web.PAY_TIMEOUT_MS`. */
export function wholePath(typed: string, text: string, systems: Systems): string {
  const [head, name] = splitShortPath(typed) ?? []
  const source = head === undefined ? null : outlineOf(text, systems)?.source
  if (!source || source.maps.get('')?.known.includes(head!)) return typed
  const whole = `cluster.env.${head!}.${name!}`
  return source.values.has(whole) || /^[A-Z][A-Z\d_]+$/.test(name!) ? whole : typed
}

/**
 * Changes only the characters of the value. Where anchors share values, only this place changes, which needs the text
 * to be written anew.
 */
function withValue(text: string, path: string, value: string, systems: Systems): string | { refused: Message } {
  const outline = outlineOf(text, systems)
  if (!outline || outline.source.aliases.length === 0) {
    const result = setValue(text, path, value)
    return 'refused' in result ? result : applyEdit(text, result.edit)
  }
  const { document, source } = outline
  const before = source.problems.length
  const steps = pathSteps(path).map((part) => ({
    part: path.includes(`[${part}]`) ? Number(part) : part,
    offset: path.indexOf(part),
  }))
  applySettings(
    document,
    [{ path, steps, value: parseDocument(value).contents ?? new Scalar(null), key: new Scalar(path) }],
    source,
  )
  const problem = source.problems[before]
  return problem ? { refused: problem.message } : document.toString({ lineWidth: 0 })
}

/** As `parsePlan`, but names placeholders as the cause of what is wrong with them. */
export function parseTemplate(text: string, systems: Systems, capacityPerS?: number): ParsedPlan {
  const parsed = parsePlan(text, systems, capacityPerS)
  if (parsed.plan || text.length > PLAN_BYTES_MAX) return parsed
  const template = withVariablesHidden(text)
  const places = [...template.matchAll(TEMPLATE_PLACEHOLDER)]
  if (places.length === 0 || wrongKindOf(text, 'plan') !== null) return parsed
  const problems = places.map(({ 0: placeholder, index }) => {
    const before = text.slice(0, index).split('\n')
    return problemAt(
      before.length,
      before.at(-1)!.length + 1,
      message.planSyntax.set.placeholder(placeholder),
      message.planSyntax.set.fillIn,
    )
  })
  const others = parsePlan(withVariablesShown(masked(template)), systems, capacityPerS).problems.filter(
    ({ line, column }) => problems.every((one) => one.line !== line || one.column !== column),
  )
  return { ...parsed, problems: sortProblems([...problems, ...others]) }
}

/** Whether the plan has an unknown key on the way to this value. */
function isUnknown(path: string, text: string, systems: Systems): boolean {
  const steps = pathSteps(path)
  const source = outlineOf(text, systems)?.source
  if (!source) return false
  let at = ''
  for (const step of steps) {
    const map = source.maps.get(at)
    if (map && !map.known.includes(step) && !(at === '' && step.startsWith('x-'))) return true
    at = /^\d+$/.test(step) && !map ? `${at}[${step}]` : joinPath(at, step)
  }
  return false
}

/** Returns the known path that was probably meant: with the same end, or the most similar one. */
function nearestPath(path: string, text: string, systems: Systems): string | null {
  const source = outlineOf(text, systems)?.source
  if (!source) return null
  const known = pathsIn(source)
  const end = path.split('.').at(-1)!
  return (
    known.find((one) => one.endsWith(`.${path}`)) ??
    nearestWord(path, known) ??
    known.find((one) => one.endsWith(`.${end}`)) ??
    null
  )
}

function pathsIn({ maps, values }: Source): string[] {
  return [
    ...new Set([
      ...[...maps].flatMap(([path, { known }]) => known.map((key) => joinPath(path, key))),
      ...values.keys(),
    ]),
  ]
}
