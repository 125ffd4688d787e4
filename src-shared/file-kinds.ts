/**
 * Recognizes a file that was given in the wrong place: one of another tool, or one of Faultline's with another purpose.
 * Readers ask here before they report details such as unknown keys, which would only confuse.
 */
import { parseAllDocuments } from 'yaml'
import { FaultlineError } from './failure'
import { jsonOf } from './text'

/** What a reader expects. */
export type Wanted = keyof typeof wantedNames

const wantedNames = {
  plan: 'a plan',
  description: 'a system description',
  target: 'the target of an export',
  history: 'a history of requests',
  journal: 'a journal of faults',
  baseline: 'a baseline',
  cluster: 'the output of `faultline up`',
}

type Fields = Record<string, unknown>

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
  name: string
  is(sample: Sample): boolean
  /** what to do with such a file, or in its place */
  advice: string
  /** better advice for some readers */
  adviceFor?: Partial<Record<Wanted, string>>
  /** of the handbook */
  page: string
}

const has = (fields: Fields, ...keys: string[]): boolean => keys.every((key) => Object.hasOwn(fields, key))
const hasAny = (fields: Fields, ...keys: string[]): boolean => keys.some((key) => Object.hasOwn(fields, key))
const isFields = (value: unknown): value is Fields => typeof value === 'object' && value !== null
const fieldsIn = (value: unknown): Fields[] => (isFields(value) ? Object.values(value).filter(isFields) : [])

