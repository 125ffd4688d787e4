/** `faultline timeouts --link`: finds the setting behind a link's timeout, and compares values for it. */
import { join, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import { COMPARED_MS, COMPARED_VALUES_MAX } from '@shared/plan/timeout-values'
import { linkNames } from '@shared/plan/topology/services'
import { documentFormatNames } from '@shared/result/formats'
import { summaryOf } from '@shared/result/outcome'
import { describeValues } from '@shared/result/studies/timeout-values'
import { isUsable } from '@shared/run/evidence'
import type { Report } from '@shared/run/report'
import type { ValuesResult } from '@shared/run/studies/value-comparison'
import { translated } from '@shared/languages/translated'
import { linkFrom, typedLink } from '@shared/timeouts/link-names'
import { formatDuration, parseDuration } from '@shared/yaml/units'
import { requireOutput } from '../files/write'
import { checkedPlan } from '../plans/system-plan'
import { renderDocument } from '../report/formats'
import { COMPARISON_FILES, saveComparison } from '../report/save-comparison'
import { Archive } from '../run/archive/archive'
import { Run } from '../run/run'
import { EXIT } from '../setup/exit-codes.mjs'
import { requireTimeouts } from '../studies/compare/first-measurement'
import {
  configurationsOf,
  currentMeasurement,
  prepareValues,
  valuesStudy,
  withOuterLinks,
} from '../studies/compare/timeout-values'
import { exporter } from './export'
import { onInterrupt } from './interrupt'
import { optional, type OptionValues, repeatable } from './options'
import { note, type Output } from './output'
import { Progress } from './progress'
import type { RunOptions } from './single-run'
import { performStudy } from './studying'
import { summaryOfDocument } from './summary'
import { trustSystemOf } from './trust'
import { takeTurn } from './turn'
import { listOf, oneOf, text as anyText, usageError, type ValueType } from './values'

const say = texts.timeoutValues.verb
const { errors } = message.timeoutValues

const time: ValueType<number> = {
  placeholder: 'TIME',
  read(typed) {
    const read = parseDuration(typed.trim())
    if (read.ok) return read.value
    throw usageError(read.message, read.suggestion ? message.usage.didYouMean(read.suggestion) : null)
  },
}

export const valueOptions = {
  latency: repeatable(anyText('LINK=TIME'), say.latency),
  link: optional(anyText('LINK'), say.link),
  values: optional(listOf(time), say.values),
}

type Options = RunOptions & OptionValues<typeof valueOptions>

/** Returns the stated latencies in ms, by link. @throws FaultlineError if the options don't go together */
export function statedLatencies({ latency, link, values }: OptionValues<typeof valueOptions>): Record<string, number> {
  if (values !== undefined && link === undefined) throw usageError(errors.needsLink)
  if (new Set(values).size > COMPARED_VALUES_MAX) throw usageError(errors.valuesCount(COMPARED_VALUES_MAX))
  const { min, max } = COMPARED_MS
  const outside = values?.find((ms) => ms < min || ms > max)
  if (outside !== undefined) throw usageError(errors.valuesRange(outside, min, max))
  const stated = latency.map((typed): [string, number] => {
    const [, named = link, amount] = /^(?:(.*)=)?(.*)$/s.exec(typed)!
    if (named === undefined) throw usageError(errors.notLatency(typed))
    return [linkFrom(named), time.read(amount!, '--latency')]
  })
  return Object.fromEntries(stated)
}

/** Returns them as values of a plan, as `--set` takes them. */
export function latencySettings(latenciesMs: Record<string, number>): string[] {
  const written = Object.entries(latenciesMs).map(([link, ms]) => [link, formatDuration(ms)])
  return written.length > 0 ? [`timeouts.latency=${JSON.stringify(Object.fromEntries(written))}`] : []
}

/**
 * Returns the exit code.
 * @param planTextWith returns the plan that measures the system, with further values
 */
export async function compareValues(
  planTextWith: (set: string[]) => string,
  options: Options,
  out: Output,
): Promise<number> {
  const { plan: whole } = checkedPlan(planTextWith([]), resolve('.'))
  const link = linkFrom(oneOf(linkNames(whole.cluster).map(typedLink), typedLink(options.link!), '--link'))
  const latenciesMs = statedLatencies(options)
  if (!Object.hasOwn(latenciesMs, link)) throw usageError(errors.needsLatency(link), errors.stateLatency)
  if (options.out !== undefined) requireOutput(options.out, 'result', COMPARISON_FILES)
  const links = withOuterLinks(link, whole)
  const set = [...latencySettings(latenciesMs), `timeouts.links=${JSON.stringify(links)}`]
  const { text, plan } = checkedPlan(planTextWith(set), resolve('.'))
  await trustSystemOf(plan, options.trust)
  const exportTo = await exporter(options, documentFormatNames, renderDocument, 'result')
  using _turn = await takeTurn(texts.timeoutValues.title(link), options)
  using archive = await Archive.open()
  const { store, data } = archive

  const earlier = archive.list(() => false).flatMap(({ run, part_of }) => (part_of === undefined ? run : []))
  const stored = currentMeasurement(store, earlier, plan, link)
  note(stored ? say.reused(stored.run) : say.measuring(links))
  const report = stored ?? (await measure(archive, text, plan, options.verbose))
  const prepared = prepareValues(report, text, { link, latenciesMs, valuesMs: options.values ?? [] })
  const { setting, values } = prepared.question
  const configurations = configurationsOf(prepared)
  for (const one of configurations) await trustSystemOf(one.plan, options.trust)
  note(
    say.comparing(
      setting.name,
      values.map(({ value_ms }) => value_ms),
    ),
  )
  const { id, result } = await performStudy<ValuesResult>(
    (listener) => valuesStudy(prepared, { ...listener, store, data }),
    {
      plan: configurations[0]!.plan,
      print: note,
      isVerbose: options.verbose,
      ended: ({ variant, report: own }, { done, of }) =>
        isUsable(own) ? say.ended(done + 1, of, variant) : texts.grammar.labelled(variant, translated(summaryOf(own))),
    },
  )

  const document = describeValues(result)
  out.line(summaryOfDocument(document))
  const dir = options.out ?? join(data.root, 'comparisons', id)
  for (const file of [
    ...saveComparison({ result, trials: [] }, dir),
    ...(await exportTo(document, document.title, id, dir)),
  ])
    out.line(file)
  if (result.end === 'CANCELED') note(say.continue)
  out.document(result)
  return result.end === 'CANCELED' ? EXIT.canceled : result.valid ? EXIT.held : EXIT.inconclusive
}

/** @throws FaultlineError if the run was stopped, or shows nothing */
async function measure({ store, data }: Archive, planText: string, plan: Plan, isVerbose: boolean): Promise<Report> {
  using progress = new Progress(note, plan, isVerbose ? 'log' : 'story')
  const run = new Run({ plan, planText, seed: plan.seed, store, data, ...progress.listener })
  using _ = onInterrupt((reason) => {
    note(`\n${texts.commands.run.stopping(reason)}`)
    run.stop('person')
  })
  await run.begin()
  const { model, htmlPath } = await run.execute()
  const { report } = model
  progress.end(report)
  note(texts.commands.report(htmlPath))
  return requireTimeouts(report)
}
