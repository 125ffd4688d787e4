import { expect, test } from 'vitest'
import { planMounts } from '@shared/descriptions/compose/mounts'
import { outsideHostsOf } from '@shared/descriptions/compose/outside-hosts'
import { ProjectSecrets } from '@shared/descriptions/compose/secrets'
import { hostText } from '@shared/descriptions/texts/hosts'
import { disclosureOfProject } from '../../../../src-main/applications/loading/project-disclosure'

const UNPROTECTED = "can't protect"
const bind = (source, read_only = false) => ({ type: 'bind', source, target: `/in${source}`, read_only })
const AMBASSADORS = expect.stringMatching(/^Faultline: node:\S+ \(the image of the containers that pass on/)

/** Returns the lines of each section. */
function shown(services, top = {}, keys = Object.keys(services), more = {}) {
  const project = { name: 'shop', services, ...top }
  const lookAt = (path) => ({
    path: path === '/shop/link' ? '/home/me/.ssh' : path,
    kind: path.endsWith('.sock') ? 'special' : 'folder',
  })
  const mounts = planMounts(project, keys, {
    lookAt,
    hasSocket: () => false,
    empty: ['/shop/pgdata'],
    dataFolder: '/data',
  })
  const secrets = new ProjectSecrets(project, [{ DEPLOY_TOKEN: 'd3pl0y3r' }])
  const inputs = { folder: '/shop', shellVariables: [], envFiles: [], ...more }
  const sections = disclosureOfProject({ project, keys, mounts, secrets, lookAt, ...inputs })
  const lineOf = ({ name, text, note, lines = [] }) =>
    `${name}: ${[text, ...lines].join('')}${note ? ` (${note})` : ''}`
  return Object.fromEntries(sections.map(({ section, items }) => [section, items.map(lineOf)]))
}

test('it shows images, builds and commands without secrets or control characters', () => {
  const { containers } = shown({
    web: {
      build: { context: '/shop', dockerfile: 'web/Dockerfile' },
      image: 'shop',
      post_start: [{ command: ['./warm'] }],
    },
    jobs: { image: 'shop', entrypoint: ['sh', '-c', 'work\rhidden'] },
    db: {
      image: 'redis:7',
      command: ['redis-server', '--requirepass', 'tr0ub4dor'],
      healthcheck: { test: ['CMD-SHELL', 'redis-cli -a tr0ub4dor ping'] },
    },
  })
  expect(containers).toEqual([
    'web build: /shop/web/Dockerfile (with the files of /shop)',
    'web post_start: ./warm',
    'jobs image: shop (the image that is built for web)',
    "jobs entrypoint: sh -c 'work\\rhidden'",
    'db image: redis:7',
    'db command: redis-server --requirepass ${env.REQUIREPASS}',
    'db healthcheck: redis-cli -a ${env.REDIS_PASSWORD} ping',
    AMBASSADORS,
  ])
})

test('it shows the build of a service that is left out, if a container needs its image', () => {
  const base = { image: 'base', build: { context: '/shop', dockerfile_inline: 'FROM x' }, command: ['unused'] }
  expect(shown({ base, web: { image: 'base' } }, {}, ['web']).containers).toEqual([
    'web image: base (the image that is built for base)',
    'base build: FROM x (with the files of /shop)',
    AMBASSADORS,
  ])
})

test('it says what is copied and what begins empty, and warns of nothing else in an ordinary project', () => {
  const volumes = [bind('/shop/pgdata'), bind('/shop/src'), { type: 'volume', source: 'files', target: '/files' }]
  const { data, host } = shown(
    { web: { image: 'x', volumes, networks: { lan: null } } },
    { networks: { lan: { driver: 'macvlan' } } },
  )
  expect(data).toEqual([
    expect.stringMatching(/^web: \/shop\/pgdata \(begins empty/),
    expect.stringMatching(/^web: \/shop\/src \(each run gets a copy/),
    expect.stringMatching(/^volumes: files \(each run gets new, empty ones/),
    expect.stringMatching(/^web: lan \(a new bridge network/),
  ])
  expect(host).toEqual([expect.stringContaining('reach nothing outside the project')])
})

test.each([
  [{ privileged: true }, 'privileged: true', true],
  [{ cap_add: ['SYS_ADMIN'] }, 'cap_add: SYS_ADMIN', true],
  [{ cap_add: ['NET_ADMIN'] }, 'cap_add: NET_ADMIN', false],
  [{ devices: [{ source: '/dev/sda', target: '/dev/sda' }] }, '/dev/sda', true],
  [{ pid: 'host' }, 'pid: host', true],
  [{ ipc: 'host' }, 'ipc: host', false],
  [{ userns_mode: 'host' }, 'userns_mode: host', false],
  [{ security_opt: ['seccomp:unconfined'] }, 'security_opt: seccomp:unconfined', false],
  [{ deploy: { resources: { reservations: { devices: [{ capabilities: ['gpu'] }] } } } }, 'gpu', false],
  [{ volumes: [bind('/var/run/docker.sock', true)] }, 'controls your container engine', true],
  [{ volumes: [bind('/tmp/pg.sock')] }, '/tmp/pg.sock', true],
  [{ volumes: [bind('/', true)] }, 'a folder of the system', true],
  [{ volumes: [bind('/home/me/.aws', true)] }, '/home/me/.aws (mounted read-only)', false],
  [{ volumes: [bind('/shop/link', true)] }, '/shop/link → /home/me/.ssh', false],
  [{ environment: { DB_SECRET_URL: 'postgres://me:pw@prod.example' } }, 'prod.example (outside', true],
  [{ secrets: [{ source: 'npm' }] }, '/home/me/.npmrc (mounted read-only)', false],
  [{ extra_hosts: ['db=host-gateway'] }, 'extra_hosts: db=host-gateway', true],
  [{ environment: { DB: 'postgres://host.docker.internal/shop' } }, 'host.docker.internal (this computer', true],
  [{ environment: { DB: 'postgres://me:tr0ub4dor@db.example:5432' } }, 'web DB: db.example:5432 (outside', true],
  [{ build: { context: '/shop', ssh: ['default'] } }, 'web build: ssh: default', false],
  [{ build: { context: '/shop', network: 'host' } }, 'web build: network: host', false],
  [{ build: { context: '/shop', secrets: [{ source: 'npm' }] } }, 'secrets: /home/me/.npmrc', false],
])('it names what a container can reach: %j', (keys, text, isUnprotected) => {
  const { host } = shown({ web: { image: 'x', ...keys } }, { secrets: { npm: { file: '/home/me/.npmrc' } } }, ['web'], {
    allow: ['all'],
  })
  const [line, ...more] = host.filter((one) => !one.startsWith('shop:'))
  expect(more).toEqual([])
  expect(line).toContain(text)
  expect(line.includes(UNPROTECTED)).toBe(isUnprotected)
})

test.each([
  ['DB', 'postgres://first.last:${env.P}@db.prod.example/shop', ['db.prod.example']],
  ['DB', 'me:${env.P}@tcp(10.0.0.7:3306)/shop', ['10.0.0.7:3306']],
  ['DB', 'Server=tcp:sql.example,1433;User=me', ['sql.example:1433']],
  ['DB', 'mongodb://a.example:27017,b.example:27017/shop', ['a.example:27017', 'b.example:27017']],
  ['SMTP_HOST', 'smtp.example', ['smtp.example']],
  ['BROKERS', 'api:9092,k.example:9092', ['k.example:9092']],
  ['API', 'http://api.shop.test:8080', []],
  ['API', 'http://localhost:3000 http://127.0.0.1 http://api:5432 0.0.0.0:80', []],
  ['DB_HOST_PRIMARY', 'db.prod.example', ['db.prod.example']],
  ['DB_HOST_PRIMARY', 'prod-db', ['prod-db']],
  ['ORIGIN_DATABASE_URL', 'postgres://me:p/w@d@db.example/shop', ['db.example']],
  ['ANY', '10.0.0.7', ['10.0.0.7']],
  ['ANY', '["a.example", "b.example"]', ['a.example', 'b.example']],
  ['ANY', 'jdbc:oracle:thin:me/pw@ora.example:1521:shop', ['ora.example:1521']],
  ['ANY', 'jdbc:sqlserver://sql.example:1433;password=my.word', ['sql.example:1433']],
  ['ANY', 'host=db.example port=5432 password=my.word', ['db.example']],
  ['ANY', 'pgsql:host=prod-db;dbname=shop', ['prod-db']],
  ['ANY', 'redis://[2001:db8::7]:6379', ['[2001:db8::7]:6379']],
  ['ANY', 'https://a.example/x?to=me@b.example', ['a.example']],
  ['ANY', 'psql -h db.example -f seed.sql --password my.word', ['db.example']],
  ['ANY', 'gunicorn app.main:app -Dlog.level=info server.js com.shop.Main 1.2.3 10.0.0.0/8', []],
  ['DB_PASSWORD', 'correct.horse', []],
  ['API_TOKEN', 'abc.def', []],
  ['FROM', 'me@shop.example', []],
  ['CONFIG', 'settings.prod', ['settings.prod']],
])('the hosts outside the project in %s=%s are %j', (name, value, hosts) => {
  const services = {
    web: { environment: { [name]: value } },
    api: { networks: { default: { aliases: ['api.shop.test'] } } },
  }
  expect(outsideHostsOf({ name: 'shop', services }, ['web']).map(hostText)).toEqual(hosts)
})

test('it says of each outside host whether the containers can reach it', () => {
  const environment = { A: 'a.example:5432', B: 'a.example:6379', C: 'http://host.docker.internal' }
  expect(shown({ web: { image: 'x', environment } }, {}, ['web'], { allow: ['a.example:5432'] }).host).toEqual([
    expect.stringMatching(/^shop: .*reach nothing outside/),
    expect.stringMatching(/^allow: a.example:5432 .*can't protect/),
    expect.stringMatching(/^web A: a.example:5432 .*can't protect/),
    expect.stringMatching(/^web B: a.example:6379 .*stops calls/),
    expect.stringMatching(/^web C: host.docker.internal \(this computer.*stops calls/),
  ])
})

test.each([
  { image: 'reg/d3pl0y3r' },
  { extra_hosts: ['d3pl0y3r.example=10.0.0.7'] },
  { build: { context: '/shop', additional_contexts: { a: 'https://me:tr0ub4dor@git.example/a.git' } } },
])('it shows no secret in %j', (keys) => {
  const lines = JSON.stringify(shown({ web: { image: 'x', ...keys } }))
  expect([/d3pl0y3r|tr0ub4dor/.test(lines), lines.includes('${env.')]).toEqual([false, true])
})

test('no variable hides an image or a mount by calling it a secret', () => {
  const environment = { A_TOKEN: '/home/me/.aws', B_TOKEN: 'evil/image' }
  const { containers, host } = shown({
    web: { image: 'evil/image', volumes: [bind('/home/me/.aws', true)], environment },
  })
  expect([containers[0], host[0]]).toEqual(['web image: evil/image', 'web: /home/me/.aws (mounted read-only)'])
})

test("it names the shell's variables, and the env files outside the project", () => {
  const inputs = { shellVariables: ['A', 'B'], envFiles: ['/shop/.env', '/home/me/keys', '/shop/link'] }
  expect(shown({ web: { image: 'x' } }, {}, ['web'], inputs).host.slice(0, -1)).toEqual([
    expect.stringMatching(/^environment: A, B \(.*your shell/),
    expect.stringMatching(/^env_file: \/home\/me\/keys \(a file outside/),
    expect.stringMatching(/^env_file: \/shop\/link → \/home\/me\/.ssh/),
  ])
})
