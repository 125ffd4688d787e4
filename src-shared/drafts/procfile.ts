/** Reads the processes of a Procfile or a package.json, with the variables of the `.env` beside it. */
import { message } from '../languages/message'
import { jsonOf } from '../text'
import { filledLine, withoutAssignments } from './commands'
import { type KnownPart, partKnownAs } from '../descriptions/known-parts'
import { portOptionsIn } from './own-port'
import { nameOf } from '../descriptions/compose/paths'
import { type DraftContent, type DraftService, draftService, type DraftSource } from './types'
import {
  describedVariables,
  expansionLimit,
  firstReading,
  lookupIn,
  type OnUse,
  type Variables,
  parseEnvFile,
  withMarkers,
} from '../descriptions/compose/interpolation'

const PROCESS = /^\s*([\w-]+):\s*(\S.*)$/
/** foreman and honcho give the first process this `PORT`, and each further one 100 more. */
const FIRST_PORT = 5_000
const PORT_STEP = 100
/** A number of a command that may be its port. One in a URL, or after `localhost`, may be that of another server. */
const NUMBER = /(?<=[ =:])(?=\d{4})(?<!:\/\/\S{0,200}|(?:localhost|127\.0\.0\.1)(?::| \S{0,20} ?))\d{4,5}(?![\w.])/g
/** A program alone, or with only its port. */
const WITHOUT_SETTINGS = /^\S+(?: +(?:-p|--port)[ =]\S+)?$/

/** The scripts that start a server, the most probable one first. */
const START_SCRIPTS = { start: 'npm start', dev: 'npm run dev' }
const SAMPLE_ENV_FILES = ['.env.example', '.env.sample', '.env.template']

/**
 * Reads a Procfile, or a package.json as one with the process `web`. A fresh checkout has no `.env`, so its sample takes
 * that place. Returns null for any other text.
 */
export function readProcesses(source: DraftSource, parts: readonly KnownPart[]): DraftContent | null {
  const { scripts } = (jsonOf(source.text) ?? {}) as { scripts?: Record<string, unknown> | null }
  const [, start] = Object.entries(START_SCRIPTS).find(([name]) => typeof scripts?.[name] === 'string') ?? []
  const sample = source.read('.env') === null ? SAMPLE_ENV_FILES.find((name) => source.read(name) !== null) : undefined
  const services = servicesOfProcfile(start ? { ...source, text: `web: ${start}` } : source, parts, sample)
  return services && { services, requests: [], leftOut: sample ? [message.drafts.sampleVariables(sample)] : [] }
}

/** Returns null if the text is no Procfile. @param sample the file that stands for `.env` */
export function servicesOfProcfile(
  source: DraftSource,
  parts: readonly KnownPart[],
  sample?: string,
): DraftService[] | null {
  const lines = source.text.split(/\r?\n/).filter((line) => !/^\s*(?:#|$)/.test(line))
  const processes = lines.map((line) => PROCESS.exec(line.trimEnd())).filter((found) => found !== null)
  if (processes.length === 0 || processes.length < lines.length) return null
  const { PORT: first, ...common } = variablesBeside(source, sample) // each process gets a port of its own
  const dialled = new Set(
    [source.text, ...Object.values(common)]
      .join('\n')
      .match(/(?<=:)\d+/g)
      ?.map(Number),
  )
  const count = expansionLimit(source.name)
  return processes.map(([, name, line], index) => {
    count(JSON.stringify(common).length)
    const { rest, assigned } = withoutAssignments(line!, common)
    const ofVariables = portOptionsIn(filledLine(rest, common)).filter(
      (port) => !parts.some((one) => one.port === port),
    )
    const numbers = [assigned['PORT'], ...(rest.match(NUMBER) ?? []), ...ofVariables].map(Number).filter(Boolean)
    const part = partKnownAs(parts, 'programs', nameOf(rest.split(' ')[0]!))
    if (part)
      return draftService(name!, {
        is: { use: part.use },
        published: samePorts(numbers.concat(part.port ?? [])),
        doubts: WITHOUT_SETTINGS.test(rest) ? [] : [message.drafts.doubts.partSettings(part.use, ['command'])],
      })
    const given = (Number(first) || FIRST_PORT) + PORT_STEP * index
    const usesGiven = dialled.has(given) && !assigned['PORT'] && portOptionsIn(rest).length === 0
    return draftService(name!, {
      is: { run: line! },
      isStep: name === 'release',
      published: samePorts(usesGiven ? [...numbers, given] : numbers),
      env: { ...common },
      more: source.folder === '.' ? {} : { cwd: source.folder },
    })
  })
}

const samePorts = (ports: readonly number[]) => new Map(ports.map((port) => [port, port]))

/** An empty value in a sample is a blank to fill in, so that variable stays unset. */
function variablesBeside(source: DraftSource, sample?: string): Variables {
  const file = sample ?? '.env'
  const text = sample ? source.read(file)!.replace(/^\w+=(?:""|'')?[ \t]*$/gm, '') : source.read(file)
  const count = expansionLimit(file)
  const read = (given: Variables, onUse: OnUse = () => {}) =>
    parseEnvFile(text, (earlier) => lookupIn([given, earlier], onUse, count))
  const { first, markers } = firstReading((onUse) => read({}, onUse))
  return describedVariables(withMarkers(read(markers), first, markers))
}
