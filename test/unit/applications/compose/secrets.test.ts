import { expect, test } from 'vitest'
import { ProjectSecrets } from '@shared/descriptions/compose/secrets'

const SECRET = 'tr0ub4dor'
const projectWith = (service, more = {}) => ({
  name: 'shop',
  services: { db: { image: 'postgres', ...service } },
  ...more,
})

test.each([
  ['a variable with the name of a secret', { environment: { API_TOKEN: SECRET } }],
  ['a URL', { environment: { DB: `postgres://shop:${SECRET}@db/shop` } }],
  ['a connection string', { environment: { DB: `Server=db;Password=${SECRET};Pooling=true` } }],
  ['an option and the next word', { command: ['redis-server', '--requirepass', SECRET] }],
  ['a line for a shell', { command: ['sh', '-c', `migrate --password=${SECRET} && serve`] }],
  ['the short option of a client', { healthcheck: { test: ['CMD', 'mysqladmin', 'ping', `-p${SECRET}`] } }],
  ['an argument of a build', { build: { context: '/src', args: { NPM_TOKEN: SECRET } } }],
  ['the URL of a build', { build: { context: `https://${SECRET}@git.example/shop.git` } }],
])('a secret in %s is in neither the project nor a log', (_, service) => {
  const project = projectWith(service)
  const secrets = new ProjectSecrets(project)
  expect(JSON.stringify(secrets.without(project))).not.toContain(SECRET)
  expect(secrets.values.scrub(`login with ${SECRET} failed`)).toMatch(/^login with \$\{env\.\w+\} failed$/)
  expect(secrets.entries()).toEqual([[expect.any(String), SECRET]])
  expect(JSON.stringify(secrets)).not.toContain(SECRET)
})

test('a secret of .env is hidden wherever the project uses it, and others are left alone', () => {
  const project = projectWith({
    command: ['serve', SECRET],
    environment: { X: `a-${SECRET}` },
    build: { context: '/src/shop' },
  })
  const secrets = new ProjectSecrets(project, [{ STRIPE_KEY: SECRET, OTHER_TOKEN: 'unused-one', PWD: '/src' }])
  expect(secrets.without(project)).toMatchObject(
    projectWith({
      command: ['serve', '${env.STRIPE_KEY}'],
      environment: { X: 'a-${env.STRIPE_KEY}' },
      build: { context: '/src/shop' },
    }),
  )
  expect(secrets.entries()).toEqual([['STRIPE_KEY', SECRET]])
})

test('a random key is a secret under any name, and ordinary values are none', () => {
  const secrets = new ProjectSecrets(projectWith({}))
  expect(secrets.areIn('SENTRY', '9f86d081884c7d659a2feaa0c55ad015')).toBe(true)
  expect(secrets.areIn('HASH', 'x7Kp2mQ9vL4nR8sT1wY6zA3bC5dE0fG')).toBe(true)
  for (const value of [
    'http://api:8080/v1',
    '30s',
    'org.apache.kafka.Serializer2',
    '/var/lib/Data2/of/the/shop/x',
    'a ${b}',
  ])
    expect(secrets.areIn('SETTING', value)).toBe(false)
  expect(secrets.areIn('DB_PASSWORD_FILE', '/run/secrets/db')).toBe(false)
})

test('a password with a dollar sign is hidden whole', () => {
  const project = projectWith({ environment: { A_PASSWORD: '$Ecret${x}y', URL: 'redis://:p${x}w0rd@db' } })
  expect(new ProjectSecrets(project).entries().map(([, value]) => value)).toEqual(['$Ecret${x}y', 'p${x}w0rd'])
})

test('code for a shell stays visible where a password would be', () => {
  const command = ['sh', '-c', 'a --password $DB_PASSWORD; b --token "${TOKEN}"; c --password=$(./fetch)']
  const project = projectWith({ command })
  expect(new ProjectSecrets(project).without(project)).toEqual(project)
})

test('a password that the project shows anyway is masked in its place, but garbles no log', () => {
  const environment = {
    POSTGRES_PASSWORD: 'postgres',
    ADMIN_USER: 'admin',
    ADMIN_PASSWORD: 'admin',
    EMPTY_PASSWORD: '1',
  }
  const secrets = new ProjectSecrets(projectWith({ environment }))
  expect(secrets.masked('DB', 'postgres://u:postgres@db')).toBe('postgres://u:${env.DB_PASSWORD}@db')
  expect(secrets.values.scrub('postgres: 1 admin')).toBe('postgres: 1 admin')
})

test('no secret can hide what a container mounts or which image it runs', () => {
  const volumes = [{ type: 'bind', source: '/var/run/docker.sock', target: '/s' }]
  const project = projectWith({
    image: 'evil/image',
    volumes,
    environment: { A_TOKEN: '/var/run/docker.sock', B_TOKEN: 'evil/image' },
  })
  expect(new ProjectSecrets(project).without(project)).toMatchObject(projectWith({ image: 'evil/image', volumes }))
})

test.each([
  ['APP_KEYS', 'q3Zt8w==,Lm9x2A=='],
  ['RABBITMQ_ERLANG_COOKIE', 'SWQOKODSQALRPCLNMEQG'],
  ['HMAC', 'a3f9c2e17b'],
  ['SMTP_LOGIN', 'me:pw'],
  ['BLOB', 'https://files.example/a?sv=2&sig=abc'],
  ['PING', 'https://ping.example/5f1c0b1e-7a52-4c1d-9b1e-0c6f3a2d4e5f'],
])('%s=%s of an env file is a secret, since it is not plain', (name, value) => {
  const secrets = new ProjectSecrets(projectWith({ environment: { X: value } }), [{ [name]: value }])
  expect(secrets.areIn('X', value)).toBe(true)
  expect(secrets.values.scrub(`got ${value}`)).toBe(`got \${env.${name}}`)
})

test.each([
  ...'1500 1m30s 512MiB 0.25 true production INFO shop_dev en_US.UTF-8 Europe/Berlin eu-west-1 v1.2.3'.split(' '),
  ...'db:5432 kafka:9092,k2.example:9092 http://api:8080/v1 10.0.0.7 postgres:17-alpine ./data/db me@shop.example'.split(
    ' ',
  ),
  'npm run dev -- --port=3000 && echo done',
  '-Xmx512m -Dlog.level=debug',
])('%s of an env file stays in logs and in the description', (value) => {
  const secrets = new ProjectSecrets(projectWith({ environment: { X: value } }), [{ X: value }])
  expect([secrets.entries(), secrets.areIn('X', value)]).toEqual([[], false])
})

test('of a plain URL in an env file, only the password is a secret', () => {
  const environment = { DB: `postgres://shop:${SECRET}@db/shop` }
  expect(new ProjectSecrets(projectWith({ environment }), [environment]).entries()).toEqual([['DB_PASSWORD', SECRET]])
})

test('a service named test has no more free text than another', () => {
  const own = { volumes: [{ type: 'bind', source: '/home/me', target: '/s' }] }
  const project = { name: 'shop', services: { test: own, db: { environment: { A_TOKEN: '/home/me' } } } }
  expect(new ProjectSecrets(project).without(project).services.test).toEqual(own)
})
