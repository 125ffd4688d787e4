/**
 * Recognizes a file that was given in the wrong place: one of another tool, or one of Faultline's with another purpose.
 * Readers ask here before they report details such as unknown keys, which would only confuse.
 */
import { parseAllDocuments } from 'yaml'
import { FaultlineError } from './failure'
import { message } from './languages/message'
import type { Message, Text } from './languages/text'
import { type Fields, isFields, jsonOf } from './text'

/** What a reader expects. */
export type Wanted = keyof typeof wantedNames

const wantedNames = {
  plan: message.reading.kinds.plan,
  description: message.reading.kinds.description,
  target: message.reading.kinds.target,
  history: message.reading.kinds.history,
  journal: message.reading.kinds.journal,
  baseline: message.reading.kinds.baseline,
  cluster: message.reading.kinds.cluster,
}

interface Sample {
  /** the beginning of the file */
  text: string
  /** its first JSON or YAML object; empty if it has none */
  top: Fields
  /** the objects of all its documents, and the items of a Kubernetes list */
  objects: Fields[]
}

interface FileKind {
  /** with its article */
  name: Message
  is(sample: Sample): boolean
  /** what to do with such a file, or in its place */
  advice: Message
  /** better advice for some readers */
  adviceFor?: Partial<Record<Wanted, Message>>
  /** of the handbook */
  page: string
}

const has = (fields: Fields, ...keys: string[]): boolean => keys.every((key) => Object.hasOwn(fields, key))
const hasAny = (fields: Fields, ...keys: string[]): boolean => keys.some((key) => Object.hasOwn(fields, key))
const fieldsIn = (value: unknown): Fields[] =>
  typeof value === 'object' ? Object.values(value ?? {}).filter(isFields) : []

