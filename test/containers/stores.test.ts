/** The data of containers: a server is known by its command, and its password comes from the project. */
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { expect, it, vi } from 'vitest'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { emptySandbox } from '../integration/engine/command-line'
import { unseenIn, withStores } from '../integration/engine/stores'

vi.mock('../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const PASSWORD = 'open "sesame" 7'

it('reads the servers of a compose project with their own passwords, and says which it cannot', async () => {
  sandbox.file('redis.conf', `# requirepass old\nrequirepass '${PASSWORD}'\n${'# a long comment\n'.repeat(1_000)}`)
  sandbox.file(
    'Dockerfile',
    `FROM ${BASE_IMAGE}\nENTRYPOINT ["env", "/usr/local/bin/redis-server"]\nCMD ["redis-server"]`,
  )
  const services = {
    argument: { command: ['redis-server', '--requirepass', PASSWORD] },
    variable: { command: ['sh', '-c', 'exec redis-server --requirepass "$$KEY"'], environment: { KEY: PASSWORD } },
    file: { command: 'redis-server /redis.conf', volumes: ['./redis.conf:/redis.conf:ro'] },
    // as in the official images, whose entry point puts the server in front of options
    derived: {
      image: undefined,
      build: '.',
      command: ['--requirepass', PASSWORD],
    },
    hidden: { command: ['sh', '-c', 'exec redis-server --requirepass "$$(hostname)"'] },
    other: { command: ['node', '-e', 'net.createServer().listen(6379)'] },
  }
  const names = Object.keys(services)
  const each = (entry: (name: string) => object) => Object.fromEntries(names.map((name) => [name, entry(name)]))
  const project = { services: each((name) => ({ image: BASE_IMAGE, expose: [6379], ...services[name] })) }
  sandbox.file('compose.yaml', JSON.stringify(project))
  const description = {
    system: 1,
    name: 'Stores',
    compose: './compose.yaml',
    services: { ...each(() => ({ port: 6379, speaks: 'tcp' })), web: { answers: { 'GET /': 200 } } },
    requests: { view: { to: 'web', http: 'GET /' } },
  }
  await withStores(sandbox.dir, JSON.stringify(description), async ({ cluster, data, changesOf }) => {
    for (const name of names.slice(0, 4)) {
      const app = new Redis(cluster.node(name).http, '127.0.0.1', { password: PASSWORD })
      expect(await changesOf(() => app.rpush('jobs', 'a'))).toEqual([`${name} jobs +1 -0 ~0`])
      expect(await data.query(name, 'LLEN jobs')).toMatchObject({ kind: 'rows', rows: [['1']] })
      app.disconnect()
    }
    expect(unseenIn(await data.snapshot()).map(({ store, why }) => `${store}: ${why}`)).toEqual([
      'hidden: it has refused each account that its variables and its command name',
      'other: Faultline doesn’t recognize this service as PostgreSQL, MySQL, MongoDB or Redis',
    ])
  })
})
