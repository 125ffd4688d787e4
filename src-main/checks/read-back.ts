/** Follows the operations of a load, and reads afterwards what the checks of the data need. */
import type { Message } from '@shared/languages/text'
import type { Capability } from '@shared/plan/capabilities'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { OperationRecord } from '@shared/run/records/operation'
import type { WorkloadConfig } from '../load/protocol'
import { KeysToRead, readKeys } from './keys'
import { type ReadingContext, takeCheckReadings } from './readings'
import { Subjects } from './subjects'
import { CheckWatch, isWatched } from './watch'

export interface ReadBackContext extends Omit<ReadingContext, 'nodes'> {
  /** the node to ask for keys; null = any that answers */
  leader: string | null
  /** all nodes, also those that the load doesn't use */
  nodes: ReadingContext['nodes']
  onBroken(what: Message): void
}

export class ReadBack {
  private readonly keys: KeysToRead
  private readonly subjects: Subjects | null
  private watching: CheckWatch | null = null

  constructor(
    capabilities: readonly Capability[],
    private readonly config: WorkloadConfig,
  ) {
    const { described } = config
    this.keys = new KeysToRead(capabilities)
    this.subjects = described?.kind === 'named' && described.checks?.length ? new Subjects(described) : null
  }

  /** whether any check reads something in this run */
  get isNeeded(): boolean {
    return this.keys.isNeeded || this.subjects !== null
  }

  /** Takes the remembered values out of the operations, so that nothing else gets them. */
  add(operations: readonly OperationRecord[]): void {
    this.keys.add(operations)
    for (const operation of operations) {
      this.subjects?.add(operation)
      delete operation.remembered
    }
  }

  /** Reads the checks of single requests during the load, instead of afterwards. */
  watch(context: ReadBackContext): void {
    if (this.subjects?.workload.checks!.some(isWatched))
      this.watching = new CheckWatch(this.subjects, { ...context, nodes: this.nodesOf(context) })
  }

  /** null = nothing is read during the load */
  get watched(): CheckWatch | null {
    return this.watching
  }

  /** Call it when the last request has settled. */
  async read(context: ReadBackContext): Promise<{ operations: OperationRecord[]; readings: CheckReading[] }> {
    const { config, keys, subjects } = this
    const checks = subjects?.workload.checks!.filter((check) => !this.watching || !isWatched(check))
    return {
      operations: await readKeys(config, keys.all(), context.now, context.leader, context.onBroken),
      readings: subjects ? await takeCheckReadings(subjects, { ...context, nodes: this.nodesOf(context) }, checks) : [],
    }
  }

  private nodesOf({ nodes }: ReadBackContext): ReadBackContext['nodes'] {
    const ofLoad = this.config.groups[0]!.nodes
    return [...ofLoad, ...nodes.filter(({ id }) => !ofLoad.some((node) => node.id === id))]
  }
}
