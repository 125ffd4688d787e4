/** Runs the queries of checks in MongoDB. An answer has one column, and so means what it would mean in SQL. */
import type { Collection, Document, MongoClient } from 'mongodb'
import { message } from '@shared/languages/message'
import { ANSWER_ROWS_MAX, type Column, type Table } from '../../cluster/data'
import { type Bson, databasesOf } from './mongodb-copies'
import { textOf, valueAt } from './mongodb-feed'
import { readStatement, type Statement } from './mongodb-statement'
import { STATEMENT_WITHIN_MS, Unreadable, type ValueOf } from './reader'

const say = message.stores.query

const OPTIONS = { maxTimeMS: STATEMENT_WITHIN_MS, useBigInt64: true }
/** The codes of errors in the query itself, and of its limits. The texts of others may quote a document. */
const OF_QUERY = new Set([2, 9, 13, 50, 168, 15952, 40323, 40324])
const GROUPING = /^\$(?:group|count|bucket|facet|sortByCount)/

export class MongodbQueries {
  /** by collection: the database in which it was found */
  private readonly homes = new Map<string, string>()

  /** @param database is preferred if several have a collection; '' = none is */
  constructor(
    private readonly client: MongoClient,
    private readonly bson: Bson,
    private readonly database: string,
  ) {}

  /** @throws Unreadable */
  async run(text: string, valueOf: ValueOf): Promise<Table> {
    const { database, collection, calls } = readStatement(text, valueOf, this.bson)
    const home = database ?? (await this.homeOf(collection))
    try {
      return await answerOf(this.client.db(home).collection(collection), calls)
    } catch (error) {
      const { name, code, codeName, message: reason } = error as Error & { code: number; codeName?: string }
      if (name === 'MongoServerError')
        throw new Unreadable(say.failed(OF_QUERY.has(code) ? reason : (codeName ?? `${code}`)))
      throw name === 'MongoInvalidArgumentError' ? new Unreadable(say.failed(reason)) : error
    }
  }

  /** An application chooses its database in its URL, so the server's variables seldom name it. */
  private async homeOf(name: string): Promise<string> {
    const { client, database, homes } = this
    if (homes.has(name)) return homes.get(name)!
    const found: string[] = []
    for (const one of await databasesOf(client))
      if ((await client.db(one).listCollections({ name }, { nameOnly: true }).toArray()).length > 0) found.push(one)
    // A collection that was never written is empty in any database.
    if (found.length === 0) return database || 'test'
    if (found.length > 1 && !found.includes(database)) throw new Unreadable(say.severalDatabases(name, found[0]!))
    homes.set(name, found.length > 1 ? database : found[0]!)
    return homes.get(name)!
  }
}

async function answerOf(collection: Collection, [first, ...rest]: Statement['calls']): Promise<Table> {
  const { method, args } = first!
  const further = rest.filter((call) => call.method !== 'toArray')
  if (args.length > (/^(?:find|distinct)/.test(method) ? 2 : 1)) throw new Unreadable(say.noOptions(method))
  const [filter = {}, projection] = args as (Document | undefined)[]
  if (method === 'find' || method === 'findOne') {
    const cursor = collection.find(filter, { ...OPTIONS, ...(projection && { projection }) })
    let limit = method === 'find' ? ANSWER_ROWS_MAX : 1
    for (const call of further) {
      if (call.method === 'count') return countOf(await collection.countDocuments(filter, OPTIONS))
      if (call.method === 'sort') cursor.sort(call.args[0] as Document)
      else if (call.method === 'limit') limit = Math.min(limit, Number(call.args[0]) || limit)
      else throw new Unreadable(say.notMongodb)
    }
    return columnOf(await cursor.limit(limit).toArray(), projection ?? {}, [])
  }
  if (further.length > 0) throw new Unreadable(say.notMongodb)
  if (method === 'countDocuments' || method === 'count')
    return countOf(await collection.countDocuments(filter, OPTIONS))
  if (method === 'distinct') {
    const values = await collection.distinct(String(args[0]), (args[1] ?? {}) as Document, OPTIONS)
    return tableOf(values.slice(0, ANSWER_ROWS_MAX), true)
  }
  if (method !== 'aggregate' || !Array.isArray(args[0])) throw new Unreadable(say.notMongodb)
  return aggregate(collection, args[0])
}

/** The last stage that shapes the documents says which of their fields is the answer. */
async function aggregate(collection: Collection, stages: Document[]): Promise<Table> {
  const documents = await collection.aggregate([...stages, { $limit: ANSWER_ROWS_MAX }], OPTIONS).toArray()
  const { $count, $group, $project } = stages.findLast((one) => one['$count'] ?? one['$group'] ?? one['$project']) ?? {}
  if ($count) return countOf(documents[0]?.[$count] ?? 0)
  return columnOf(documents, $group ?? $project ?? {}, stages)
}

/** Returns the first field that is asked for beside `_id`, or else `_id`. A computed number may stand for many things. */
function columnOf(documents: readonly Document[], shape: Document, stages: readonly Document[]): Table {
  const field = Object.keys(shape).find((name) => name !== '_id' && shape[name]) ?? '_id'
  const computes = (stage: Document): boolean =>
    GROUPING.test(Object.keys(stage)[0]!) || Object.hasOwn(stage['$addFields'] ?? stage['$set'] ?? {}, field)
  // `items.$` asks for the item that has matched.
  const values = documents.map((document) => valueAt(document, field.replace(/\.\$$/, '')))
  return tableOf(values, typeof shape[field] !== 'object' && !stages.some(computes))
}

const countOf = (count: number): Table => ({ columns: [{ type: 'count', isStored: false }], rows: [[String(count)]] })

function tableOf(values: readonly unknown[], isStored: boolean): Table {
  const areAll = (...types: string[]): boolean => values.length > 0 && values.every((one) => types.includes(typeof one))
  const type: Column['type'] = areAll('boolean') ? 'boolean' : areAll('number', 'bigint') ? 'number' : 'other'
  return { columns: [{ type, isStored }], rows: values.map((value) => [textOf(value)]) }
}
