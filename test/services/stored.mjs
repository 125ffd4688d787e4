// A service for tests that keeps names in the server at URL, through that server's usual client library.
// POST /NAME adds a name, and GET / lists them all.
import { createServer } from 'node:http'

const { PORT, URL: url } = process.env

const stores = {
  async mysql() {
    const pool = (await import('mysql2/promise')).createPool(url)
    return {
      add: (name) => pool.execute('INSERT INTO items (name) VALUES (?)', [name]),
      list: async () => (await pool.query('SELECT name FROM items ORDER BY id'))[0].map(({ name }) => name),
    }
  },

  async postgresql() {
    const pool = new (await import('pg')).Pool({ connectionString: url }).on('error', () => undefined)
    return {
      add: (name) => pool.query('INSERT INTO items (name) VALUES ($1)', [name]),
      list: async () => (await pool.query('SELECT name FROM items ORDER BY id')).rows.map(({ name }) => name),
    }
  },

  async redis() {
    const { Redis } = await import('ioredis')
    const client = new Redis(url, { maxRetriesPerRequest: 0, retryStrategy: () => 100 }).on('error', () => undefined)
    return { add: (name) => client.rpush('items', name), list: () => client.lrange('items', 0, -1) }
  },

  async sqlite() {
    const { default: Database } = await import('better-sqlite3')
    const database = new Database(url.slice('sqlite:'.length))
    database.exec('PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS items (id INTEGER PRIMARY KEY, name TEXT)')
    return {
      add: (name) => database.prepare('INSERT INTO items (name) VALUES (?)').run(name),
      list: () => database.prepare('SELECT name FROM items ORDER BY id').pluck().all(),
    }
  },

  async mongodb() {
    const { MongoClient } = await import('mongodb')
    const items = new MongoClient(url, { serverSelectionTimeoutMS: 500 }).db().collection('items')
    return {
      add: (name) => items.insertOne({ name }, { writeConcern: { journal: true } }),
      list: async () => (await items.find().sort('_id').toArray()).map(({ name }) => name),
    }
  },

  async amqp() {
    const { connect } = await import('amqplib')
    const withQueue = async (use) => {
      const connection = (await connect(url)).on('error', () => undefined)
      const channel = await connection.createConfirmChannel()
      await channel.assertQueue('items', { durable: true })
      return use(channel).finally(() => connection.close())
    }
    return {
      add: (name) =>
        withQueue((channel) => {
          channel.sendToQueue('items', Buffer.from(name), { persistent: true })
          return channel.waitForConfirms()
        }),
      // Without an acknowledgement, the messages return to the queue.
      list: () =>
        withQueue(async (channel) => {
          const names = []
          for (let message; (message = await channel.get('items'));) names.push(String(message.content))
          return names
        }),
    }
  },
}

const store = await stores[url.split(':')[0]]()

createServer(async ({ method, url: path }, response) => {
  try {
    if (method === 'POST') await store.add(path.slice(1))
    response.end(JSON.stringify(method === 'POST' ? [] : await store.list()))
  } catch (error) {
    response.writeHead(503).end(JSON.stringify(error.message))
  }
}).listen(PORT, '127.0.0.1')
