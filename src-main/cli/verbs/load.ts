import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import type { Plan } from '@shared/plan/plan'
import { planDurationMs } from '@shared/plan/time/phases'
import { formatSince } from '@shared/run/records/history'
import type { OperationRecord } from '@shared/run/records/operation'
import { sendLoad, type SentLoad } from '../../export/elsewhere/load'
import { dataFolder } from '../../lab/processes/paths'
import { sweepAll } from '../../lab/janitor/sweep'
import { readingLines, readingsFileOf } from '../../export/elsewhere/readings'
import { saveRecording } from '../../files/recording'
import { requireOutput, requireOutputFile } from '../../files/write'
import { EXIT } from '../../setup/exit-codes.mjs'
import { onInterrupt } from '../interrupt'
import { loadTargets } from '../load-targets'
import { optional, required, words } from '../options'
import { planOptions, readPlan, seedFor } from '../plan-file'
import { takeTurn, waitOption } from '../turn'
import { path, planName, text, usageError } from '../values'
import { verb } from '../verb'

const PROGRESS_EVERY_MS = 5_000
/** A value can have 1 MiB, and a string at most 512. */
const LINES_PER_WRITE = 50
const HISTORY = 'history.jsonl'

const help = texts.help.verbs.load
const say = texts.commands.load

export const load = verb({
  example: 'faultline load --plan leader-crash --to http://etcd-0.staging:2379 http://etcd-1.staging:2379',
  argument: words('URL…', [0, 8], help.urls),
  options: {
    plan: required(planName, help.plan),
    to: required(text('URL'), help.to),
    with: optional(text('COMMAND'), help.with),
    ...planOptions,
    out: optional(path('FILE'), help.out(HISTORY)),
    wait: waitOption,
  },
  async run({ argument: moreUrls, options, out }) {
    const { plan } = readPlan(options.plan, options.set, options.variant)
    const urls = [options.to, ...moreUrls]
    const targets = loadTargets(urls, plan)
    const wanted = options.out ?? resolve(HISTORY)
    if (options.out === undefined) requireOutput(dirname(wanted), 'load', [])
    else requireOutputFile(wanted, 'load')
    using _turn = options.wait ? await takeTurn(plan.title, options) : null
    const data = dataFolder()
    await sweepAll(data.root)
    let isStopped = false
    const halted = new Promise<void>((stop) =>
      onInterrupt(() => {
        isStopped = true
        stop()
      }),
    )
    out.line(say.start(translated(plan.title), planDurationMs(plan) / 1000, urls))
    let experiment: Promise<void> | null = null
    const failures: unknown[] = []
    const failed = new AbortController()
    const fail = (error: unknown): void => {
      failures.push(error)
      failed.abort()
    }
    const over = Promise.race([halted, once(failed.signal, 'abort').then(() => undefined)])
    const sent = await sendLoad(plan, seedFor(plan, options.seed), targets, data, over, {
      started() {
        out.line(say.begins)
        if (options.with !== undefined) experiment = ended(options.with).then(warnIfEarly(plan, out.line), fail)
        return experiment
      },
      settled: progress(out.line),
    })
    if ('failure' in sent) failures.push(sent.failure)
    const isComplete = !isStopped && failures.length === 0
    const file = saveRecording(wanted, () => historyLines(sent), { isComplete, spareDir: data.root })
    if (sent.readings?.length && statSync(file).isFile()) {
      const checked = saveRecording(readingsFileOf(file), () => readingLines(sent), { isComplete, spareDir: data.root })
      out.line(texts.declaredChecks.file.written(checked))
    }
    await experiment
    if (failures.length > 0 && !isStopped) {
      out.line(say.savedSoFar(sent.operations.length, file))
      throw failures[0]
    }
    if (sent.notSent > 0) out.line(say.notSent(sent.notSent))
    out.line(say.written(sent.operations.length, file, options.plan))
    out.document({ history: file, requests: sent.operations.length, not_sent: sent.notSent })
    return isStopped ? EXIT.canceled : EXIT.held
  },
})

/** Runs a command with its output on stderr, and resolves when it has ended. */
async function ended(command: string): Promise<void> {
  const child = spawn('sh', ['-c', command], { stdio: ['ignore', process.stderr.fd, process.stderr.fd] })
  const [code] = (await once(child, 'exit')) as [number | null]
  if (code !== 0) throw usageError(message.commands.load.commandFailed(code, command), message.commands.load.incomplete)
}

/** Returns what to call when the command has ended. One such as `kubectl apply` only starts the experiment. */
function warnIfEarly({ phases }: Plan, print: (line: string) => void): () => void {
  const dueMs = performance.now() + phases.warmupMs + phases.baselineMs
  return () => {
    if (performance.now() < dueMs) print(say.endedEarly)
  }
}

/** Prints every few seconds how many requests succeeded since the last line. */
function progress(print: (line: string) => void): (operations: readonly OperationRecord[]) => void {
  let [nextMs, ok, all] = [performance.now() + PROGRESS_EVERY_MS, 0, 0]
  return (operations) => {
    all += operations.length
    ok += operations.filter(({ outcome }) => outcome === 'ok').length
    if (performance.now() < nextMs) return
    print(say.progress(ok, all))
    ;[nextMs, ok, all] = [performance.now() + PROGRESS_EVERY_MS, 0, 0]
  }
}

/** Times count from 1970, so that they can be compared with those of the faults. As numbers they would not be exact. */
function* historyLines({ operations, startedWallMs }: SentLoad): Generator<string> {
  const startNs = BigInt(Math.round(startedWallMs * 1_000)) * 1_000n
  for (let from = 0; from < operations.length; from += LINES_PER_WRITE)
    yield operations
      .slice(from, from + LINES_PER_WRITE)
      .map((operation) => `${formatSince(startNs, operation)}\n`)
      .join('')
}
