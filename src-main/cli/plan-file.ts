/** Reads plans and other text files that are named on the command line. */
import { dirname, resolve } from 'node:path'
import { requireKind, type Wanted } from '@shared/file-kinds'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import type { ParsedPlan, PlanComparison } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { problemsWithSeed } from '@shared/plan/validation/check'
import { parseTemplate, setValues } from '@shared/plan/variants/set'
import type { Systems } from '@shared/descriptions/in-plan'
import { decodeText, encodingOf } from '@shared/text'
import { systemsFrom } from '../applications/loading/read-system'
import { fileErrorText } from '../files/text-files'
import { withOwnSystem } from '../plans/moved-plans'
import { portable, variantTextAt } from '../plans/plan-files'
import { fileNamed } from '../plans/shipped'
import { protectInput } from '../files/ownership'
import { GENERATED_BYTES_MAX, type Input, piecesOf, readInput, WRITTEN_BYTES_MAX } from '../files/read'
import { oneWord, optional, repeatable } from './options'
import { BadPlan, note, problemLine } from './output'
import { integer, text as anyText, usageError } from './values'

const say = message.input
const help = texts.help.options

export const planArgument = oneWord('PLAN', help.plan, 'plan')

/** The options that change a plan. */
export const planOptions = {
  set: repeatable(anyText('PATH=VALUE'), help.set),
  variant: optional(anyText('NAME'), help.variant),
  seed: optional(integer(0), help.seed),
}

/**
 * Reads the text of a plan with the values given by `--set`.
 *
 * @param file `-` = standard input
 * @throws FaultlineError for an unreadable file, or a path that a plan doesn't have
 */
export function readPlanWithSets(file: string, sets: readonly string[]): string {
  const written = readFileOrStdin(file === '-' ? file : fileNamed(file))
  const setsSystem = sets.some((one) => /^\s*cluster\.system\s*=/.test(one))
  const { text, notes } = setsSystem
    ? { text: written, notes: [] }
    : withOwnSystem(written, folderOf(file), resolve('.'))
  for (const one of notes) note(translated(one))
  return withAssignments(text, sets, systemsOf(file))
}

/** @throws FaultlineError for a path that a plan doesn't have */
export function withAssignments(text: string, sets: readonly string[], systems: Systems): string {
  if (sets.length === 0) return text
  const changed = setValues(text, sets, systems)
  if ('text' in changed) return changed.text
  throw usageError(
    say.cannotSet(changed.refused),
    changed.suggestion ? message.usage.didYouMean(changed.suggestion) : null,
  )
}

/**
 * Reads a valid plan, or one of its variants. Warnings go to stderr.
 *
 * @param variant the value of `--variant`; without it, the plan is used as written
 * @throws BadPlan for a plan with errors, FaultlineError for an unreadable file or an unknown variant
 */
export const readPlan = (file: string, sets: readonly string[], variant?: string): { text: string; plan: Plan } =>
  planIn(file, readPlanWithSets(file, sets), variant)

/** The same for a result of `readPlanWithSets`. */
export function planIn(file: string, written: string, variant?: string): { text: string; plan: Plan } {
  const {
    text,
    parsed: { plan, variants, problems },
  } = readPortable(file, written)
  if (!plan) throw new BadPlan(file, problems)
  for (const problem of problems) note(problemLine(file, problem))
  if (variant === undefined && variants.length > 0)
    note(
      texts.input.hasVariants(
        file,
        variants.map(({ name }) => name),
      ),
    )
  return variantNamed(file, variants, variant) ?? { text, plan }
}

/** Returns the variant that `--variant` names, if it is given. @throws FaultlineError for an unknown name */
export function variantNamed<V extends { name: string }>(
  file: string,
  variants: readonly V[],
  variant?: string,
): V | undefined {
  const names = variants.map(({ name }) => name)
  if (variant === undefined || names.includes(variant)) return variants.find(({ name }) => name === variant)
  throw usageError(say.noVariant(file, variant), names.length > 0 ? say.variants(names) : say.addVariants)
}

/** Returns how a plan finds its system description, whose path is relative to the plan's file. */
export const systemsOf = (file: string): Systems => systemsFrom(folderOf(file))
export const folderOf = (file: string): string => resolve(file === '-' ? '.' : dirname(fileNamed(file)))

