/**
 * Describes the computer and the software of a run; stored with it, because figures can be compared only on like hosts.
 */
import { cpus, release, type } from 'node:os'
import type { Host } from '@shared/run/report'
import { VERSION } from '@shared/version'

export function hostWith(toxiproxyVersion: string, system: string): Host {
  const processors = cpus()
  return {
    os: `${type()} ${release()}`,
    cpu: processors[0]?.model.trim() ?? 'unknown',
    cores: processors.length,
    node: process.versions.node,
    toxiproxy: toxiproxyVersion,
    raft: `faultline ${VERSION}`,
    system,
  }
}
