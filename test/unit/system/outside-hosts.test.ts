/** The hosts that the question lists for local processes, and how containers are led to the allowed ones. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { planRelays, withEgress } from '@shared/system/compose/egress'
import { parseSystem } from '../../../src-main/engine/plans'
import {
  answerTo,
  NO_SUCH_NAME,
  questionIn,
  withoutSearchDomain,
} from '../../../src-main/engine/systems/described/containers/egress/dns'
import { hasTriedOutside } from '../../../src-main/engine/systems/described/containers/sockets'
import { disclosureOf } from '../../../src-main/engine/systems/described/loading/disclosure'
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
  expect(answerTo(query, questionIn(query)!, NO_SUCH_NAME).toString('hex', 0, 8)).toBe('1234818300010000')
})

it('takes a name with a search domain for the one before it, if that was tried', () => {
  const names = ['db.corp.test', 'mail.corp.test']
  expect(names.map((name) => withoutSearchDomain(name, ['corp.test'], (one) => one === 'db'))).toEqual(['db', names[1]])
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
