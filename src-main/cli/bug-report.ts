/**
 * The file of `faultline doctor --report`: versions, checks and the last errors. It is made only of parts that are known
 * to be harmless, so it has no path, name, plan or value of a variable. Like all logs, it is in English.
 */
import { existsSync, readFileSync } from 'node:fs'
import { availableParallelism, release, totalmem } from 'node:os'
import { texts as english } from '@shared/languages/en'
import { language } from '@shared/languages/language'
import { isMessage, isText, type Text } from '@shared/languages/text'
import { entryAt } from '@shared/languages/translated'
import { VERSION } from '@shared/version'
import type { Check } from '../engine/doctor'
import { ERROR_SOURCES, fixedWordsIn, type LoggedError } from '../lab/processes/error-log'
import { appFolder, isCheckout, root } from '../setup/places.mjs'
import { run } from '../setup/run.mjs'
import { aligned } from './layout'

const ERRORS_PER_SOURCE = 10
const TOOL_MS_MAX = 10_000
const LEFT_OUT = '…'
/** The report says which of these are set. */
const VARIABLES =
  /^(FAULTLINE_(DATA|ENGINE|ETCD|LANG|NODE_PATH|STAND_IN_IMAGE|TOXIPROXY)|DOCKER_(CONTEXT|HOST)|ELECTRON_(DISABLE_SANDBOX|MIRROR|OVERRIDE_DIST_PATH)|NODE_OPTIONS|HTTPS?_PROXY|(WAYLAND_)?DISPLAY|WSL_DISTRO_NAME|CI)$/i

export const signOf = ({ ok, found, needed }: Check): string => (ok ? (found === null ? '–' : '✓') : needed ? '✗' : '!')

/** @param errors the oldest first */
export async function bugReport(checks: readonly Check[], errors: readonly LoggedError[]): Promise<string> {
  const sections = {
    Versions: aligned(await versions()),
    Checks: aligned(
      checks.map((check) => [
        `${signOf(check)} ${String(check.name)}`,
        check.found === null ? 'missing' : withoutNames(check.found),
      ]),
    ),
    ...Object.fromEntries(
      ERROR_SOURCES.map((source) => {
        const last = errors.filter((error) => error.source === source).slice(-ERRORS_PER_SOURCE)
        return [`Last errors of the ${source}`, last.length === 0 ? ['none recorded'] : last.flatMap(errorLines)]
      }),
    ),
  }
  const parts = Object.entries(sections).map(
    ([title, lines]) => `## ${title}\n\n\`\`\`text\n${lines.join('\n')}\n\`\`\``,
  )
  return `# Faultline bug report\n\nWhat I did, and what I expected:\n\n${parts.join('\n\n')}\n`
}

async function versions(): Promise<string[][]> {
  const [npm, go, commit] = await Promise.all([
    outputOf('npm', ['--version']),
    outputOf('go', ['version']),
    isCheckout ? outputOf('git', ['rev-parse', '--short', 'HEAD']) : '',
  ])
  const installation = isCheckout ? `clone ${commit}`.trim() : appFolder === null ? 'npm package' : 'desktop app'
  const variables = Object.keys(process.env).filter((name) => VARIABLES.test(name))
  return [
    ['date', new Date().toISOString()],
    ['Faultline', `${VERSION} (${installation}), language ${language}`],
    ['Node', process.versions.node],
    ['npm', numberIn(npm)],
    ['Go', numberIn(go)],
    ['system', [`${process.platform} ${numberIn(release())}`, process.arch, ...distribution()].join(', ')],
    ['hardware', `${availableParallelism()} cores, ${Math.round(totalmem() / 2 ** 30)} GiB`],
    ['runs as root', process.getuid?.() === 0 ? 'yes' : 'no'],
    ['variables set', variables.toSorted().join(', ') || 'none'],
  ]
}

/** Returns an empty text if the program is missing or fails. */
async function outputOf(program: string, args: string[]): Promise<string> {
  const ended = await run(program, args, { cwd: root, timeoutMs: TOOL_MS_MAX })
  return ended.code === 0 ? ended.stdout.trim() : ''
}

/** Leaves out the suffix of a version, which can name the company or the computer that built it. */
const numberIn = (output: string): string => /\d+(\.\d+)+/.exec(output)?.[0] ?? 'missing'

/** Returns a name such as "ubuntu 24.04", on Linux. */
function distribution(): string[] {
  if (!existsSync('/etc/os-release')) return []
  const fields = readFileSync('/etc/os-release', 'utf8')
  return [
    ['ID', 'VERSION_ID'].flatMap((key) => new RegExp(`^${key}="?([\\w.-]+)`, 'm').exec(fields)?.[1] ?? []).join(' '),
  ]
}

/** Keeps the sentence of a finding. Of each text in it, only a number at its start and fixed words remain. */
function withoutNames(finding: Text): string {
  if (isMessage(finding)) {
    const entry = entryAt(english, finding.$message)
    return typeof entry === 'function' ? String(entry(...finding.values.map(harmless))) : finding.english
  }
  const amount = /^(\d+([.,]\d+)*( [kMGT]?B\b)?|unlimited$)/.exec(finding)?.[0]
  return amount === finding ? amount : [amount ?? [], fixedWordsIn(finding), LEFT_OUT].flat().join(' ')
}

function harmless(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(harmless)
  if (isText(value)) return withoutNames(value)
  return typeof value === 'object' && value !== null ? LEFT_OUT : value
}

const errorLines = ({ at, version, what, stack }: LoggedError): string[] => [
  `${at}  ${version}  ${what.join(', ') || 'Error'}`,
  ...stack.map((frame) => `    at ${frame}`),
]
