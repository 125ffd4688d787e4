/** Observations of three healthy nodes, of which n1 leads. Each test overrides some of them in certain seconds. */
import type { DiagnosisFinding } from '@shared/run/figures/diagnosis'
import type { Cause } from '@shared/vocabulary/diagnosis'
import { diagnose } from '../../../src-main/judge/diagnosis/diagnose'
import {
  type LinkReport,
  type ObservedNodeReport,
  type Observed,
  type Probe,
  type ObservedRequest,
  signals,
} from '../../../src-main/judge/diagnosis/observed'

export interface Odd {
  seconds?: number
  nodes?: readonly string[]
  /** a node's reports in this second; null = none */
  report?(node: string, second: number): Partial<ObservedNodeReport> | null
  /** a node's report about a peer */
  link?(node: string, peer: string, second: number): Partial<LinkReport>
  probe?(node: string, second: number, way: Probe['way']): Partial<Probe>
  /** each of the 20 requests of a second */
  request?(second: number): Partial<ObservedRequest> & { lateMs?: number }
  rest?: Partial<Observed>
}

const REPORTS = 5
/** fsyncs between two reports */
const SYNCS = 10
const REQUESTS = 20
export const ODD_FROM = 10

export function watched({
  seconds = 20,
  nodes = ['n1', 'n2', 'n3'],
  report,
  link,
  probe,
  request,
  rest,
}: Odd): Observed {
  const every = <T>(count: number, make: (second: number, atMs: number) => T[]): T[] =>
    Array.from({ length: seconds * count }, (_, index) =>
      make(Math.floor(index / count), Math.floor((index * 1_000) / count) + 1),
    ).flat()
  const spentMs = new Map(nodes.map((node) => [node, 0]))
  return {
    ...{
      signals,
      timers: { heartbeatMs: 50, electionTimeoutMs: 150 },
      voters: [...nodes],
      learners: [],
      endMs: seconds * 1_000,
      lastWords: [],
      members: [],
      alerts: [],
    },
    reports: every(REPORTS, (second, atMs) =>
      nodes.flatMap((node): ObservedNodeReport[] => {
        const said = report ? report(node, second) : {}
        if (said === null) return []
        const links = nodes
          .filter((peer) => peer !== node)
          .map((peer) => ({ peer, readings: trip(1), silentMs: 30, ...link?.(node, peer, second) }))
        const count = second * REPORTS + (atMs % 1_000) / 200
        const { fsyncMsMax = 2 } = said
        spentMs.set(node, spentMs.get(node)! + (SYNCS * fsyncMsMax) / 2) // the slowest fsync takes twice the mean
        const syncs = { fsyncMsMax, fsyncs: count * SYNCS, fsyncMsSum: spentMs.get(node)!, fsyncPendingMs: 0 }
        return [
          {
            atMs,
            node,
            boot: 'a',
            role: node === 'n1' ? 'leader' : 'follower',
            term: 1,
            commit: 1,
            loopLagMsMax: 2,
            ...syncs,
            links,
            ...said,
          },
        ]
      }),
    ),
    probes: every(1, (second, atMs) =>
      nodes.flatMap((node) =>
        (['straight', 'client'] as const).map((way): Probe => ({
          atMs: atMs + 500,
          node,
          way,
          answeredMs: 1,
          isSilent: false,
          cpuMs: second * 50,
          ...probe?.(node, second, way),
        })),
      ),
    ),
    requests: every(REQUESTS, (second, atMs) => {
      const { lateMs = 3, ...other } = request?.(second) ?? {}
      return [
        {
          dueMs: atMs,
          sentMs: atMs,
          settledMs: atMs + lateMs,
          isGood: true,
          isError: false,
          attempts: 1,
          writtenTo: 'n1',
          ...other,
        },
      ]
    }),
    ...rest,
  }
}

export const trip = (medianMs: number, minMs = medianMs, maxMs = medianMs): NonNullable<LinkReport['readings']> => ({
  medianMs,
  minMs,
  maxMs,
})

/** Returns whether the second lies in the faulty interval, which begins with the eleventh second. */
export const isOdd = (second: number, lasts = 6): boolean => second >= ODD_FROM && second < ODD_FROM + lasts

export const findingsOf = (odd: Odd): DiagnosisFinding[] =>
  diagnose(watched(odd)).incidents.flatMap(({ findings }) => findings)
export const causesOf = (odd: Odd): Cause[] => findingsOf(odd).map(({ cause }) => cause)