/** Also finds the line in a Helm template, which is not valid YAML. */
const hasApi =
  (group: RegExp) =>
  ({ text, objects }: Sample): boolean =>
    [...objects.map(({ apiVersion }) => apiVersion), /^apiVersion: *["']?(\S+)/m.exec(text)?.[1]].some(
      (version) => typeof version === 'string' && group.test(version),
    )

/** A large file may be cut off, or have more aliases than the parser resolves, so its lines count too. */
const isCompose = ({ text, top }: Sample): boolean =>
  (/^services *:/m.test(text) &&
    /^ +(?:image|build) *:/m.test(text) &&
    !/^(?:apiVersion|stages|jobs) *:/m.test(text)) ||
  fieldsIn(top['services']).some((one) => hasAny(one, 'image', 'build', 'extends', 'command')) ||
  (Array.isArray(top['include']) && !hasAny(top, 'stages', 'variables')) // GitLab's pipelines have it too

/** Keys of a plan that lacks its version, and keys that tell other files from it. */
const PLAN_KEYS = ['cluster', 'load', 'phases', 'timeline']
const OTHER_KEYS = ['system', 'target', 'apiVersion', 'faults', 'client', 'run']

/** Faultline's own files, and the journals and compose files that it reads. The first match counts. */
const ownKinds: readonly FileKind[] = [
  {
    name: message.reading.kinds.result,
    is: ({ top }) =>
      has(top, 'run', 'verdict', 'plan') ||
      has(top, 'repeat', 'runs') ||
      has(top, 'comparison', 'configurations') ||
      has(top, 'answer', 'plans'),
    advice: message.reading.advice.show,
    adviceFor: { baseline: message.reading.advice.saveBaseline },
    page: 'reports',
  },
  {
    name: message.training.files.kind,
    is: ({ top }) => has(top, 'faultlineDrillResult'),
    advice: message.training.files.advice,
    page: 'drills',
  },
  {
    name: wantedNames.plan,
    is: ({ top }) =>
      has(top, 'faultline') ? !has(top, 'verdict') : hasAny(top, ...PLAN_KEYS) && !hasAny(top, ...OTHER_KEYS),
    adviceFor: { description: message.reading.advice.nameDescription },
    advice: message.reading.advice.run,
    page: 'plans',
  },
  {
    name: wantedNames.description,
    is: ({ top }) => typeof top['system'] === 'number' || (has(top, 'run', 'ports') && !has(top, 'faultline')),
    advice: message.reading.advice.trySystem,
    page: 'systems',
  },
  {
    name: wantedNames.target,
    is: ({ top }) => typeof top['target'] === 'number',
    advice: message.reading.advice.exportTarget,
    page: 'beyond',
  },
  {
    name: wantedNames.baseline,
    is: ({ top }) => has(top, 'baseline', 'plans'),
    advice: message.reading.advice.gate,
    page: 'gate',
  },
  {
    name: wantedNames.history,
    is: ({ top }) => has(top, 'client', 'op') && hasAny(top, 'start_ns', 'outcome'),
    advice: message.reading.advice.check,
    page: 'linearizability',
  },
  {
    name: wantedNames.journal,
    is: ({ top, objects }) =>
      (has(top, 'run') && hasAny(top, 'experiment', 'rollbacks', 'chaoslib-version')) ||
      (Array.isArray(top['faults']) && !hasAny(top, 'verdict', 'faultline', 'title')) ||
      (top['kind'] === 'List' && objects.length === 1) ||
      objects.some(({ kind }) => typeof kind === 'string' && /^(?:WorkflowNode|Event)(?:List)?$/.test(kind)) ||
      objects.some(({ spec }) => isFields(spec) && has(spec, 'templateName')),
    advice: message.reading.advice.judge,
    page: 'beyond',
  },
  {
    name: wantedNames.cluster,
    is: ({ top }) => has(top, 'nodes', 'admin', 'token'),
    advice: message.reading.advice.exportCluster,
    page: 'beyond',
  },
  {
    name: message.reading.kinds.compose,
    is: isCompose,
    advice: message.reading.advice.checkProject,
    adviceFor: { description: message.reading.advice.nameProject },
    page: 'services',
  },
]

/** Files of other tools. The first match counts. */
const foreignKinds: readonly FileKind[] = [
  {
    name: message.reading.kinds.chaosMesh,
    is: hasApi(/^chaos-mesh\.org\//),
    advice: message.reading.advice.exportWorkflow,
    adviceFor: { journal: message.reading.advice.saveJournal },
    page: 'beyond',
  },
  {
    name: message.reading.kinds.litmus,
    is: hasApi(/^litmuschaos\.io\//),
    advice: message.reading.advice.writeFaults,
    page: 'faults',
  },
  {
    name: message.reading.kinds.openSlo,
    is: hasApi(/^openslo(?:\.com)?\//),
    advice: message.reading.advice.writeObjectives,
    page: 'slos',
  },
  {
    name: message.reading.kinds.kubernetes,
    is: (sample) => hasApi(/./)(sample) && (has(sample.top, 'kind') || /^kind:/m.test(sample.text)),
    advice: message.reading.advice.writeContainers,
    adviceFor: {
      journal: message.reading.advice.saveJournal,
      target: message.reading.advice.exportAgain,
    },
    page: 'systems',
  },
  {
    name: message.reading.kinds.chaosToolkit,
    is: ({ top }) => Array.isArray(top['method']) || has(top, 'steady-state-hypothesis'),
    advice: message.reading.advice.exportExperiment,
    adviceFor: { journal: message.reading.advice.passJournal },
    page: 'beyond',
  },
  {
    name: message.reading.kinds.toxiproxy,
    is: ({ objects }) => objects.some((one) => has(one, 'listen', 'upstream')),
    advice: message.reading.advice.describeSystem,
    page: 'systems',
  },
  {
    name: message.reading.kinds.jepsen,
    is: ({ text, objects }) =>
      /^[ [(]*(?:#[\w.]+ ?)?\{(?=:)[^}]*?:type :(?:invoke|ok|fail|info)\b|^(?:\d+|:nemesis)[ \t]+:(?:invoke|info)[ \t]+:/m.test(
        text,
      ) || objects.some((one) => has(one, 'type', 'f', 'process')),
    advice: message.reading.advice.convertHistory,
    page: 'linearizability',
  },
  {
    name: message.reading.kinds.k6Script,
    is: ({ text }) => /^[^#\n]*(?:\bfrom |\brequire\()["']k6(?:\/[\w/-]+)?["']/m.test(text),
    advice: message.reading.advice.writeRate,
    page: 'plans',
  },
  {
    name: message.reading.kinds.k6Result,
    is: ({ text, top }) =>
      (has(top, 'metric', 'data') && ['Metric', 'Point'].includes(top['type'] as string)) ||
      has(top, 'metrics', 'root_group') ||
      (isFields(top['metrics']) && hasAny(top['metrics'], 'http_req_duration', 'iterations')) ||
      text.startsWith('metric_name,timestamp,'),
    advice: message.reading.advice.recordRequests,
    adviceFor: { baseline: message.reading.advice.saveBaseline },
    page: 'beyond',
  },
  {
    name: message.reading.kinds.dockerfile,
    is: ({ text }) => /^FROM \S+/m.test(text) && /^(?:RUN|CMD|COPY|ENTRYPOINT) /m.test(text),
    advice: message.reading.advice.writeCommand,
    page: 'systems',
  },
  {
    name: message.reading.kinds.procfile,
    is: ({ text }) => isProcfile(text),
    advice: message.reading.advice.draft,
    page: 'services',
  },
]

/** Each line is `name: command`. As the beginning of a plan looks alike, the names or the commands have to be typical. */
function isProcfile(text: string): boolean {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line))
  return (
    lines.every((line) => /^(?!(?:title|hypothesis|name|run):)[\w-]+:[ \t]*[^\s{[|>]/.test(line)) &&
    lines.some((line) => /^(?:web|worker|release):|^[\w-]+:[ \t]*\.?\/| --?[a-z]/.test(line))
  )
}

/** A file is recognized by so many characters, unless it is one JSON document. */
const SAMPLE_CHARS = 64 * 1024

/** The first key of a file that is in its right place. This saves parsing a plan again at each keystroke. */
const MARKS: Partial<Record<Wanted, RegExp>> = {
  plan: /^faultline *:/m,
  description: /^system *: *\d/m,
  target: /^target *: *\d/m,
}

/**
 * Says what a file is and what to do, as one sentence that begins with "this is".
 *
 * @param text the file, or its beginning
 * @returns null if the file is what is wanted, or nothing that is known
 */
export function wrongKindOf(text: string, wanted: Wanted): Message | null {
  if (MARKS[wanted]?.test(text)) return null
  const sample = sampleOf(text.replace(/^\uFEFF/, ''))
  const matches = ownKinds.filter((kind) => kind.is(sample))
  if (matches.some(({ name }) => name === wantedNames[wanted])) return null
  const [own] = matches
  const kind = own ?? foreignKinds.find((one) => one.is(sample))
  if (!kind) return null
  const advice = kind.adviceFor?.[wanted]
  const [what, page] = [advice ?? kind.advice, (advice && PAGES[wanted]) ?? kind.page]
  return own
    ? message.reading.wrongKind(kind.name, wantedNames[wanted], what, page)
    : message.reading.cannotImport(kind.name, what, page)
}

/** Keys of a description, and of its services, that no compose file has. */
const DESCRIPTION_KEYS = ['system', 'compose', 'requests', 'settings', 'run', 'ports', 'client', 'env']
const SERVICE_KEYS = ['run', 'use', 'at', 'answers']

/** Whether a file that was given as a description is a compose file instead. In doubt, it is a description. */
export function isComposeFile(whole: string): boolean {
  const text = whole.replace(/^\uFEFF/, '')
  if (/^["']?system["']? *:/m.test(text)) return false
  const sample = sampleOf(text)
  return (
    isCompose(sample) &&
    !hasAny(sample.top, ...DESCRIPTION_KEYS) &&
    !fieldsIn(sample.top['services']).some((service) => hasAny(service, ...SERVICE_KEYS))
  )
}

/** The pages for `adviceFor`. */
const PAGES: Partial<Record<Wanted, string>> = {
  description: 'systems',
  journal: 'beyond',
  target: 'beyond',
  baseline: 'gate',
}

/** @throws FaultlineError `usage` if the file is known to be something else */
export function requireKind(file: Text, text: string, wanted: Wanted): void {
  const sentence = wrongKindOf(text, wanted)
  if (sentence !== null) throw new FaultlineError('usage', message.grammar.labelled(file, sentence))
}

function sampleOf(whole: string): Sample {
  const text = whole.slice(0, SAMPLE_CHARS)
  const json = jsonOf(whole) ?? jsonOf(text.trimStart().split('\n', 1)[0]!)
  const documents = (isFields(json) || Array.isArray(json) ? [json] : yamlIn(text)).flat().filter(isFields)
  const objects = documents.flatMap((one) => [one, ...fieldsIn(one['items'])])
  return { text, top: objects[0] ?? {}, objects }
}

/** Returns what can be read of each document, also of one that is cut off or has errors. */
function yamlIn(text: string): unknown[] {
  try {
    return parseAllDocuments(text, { uniqueKeys: false, merge: true, logLevel: 'silent', prettyErrors: false }).map(
      (document): unknown => document.toJS(),
    )
  } catch {
    return [] // it is nested too deeply, or an alias has no anchor
  }
}
