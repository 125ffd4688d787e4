/** Translates faults into objects of Chaos Mesh. To add one, add its entry to `translations`. */
import { message } from '@shared/languages/message'
import { isText, type Text } from '@shared/languages/text'
import type { FaultValues } from '@shared/plan/plan'
import { errorAnswers, lostAt } from './chaos-mesh-http'
import { onLinks } from './chaos-mesh-network'
import { type ChaosObject, combined, onlyNotes, type ChaosContext, type Translation } from './chaos-mesh-objects'

const say = message.exporting.chaosMesh

type Translate<V> = (values: V, context: ChaosContext) => Translation

/** Values of Chaos Mesh's own examples; they only matter for bursts. */
const QUEUE = { limit: 20_971_520, buffer: 10_000 }
const [ENOSPC, EIO] = [28, 5]

export function translate(context: ChaosContext): Translation {
  const { fault, values } = context.spec
  if (values['process']) return message.exporting.oneProcess
  const found = (translations[fault] as Translate<FaultValues> | undefined)?.(values, context) ?? say.noSuchFault
  return isText(found) || found.objects.length > 0 ? found : say.noSelector
}

/* eslint-disable-next-line @typescript-eslint/no-explicit-any -- each entry has the values of its own fault */
const translations: Record<string, Translate<any>> = {
  crash({ disk }: { disk: string }, context) {
    if (disk === 'empty') return say.noEmptyDisk
    const hit = context.pods.ofTarget(context.drawn.nodes)
    const changed = hit.map(({ service }) => (service.hasPeers ? say.sigterm : say.sigtermOfReplica))
    return onPods(context, 'PodChaos', { action: 'pod-failure' }, ...changed)
  },
  'power-cut': () => message.powerCut.notExported,
  deploy: () => message.deployments.notExported,
  restart: ({ disk, grace }: { disk: string; grace: number | null }, context) =>
    disk === 'empty'
      ? say.noEmptyDisk
      : onPods(
          context,
          'PodChaos',
          { action: 'pod-kill', gracePeriod: Math.ceil((grace ?? 30_000) / 1000) },
          say.downtime,
        ),

  latency: ({ latency, jitter }: { latency: number; jitter: number }, context) =>
    onLinks(context, { action: 'delay', delay: { latency: `${latency}ms`, jitter: `${jitter}ms` } }),
  bandwidth: ({ rate }: { rate: number }, context) =>
    onLinks(context, { action: 'bandwidth', bandwidth: { rate: `${rate / 1000}kbps`, ...QUEUE } }, say.sharedLimit),
  partition({ mode }: { mode: string }, context) {
    if (mode === 'refuse') return onLinks(context, { action: 'partition', partitionBehavior: 'reject' }, say.newVersion)
    return onLinks(context, { action: 'partition' }, ...(mode === 'drop' ? [say.retransmitted] : []))
  },
  'http-error': errorAnswers,
  'lost-call': lostAt('Request'),
  'lost-answer': lostAt('Response'),
  'dead-connections': () => message.interventions.dead.notExported,
  unresolvable: () => message.containerLinks.unresolvable.notInChaosMesh,
  loss: ({ share }: { share: number }, context) =>
    onLinks(context, { action: 'loss', loss: { loss: percent(share) } }, say.packetsLost),
  duplicate: ({ share }: { share: number }, context) =>
    onLinks(context, { action: 'duplicate', duplicate: { duplicate: percent(share) } }, say.packetsDuplicated),

  'fsync-slow': ({ delay, grow }: { delay: number; grow: number }, context) =>
    onDisk(
      context,
      { action: 'latency', delay: `${delay}ms`, methods: ['fsync'] },
      ...(grow > 0 ? [say.constantDelay] : []),
    ),
  'disk-full': (_values, context) => onDisk(context, { action: 'fault', errno: ENOSPC, methods: ['write'] }),
  'disk-error': (_values, context) => onDisk(context, { action: 'fault', errno: EIO, methods: ['write', 'fsync'] }),
  'disk-hang': (_values, context) => onDisk(context, { action: 'latency', delay: '1h', methods: ['write', 'fsync'] }),

  'clock-step': ({ step }: { step: number }, context) => onPods(context, 'TimeChaos', { timeOffset: `${step}ms` }),
  cpu: ({ share, cores }: { share: number; cores: number }, context) =>
    onPods(context, 'StressChaos', { stressors: { cpu: { workers: cores, load: Math.round(share * 100) } } }),
  memory: ({ size }: { size: number }, context) =>
    onPods(context, 'StressChaos', { stressors: { memory: { workers: 1, size: `${size}B` } } }),
}

const percent = (share: number): string => String(Number((share * 100).toFixed(3)))

/** Returns one object for each service that the target has nodes in. */
function onPods(
  { drawn, pods }: ChaosContext,
  kind: ChaosObject['kind'],
  what: Record<string, unknown>,
  ...changed: Text[]
): Translation {
  const parts = pods.ofTarget(drawn.nodes).map(({ service: { container }, selected, changed }): Translation => {
    if (isText(selected)) return selected
    const spec = { ...selected, ...(container === null ? {} : { containerNames: [container] }), ...what }
    return { objects: [{ kind, spec }], changed }
  })
  return combined([onlyNotes(changed), ...parts])
}

/** Only Faultline's own nodes have faults of the disk, so there is a single service. */
function onDisk(context: ChaosContext, what: Record<string, unknown>, ...changed: Text[]): Translation {
  const { data } = context.pods.services[0]!
  return data === null
    ? say.noData
    : onPods(
        context,
        'IOChaos',
        { volumePath: data, path: `${data}/**/*`, percent: 100, ...what },
        ...changed,
        say.onlyAmd64,
      )
}