/** Parses a plan. A valid one is independent of its folder, so that its text can be stored. */
function readPortable(file: string, written: string): { text: string; parsed: ParsedPlan } {
  const systems = systemsOf(file)
  const parsed = parseTemplate(written, systems)
  const text = parsed.plan ? portable(written, folderOf(file)) : written
  return { text, parsed: text === written ? parsed : parseTemplate(text, systems) }
}

/** Returns a plan and the configurations that it compares. @throws as `readPlan`, also if it compares nothing */
export function comparisonPlanIn(
  file: string,
  written: string,
): { text: string; plan: Plan; comparison: PlanComparison } {
  const {
    text,
    parsed: { plan, comparison, problems },
  } = readPortable(file, written)
  if (!plan) throw new BadPlan(file, problems)
  for (const problem of problems.filter(
    ({ path }) => comparison?.kind !== 'trials' || /^(compare|cluster|zones)\b/.test(path),
  ))
    note(problemLine(file, problem))
  if (comparison) return { text, plan, comparison }
  throw usageError(say.nothingToCompare(file), say.addCompare)
}

/**
 * Reads a whole text file, or standard input for `-`.
 *
 * @param wanted what it has to be; plans, descriptions and targets are checked by their parsers
 * @throws FaultlineError for a file that can't be read or decoded, or that is known to be something else
 */
export function readFileOrStdin(
  file: string,
  wanted?: Wanted,
  bytesMax = wanted ? GENERATED_BYTES_MAX : WRITTEN_BYTES_MAX,
): string {
  const variant = file === '-' ? null : variantTextAt(resolve(file))
  if (variant !== null) return variant
  const decoded = decodeText(readBytes(file, bytesMax))
  if ('problem' in decoded) throw usageError(say.undecodable(inputName(file), decoded.problem), decoded.remedy)
  if (wanted) requireKind(inputName(file), decoded.text, wanted)
  return decoded.text
}

/** @throws FaultlineError for a file that can't be read, or is larger */
const readBytes = (file: string, bytesMax: number): Buffer => reading(file, () => readInput(inputOf(file), bytesMax))

const inputOf = (file: string): Input => (file === '-' ? 0 : resolve(file))
const inputName = (file: string): Text => (file === '-' ? say.standardInput : file)

/** Yields the text of a history, which can be too long for one string. @throws as `readFileOrStdin` */
export function* readInPieces(file: string): Generator<string> {
  const pieces = piecesOf(inputOf(file))
  try {
    const next = (): Buffer => reading(file, () => pieces.next().value ?? Buffer.alloc(0))
    let piece = next()
    const encoding = encodingOf(piece)
    if ('problem' in encoding) throw usageError(say.undecodable(inputName(file), encoding.problem), encoding.remedy)
    const decoder = new TextDecoder(encoding.name, { fatal: true })
    let text = decoder.decode(piece, { stream: true })
    requireKind(inputName(file), text, 'history')
    const hasOldLineEnds = text.includes('\r') && !text.includes('\n') // those of the classic Mac OS
    for (; piece.length > 0; text = decoder.decode(piece, { stream: true })) {
      yield hasOldLineEnds ? text.replaceAll('\r', '\n') : text
      piece = next()
    }
    yield decoder.decode()
  } catch (error) {
    if (!(error instanceof TypeError)) throw error
    throw usageError(say.undecodable(inputName(file), message.reading.notIn('UTF-8')), message.reading.saveAsUtf8)
  } finally {
    pieces.return(null)
  }
}

/** Reads from a file, which no output of this command may replace from then on. */
function reading<T>(file: string, read: () => T): T {
  try {
    const result = read()
    protectInput(inputOf(file))
    return result
  } catch (error) {
    throw usageError(say.unreadable(file === '-' ? inputName(file) : resolve(file), fileErrorText(error)))
  }
}

/**
 * Returns the seed given with `--seed`, or the plan's own. Faults begin at other moments with another seed, so the plan
 * is checked again.
 */
export function seedFor(plan: Plan, seed: number | undefined): number {
  if (seed === undefined) return plan.seed
  const problems = problemsWithSeed(plan, seed)
  if (problems.length > 0) throw usageError(say.badSeed(seed, problems), say.otherSeed)
  return seed
}
