import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { dirname, resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { planDurationMs } from '@shared/plan/phases'
import type { Plan } from '@shared/plan/plan'
import { formatOperation } from '@shared/run/history'
import type { OperationRecord } from '@shared/run/operation'
import { dataFolder } from '../../engine/processes/paths'
import { sendLoad, type SentLoad } from '../../engine/elsewhere/load'
import { sweepAll } from '../../janitor/sweep'
import { saveRecording } from '../../output/recording'
import { requireOutput, requireOutputFile } from '../../output/write'
import { EXIT } from '../../setup/exit-codes.mjs'
import type { Address } from '../../workload/attempt'
import { onInterrupt } from '../interrupt'
import { readPlan, seedFor, setHelp } from '../plan-file'
import { required } from '../values'
import type { Verb } from '../verb'

const PROGRESS_EVERY_MS = 5_000

export const load: Verb = {
  name: 'load',
  usage: '--plan PLAN --to URL… [--with COMMAND] [--out FILE]',
  summary: "send a plan's load to a cluster that runs elsewhere, and write the history",
  example: 'faultline load --plan leader-crash --to http://etcd-0.staging:2379 http://etcd-1.staging:2379',
  words: [0, 8],
  help: [
    '  --plan PLAN          the plan with the load, its clients and the system',
    '  --to URL…            where clients connect: one address for each node of the plan, or a single one for all',
    '  --with COMMAND       start this shell command when the load begins, such as `chaos run experiment.yaml`, and wait for its end',
    setHelp,
    '  --variant NAME       use the values of this variant',
    "  --seed N             use this seed instead of the plan's",
    '  --out FILE           write the history to FILE (default history.jsonl)',
  ].join('\n'),
  async run({ positionals, values, sets, out }) {
    const { plan } = readPlan(required(values, 'plan', '`faultline plans` lists all plans.'), sets, values.variant)
    const urls = [required(values, 'to', 'Name the addresses of the cluster: there is no default.'), ...positionals]
    const addresses = addressesOf(urls, plan)
    const wanted = resolve(String(values.out ?? 'history.jsonl'))
    if (values.out === undefined) requireOutput(dirname(wanted), 'load', [])
    else requireOutputFile(wanted, 'load')
    const data = dataFolder()
    await sweepAll(data.root)
    let isStopped = false
    const halted = new Promise<void>((stop) =>
      onInterrupt(() => {
        isStopped = true
        stop()
      }),
    )
    out.line(`${plan.title}: ${planDurationMs(plan) / 1000} s of load to ${urls.join(', ')}`)
    let experiment: Promise<void> | null = null
    const failures: unknown[] = []
    const failed = new AbortController()
    const fail = (error: unknown): void => {
      failures.push(error)
      failed.abort()
    }
    const over = Promise.race([halted, once(failed.signal, 'abort').then(() => undefined)])
    const sent = await sendLoad(plan, seedFor(plan, values.seed), addresses, data, over, {
      started() {
        out.line('The load begins.')
        if (typeof values.with === 'string') experiment = ended(values.with).then(warnIfEarly(plan, out.line), fail)
        return experiment
      },
      settled: progress(out.line),
    })
    if ('failure' in sent) failures.push(sent.failure)
    const isComplete = !isStopped && failures.length === 0
    const file = saveRecording(wanted, () => historyLines(sent), { isComplete, spareDir: data.root })
    await experiment
    if (failures.length > 0 && !isStopped) {
      out.line(`The ${sent.operations.length} requests until then are in ${file}.`)
      throw failures[0]
    }
    if (sent.notSent > 0) out.line(`${sent.notSent} requests could not be sent in time: lower the rate.`)
    out.line(
      `${sent.operations.length} requests in ${file}. Next, with the times of the faults:\n  faultline judge --plan ${String(values.plan)} --history ${file} --journal journal.json`,
    )
    out.document({ history: file, requests: sent.operations.length, not_sent: sent.notSent })
    return isStopped ? EXIT.canceled : EXIT.held
  },
}

function addressesOf(urls: readonly string[], { cluster }: Plan): Address[] {
  if (urls.length !== 1 && urls.length !== cluster.nodes.length)
    throw new FaultlineError(
      'usage',
      `The plan has ${cluster.nodes.length} nodes, and ${urls.length} addresses are given.`,
      'Name one address for each node, or a single one for all.',
    )
  return urls.map((url) => {
    const parsed = URL.parse(/^[\w.-]+:\d+$/.test(url) ? `http://${url}` : url)
    if (!parsed || parsed.protocol !== 'http:' || parsed.pathname !== '/')
      throw new FaultlineError(
        'usage',
        `${url} is not an address like http://host:2379.`,
        'Encrypted connections are not possible: use `kubectl port-forward`, for example.',
      )
    return { host: parsed.hostname.replace(/^\[|\]$/g, ''), port: Number(parsed.port || 80) }
  })
}

/** Runs a command with its output on stderr, and resolves when it has ended. */
async function ended(command: string): Promise<void> {
  const child = spawn('sh', ['-c', command], { stdio: ['ignore', process.stderr.fd, process.stderr.fd] })
  const [code] = (await once(child, 'exit')) as [number | null]
  if (code !== 0)
    throw new FaultlineError(
      'usage',
      `The command ended with code ${code}: ${command}`,
      'The history is not complete: repeat the experiment.',
    )
}

/** Returns what to call when the command has ended. One such as `kubectl apply` only starts the experiment. */
function warnIfEarly({ phases }: Plan, print: (line: string) => void): () => void {
  const dueMs = performance.now() + phases.warmupMs + phases.baselineMs
  return () => {
    if (performance.now() >= dueMs) return
    print('The command has ended before the faults are due, so the load may end too early.')
    print('Use one that waits for the experiment: for Chaos Mesh, `sh run.sh`.')
  }
}

/** Prints every few seconds how many requests succeeded since the last line. */
function progress(print: (line: string) => void): (operations: readonly OperationRecord[]) => void {
  let [nextMs, ok, all] = [performance.now() + PROGRESS_EVERY_MS, 0, 0]
  return (operations) => {
    all += operations.length
    ok += operations.filter(({ outcome }) => outcome === 'ok').length
    if (performance.now() < nextMs) return
    print(`${ok} of ${all} requests succeeded`)
    ;[nextMs, ok, all] = [performance.now() + PROGRESS_EVERY_MS, 0, 0]
  }
}

/** Times count from 1970, so that they can be compared with those of the faults. As numbers they would not be exact. */
function* historyLines({ operations, startedWallMs }: SentLoad): Generator<string> {
  const startNs = BigInt(Math.round(startedWallMs * 1_000)) * 1_000n
  for (const operation of operations)
    yield `${formatOperation(operation)}\n`.replace(
      /"(intended_ns|start_ns|end_ns)":(-?\d+)/g,
      (_all, key: string, ns: string) => `"${key}":${startNs + BigInt(ns)}`,
    )
}
