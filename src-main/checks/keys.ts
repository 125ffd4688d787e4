/**
 * Reads the keys that the checks of the data ask for, after the load. The reads are recorded as operations of a client
 * of their own, so the checks find them in the history.
 */
import type { Message } from '@shared/languages/text'
import type { Capability } from '@shared/plan/capabilities'
import { type DataCheck, checks, checksFor } from '@shared/plan/expectations/data-checks'
import type { RetrySettings } from '@shared/plan/load/client'
import { type OperationRecord, READ_BACK } from '@shared/run/records/operation'
import { createClient } from '../load/client'
import { ClientPrograms } from '../load/client-programs'
import { apiOf } from '../load/groups'
import type { WorkloadConfig } from '../load/protocol'

const AT_ONCE = 8
const WITHIN_MS = 20_000
/** The cluster may still be recovering. */
const RETRY: RetrySettings = { times: 5, backoff: 'fixed', waitMs: 100, maxWaitMs: 100, jitter: 'none', budget: null }

/** Collects the keys to read, while the load runs. */
export class KeysToRead {
  private readonly wanted: NonNullable<DataCheck['readBack']>[]
  private readonly keys = new Set<string>()

  constructor(capabilities: readonly Capability[]) {
    this.wanted = checksFor(capabilities)
      .flatMap((name) => checks[name].readBack ?? [])
      .filter(({ unless }) => unless === undefined || !capabilities.includes(unless))
  }

  /** whether any check reads keys in this run */
  get isNeeded(): boolean {
    return this.wanted.length > 0
  }

  add(operations: readonly OperationRecord[]): void {
    for (const { keyOf } of this.wanted) {
      for (const operation of operations) {
        const key = keyOf(operation)
        if (key !== undefined) this.keys.add(key)
      }
    }
  }

  all(): string[] {
    return [...this.keys]
  }
}

/**
 * Reads the keys as the clients of the first group would.
 *
 * @param now ns since load start
 * @param leader the node to ask; null = the client finds one that answers
 * @param onBroken is called with what is wrong with a client program
 * @returns the reads that were answered
 */
export async function readKeys(
  config: WorkloadConfig,
  keys: readonly string[],
  now: () => number,
  leader: string | null,
  onBroken: (what: Message) => void,
): Promise<OperationRecord[]> {
  const { described, groups } = config
  if (keys.length === 0 || (described?.kind === 'requests' && described.read === null)) return []
  const { nodes, load } = groups[0]!
  const { connectTimeoutMs, readTimeoutMs } = load.client
  const programs = described?.kind === 'program' ? new ClientPrograms({ ...described, copies: 1 }, onBroken) : undefined
  const client = createClient(
    nodes,
    { connectTimeoutMs, readTimeoutMs, pool: null, retry: RETRY, ...(leader !== null && { followLeader: true }) },
    now,
    Math.random,
    apiOf(config),
    programs,
  )
  if (leader !== null) client.follow(leader)
  const untilNs = now() + WITHIN_MS * 1e6
  const left = [...keys]
  const reads: OperationRecord[] = []
  const work = async (): Promise<void> => {
    for (let key = left.pop(); key !== undefined && now() < untilNs; key = left.pop()) {
      const intendedNs = Math.round(now())
      const {
        outcome,
        result = null,
        startNs,
        settledNs,
        node,
        attempts,
      } = await client.execute({ op: 'get', key, value: null, expect: null, client: READ_BACK, seq: 0 })
      const endNs = Math.round(settledNs)
      if (outcome === 'ok')
        reads.push({
          client: READ_BACK,
          key,
          op: 'get',
          outcome,
          result,
          intended_ns: intendedNs,
          start_ns: Math.round(startNs),
          end_ns: endNs,
          settled_ns: endNs,
          censored: false,
          checked: true,
          node,
          attempts,
        })
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, work))
  client.close()
  return reads
}
