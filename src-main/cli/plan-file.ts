/** Reads plans and other text files that are named on the command line. */
// oxlint-disable-next-line no-restricted-imports -- opens files only for reading
import { closeSync, openSync, readFileSync, readSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { requireKind, type Wanted } from '@shared/file-kinds'
import { problemsWithSeed } from '@shared/plan/check'
import type { PlanComparison } from '@shared/plan/comparison'
import type { ParsedPlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { parseTemplate, setValues } from '@shared/plan/set'
import type { Systems } from '@shared/system/in-plan'
import { decodeText, encodingOf } from '@shared/text'
import { fileErrorText, portable, systemsFrom, variantTextAt } from '../engine/plans'
import { fileNamed } from '../engine/shipped'
import { protectInput } from '../output/ownership'
import { BadPlan, note, problemLine } from './output'
import { wholeNumber } from './values'

/** The option of every verb that takes a plan. */
export const setHelp =
  "  --set PATH=VALUE     use this value instead of the plan's, e.g. cluster.nodes=3 or timeline[0].for=5s; may be repeated"

/**
 * Reads the text of a plan with the values given by `--set`.
 *
 * @param file `-` = standard input
 * @throws FaultlineError for an unreadable file, or a path that a plan doesn't have
 */
export function readPlanText(file: string, sets: readonly string[]): string {
  return withValues(readText(file === '-' ? file : fileNamed(file)), sets)
}

/** @throws FaultlineError for a path that a plan doesn't have */
export function withValues(text: string, sets: readonly string[]): string {
  if (sets.length === 0) return text
  const changed = setValues(text, sets)
  if ('text' in changed) return changed.text
  throw new FaultlineError('usage', `${changed.refused}.`, changed.suggestion && `Did you mean ${changed.suggestion}?`)
}

/**
 * Reads a valid plan, or one of its variants. Warnings go to stderr.
 *
 * @param variant the value of `--variant`; without it, the plan is used as written
 * @throws BadPlan for a plan with errors, FaultlineError for an unreadable file or an unknown variant
 */
export function readPlan(
  file: string,
  sets: readonly string[],
  variant?: string | boolean,
): { text: string; plan: Plan } {
  const {
    text,
    parsed: { plan, variants, problems },
  } = readPortable(file, sets)
  if (!plan) throw new BadPlan(file, problems)
  for (const problem of problems) process.stderr.write(`${problemLine(file, problem)}\n`)
  const names = variants.map(({ name }) => name)
  if (variant === undefined) {
    if (names.length > 0)
      note(
        `${file} has the variants ${names.join(', ')}. This uses the plan as written; --variant NAME selects a variant.\n`,
      )
    return { text, plan }
  }
  const chosen = variants.find(({ name }) => name === variant)
  if (chosen) return chosen
  const remedy =
    names.length > 0 ? `The variants are ${names.join(', ')}.` : 'Leave out --variant, or add `variants` to the plan.'
  throw new FaultlineError('usage', `${file} has no variant "${String(variant)}".`, remedy)
}

/** Returns how a plan finds its system description, whose path is relative to the plan's file. */
export const systemsOf = (file: string): Systems => systemsFrom(folderOf(file))
const folderOf = (file: string): string => resolve(file === '-' ? '.' : dirname(fileNamed(file)))

/** Parses a plan. A valid one is independent of its folder, so that its text can be stored. */
function readPortable(file: string, sets: readonly string[]): { text: string; parsed: ParsedPlan } {
  const written = readPlanText(file, sets)
  const systems = systemsOf(file)
  const parsed = parseTemplate(written, undefined, systems)
  const text = parsed.plan ? portable(written, folderOf(file)) : written
  return { text, parsed: text === written ? parsed : parseTemplate(text, undefined, systems) }
}

/** Reads a plan and the configurations that it compares. @throws as `readPlan`, also if it compares nothing */
export function readComparisonPlan(
  file: string,
  sets: readonly string[],
): { text: string; plan: Plan; comparison: PlanComparison } {
  const {
    text,
    parsed: { plan, comparison, problems },
  } = readPortable(file, sets)
  if (!plan) throw new BadPlan(file, problems)
  for (const problem of problems.filter(({ path }) => /^(compare|cluster|zones)\b/.test(path)))
    process.stderr.write(`${problemLine(file, problem)}\n`)
  if (comparison) return { text, plan, comparison }
  throw new FaultlineError(
    'usage',
    `${file} has nothing to compare.`,
    'Add a section like `compare: { vary: { cluster.raft.electionTimeout: [[150ms, 300ms], [500ms, 1s]] } }`.',
  )
}

/**
 * Reads a whole text file, or standard input for `-`.
 *
 * @param wanted what it has to be; plans, descriptions and targets are checked by their parsers
 * @throws FaultlineError for a file that can't be read or decoded, or that is known to be something else
 */
export function readText(file: string, wanted?: Wanted): string {
  const variant = file === '-' ? null : variantTextAt(resolve(file))
  if (variant !== null) return variant
  const decoded = decodeText(reading(file, () => readFileSync(file === '-' ? 0 : resolve(file))))
  if ('problem' in decoded) throw new FaultlineError('usage', `${nameOf(file)} ${decoded.problem}.`, decoded.remedy)
  if (wanted) requireKind(nameOf(file), decoded.text, wanted)
  return decoded.text
}

const nameOf = (file: string): string => (file === '-' ? 'Standard input' : file)

const PIECE_BYTES = 1024 * 1024

/** Yields the text of a history, which can be too long for one string. @throws as `readText` */
export function* readInPieces(file: string): Generator<string> {
  const handle = file === '-' ? 0 : reading(file, () => openSync(resolve(file), 'r'))
  try {
    const bytes = Buffer.alloc(PIECE_BYTES)
    const next = (): Buffer =>
      bytes.subarray(
        0,
        reading(file, () => readSync(handle, bytes, 0, PIECE_BYTES, null)),
      )
    let piece = next()
    const encoding = encodingOf(piece)
    if ('problem' in encoding)
      throw new FaultlineError('usage', `${nameOf(file)} ${encoding.problem}.`, encoding.remedy)
    const decoder = new TextDecoder(encoding.name, { fatal: true })
    let text = decoder.decode(piece, { stream: true })
    requireKind(nameOf(file), text, 'history')
    const hasOldLineEnds = text.includes('\r') && !text.includes('\n') // those of the classic Mac OS
    for (; piece.length > 0; text = decoder.decode(piece, { stream: true })) {
      yield hasOldLineEnds ? text.replaceAll('\r', '\n') : text
      piece = next()
    }
    yield decoder.decode()
  } catch (error) {
    if (!(error instanceof TypeError)) throw error
    throw new FaultlineError('usage', `${nameOf(file)} is not in UTF-8.`, 'Save it as UTF-8, or convert it with iconv.')
  } finally {
    if (handle !== 0) closeSync(handle)
  }
}

/** Reads from a file, which no output of this command may replace from then on. */
function reading<T>(file: string, read: () => T): T {
  try {
    const result = read()
    protectInput(file === '-' ? 0 : resolve(file))
    return result
  } catch (error) {
    throw new FaultlineError(
      'usage',
      `${file === '-' ? nameOf(file) : resolve(file)} can't be read: ${fileErrorText(error)}.`,
    )
  }
}

/**
 * Returns the seed given with `--seed`, or the plan's own. Faults begin at other moments with another seed, so the plan
 * is checked again.
 */
export function seedFor(plan: Plan, value: string | boolean | undefined): number {
  if (value === undefined) return plan.seed
  const seed = wholeNumber('--seed', value, 0)
  const problems = problemsWithSeed(plan, seed)
  if (problems.length > 0)
    throw new FaultlineError(
      'usage',
      `The plan has errors with seed ${seed}: ${problems.join('; ')}`,
      'Choose another seed, or change the plan.',
    )
  return seed
}
