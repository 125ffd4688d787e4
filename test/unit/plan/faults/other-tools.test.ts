/** Names of faults in other tools, and the fault that does the same here. */
import { describe, expect, it } from 'vitest'
import { faultKinds, faultMeantBy } from '@shared/plan/faults'
import { parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'

const tools: Record<string, Record<string, string>> = {
  'Chaos Mesh': {
    'pod-kill': 'crash',
    'pod-failure': 'crash',
    'container-kill': 'crash',
    'network-delay': 'latency',
    'network-loss': 'loss',
    'network-duplicate': 'duplicate',
    'network-corrupt': 'loss',
    'network-partition': 'partition',
    'network-bandwidth': 'bandwidth',
    'time-skew': 'clock-step',
    TimeChaos: 'clock-step',
    'stress-cpu': 'cpu',
    'stress-mem': 'memory',
    'io-latency': 'fsync-slow',
    'io-fault': 'disk-error',
  },
  Litmus: {
    'pod-delete': 'crash',
    'pod-network-latency': 'latency',
    'pod-network-loss': 'loss',
    'pod-network-partition': 'partition',
    'pod-network-duplication': 'duplicate',
    'pod-network-rate-limit': 'bandwidth',
    'pod-cpu-hog': 'cpu',
    'cpu-hog': 'cpu',
    'pod-memory-hog': 'memory',
    'pod-io-stress': 'fsync-slow',
    'disk-fill': 'disk-full',
    'node-restart': 'restart',
    'node-drain': 'remove-node',
  },
  Gremlin: {
    blackhole: 'partition',
    'packet loss': 'loss',
    'time travel': 'clock-step',
    'process killer': 'crash',
    shutdown: 'crash',
  },
  Pumba: { kill: 'crash', pause: 'pause', 'netem delay': 'latency', 'netem loss': 'loss', 'netem rate': 'bandwidth' },
  Toxiproxy: {
    slow_close: 'slow-close',
    reset_peer: 'reset',
    slicer: 'slicing',
    limit_data: 'limit',
    timeout: 'partition',
    down: 'partition',
  },
  'tc netem': { delay: 'latency', loss: 'loss', reorder: 'reorder', duplicate: 'duplicate', corrupt: 'bit-flip' },
  ChaosBlade: {
    'network-loss': 'loss',
    'process-kill': 'crash',
    'process-stop': 'pause',
    'disk-burn': 'fsync-slow',
    'mem-load': 'memory',
    'cpu-fullload': 'cpu',
  },
  'Chaos Toolkit and others': {
    'azure-vm-stop': 'crash',
    'kill-node': 'crash',
    'docker-restart': 'restart',
    'http-delay': 'latency',
    'http-abort': 'reset',
    'tc-delay': 'latency',
    'bandwidth-limit': 'bandwidth',
    'az-outage': 'partition',
    'split-brain': 'partition',
  },
  'stress-ng': { 'stress-ng': 'cpu', vm: 'memory', hdd: 'fsync-slow' },
  'AWS FIS': {
    'aws:ec2:terminate-instances': 'crash',
    'aws:ec2:reboot-instances': 'restart',
    'aws:eks:pod-network-latency': 'latency',
    'aws:ecs:task-network-packet-loss': 'loss',
    'aws:network:disrupt-connectivity': 'partition',
    'AWSFIS-Run-CPU-Stress': 'cpu',
    'aws:ebs:pause-volume-io': 'disk-hang',
  },
}

describe('a fault name of another tool is understood', () => {
  for (const [tool, names] of Object.entries(tools)) {
    it(tool, () =>
      expect(Object.fromEntries(Object.keys(names).map((name) => [name, faultMeantBy(name)]))).toEqual(names),
    )
  }

  it('even if it is misspelled', () => expect(faultMeantBy('network-dellay')).toBe('latency'))
  it.each(['xylophone', 'tls-error', 'gray-failure', 'jvm-exception'])('but not if it resembles no fault: %s', (name) =>
    expect(faultMeantBy(name)).toBeNull(),
  )
  it('while the names in this tool keep their meaning', () =>
    expect(faultKinds.filter(({ kind }) => faultMeantBy(kind) !== kind)).toEqual([]))
})

it('a partition is suggested for parameters with which nothing gets through', () => {
  const suggested = (fault: string): string | null | undefined =>
    parsePlan(
      `faultline: 1\ntitle: T\ntimeline:\n  - { id: a, at: 1s, for: 1s, target: leader, ${fault} }\n`,
      noDescriptions,
    ).problems[0]?.suggestion
  expect(suggested('fault: loss, share: 100%')).toBe('fault: partition, mode: drop')
  expect(suggested('fault: bandwidth, rate: 0KB/s')).toBe('fault: partition, mode: stall')
})
