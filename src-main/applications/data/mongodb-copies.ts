/**
 * Keeps a copy of the documents of a MongoDB server. A single server has no log of its changes, and `dbHash` makes
 * writers wait. But `top` counts the writes to each collection, so only those that were written are read again.
 */
import type { BSON, Collection, CollectionInfo, Document, MongoClient } from 'mongodb'
import { message } from '@shared/languages/message'
import { STATEMENT_WITHIN_MS, Unreadable } from './reader'

const say = message.stores.store

/** The bounds of all copies together. A collection that doesn't fit any more is only counted. */
export const COPY = { documents: 150_000, bytes: 64e6 }
const COLLECTIONS_MAX = 1_000
/** An application whose URL ends in `/admin` keeps its data there, so that database is read. */
const OWN_DATABASES = new Set(['config', 'local'])
const BATCH_DOCUMENTS = 20_000

export type Bson = typeof BSON

export interface CollectionCopy {
  table: string
  /** as BSON, by the bytes of their `_id`; null = there are too many */
  documents: Map<string, Buffer> | null
  count: number
  bytes: number
}

/** A collection that may have been written. It is absent before it is created, and after it is dropped. */
export interface Rewritten {
  before?: CollectionCopy | undefined
  after?: CollectionCopy
  /** its TTL indexes */
  expiries: { field: string; seconds: number }[]
}

interface Listed {
  namespace: string
  collection: Collection
  /** changes with each write; null = the server doesn't tell */
  version: string | null
}

export class Copies {
  /** by namespace. A version is null if the collection has to be read again in any case */
  private readonly known = new Map<string, CollectionCopy & Pick<Listed, 'version'>>()

  /** @param database its tables are named without it */
  constructor(
    private readonly client: MongoClient,
    private readonly bson: Bson,
    private readonly database: string,
  ) {}

  get all(): CollectionCopy[] {
    return [...this.known.values()]
  }

  /** Brings the copies up to date, and returns those that it has replaced. @throws Unreadable */
  async refresh(): Promise<Rewritten[]> {
    const { known } = this
    const listed = await this.list()
    // A write counts at once, but shows only when its transaction commits.
    const isSettled = await this.hasNoOpenTransaction()
    const rewritten: Rewritten[] = []
    const namespaces = new Set(listed.map(({ namespace }) => namespace))
    for (const [namespace, before] of known)
      if (!namespaces.has(namespace) && known.delete(namespace)) rewritten.push({ before, expiries: [] })

    const stale: (Listed & { count: number })[] = []
    for (const one of listed)
      if (one.version === null || one.version !== known.get(one.namespace)?.version)
        stale.push({ ...one, count: await one.collection.estimatedDocumentCount() })
    // A large collection must not take the room of many small ones.
    for (const { namespace, collection, version, count } of stale.toSorted((a, b) => a.count - b.count)) {
      const before = known.get(namespace)
      known.delete(namespace)
      const table = collection.dbName === this.database ? collection.collectionName : namespace
      const copy = before?.documents === null ? null : await this.read(collection, count)
      const after = { table, ...(copy ?? { documents: null, count, bytes: 0 }) }
      known.set(namespace, { ...after, version: isSettled ? version : null })
      rewritten.push({ before, after, expiries: before?.count ? await expiriesOf(collection) : [] })
    }
    return rewritten
  }

  private async list(): Promise<Listed[]> {
    const { client } = this
    const all: { collection: Collection; info: CollectionInfo }[] = []
    for (const name of await databasesOf(client))
      for (const info of await client.db(name).listCollections({}, { nameOnly: false }).toArray())
        if (info.type !== 'view' && !info.name.startsWith('system.'))
          all.push({ collection: client.db(name).collection(info.name), info })
    if (all.length > COLLECTIONS_MAX) throw new Unreadable(say.manyTables(COLLECTIONS_MAX))
    const totals = (await this.ask({ top: 1 }))?.['totals']
    return all.map(({ collection, info }) => {
      const { namespace } = collection
      // `$out` and a renaming replace the collection. The time tells the counts before a restart from those after it.
      const { count = 0, time = 0 } = totals?.[namespace]?.writeLock ?? {}
      const version = totals && info.type === 'collection' ? `${info.info?.uuid} ${count} ${time}` : null
      return { namespace, collection, version }
    })
  }

  private async hasNoOpenTransaction(): Promise<boolean> {
    const { ismaster, setName } = await this.client.db('admin').command({ isMaster: 1 })
    if (!ismaster) throw new Unreadable(say.replica)
    if (setName === undefined) return true
    const status = await this.ask({ serverStatus: 1, metrics: 0, wiredTiger: 0, tcmalloc: 0, locks: 0 })
    return status?.['transactions']?.currentOpen === 0
  }

  /** Resolves with null if the server lacks this command, or the account may not use it. */
  private ask(command: Document): Promise<Document | null> {
    return this.client
      .db('admin')
      .command(command)
      .catch((error: Error) => (error.name === 'MongoServerError' ? null : Promise.reject(error)))
  }

  /** Resolves with null if there is no room for the documents. */
  private async read(collection: Collection, estimate: number): Promise<Omit<CollectionCopy, 'table'> | null> {
    const room = { ...COPY }
    for (const { documents, bytes } of this.known.values()) {
      room.documents -= documents?.size ?? 0
      room.bytes -= bytes
    }
    if (estimate > room.documents) return null
    const documents = new Map<string, Buffer>()
    let bytes = 0
    const cursor = collection.find<Buffer>(
      {},
      { raw: true, batchSize: BATCH_DOCUMENTS, maxTimeMS: STATEMENT_WITHIN_MS },
    )
    while (bytes <= room.bytes && documents.size <= room.documents) {
      if (!(await cursor.hasNext())) return { documents, count: documents.size, bytes }
      for (const document of cursor.readBufferedDocuments()) {
        documents.set(this.idOf(document), document)
        bytes += document.length
      }
    }
    await cursor.close()
    return null
  }

  /** `_id` is the first field, except in a time series. Most are an ObjectId, which needs no decoding. */
  private idOf(document: Buffer): string {
    if (document.toString('latin1', 4, 9) === '\x07_id\0') return document.toString('latin1', 4, 21)
    const { _id } = this.bson.deserialize(document, { useBigInt64: true, bsonRegExp: true })
    return this.bson.EJSON.stringify({ _id }, { relaxed: false })
  }
}

export async function databasesOf(client: MongoClient): Promise<string[]> {
  const { databases } = await client.db().admin().listDatabases({ nameOnly: true })
  return databases.map(({ name }) => name).filter((name) => !OWN_DATABASES.has(name))
}

async function expiriesOf(collection: Collection): Promise<Rewritten['expiries']> {
  // It may have been dropped meanwhile.
  const indexes = await collection.indexes().catch(() => [])
  return indexes.flatMap(({ key, expireAfterSeconds: seconds }) =>
    seconds === undefined ? [] : { field: Object.keys(key)[0]!, seconds },
  )
}
