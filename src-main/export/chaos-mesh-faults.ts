/** Translates faults into objects of Chaos Mesh. To add one, add its entry to `translations`. */
import { message } from '@shared/languages/message'
import { isText, type Text } from '@shared/languages/text'
import type { FaultValues } from '@shared/plan/plan'
import { errorAnswers, lostAt } from './chaos-mesh-http'
import { onLinks } from './chaos-mesh-network'
import { type ChaosObject, combined, onlyNotes, type ChaosScene, type Translation } from './chaos-mesh-objects'

const say = message.exporting.chaosMesh

type Translate<V> = (values: V, scene: ChaosScene) => Translation

/** Values of Chaos Mesh's own examples; they only matter for bursts. */
const QUEUE = { limit: 20_971_520, buffer: 10_000 }
const [ENOSPC, EIO] = [28, 5]

export function translate(scene: ChaosScene): Translation {
  const { fault, values } = scene.spec
  if (values['process']) return message.exporting.oneProcess
  const found = (translations[fault] as Translate<FaultValues> | undefined)?.(values, scene) ?? say.noSuchFault
  return isText(found) || found.objects.length > 0 ? found : say.noSelector
}

/* eslint-disable-next-line @typescript-eslint/no-explicit-any -- each entry has the values of its own fault */
const translations: Record<string, Translate<any>> = {
  crash({ disk }: { disk: string }, scene) {
    if (disk === 'empty') return say.noEmptyDisk
    const hit = scene.pods.ofTarget(scene.drawn.nodes)
    const changed = hit.map(({ service }) => (service.hasPeers ? say.sigterm : say.sigtermOfReplica))
    return onPods(scene, 'PodChaos', { action: 'pod-failure' }, ...changed)
  },
  'power-cut': () => message.powerCut.notExported,
  deploy: () => message.deployments.notExported,
  restart: ({ disk, grace }: { disk: string; grace: number | null }, scene) =>
    disk === 'empty'
      ? say.noEmptyDisk
      : onPods(
          scene,
          'PodChaos',
          { action: 'pod-kill', gracePeriod: Math.ceil((grace ?? 30_000) / 1000) },
          say.downtime,
        ),

  latency: ({ latency, jitter }: { latency: number; jitter: number }, scene) =>
    onLinks(scene, { action: 'delay', delay: { latency: `${latency}ms`, jitter: `${jitter}ms` } }),
  bandwidth: ({ rate }: { rate: number }, scene) =>
    onLinks(scene, { action: 'bandwidth', bandwidth: { rate: `${rate / 1000}kbps`, ...QUEUE } }, say.sharedLimit),
  partition({ mode }: { mode: string }, scene) {
    if (mode === 'refuse') return onLinks(scene, { action: 'partition', partitionBehavior: 'reject' }, say.newVersion)
    return onLinks(scene, { action: 'partition' }, ...(mode === 'drop' ? [say.retransmitted] : []))
  },
  'http-error': errorAnswers,
  'lost-call': lostAt('Request'),
  'lost-answer': lostAt('Response'),
  'dead-connections': () => message.interventions.dead.notExported,
  unresolvable: () => message.containerLinks.unresolvable.notInChaosMesh,
  loss: ({ share }: { share: number }, scene) =>
    onLinks(scene, { action: 'loss', loss: { loss: percent(share) } }, say.packetsLost),
  duplicate: ({ share }: { share: number }, scene) =>
    onLinks(scene, { action: 'duplicate', duplicate: { duplicate: percent(share) } }, say.packetsDuplicated),

  'fsync-slow': ({ delay, grow }: { delay: number; grow: number }, scene) =>
    onDisk(
      scene,
      { action: 'latency', delay: `${delay}ms`, methods: ['fsync'] },
      ...(grow > 0 ? [say.constantDelay] : []),
    ),
  'disk-full': (_values, scene) => onDisk(scene, { action: 'fault', errno: ENOSPC, methods: ['write'] }),
  'disk-error': (_values, scene) => onDisk(scene, { action: 'fault', errno: EIO, methods: ['write', 'fsync'] }),
  'disk-hang': (_values, scene) => onDisk(scene, { action: 'latency', delay: '1h', methods: ['write', 'fsync'] }),

  'clock-step': ({ step }: { step: number }, scene) => onPods(scene, 'TimeChaos', { timeOffset: `${step}ms` }),
  cpu: ({ share, cores }: { share: number; cores: number }, scene) =>
    onPods(scene, 'StressChaos', { stressors: { cpu: { workers: cores, load: Math.round(share * 100) } } }),
  memory: ({ size }: { size: number }, scene) =>
    onPods(scene, 'StressChaos', { stressors: { memory: { workers: 1, size: `${size}B` } } }),
}

const percent = (share: number): string => String(Number((share * 100).toFixed(3)))

/** Returns one object for each service that the target has nodes in. */
function onPods(
  { drawn, pods }: ChaosScene,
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
function onDisk(scene: ChaosScene, what: Record<string, unknown>, ...changed: Text[]): Translation {
  const { data } = scene.pods.services[0]!
  return data === null
    ? say.noData
    : onPods(
        scene,
        'IOChaos',
        { volumePath: data, path: `${data}/**/*`, percent: 100, ...what },
        ...changed,
        say.onlyAmd64,
      )
}