/** Also finds the line in a Helm template, which is not valid YAML. */
const hasApi =
  (group: RegExp) =>
  ({ text, objects }: Sample): boolean =>
    [...objects.map(({ apiVersion }) => apiVersion), /^apiVersion: *["']?(\S+)/m.exec(text)?.[1]].some(
      (version) => typeof version === 'string' && group.test(version),
    )

/** Keys of a plan that lacks its version, and keys that tell other files from it. */
const PLAN_KEYS = ['cluster', 'load', 'phases', 'timeline']
const OTHER_KEYS = ['system', 'target', 'apiVersion', 'faults', 'client', 'run']
const WRITE_FAULTS = 'write its faults into the `timeline` of a plan'
const RECORD_REQUESTS = 'record single requests with `faultline load`'

/** Faultline's own files, and the journals that it reads. The first match counts. */
const ownKinds: readonly FileKind[] = [
  {
    name: 'the result of a run, a repeat, a comparison or a gate',
    is: ({ top }) =>
      has(top, 'run', 'verdict', 'plan') ||
      has(top, 'repeat', 'runs') ||
      has(top, 'comparison', 'configurations') ||
      has(top, 'answer', 'plans'),
    advice: 'pass its id to `faultline show RUN`',
    adviceFor: { baseline: 'measure a baseline with `faultline baseline save PLAN --out FILE`' },
    page: 'reports',
  },
  {
    name: wantedNames.plan,
    is: ({ top }) =>
      has(top, 'faultline') ? !has(top, 'verdict') : hasAny(top, ...PLAN_KEYS) && !hasAny(top, ...OTHER_KEYS),
    adviceFor: { description: 'a plan names its description in `cluster.system`' },
    advice: 'run it with `faultline run FILE`, or check it with `faultline plan check FILE`',
    page: 'plans',
  },
  {
    name: wantedNames.description,
    is: ({ top }) => typeof top['system'] === 'number' || (has(top, 'run', 'ports') && !has(top, 'faultline')),
    advice: 'start it with `faultline system try FILE`, or name it in `cluster.system` of a plan',
    page: 'systems',
  },
  {
    name: wantedNames.target,
    is: ({ top }) => typeof top['target'] === 'number',
    advice: '`faultline export PLAN` reads it from the folder in --out',
    page: 'beyond',
  },
  {
    name: wantedNames.baseline,
    is: ({ top }) => has(top, 'baseline', 'plans'),
    advice: 'pass it to `faultline gate PLAN --baseline FILE`',
    page: 'gate',
  },
  {
    name: wantedNames.history,
    is: ({ top }) => has(top, 'client', 'op') && hasAny(top, 'start_ns', 'outcome'),
    advice: 'pass it to `faultline check FILE`, or to `faultline judge --history FILE`',
    page: 'clusters',
  },
  {
    name: wantedNames.journal,
    is: ({ top, objects }) =>
      (has(top, 'run') && hasAny(top, 'experiment', 'rollbacks', 'chaoslib-version')) ||
      (Array.isArray(top['faults']) && !hasAny(top, 'verdict', 'faultline', 'title')) ||
      (top['kind'] === 'List' && objects.length === 1) ||
      objects.some(({ kind }) => typeof kind === 'string' && /^(?:WorkflowNode|Event)(?:List)?$/.test(kind)) ||
      objects.some(({ spec }) => isFields(spec) && has(spec, 'templateName')),
    advice: 'pass it to `faultline judge --journal FILE`',
    page: 'beyond',
  },
  {
    name: wantedNames.cluster,
    is: ({ top }) => has(top, 'nodes', 'admin', 'token'),
    advice: 'pass it to `faultline export PLAN --cluster FILE`',
    page: 'beyond',
  },
]

/** Files of other tools. The first match counts. */
const foreignKinds: readonly FileKind[] = [
  {
    name: 'a Chaos Mesh experiment',
    is: hasApi(/^chaos-mesh\.org\//),
    advice: 'write its faults into the `timeline` of a plan, which `faultline export PLAN` turns into a Workflow',
    adviceFor: { journal: 'save the journal with `kubectl get workflownodes,events -o json`' },
    page: 'beyond',
  },
  { name: 'a LitmusChaos experiment', is: hasApi(/^litmuschaos\.io\//), advice: WRITE_FAULTS, page: 'faults' },
  {
    name: 'an OpenSLO file',
    is: hasApi(/^openslo(?:\.com)?\//),
    advice: 'write its objectives into the `slos` of a plan',
    page: 'slos',
  },
  {
    name: 'a Kubernetes manifest',
    is: (sample) => hasApi(/./)(sample) && (has(sample.top, 'kind') || /^kind:/m.test(sample.text)),
    advice: 'write the command of each container into a system description',
    adviceFor: {
      journal: 'save the journal with `kubectl get workflownodes,events -o json`',
      target: 'move it away, export again, and fill in the new target.yaml',
    },
    page: 'systems',
  },
  {
    name: 'a Docker Compose file',
    is: ({ top }) => fieldsIn(top['services']).some((one) => hasAny(one, 'image', 'build', 'extends', 'command')),
    advice: 'write the command of each service into a system description',
    page: 'systems',
  },
  {
    name: 'a Chaos Toolkit experiment',
    is: ({ top }) => Array.isArray(top['method']) || has(top, 'steady-state-hypothesis'),
    advice: 'write its faults into the `timeline` of a plan, which `faultline export PLAN` turns into an experiment',
    adviceFor: { journal: 'pass the journal.json that `chaos run` writes' },
    page: 'beyond',
  },
  {
    name: 'a Toxiproxy configuration',
    is: ({ objects }) => objects.some((one) => has(one, 'listen', 'upstream')),
    advice: 'describe your system, and Faultline creates a proxy for each link',
    page: 'systems',
  },
  {
    name: 'a Jepsen history',
    is: ({ text, objects }) =>
      /^[ [(]*(?:#[\w.]+ ?)?\{(?=:)[^}]*?:type :(?:invoke|ok|fail|info)\b|^(?:\d+|:nemesis)[ \t]+:(?:invoke|info)[ \t]+:/m.test(
        text,
      ) || objects.some((one) => has(one, 'type', 'f', 'process')),
    advice: 'convert each invocation and its completion to one line of JSON for `faultline check FILE`',
    page: 'clusters',
  },
  {
    name: 'a k6 script',
    is: ({ text }) => /^[^#\n]*(?:\bfrom |\brequire\()["']k6(?:\/[\w/-]+)?["']/m.test(text),
    advice: 'write its rate into the `load` of a plan, and its thresholds into `expect`',
    page: 'plans',
  },
  {
    name: 'a k6 result',
    is: ({ text, top }) =>
      (has(top, 'metric', 'data') && ['Metric', 'Point'].includes(top['type'] as string)) ||
      has(top, 'metrics', 'root_group') ||
      (isFields(top['metrics']) && hasAny(top['metrics'], 'http_req_duration', 'iterations')) ||
      text.startsWith('metric_name,timestamp,'),
    advice: RECORD_REQUESTS,
    adviceFor: { baseline: 'measure a baseline with `faultline baseline save PLAN --out FILE`' },
    page: 'beyond',
  },
  {
    name: 'a Dockerfile',
    is: ({ text }) => /^FROM \S+/m.test(text) && /^(?:RUN|CMD|COPY|ENTRYPOINT) /m.test(text),
    advice: 'write the command that it starts into a system description',
    page: 'systems',
  },
  {
    name: 'a Procfile',
    is: ({ text }) => isProcfile(text),
    advice: 'write its commands into `run` of a system description',
    page: 'systems',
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
export function wrongKindOf(text: string, wanted: Wanted): string | null {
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
    ? `this is ${kind.name}, not ${wantedNames[wanted]}: ${what} (see \`faultline handbook ${page}\`)`
    : `this is ${kind.name}, which Faultline can't import: ${what} (see \`faultline handbook ${page}\`)`
}

/** The pages for `adviceFor`. */
const PAGES: Partial<Record<Wanted, string>> = {
  description: 'systems',
  journal: 'beyond',
  target: 'beyond',
  baseline: 'gate',
}

/** @throws FaultlineError `usage` if the file is known to be something else */
export function requireKind(file: string, text: string, wanted: Wanted): void {
  const sentence = wrongKindOf(text, wanted)
  if (sentence !== null) throw new FaultlineError('usage', `${file}: ${sentence}`)
}

function sampleOf(whole: string): Sample {
  const text = whole.slice(0, SAMPLE_CHARS)
  const json = jsonOf(whole) ?? jsonOf(text.trimStart().split('\n', 1)[0]!)
  const documents = (isFields(json) ? [json] : yamlIn(text)).flat().filter(isFields)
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
