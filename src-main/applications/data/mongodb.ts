/** Reads MongoDB. A collection is a table, and a document is a row whose key is its `_id`. */
import { hash } from 'node:crypto'
import type { MongoClient } from 'mongodb'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { TableSnapshot } from '@shared/call-by-call/data/snapshot'
import { type CollectionCopy, Copies } from './mongodb-copies'
import { commitsOf } from './mongodb-feed'
import { MongodbQueries } from './mongodb-queries'
import { type Feed, type Reader, type StoreLogin, type StoreSession, Unreadable } from './reader'

const say = message.stores

const [UNAUTHORIZED, AUTHENTICATION_FAILED] = [13, 18]
/** The driver refuses older servers. */
const OLDEST_VERSION = '4.4'
const CONNECT_WITHIN_MS = 3_000

export class MongodbReader implements Reader {
  async connect(port: number, login: StoreLogin, signal: AbortSignal): Promise<StoreSession> {
    const { client, BSON } = await logIn(port, login, signal)
    const [copies, queries] = [
      new Copies(client, BSON, login.database),
      new MongodbQueries(client, BSON, login.database),
    ]
    return {
      async tables() {
        await copies.refresh()
        return Object.fromEntries(copies.all.map((copy) => [copy.table, snapshotOf(copy)]))
      },
      query: (statement, valueOf) => queries.run(statement, valueOf),
    }
  }

  async follow(port: number, login: StoreLogin, signal: AbortSignal): Promise<Feed> {
    const { client, BSON } = await logIn(port, login, signal)
    const copies = new Copies(client, BSON, login.database)
    await copies.refresh()
    return { next: async () => commitsOf(await copies.refresh(), BSON) }
  }

  isRefusal(error: unknown): boolean {
    const { code } = error as { code?: unknown }
    return code === UNAUTHORIZED || code === AUTHENTICATION_FAILED
  }
}

/** An account is defined in `admin`, or in its own database. */
async function logIn(port: number, { user, password, database }: StoreLogin, signal: AbortSignal) {
  const { MongoClient, BSON } = await import('mongodb')
  async function connected(authSource: string): Promise<MongoClient> {
    signal.throwIfAborted()
    const client = new MongoClient(`mongodb://127.0.0.1:${port}`, {
      ...(password !== '' && { auth: { username: user, password }, authSource }),
      appName: 'Faultline',
      directConnection: true,
      serverMonitoringMode: 'poll',
      serverSelectionTimeoutMS: CONNECT_WITHIN_MS,
      maxPoolSize: 1,
    })
    const close = (): void => void client.close().catch(() => undefined)
    signal.addEventListener('abort', close)
    // The driver would try on until its time is up, and so delay each reading of a server that is too old or demands TLS.
    const refused = new Promise((_, reject) => client.once('serverHeartbeatFailed', ({ failure }) => reject(failure)))
    try {
      await Promise.race([client.db().admin().listDatabases({ nameOnly: true }), refused])
      signal.throwIfAborted()
      return client
    } catch (error) {
      close()
      throw /maximum wire version/.test(messageOf(error)) ? new Unreadable(say.store.oldMongodb(OLDEST_VERSION)) : error
    }
  }
  const client = await connected('admin').catch((error) =>
    error.code === AUTHENTICATION_FAILED && database !== '' ? connected(database) : Promise.reject(error),
  )
  return { client, BSON }
}

function snapshotOf({ documents, count }: CollectionCopy): TableSnapshot {
  if (!documents) return { kind: 'counted', count, why: say.table.counted }
  return { kind: 'hashed', rows: [...documents].map(([id, bytes]) => [hash('sha1', id), hash('sha1', bytes)]) }
}
