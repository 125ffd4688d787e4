/** A project means the same to the real Compose after Faultline has read and written it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { askCompose, findCompose } from '../../../src-main/lab/containers/compose'
import { projectVariables, resolveProject } from '../../../src-main/lab/containers/project'
import { writeProject } from '../../../src-main/lab/containers/round-trip'
import { folderWith } from '../../folder'
import { isInstalled } from './command-line'

/** Returns the services as Compose understands them. Its YAML has the zeros that its JSON lacks. */
function understood(text: string, folder: string) {
  const { stdout, stderr, status } = askCompose(findCompose(), ['--file', '-', 'config'], process.env, folder, text)
  expect(status, stderr).toBe(0)
  const { services } = parse(stdout, { intAsBigInt: true })
  services.web.build?.ssh?.sort()
  return services
}

const KEYS = [
  'ulimits: { core: 0, nofile: { soft: 0, hard: 10 }, nproc: 5, stack: -1 }',
  'pids_limit: 9223372036854775807, ulimits: { memlock: 9223372036854775807 }',
  'blkio_config: { weight_device: [{ path: /dev/a, weight: 0 }], device_read_bps: [{ path: /dev/a, rate: 1mb }] }',
  'deploy: { resources: { reservations: { devices: [{ capabilities: [gpu], count: 0 }, { capabilities: [] }] } } }',
  String.raw`environment: { A: "\x7f\x85\u2028", B$: "$$1", C: "0123", D: "", E: "no", F: "2020-01-01" }`,
  'command: [], entrypoint: "", init: false, stop_grace_period: 0s, healthcheck: { retries: 0, interval: 0s }',
]

describe.skipIf(!isInstalled('docker-compose'))('a project that Faultline has read and written', () => {
  // With a key in `ssh`, Compose can't print JSON.
  it.each(['ulimits: { core: 0 }, ssh: { agent: null }', 'ssh: [git=./key, default]'])(
    'is the same with a build that has %s',
    (build) => {
      const others = KEYS.map((keys, i) => `  s${i}: { image: i, ${keys} }`)
      const text = ['name: p', 'services:', `  web: { build: { context: ., ${build} } }`, ...others].join('\n')
      const folder = folderWith({ 'compose.yaml': text })
      const written = writeProject(resolveProject([join(folder, 'compose.yaml')]))
      expect(understood(written, folder)).toEqual(understood(text, folder))
    },
  )

  it('lacks the variable without a name that an empty item gives', () => {
    const folder = folderWith({ 'compose.yaml': 'services: { web: { image: i, environment: ["${UNSET:-}", A=1] } }' })
    const written = writeProject(resolveProject([join(folder, 'compose.yaml')]))
    expect(understood(written, folder).web.environment).toEqual({ A: '1' })
  })

  it('has its ssh keys in the same order each time, since trust belongs to its hash', () => {
    const file = join(folderWith({}), 'compose.yaml')
    writeFileSync(file, 'services: { web: { build: { ssh: [e=/e, "d=/d: x=", c=/c, b=/b, a=/a, default] } } }')
    expect(JSON.stringify(resolveProject([file]).services['web']!.build!['ssh'])).toBe(
      '{"a":"/a","b":"/b","c":"/c","d":"/d: x=","default":null,"e":"/e"}',
    )
  })

  it('has the variables of its .env', () => {
    const folder = folderWith({ 'compose.yaml': 'services: { web: { image: i } }', '.env': "SET='a$b'" })
    expect(projectVariables([join(folder, 'compose.yaml')], [], ['SET', 'UNSET'])).toEqual({ SET: 'a$b', UNSET: null })
  })
})
