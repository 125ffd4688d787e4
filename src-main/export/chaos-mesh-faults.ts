/** Translates faults into objects of Chaos Mesh. To add one, add its entry to `translations`. */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import type { FaultSpec, FaultValues } from '@shared/plan/plan'
import type { Pods } from './pods'
import type { KubernetesTarget } from './target'

const say = message.exporting.chaosMesh

export interface ChaosObject {
  kind: 'PodChaos' | 'NetworkChaos' | 'IOChaos' | 'TimeChaos' | 'StressChaos'
  spec: Record<string, unknown>
  /** how its effect differs from that of the fault */
  changed: Text[]
}

/** A text says why there is no such object. */
export type Translation = ChaosObject | Text

interface Scene {
  spec: FaultSpec
  pods: Pods
  target: KubernetesTarget
}

type Translate<V> = (values: V, scene: Scene) => Translation

/** Values of Chaos Mesh's own examples; they only matter for bursts. */
const QUEUE = { limit: 20_971_520, buffer: 10_000 }
const [ENOSPC, EIO] = [28, 5]

export function translate(spec: FaultSpec, pods: Pods, target: KubernetesTarget): Translation {
  if (spec.values['process']) return message.exporting.oneProcess
  const found = translations[spec.fault] as Translate<FaultValues> | undefined
  return found ? found(spec.values, { spec, pods, target }) : say.noSuchFault
}

/* eslint-disable-next-line @typescript-eslint/no-explicit-any -- each entry has the values of its own fault */
const translations: Record<string, Translate<any>> = {
  crash: ({ disk }: { disk: string }, scene) =>
    disk === 'empty' ? say.noEmptyDisk : onPods(scene, 'PodChaos', { action: 'pod-failure' }, say.sigterm),
  'power-cut': () => message.powerCut.notExported,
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
  partition({ mode, shape }: { mode: string; shape: string }, scene) {
    if (shape !== 'around') return say.noShape(shape)
    if (mode === 'refuse') return onLinks(scene, { action: 'partition', partitionBehavior: 'reject' }, say.newVersion)
    return onLinks(scene, { action: 'partition' }, ...(mode === 'drop' ? [say.retransmitted] : []))
  },
  'http-error': () => message.links.httpError.notExported,
  'dead-connections': () => message.interventions.dead.notExported,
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

function onPods(
  { spec, pods, target: { container } }: Scene,
  kind: ChaosObject['kind'],
  what: Record<string, unknown>,
  ...changed: Text[]
): Translation {
  const selected = pods.of(spec.target)
  return selected
    ? { kind, spec: { ...selected, ...(container === null ? {} : { containerNames: [container] }), ...what }, changed }
    : say.noSelector
}

function onDisk(scene: Scene, what: Record<string, unknown>, ...changed: Text[]): Translation {
  const { data } = scene.target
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

function onLinks({ spec, pods }: Scene, what: Record<string, unknown>, ...changed: Text[]): Translation {
  if (spec.values.path === 'client') {
    const selected = pods.of(spec.target)
    return selected
      ? {
          kind: 'NetworkChaos',
          spec: { ...selected, ...what, direction: 'to' },
          changed: [...changed, say.allTraffic],
        }
      : say.noSelector
  }
  const links = pods.linksOf(spec.target)
  if (!links) return say.noSelector
  const { target, ...source } = links
  // Only a partition keeps both sides of a pod that is also among the targets.
  const isOneWay = what['action'] !== 'partition' && pods.isAmongTargets(links)
  return {
    kind: 'NetworkChaos',
    spec: { ...source, ...(target && { target }), ...what },
    changed: [...changed, ...(isOneWay ? [say.oneWay] : [])],
  }
}
