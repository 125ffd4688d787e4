/** PostgreSQL in containers that are built from a Dockerfile: the lab's copy is started so that it can be followed. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { expect, it, onTestFinished, vi } from 'vitest'
import { findEngine } from '../../src-main/lab/containers/engine'
import { postgresqlFolders } from '../../src-main/setup/environment.mjs'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { emptySandbox } from '../integration/engine/command-line'
import { withStores } from '../integration/engine/stores'

vi.mock('../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
/** The tests reach no registry, so the containers run the server of this computer. */
const programs = postgresqlFolders().find((folder) => folder.startsWith('/usr/') && existsSync(join(folder, 'initdb')))
const NAMED_LIKE_POSTGRES = `faultline-test-${process.pid}/postgres`

it.skipIf(programs === undefined)(
  'follows a built database whatever its command, or else compares its snapshots',
  async () => {
    const engine = await findEngine()
    await engine.call('POST', `/images/${BASE_IMAGE}/tag`, { query: { repo: NAMED_LIKE_POSTGRES, tag: 'latest' } })
    onTestFinished(() => engine.call('DELETE', `/images/${NAMED_LIKE_POSTGRES}`))
    sandbox.file(
      'entrypoint.sh',
      `case "$1" in -*) set -- postgres "$@" ;; sh) exec "$@" ;; esac
      initdb -U postgres -A trust -N
      echo host all all all trust >> $PGDATA/pg_hba.conf
      printf '%s\\n' "listen_addresses='*'" "unix_socket_directories=''" fsync=off >> $PGDATA/postgresql.conf
      exec "$@"`,
    )
    sandbox.file(
      'Dockerfile',
      `FROM ${NAMED_LIKE_POSTGRES}
      COPY entrypoint.sh /
      ENV PATH=${programs}:/bin PGDATA=/tmp/data
      USER node
      ENTRYPOINT ["/bin/sh", "/entrypoint.sh"]
      CMD ["postgres"]`,
    )
    const commands = {
      plain: undefined,
      options: ['-c', 'wal_level=replica'],
      hidden: ['env', 'postgres'],
    }
    const names = Object.keys(commands)
    const each = (entry: (name: string) => object) => Object.fromEntries(names.map((name) => [name, entry(name)]))
    const healthcheck = { test: 'pg_isready -h 127.0.0.1', interval: '500ms', retries: 120 }
    const services = each((name) => ({ build: '.', command: commands[name], volumes: ['/usr:/usr:ro'], healthcheck }))
    sandbox.file('compose.yaml', JSON.stringify({ services }))
    const description = {
      system: 1,
      compose: './compose.yaml',
      services: { ...each(() => ({ port: 5432 })), web: { answers: { 'GET /': 200 } } },
      requests: { view: { to: 'web', http: 'GET /' } },
    }
    await withStores(sandbox.dir, JSON.stringify(description), async ({ cluster, data }) => {
      const everywhere = async (sql: string): Promise<void> => {
        for (const name of names) {
          const client = new pg.Client({ host: '127.0.0.1', port: cluster.node(name).http, user: 'postgres' })
          await client.connect()
          await client.query(sql).finally(() => client.end())
        }
      }
      await everywhere('create table stock (id int primary key, n int); insert into stock values (1, 9)')
      await data.committed()
      await everywhere('update stock set n = n - 1')
      const writes = [expect.objectContaining({ key: '1', before: { id: '1', n: '9' }, after: { id: '1', n: '8' } })]
      expect(await data.committed()).toEqual({
        writes: { plain: writes, options: writes },
        tables: [{ store: 'hidden', table: 'stock', gained: 0, lost: 0, changed: 1 }],
        unseen: [],
        stores: expect.arrayContaining(names),
      })
    })
  },
  240_000,
)
