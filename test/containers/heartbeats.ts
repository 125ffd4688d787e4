/** Compose projects whose services all run `heartbeat.mjs`. */
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { inRoot } from '../../src-main/setup/places.mjs'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import type { Sandbox } from '../integration/engine/command-line'

/** Writes the compose file and a description of it. @returns the path of the description */
export function describeProject(
  sandbox: Sandbox,
  name: string,
  services: Record<string, object>,
  description: object = {},
): string {
  copyFileSync(inRoot('test', 'services', 'heartbeat.mjs'), join(sandbox.dir, 'heartbeat.mjs'))
  const common = { image: BASE_IMAGE, command: 'node /heartbeat.mjs', volumes: ['./heartbeat.mjs:/heartbeat.mjs:ro'] }
  const all = Object.entries(services).map(([key, service]) => [key, { ...common, ...service }])
  sandbox.file(`${name}.compose.yaml`, JSON.stringify({ services: Object.fromEntries(all) }))
  return sandbox.file(
    `${name}.yaml`,
    JSON.stringify({ system: 1, name, compose: `./${name}.compose.yaml`, ...description }),
  )
}
