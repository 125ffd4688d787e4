/** MariaDB in a container: the lab's copy gets a row binlog, whatever the project's own options say. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import mysql from 'mysql2/promise'
import { expect, it, vi } from 'vitest'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { emptySandbox } from '../integration/engine/command-line'
import { committedBy, withStores } from '../integration/engine/stores'

vi.mock('../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../out/main', `${entry}.js`),
}))

const sandbox = emptySandbox()
const TIME = { timeout: 240_000 }

// The tests reach no registry, so the container runs the server of this computer.
it.skipIf(!existsSync('/usr/sbin/mariadbd'))(
  'follows MariaDB with the root password of the project',
  TIME,
  async () => {
    sandbox.file(
      'Dockerfile',
      `FROM ${BASE_IMAGE}
    COPY entrypoint.sh /
    ENV PATH=/usr/sbin:/usr/bin:/bin
    USER node
    ENTRYPOINT ["/bin/sh", "/entrypoint.sh"]
    CMD ["mariadbd"]`,
    )
    // As in the official image, the options also reach the program that makes the data folder.
    sandbox.file(
      'entrypoint.sh',
      `mariadb-install-db --datadir=/tmp/data --skip-test-db --skip-name-resolve --innodb-flush-method=nosync --debug-no-sync "$@"
    printf '%s;\\n' "create database shop" "grant all on *.* to root@'%' identified by '$MARIADB_ROOT_PASSWORD'" > /tmp/init.sql
    exec mariadbd --datadir=/tmp/data --socket=/tmp/socket --init-file=/tmp/init.sql --skip-name-resolve "$@"`,
    )
    const db = {
      build: '.',
      command: ['--skip-log-bin', '--binlog-format=STATEMENT', '--innodb-log-file-size=8M'],
      environment: { MARIADB_ROOT_PASSWORD: 'sesame', MARIADB_DATABASE: 'shop' },
      volumes: ['/usr:/usr:ro'],
      healthcheck: { test: 'mariadb -h 127.0.0.1 -uroot -psesame -e "do 0"', interval: '500ms', retries: 240 },
    }
    sandbox.file('compose.yaml', JSON.stringify({ services: { db } }))
    const description = {
      system: 1,
      compose: './compose.yaml',
      services: { db: { port: 3306, speaks: 'mysql' }, web: { answers: { 'GET /': 200 } } },
      requests: { view: { to: 'web', http: 'GET /' } },
    }
    await withStores(sandbox.dir, JSON.stringify(description), async ({ cluster, data }) => {
      const login = { user: 'root', password: 'sesame', database: 'shop', multipleStatements: true }
      const app = await mysql.createConnection({ host: '127.0.0.1', port: cluster.node('db').http, ...login })
      await app.query('create table stock (id int primary key, n int); insert into stock values (1, 9)')
      expect(await committedBy(data)).toEqual([])
      await app.query('update stock set n = n - 1').finally(() => app.end())
      expect(await committedBy(data)).toEqual(['stock [1] id=1 n=9 -> id=1 n=8'])
    })
  },
)
