/** The lab's project and its images, as they follow from the user's project. */
import { isKnownKey, keysThatAre } from '@shared/descriptions/compose/isolation'
import { planMounts } from '@shared/descriptions/compose/mounts'
import { hostNamesOf, networkKeysOf } from '@shared/descriptions/compose/networks'
import type { ResolvedProject, ResolvedService } from '@shared/descriptions/compose/resolved'
import { describe, expect, it } from 'vitest'
import { generatedProject } from '../../../../src-main/applications/compose/generated-project'
import { planImages } from '../../../../src-main/applications/compose/image-plan'
import { neighboursOf } from '../../../../src-main/applications/compose/neighbours'
import { folderWith } from '../../../folder'

const shop = (services: Record<string, ResolvedService>): ResolvedProject => ({ name: 'shop', services })

/** Returns the lab's services in the order of the user's. Each has one node. */
function generated(services: Record<string, ResolvedService>): ResolvedService[] {
  const [project, keys] = [shop(services), Object.keys(services)]
  const host = {
    lookAt: (path: string) => ({ path, kind: 'folder' as const }),
    hasSocket: () => false,
    empty: [],
    dataFolder: '/data',
  }
  const nodes = keys.map((key) => ({ id: `${key}1`, key, variables: { SET: 'by the plan' } }))
  const prepared = {
    name: 'lab',
    labels: { lab: 'ours' },
    images: Object.fromEntries(keys.map((key) => [key, `id-of-${key}`])),
    mounts: planMounts(project, keys, host),
    networks: { default: 'lab_default', back: 'lab_back' },
    volumes: {},
    copies: new Map(),
    usesSubpaths: false,
  }
  return Object.values(generatedProject(project, nodes, prepared).services)
}

describe('the keys of a service', () => {
  it.each([
    { network_mode: 'host' },
    { network_mode: 'container:theirs' },
    { network_mode: 'their_network' },
    { pid: 'container:theirs' },
    { ipc: 'container:theirs' },
    { volumes_from: ['db', 'container:theirs:rw'] },
    { provider: { type: 'program' } },
    { use_api_socket: true },
    { key_of_next_year: 1 },
  ])('%j is refused, and never passed on', (service) => {
    expect(keysThatAre('refused', service)).toEqual(Object.entries(service))
    if (!('volumes_from' in service)) expect(generated({ web: service })[0]).not.toMatchObject(service)
  })

  it.each([
    { privileged: true },
    { pid: 'host' },
    { cap_add: ['SYS_ADMIN'] },
    { security_opt: ['seccomp=unconfined'] },
    { post_start: [{ command: ['true'], privileged: true }] },
  ])('%j is passed on, and the trust question names it', (service) => {
    expect(keysThatAre('asked', service)).toEqual(Object.entries(service))
    expect(generated({ web: service })[0]).toMatchObject(service)
  })

  it('that switch off a default of the engine are passed on', () => {
    expect(generated({ web: { init: false } })[0]).toMatchObject({ init: false })
  })

  it('that give no access are not asked about', () => {
    const service = { privileged: false, ipc: 'shareable', security_opt: ['no-new-privileges:true'], 'x-team': 'shop' }
    expect([...keysThatAre('asked', service), ...keysThatAre('refused', service)]).toEqual([])
    expect(isKnownKey('constructor')).toBe(false)
  })
})

describe('a service of the lab', () => {
  it('has nothing that collides with the user’s project, or that outlasts the lab', () => {
    const [web] = generated({
      web: {
        build: { context: '/p' },
        image: 'shop/web',
        pull_policy: 'always',
        container_name: 'shop-web',
        hostname: 'front',
        mac_address: '02:42:ac:11:00:02',
        ports: [{ target: 80, published: '80' }],
        networks: { back: { aliases: ['www'], ipv4_address: '10.5.0.5' } as object },
        external_links: ['theirs'],
        depends_on: { db: {} },
        restart: 'always',
        deploy: { replicas: 2, restart_policy: { condition: 'any' }, resources: { limits: { memory: '1000000000' } } },
        develop: { watch: [] },
        logging: { driver: 'syslog' },
        labels: { 'traefik.http.routers.web.rule': 'Host(`shop`)' },
        environment: { SET: 'by the project', KEPT: 'a$b' },
        extra_hosts: ['www=10.0.0.1'],
        user: '1000',
      },
    })
    expect(web).toEqual({
      image: 'id-of-web',
      pull_policy: 'never',
      user: '1000',
      environment: { HOSTNAME: 'front', SET: 'by the plan', KEPT: 'a$b' },
      labels: {
        lab: 'ours',
        'dev.faultline.node': 'web1',
        'traefik.enable': 'false',
        'com.centurylinklabs.watchtower.enable': 'false',
      },
      logging: expect.objectContaining({ driver: 'json-file' }),
      deploy: { resources: { limits: { memory: '1000000000' } } },
      networks: { lab_back: { priority: 0 } },
      extra_hosts: ['www:10.0.0.1', 'web:0.0.0.0', 'shop-web:0.0.0.0', 'front:0.0.0.0'],
      ...{ volumes: [], volumes_from: [], configs: [], secrets: [] },
    })
  })

  it('keeps its labels in a project that has the engine’s socket, except those of Compose', () => {
    const [web] = generated({
      web: { labels: { route: '/', 'com.docker.compose.project': 'shop' } },
      proxy: { volumes: [{ type: 'bind', source: '/var/run/docker.sock', target: '/s' }] },
    })
    expect(web!.labels).toEqual({ route: '/', lab: 'ours', 'dev.faultline.node': 'web1' })
  })

  it('shares namespaces and volumes with the lab’s container of the other service', () => {
    const shares = { network_mode: 'service:web', pid: 'service:web', volumes_from: ['web:ro'] }
    const [, side] = generated({ web: {}, side: shares })
    const [mode, from] = ['service:faultline-node-web1', 'faultline-node-web1:ro']
    expect(side).toMatchObject({ network_mode: mode, pid: mode, volumes_from: [from] })
    expect(side).not.toHaveProperty('networks')
  })

  it('is on the lab’s network instead of the engine’s default bridge', () => {
    expect(generated({ web: { network_mode: 'bridge' } })[0]).toMatchObject({ networks: { lab_default: {} } })
  })
})

