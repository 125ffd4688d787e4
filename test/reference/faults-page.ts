/** Writes the faults and the metrics for the handbook in each language. */
import { all } from '@shared/languages/all'
import type { Language } from '@shared/languages/language'
import { mapMessages, type Message } from '@shared/languages/text'
import { entryAt } from '@shared/languages/translated'
import { liveMetricNames, liveMetrics, metricNames, metrics } from '@shared/plan/expectations/metrics'
import { catalogue, type CatalogueFault, type CatalogueParameter } from '@shared/plan/faults/catalogue'
import { code, paragraphs } from './markdown'

const en = {
  stop: '.',
  /** splits a caution into its sentences */
  sentenceEnd: /\. (?=[A-Z])/,
  /** The range of a parameter already shows how its values are written. */
  example: /, e\.g\. (?:\w+: )?[^\s,;{]+(?:, or [^\s,;]+)?/,
  family: (family: CatalogueFault['family']): string => family,
  targets: (targets: CatalogueFault['targets']) => `Target: ${targets}`,
  also: (names: string) => `Also ${names}`,
  initial: (value: string) => `default ${value}`,
  narrowedBy: (keys: string) => `Can be narrowed by ${keys}:`,
  wholeRun: 'Always of the whole run:',
  signedRange: (least: string, most: string) => `${least} to ${most}`,
}

const zh: typeof en = {
  stop: '。',
  sentenceEnd: /。/,
  example: /，例如 (?:\w+: )?[^\s，；]+(?=$|[，；])/,
  family: (family) => all.zh.window.faults.families[family],
  targets: (targets) => all.zh.commands.faults.targets[targets],
  also: (names) => `另有 ${names}`,
  initial: (value) => `默认 ${value}`,
  narrowedBy: (keys) => `可以用 ${keys} 限定范围：`,
  wholeRun: '总是针对整次运行：',
  signedRange: (least, most) => `${least} 到 ${most}`,
}

const WORDS: Partial<Record<Language, typeof en>> = { en, zh }
const wordsIn = (language: Language) => ({ ...en, ...WORDS[language], ...all[language].grammar })

export function faultsPage(language: Language): string {
  const families = Map.groupBy(catalogue(), ({ family }) => family)
  return paragraphs([...families.values()].flatMap((faults) => familySection(faults, language)))
}

export const liveMetricList = (language: Language): string =>
  liveMetricNames.map((name) => `${item(code(name), shown(liveMetrics[name].help, language), language)}\n`).join('')

/** Lists the metrics of expectations, grouped by the keys that narrow them. */
export function metricList(language: Language): string {
  const say = wordsIn(language)
  const groups = Map.groupBy(metricNames, (name) => say.series(metrics[name].narrowedBy.map(code)))
  return paragraphs(
    [...groups].flatMap(([keys, names]) => [
      keys === '' ? say.wholeRun : say.narrowedBy(keys),
      names.map((name) => item(code(name), shown(metrics[name].help, language), language)).join('\n'),
    ]),
  )
}

/** A parameter without a remark is required. */
function parameterItem(parameter: CatalogueParameter, language: Language): string {
  const say = wordsIn(language)
  const help = shown(parameter.help, language).replace(say.example, '')
  const [values, initial] = [valuesOf(parameter, language), defaultOf(parameter, language)]
  const text =
    values.length === 0 ? say.separate([help, ...initial]) : say.noted(help, say.clauses([...values, ...initial]))
  return item(code(parameter.name), text, language)
}

/** Targets, notes and parameters that the faults of a family share are described once, above them. */
function familySection(faults: readonly CatalogueFault[], language: Language): string[] {
  const say = wordsIn(language)
  const { family, targets } = faults[0]!
  const notesOf = ({ caution }: CatalogueFault) => (caution ? shown(caution, language).split(say.sentenceEnd) : [])
  const itemOf = (parameter: CatalogueParameter) => parameterItem(parameter, language)
  const notes = repeated(faults.flatMap(notesOf))
  const shared = repeated(faults.flatMap(({ parameters }) => parameters.map(itemOf)))
  const noteItems = notes.map((note) => {
    const names = faults.filter((fault) => notesOf(fault).includes(note)).map(({ fault }) => code(fault))
    return item(say.series(names), lowerFirst(note) + say.stop, language)
  })
  const sections = faults.flatMap((fault) => {
    const others = fault.parameters.filter((one) => shared.includes(itemOf(one))).map(({ name }) => code(name))
    const sentences = [
      `**${fault.fault}** ${shown(fault.help, language)}`,
      ...notesOf(fault).filter((note) => !notes.includes(note)),
      ...(fault.targets === targets ? [] : [say.targets(fault.targets)]),
      ...(others.length === 0 ? [] : [say.also(say.series(others))]),
    ]
    const own = fault.parameters.map(itemOf).filter((text) => !shared.includes(text))
    return [say.sentences(sentences.map((sentence) => sentence + say.stop)), own.join('\n')]
  })
  const common = [...shared, ...noteItems].join('\n')
  return [`## ${say.family(family)}`, say.targets(targets) + say.stop, common, ...sections].filter(
    (text) => text !== '',
  )
}

/** Empty if every text is accepted, or if the help names the accepted words. */
function valuesOf({ help, least, most, options }: CatalogueParameter, language: Language): string[] {
  const isNamed = (option: string) => new RegExp(String.raw`\b${option}\b`).test(shown(help, language))
  if (options.length > 0) return options.every(isNamed) ? [] : [options.join(' · ')]
  if (least === null || most === null) return []
  return [least.startsWith('-') ? wordsIn(language).signedRange(least, most) : `${least}–${most}`]
}

/** Empty if the parameter is required, or if the help names the default. */
function defaultOf({ help, initial }: CatalogueParameter, language: Language): string[] {
  if (initial === null || help.english.includes('default:')) return []
  return [initial === '' ? all[language].commands.faults.optional : wordsIn(language).initial(initial)]
}

/** As `translated`, which knows only the language of this process. */
function shown({ $message, values }: Message, language: Language): string {
  const entry = entryAt(all[language], $message)
  if (typeof entry !== 'function') return entry as string
  return entry(...(mapMessages(values, (inner) => shown(inner, language)) as unknown[])) as string
}

const item = (name: string, text: string, language: Language): string => `- ${wordsIn(language).labelled(name, text)}`
const repeated = (texts: readonly string[]): string[] => [
  ...new Set(texts.filter((text, at) => texts.indexOf(text) !== at)),
]
const lowerFirst = (text: string): string => `${text[0]!.toLowerCase()}${text.slice(1)}`
