/**
 * Writes a system of any number of small services. One request reaches them all: they form a tree in which each calls
 * three others, and some also call one of two shared services, `db` and `cache`. 30 services have 45 links, and 12 have 18.
 */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const SHARED = ['db', 'cache']
const FAN_OUT = 3
const LINKS_PER_SERVICE = 1.5

/** Returns the services that each one calls. The first is the entry. */
export function callsAmong(count) {
  const tree = Array.from({ length: count - SHARED.length }, (_, at) => (at === 0 ? 'web' : `service${at}_api`))
  const sharing = Math.round(count * LINKS_PER_SERVICE) - (tree.length - 1)
  const callsOf = (at) => [
    ...tree.slice(FAN_OUT * at + 1, FAN_OUT * (at + 1) + 1),
    ...(at >= tree.length - sharing ? [SHARED[at % SHARED.length]] : []),
  ]
  return Object.fromEntries([...tree.map((name, at) => [name, callsOf(at)]), ...SHARED.map((name) => [name, []])])
}

/** @param {'containers' | 'processes'} kind @returns the path of the description */
export function writeSystem(folder, count, kind) {
  mkdirSync(folder, { recursive: true })
  copyFileSync(join(import.meta.dirname, 'service.mjs'), join(folder, 'service.mjs'))
  const write = (name, content) => {
    writeFileSync(join(folder, name), JSON.stringify(content, null, 2))
    return join(folder, name)
  }
  const services = (make) =>
    Object.fromEntries(Object.entries(callsAmong(count)).map(([name, calls]) => [name, make(calls, name)]))
  const common = { system: 1, name: `${count} ${kind}`, requests: { home: { to: 'web', http: 'GET /' } } }
  if (kind === 'processes') return write('system.yaml', { ...common, services: services(asProcess) })
  write('compose.yaml', { name: 'many', services: services(asContainer) })
  return write('system.yaml', { ...common, compose: './compose.yaml' })
}

const asProcess = (calls) => ({
  run: 'node service.mjs',
  env: { CALLS: calls.map((name) => `\${${name}.url}`).join(' ') },
})

const asContainer = (calls, name) => ({
  image: 'faultline-test-base',
  command: 'node /service.mjs',
  volumes: ['./service.mjs:/service.mjs:ro'],
  environment: { HOST: '0.0.0.0', PORT: '80', CALLS: calls.map((other) => `http://${other}`).join(' ') },
  ...(name === 'web' ? { ports: ['127.0.0.1::80'] } : { expose: [80] }),
})