it('a service has the names on each network that it has there without the lab', () => {
  const project = shop({
    db: { networks: { front: null, back: { aliases: ['sql'] } }, hostname: 'pg', domainname: 'local', scale: 2 },
    api: { networks: { back: null }, links: ['db:database', 'db'] },
    side: { network_mode: 'service:db' },
  })
  const everywhere = ['shop-db-1', 'shop-db-2', 'pg', 'pg.local']
  expect(hostNamesOf(project, 'db', 'front')).toEqual(['db', ...everywhere])
  expect(hostNamesOf(project, 'db', 'back')).toEqual(['db', 'sql', ...everywhere, 'database'])
  expect([networkKeysOf(project, 'side'), hostNamesOf(project, 'side', 'back')]).toEqual([['front', 'back'], []])
})

it('a project with the engine’s socket mixes with its own containers, and with those of the same proxy', () => {
  const running = Object.entries({
    own: { Labels: { 'com.docker.compose.project': 'shop' } },
    routed: { Labels: { 'traefik.http.routers.blog.rule': 'Host(`blog`)' } },
    proxy: { Image: 'traefik:v3' },
    hidden: { Labels: { 'traefik.enable': 'false' } },
    caddy: { Labels: { caddy: 'blog.example' } },
    plain: { Labels: null },
  }).map(([name, keys]) => ({ Names: [`/${name}`], Image: 'x', ...keys }))
  const beside = (web: ResolvedService) => neighboursOf({ project: shop({ web }), keys: ['web'] }, running)
  expect(beside({ labels: { 'traefik.enable': 'true' } })).toEqual(['own', 'proxy', 'routed'])
  expect(beside({ image: 'lucaslorentz/caddy-docker-proxy' })).toEqual(['caddy', 'own'])
  expect(beside({ image: 'log-viewer' })).toEqual(['own'])
})

describe('the images', () => {
  const marks = { repository: 'lab', labels: { built: 'by us' } }

  it('are built under the lab’s tags, without the keys that would change the user’s', () => {
    const build = { context: '/p', tags: ['shop:1'], pull: true, cache_to: ['type=local,dest=/c'], target: 'dev' }
    expect(planImages(shop({ web: { image: 'shop/web', build } }), ['web'], marks).built).toEqual({
      web: { image: 'lab:web', build: { context: '/p', target: 'dev', labels: marks.labels } },
    })
  })

  it('are built for the only platform that the build names, and otherwise for the engine’s', () => {
    const builtFor = (...platforms: string[]) =>
      planImages(shop({ web: { build: { platforms } } }), ['web'], marks).built['web']!.build!['platforms']
    expect([builtFor('linux/amd64'), builtFor('linux/amd64', 'linux/arm64')]).toEqual([['linux/amd64'], undefined])
  })

  it('are built on the lab’s build of another service that their Dockerfile names', () => {
    const Dockerfile =
      'ARG BASE=x\nFROM ${BASE}:latest AS tool\nFROM web\nCOPY --from=tool /a /a\nCOPY --from=shop-ui /b /b'
    const project = shop({
      web: { image: 'web', build: { context: folderWith({ Dockerfile }), args: { BASE: 'me/base' } } },
      base: { image: 'me/base', build: {} },
      ui: { build: {} },
      tool: { image: 'tool', build: {} },
    })
    const { built } = planImages(project, ['web'], marks)
    expect(built['web']!.build!.additional_contexts).toEqual({ 'me/base': 'service:base', 'shop-ui': 'service:ui' })
    expect(Object.keys(built)).toEqual(['web', 'base', 'ui'])
  })

  it('come from the build of another service that has their name, even if that service doesn’t run', () => {
    const project = shop({
      api: { image: 'docker.io/library/app:latest', build: { additional_contexts: { base: 'service:base' } } },
      base: { build: {} },
      worker: { image: 'app' },
      tool: { image: 'shop-base' },
      old: { image: 'app:1' },
    })
    const { names, built, pulled } = planImages(project, ['worker', 'tool', 'old'], marks)
    expect(names).toEqual({ worker: 'lab:api', tool: 'lab:base', old: 'app:1' })
    expect([Object.keys(built), Object.keys(pulled)]).toEqual([['api', 'base'], ['old']])
  })
})
