/** Problems of whole processes: crashed, stopped or busy nodes, a slow machine, and members that don't run. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { LOOP_LAG_MS, type Rule, type RuleContext, type Sign } from '../rule'
import { MACHINE, type NodeSecond } from '../seconds'

const SILENT_MS_MIN = 500
/** An idle process uses some hundredths of a core; a stopped one uses none. */
const IDLE_CORES = 0.02
/** A process that was busy, and not stopped, used more. */
const AWAKE_CORES = 0.25

/**
 * The node accepts a direct connection but doesn't answer for max(3 heartbeats, 500 ms), and its process uses no CPU
 * time.
 * Proof: the same process resumes, and its event loop was delayed for at least that time.
 */
export const pause: Rule = {
  cause: 'pause',
  needs: ['probes'],
  detect(context) {
    return [...context.second.nodes.values()].flatMap((node) =>
      context.isExplained(node.node) ? [] : (resumed(node, context) ?? stopped(node, context) ?? []),
    )
  },
}

const silentMs = ({ heartbeatMs }: RuleContext): number => Math.max(3 * heartbeatMs, SILENT_MS_MIN)

function isSilent({ direct }: NodeSecond, context: RuleContext): boolean {
  return direct !== null && (direct.isSilent || (direct.answeredMs ?? 0) > silentMs(context))
}

function stopped(node: NodeSecond, context: RuleContext): Sign | null {
  const { node: about, direct, cores } = node
  if (!isSilent(node, context) || (cores !== null && cores > IDLE_CORES)) return null
  const { baseline } = context
  const answer = {
    what: message.evidence.accepting(about),
    value: direct!.answeredMs ?? 1_000,
    usual: baseline.of(`probe ${about}`),
    unit: 'ms' as const,
  }
  return {
    about,
    evidence: [
      answer,
      { what: message.evidence.cpu(about), value: cores, usual: baseline.of(`cores ${about}`), unit: 'cores' },
    ],
  }
}

function resumed(node: NodeSecond, context: RuleContext): Sign | null {
  const { node: about, reports, isNewBoot, loopLagMs, cores } = node
  const last = context.before.at(-1)?.nodes.get(about)
  const wasSilent = isSilent(node, context) || (last !== undefined && isSilent(last, context))
  if (reports === 0 || isNewBoot || loopLagMs < silentMs(context) || !wasSilent || (cores ?? 0) > AWAKE_CORES)
    return null
  return {
    about,
    isProof: true,
    evidence: [
      {
        what: message.evidence.resumed(about),
        value: loopLagMs,
        usual: context.baseline.of(`lag ${about}`),
        unit: 'ms',
      },
    ],
  }
}

const BUSY_CORES = 0.9
const BUSY_TIMES_BASELINE = 5
const BUSY_SHARED_CORES = 1 / 3

/**
 * The process uses at least 0.9 of a core, and its event loop is delayed by at least 50 ms. If others use the CPU too,
 * the process gets less: then five times its baseline, and a third of a core, are enough.
 */
export const cpu: Rule = {
  cause: 'cpu',
  needs: ['event-loop'],
  detect({ second, baseline, isExplained }) {
    return [...second.nodes.values()].flatMap(({ node, cores, loopLagMs }) => {
      if (isExplained(node) || cores === null || loopLagMs < LOOP_LAG_MS) return []
      const baselineCores = baseline.of(`cores ${node}`)
      const isRaised =
        baselineCores !== null && cores >= Math.max(BUSY_SHARED_CORES, BUSY_TIMES_BASELINE * baselineCores)
      if (cores < BUSY_CORES && !isRaised) return []
      const evidence = [
        { what: message.evidence.cpu(node), value: cores, usual: baselineCores, unit: 'cores' as const },
        {
          what: message.evidence.loopLag(node),
          value: loopLagMs,
          usual: baseline.of(`lag ${node}`),
          unit: 'ms' as const,
        },
      ]
      return [{ about: node, evidence }]
    })
  },
}

/** The node refuses a direct connection. Proof: its process has ended, or it runs as a new one. */
export const crash: Rule = {
  cause: 'crash',
  detect({ second, isExplained }) {
    return [...second.nodes.values()].flatMap(({ node, direct, isNewBoot, hasExited }) => {
      if (isExplained(node) || !second.members.includes(node)) return []
      if (isNewBoot) return [{ about: node, isProof: true, evidence: [statement(message.evidence.newProcess(node))] }]
      if (hasExited) return [{ about: node, isProof: true, evidence: [statement(message.evidence.exited(node))] }]
      const isRefused = direct !== null && direct.answeredMs === null && !direct.isSilent
      return isRefused ? [{ about: node, evidence: [statement(message.evidence.refuses(node))] }] : []
    })
  },
}

const statement = (what: Message) => ({ what, value: null, usual: null, unit: '' as const })

const MACHINE_TIMES_BASELINE = 3
const MACHINE_MORE_MS = 5
/** With this much more load, longer delays are expected. */
const MORE_LOAD = 1.5
/** With fewer nodes, a slow machine can't be told from a slow node. */
const NODES_MIN = 3

/**
 * The event loops of most nodes are delayed at the same time, by 3 × baseline and 5 ms more, without more load. The
 * cause is another program, or a hypervisor that gives the CPU to other machines. Everything takes longer then, also
 * fsyncs and round trips, so delays are not attributed to a disk or a link.
 */
export const machine: Rule = {
  cause: 'machine',
  needs: ['event-loop'],
  detect({ second, baseline, isExplained }) {
    if (second.clients.due >= MORE_LOAD * (baseline.of('due') ?? Infinity)) return []
    const running = [...second.nodes.values()].filter(({ node, reports }) => reports > 0 && !isExplained(node))
    const delayed = running.flatMap(({ node, loopLagMs }) => {
      const baselineMs = baseline.of(`lag ${node}`)
      const isDelayed =
        baselineMs !== null &&
        loopLagMs >= MACHINE_TIMES_BASELINE * baselineMs &&
        loopLagMs >= baselineMs + MACHINE_MORE_MS
      return isDelayed
        ? [{ what: message.evidence.loopLag(node), value: loopLagMs, usual: baselineMs, unit: 'ms' as const }]
        : []
    })
    return running.length >= NODES_MIN && delayed.length * 2 > running.length
      ? [{ about: MACHINE, evidence: delayed }]
      : []
  },
}

/**
 * After a membership change, fewer voters run than a majority needs, and one of the missing voters has no other
 * problem. The cause is the change itself (etcd FAQ: remove the dead member before you add a new one).
 */
export const membership: Rule = {
  cause: 'membership',
  needs: ['raft'],
  detect({ second, isExplained }) {
    if (second.changedMs === null) return []
    const isRunning = (id: string): boolean => (second.nodes.get(id)?.reports ?? 0) > 0
    return second.quorums.flatMap((voters) => {
      const running = voters.filter(isRunning)
      if (running.length > voters.length / 2) return []
      const needed = Math.floor(voters.length / 2) + 1
      const evidence = {
        what: message.evidence.voters(needed, voters.length),
        value: running.length,
        usual: null,
        unit: '' as const,
      }
      return voters.filter((id) => !isRunning(id) && !isExplained(id)).map((about) => ({ about, evidence: [evidence] }))
    })
  },
}
