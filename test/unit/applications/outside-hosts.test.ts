/** The hosts that the question lists for local processes, and how containers are led to the allowed ones. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { planRelays, withEgress } from '@shared/descriptions/compose/egress'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import {
  dnsAnswer,
  NO_SUCH_NAME,
  questionIn,
  refusalOf,
  SERVER_FAILURE,
} from '../../../src-main/applications/compose/egress/dns'
import { Egress } from '../../../src-main/applications/compose/egress/egress'
import { hasTriedOutside } from '../../../src-main/applications/compose/sockets'
import { disclosureOf } from '../../../src-main/applications/loading/disclosure'
import { folderWith } from '../../folder'

it('lists the hosts of a local process from its command, its variables, its env file and the shell', () => {
  vi.stubEnv('REPORTS', 'mysql://me:tr0ub4dor@reports.example/shop')
  onTestFinished(() => void vi.unstubAllEnvs())
  const home = folderWith({ '.env': 'ORIGIN_DATABASE_URL=postgres://me:pw@localhost:5432/a\nCACHE=old.example\n' })
  const { description } = parseSystem(`system: 1
name: Shop
services:
  web:
    run: node server.js --queue q.example:5672 --port \${port}
    env: { DB_HOST_PRIMARY: db.example, CACHE: "redis://\${cache}" }
  cache: { use: valkey }
requests: { home: { to: web, http: GET / } }
`)
  const { items } = disclosureOf({ description: description!, home, settings: {} }).at(-1)!
  const lines = items.map(({ name, text }) => `${name}: ${text}`)
  // The shell of the test may name further servers.
  expect(lines.filter((line) => !line.startsWith('$') || line.startsWith('$REPORTS'))).toEqual([
    'web: q.example:5672',
    'web DB_HOST_PRIMARY: db.example',
    'web .env ORIGIN_DATABASE_URL: localhost:5432',
    '$REPORTS: reports.example',
  ])
})

const project = {
  name: 'shop',
  networks: { back: { internal: true } },
  services: {
    web: {
      environment: { DB: 'postgres://10.0.0.7:25060', OTHER: '10.0.0.70' },
      extra_hosts: ['db.test=host-gateway', 'mail.test=host-gateway', 'ads.test=127.0.0.1', 'old.test=10.0.0.7'],
    },
    jobs: { networks: { back: null }, environment: { DB: '10.0.0.7' } },
  },
}

it('leads containers to the relays of allowed hosts, unless the project keeps them inside', () => {
  const relays = { 'db.test': { default: '172.20.0.2' }, '10.0.0.7': { default: '172.20.0.3' } }
  expect(withEgress(project, { resolver: { default: '172.20.0.4' }, relays }).services).toEqual({
    web: {
      environment: { DB: 'postgres://172.20.0.3:25060', OTHER: '10.0.0.70' },
      extra_hosts: ['db.test:172.20.0.2', 'ads.test:127.0.0.1', 'old.test:172.20.0.3'],
      dns: ['172.20.0.4'],
    },
    jobs: { ...project.services.jobs, extra_hosts: [] },
  })
})

it('gives a relay the allowed port, or else the usual ones and those of the project', () => {
  const allowed = [
    { name: 'db.test', port: 5432 },
    { name: '10.0.0.7', port: null },
    { name: 'jobs', port: null },
  ]
  expect(planRelays(project, ['web'], allowed)).toMatchObject([
    { ports: [5432], lookup: { ExtraHosts: ['db.test:host-gateway'] } },
    { ports: expect.arrayContaining([443, 5432, 27_017, 25_060]) },
  ])
})

it('reads a DNS query, but no part of one, and answers that its name does not exist', () => {
  const query = Buffer.from('\x12\x34\x01\0\0\x01\0\0\0\0\0\0\x02DB\x04test\0\0\x01\0\x01', 'latin1')
  expect(questionIn(query)).toEqual({ name: 'db.test', type: 1, endBytes: query.length })
  expect([...query.keys()].flatMap((length) => questionIn(query.subarray(0, length)) ?? [])).toEqual([])
  expect(dnsAnswer(query, questionIn(query)!, NO_SUCH_NAME).toString('hex', 0, 8)).toBe('1234818300010000')
})

const [A, TXT, AAAA, SRV] = [1, 16, 28, 33]

it.each([
  ['db', A, SERVER_FAILURE, null],
  ['db.corp.test', AAAA, NO_SUCH_NAME, null],
  ['_grpc_config.db', TXT, NO_SUCH_NAME, null],
  ['_grpclb._tcp.db.corp.test', SRV, NO_SUCH_NAME, null],
  ['3f2a9c01b7de', A, SERVER_FAILURE, null],
  ['faultline-x1-ambassador-db.faultline-x1_default', A, SERVER_FAILURE, null],
  ['2.0.20.172.in-addr.arpa', A, NO_SUCH_NAME, null],
  ['_grpc_config.pay.test', TXT, NO_SUCH_NAME, null],
  ['_mongodb._tcp.pay.test', SRV, NO_SUCH_NAME, '_mongodb._tcp.pay.test'],
  ['_grpc_config.ads.test', TXT, NO_SUCH_NAME, 'ads.test'],
  ['faultline-demo.shop.test', A, NO_SUCH_NAME, 'faultline-demo.shop.test'],
  ['mail.corp.test', A, NO_SUCH_NAME, 'mail.corp.test'],
  ['tried.corp.test', A, NO_SUCH_NAME, 'tried'],
])('refuses %s of type %i with code %i, and reports %s', (name, type, code, stopped) => {
  const names = {
    own: ['db'],
    allowed: ['pay.test'],
    searchDomains: ['corp.test'],
    wasStopped: (one) => one === 'tried',
  }
  expect(refusalOf({ name, type, endBytes: 0 }, names)).toEqual({ code, stopped })
})

it('names a written host at once if it surely is one, and a bare address only after its container has tried one', async () => {
  const environment = { DB_HOST_PRIMARY: 'db.shop.test', NETMASK: '255.255.255.0', SETTINGS: 'settings.prod' }
  const services = [{ name: 'web', composed: { key: 'web' } }]
  const egress = new Egress({
    engine: { name: 'Podman' },
    description: { services, steps: [], compose: { files: ['c.yaml'], profiles: [], without: [], empty: [] } },
    user: { project: { name: 'shop', services: { web: { environment } } }, keys: ['web'] },
  })
  const named = () => egress.findings.map(({ what }) => what.values[1])
  await egress.open({ default: 'lab_default' })
  expect(String(egress.summary())).toContain('255.255.255.0 in NETMASK')
  expect(named()).toEqual(['db.shop.test'])
  egress.triedAddress('web')
  expect(named()).toEqual(['db.shop.test', '255.255.255.0'])
})

it.each([
  ['no route', 2, '', true],
  ['a gateway that does not answer', 0, '172.20.0.1  0x1  0x0  00:00:00:00:00:00  *  eth0', true],
  ['a gateway that answers', 0, '172.20.0.1  0x1  0x2  02:42:ac:14:00:01  *  eth0', false],
  ['a dead container', 0, '172.20.0.5  0x1  0x0  00:00:00:00:00:00  *  eth0', false],
])(
  'tells from the tables of a container with %s whether it has tried an outside address',
  (_, count, arp, hasTried) => {
    const snmp = `Ip: Forwarding OutNoRoutes\nIp: 1 ${count}\n`
    const route = 'Iface\tDestination\tGateway\neth0\t00000000\t010014AC\n'
    expect(hasTriedOutside({ snmp, route, arp })).toBe(hasTried)
  },
)
