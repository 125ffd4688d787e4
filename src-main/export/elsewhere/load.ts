/**
 * Sends the load of a plan to a cluster that the user names, exactly as in a run, and reads every written key back at
 * the end.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { capabilitiesOf } from '@shared/plan/capabilities'
import type { Plan } from '@shared/plan/plan'
import { planDurationMs } from '@shared/plan/time/phases'
import type { CheckReading } from '@shared/run/records/check-reading'
import type { OperationRecord } from '@shared/run/records/operation'
import { requestsOf } from '@shared/descriptions/client/client'
import { fill } from '@shared/descriptions/texts/placeholders'
import { usedVariables } from '@shared/descriptions/texts/secrets'
import type { HostAndPort } from '../../load/attempt'
import { prepareNamed } from '../../load/named/prepare'
import type { WorkloadConfig } from '../../load/protocol'
import { Lab } from '../../lab/lab'
import { RunClock } from '../../lab/processes/clock'
import type { DataFolder } from '../../lab/processes/paths'
import { GeneratorProcess, generatorConfig } from '../../run/generator'
import { ReadBack } from '../../checks/read-back'
import { loadPlanDescription } from '../../applications/loading/located'

/**
 * An experiment elsewhere needs time to start, and for each fault. Load never lasts longer than this multiple of the
 * plan, and its start.
 */
const LONGER_MAX = 2
const EXPERIMENT_START_MS_MAX = 60_000

/** Where clients reach a node, or a replica of a service. */
export interface LoadTarget extends HostAndPort {
  id: string
  /** empty in a cluster */
  service: string
  isHttps: boolean
}

export interface SentLoad {
  /** ascending `start_ns`; times in ns since `startedWallMs` */
  operations: OperationRecord[]
  /** the readings of the declared checks; absent = the load broke off */
  readings?: CheckReading[]
  startedWallMs: number
  /** requests that could not be sent in time */
  notSent: number
  /** why the load broke off; the requests until then are kept */
  failure?: unknown
}

export interface LoadListener {
  /**
   * The load begins now.
   * @returns an experiment that has to end first; the load then continues for the recovery phase
   */
  started(): Promise<unknown> | null
  settled(operations: readonly OperationRecord[]): void
}

/**
 * @param halted resolves to end the load early
 */
export async function sendLoad(
  plan: Plan,
  seed: number,
  targets: readonly LoadTarget[],
  data: DataFolder,
  halted: Promise<void>,
  { started, settled }: LoadListener,
): Promise<SentLoad> {
  const clock = new RunClock()
  const nodes = targets.map(({ id, host, port }) => ({ id, host, port }))
  const config: WorkloadConfig = {
    ...generatorConfig(
      plan,
      seed,
      clock,
      () => nodes,
      plan.cluster.system === 'described' ? requestsFor(plan, targets) : undefined,
    ),
    durationMs: LONGER_MAX * planDurationMs(plan) + EXPERIMENT_START_MS_MAX,
  }
  // Nodes elsewhere report nothing to the lab.
  const toRead = new ReadBack(
    capabilitiesOf(plan).filter((capability) => capability !== 'node-reports'),
    config,
  )
  let isHalted = false
  void halted.then(() => (isHalted = true))
  const lab = new Lab(data)
  const operations: OperationRecord[] = []
  let generator: GeneratorProcess | null = null
  let startedWallMs = 0
  try {
    const broken = new Promise<never>((_resolve, reject) => {
      generator = new GeneratorProcess(lab, config, {
        batch: (batch) => {
          toRead.add(batch.operations)
          for (const operation of batch.operations) operations.push(operation)
          settled(batch.operations)
        },
        interval: () => undefined,
        broken: (what) => reject(new FaultlineError('instrument', what)),
      })
    })
    broken.catch(() => undefined) // also awaited below
    const running = generator!
    await Promise.race([running.untilReady(), broken])
    const startNs = running.start(clock)
    startedWallMs = clock.startedWallMs + startNs / 1e6
    const over = delay((startNs - clock.nowNs()) / 1e6).then(async () => {
      const experiment = started()
      await Promise.all([delay(planDurationMs(plan)), experiment?.then(() => delay(plan.phases.recoveryMs))])
    })
    await Promise.race([over, delay(config.durationMs, undefined, { ref: false }), halted, broken])
    const notSent = await running.finish(plan)
    const now = (): number => clock.nowNs() - startNs
    const read = await toRead.read({
      nodes,
      leader: null,
      now,
      isHalted: () => isHalted,
      onBroken: () => undefined,
      onCredential: lab.hide,
    })
    return {
      operations: [...operations, ...read.operations].toSorted((a, b) => a.start_ns - b.start_ns),
      readings: read.readings,
      startedWallMs,
      notSent: notSent ?? 0,
    }
  } catch (failure) {
    if (operations.length === 0) throw failure
    return { operations: operations.toSorted((a, b) => a.start_ns - b.start_ns), startedWallMs, notSent: 0, failure }
  } finally {
    const isGone = (await (generator as GeneratorProcess | null)?.end()) ?? true
    await lab.close(isGone)
  }
}

/**
 * The requests of a described system. Their placeholders can name what a node has elsewhere too: its id, and no port of
 * this computer.
 */
function requestsFor({ cluster, loads }: Plan, targets: readonly LoadTarget[]): WorkloadConfig['described'] {
  const { description, home, settings } = loadPlanDescription(cluster.described!)
  const { client } = description
  if (client.kind !== 'requests' && (client.kind !== 'named' || client.program !== null))
    throw new FaultlineError('usage', message.journals.clientIsProgram, message.journals.describeRequests)
  const places = cluster.nodes.map(({ id }, index) => {
    const { port } = targets[index] ?? targets[0]!
    return {
      id,
      dir: home,
      ports: Object.fromEntries(description.ports.map((name) => [name, { own: port, public: port }])),
    }
  })
  const context = { description, home, settings, places }
  if (client.kind === 'requests') return requestsOf(client, context)
  const services = [...Map.groupBy(targets, ({ service }) => service)].map(([service, own]) => [
    service,
    { nodes: own.map(({ id }) => id), isHttps: own[0]!.isHttps, host: null },
  ])
  return prepareNamed(
    { ...client, isHttps: false }, // the addresses say it
    {
      home,
      valueOf: (name) => fill(`\${${name}}`, context, places[0]!.id),
      services: Object.fromEntries(services),
      program: null,
      loads,
      checks: description.checks,
      variables: usedVariables(description),
    },
  )
}
