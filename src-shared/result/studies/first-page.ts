/** The first page that all comparisons share: the answer in one line, its picture, what happened, and what to do. */
import { stringify } from 'yaml'
import { grammar, texts } from '../../languages'
import type { Plot } from '../charts/plot'
import { advice, type Block, paragraph, type Section, section, type Tone, verdictBlock, warning } from '../document'
import { shellWord } from '../words/shell'

const say = texts.comparisonAnswers

export interface StudyHeadline {
  tone: Tone
  headline: string
  /** the evidence for the headline, and a caveat that changes its meaning */
  sentences: readonly string[]
  /** below the picture: what was broken, and what users noticed */
  story: readonly string[]
  /** what to do */
  next: readonly string[]
  /** values to paste, by their paths in a plan */
  settings?: Record<string, unknown>
}

interface Around {
  /** beside the headline, such as the number of runs */
  end?: string
  warnings: readonly string[]
  picture: Block | null
  /** after what to do */
  glance?: readonly Block[]
}

/** Returns the section that opens a comparison. The window keeps the order of its blocks. */
export function firstPage(answer: StudyHeadline, { end, warnings, picture, glance = [] }: Around): Section {
  const { tone, headline, sentences, story, next, settings = {} } = answer
  const pasted = pastedOf(settings)
  return section(
    'verdict',
    texts.configurations.sections.answer,
    [
      verdictBlock(tone, headline, grammar.sentences(sentences), end),
      ...warnings.map(warning),
      picture,
      story.length > 0 && paragraph(grammar.sentences(story)),
      advice(grammar.sentences([...next, ...(pasted ? [pasted.place] : [])])),
      pasted && { kind: 'code', text: pasted.text },
      ...glance,
    ],
    { isBelow: true },
  )
}

export const drawn = (plot: Plot | null): Block | null => plot && { kind: 'plot', plot }

/** Paths whose steps are all keys of maps. Others may pass through lists, whose items a snippet can't replace. */
const IN_MAPS = /^(cluster\.(settings|env|raft|network)|load\.client)(\.[\w-]+)*$/
const VARIABLE = /^cluster\.env\.([\w-]+)\.(\w+)$/

/** Writes the variables of one service as such, and other values as they stand in a plan, or else as options; null = there are none. */
function pastedOf(settings: Record<string, unknown>): { place: string; text: string } | null {
  const entries = Object.entries(settings)
  if (entries.length === 0) return null
  const services = new Set(entries.map(([path]) => VARIABLE.exec(path)?.[1]))
  const [service] = services
  if (service !== undefined && services.size === 1)
    return {
      place: say.next.inEnvironment(service),
      text: entries.map(([path, value]) => `${VARIABLE.exec(path)![2]}=${String(value)}`).join('\n'),
    }
  if (!entries.every(([path]) => IN_MAPS.test(path)))
    return {
      place: say.next.onCommandLine,
      text: entries.map(([path, value]) => setOption(path, inline(value))).join(' '),
    }
  const lines = entries
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([path, value], i, all) => {
      const [steps, before] = [path.split('.'), all[i - 1]?.[0].split('.') ?? []]
      const shared = steps.findIndex((step, depth) => step !== before[depth])
      const lineOf = (step: string, depth: number): string =>
        `${'  '.repeat(depth)}${step}:${depth === steps.length - 1 ? ` ${inline(value)}` : ''}`
      return steps.map(lineOf).slice(shared)
    })
  return { place: say.next.inPlan, text: lines.join('\n') }
}

/** @param value as it is written in a plan */
export const setOption = (path: string, value: string): string => `--set ${shellWord(`${path}=${value}`)}`

const inline = (value: unknown): string =>
  stringify(value, { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0, blockQuote: false }).trim()
