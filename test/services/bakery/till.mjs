/** A web service in front of a gRPC server that keeps all in memory. `till.yaml` says what is wrong with each request. */
import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import { library } from '../timeouts/library.mjs'

const grpc = library('@grpc/grpc-js')
const { HOST = '127.0.0.1', PORT, TILL } = process.env
const same = (bytes) => bytes
const CODEC = { requestSerialize: same, requestDeserialize: same, responseSerialize: same, responseDeserialize: same }

const receipts = new Map()
let likes = 0
const methods = {
  Price: () => '250',
  Charge: () => randomUUID(),
  ChargeOnce: (key) => receipts.get(key) ?? receipts.set(key, randomUUID()).get(key),
  Like: () => void likes++,
  Likes: () => String(likes),
}
const pathOf = (method) => `/bakery.v1.Till/${method}`

function serveTill() {
  const server = new grpc.Server()
  for (const [name, work] of Object.entries(methods)) {
    const answer = ({ request }, done) => done(null, Buffer.from(work(String(request)) ?? ''))
    server.addService({ [name]: { path: pathOf(name), ...CODEC } }, { [name]: answer })
  }
  server.bindAsync(`${HOST}:${PORT}`, grpc.ServerCredentials.createInsecure(), () => undefined)
}

function serveWeb() {
  const backoff = { 'grpc.initial_reconnect_backoff_ms': 20, 'grpc.max_reconnect_backoff_ms': 50 }
  const client = new grpc.Client(TILL, grpc.credentials.createInsecure(), backoff)
  const call = (method, text = '') =>
    new Promise((resolve, reject) => {
      const done = (error, answer) => (error ? reject(error) : resolve(String(answer)))
      client.makeUnaryRequest(pathOf(method), same, same, Buffer.from(text), done)
    })
  const pay = async (method, key) => {
    await call('Price')
    return call(method, key).catch(() => call(method, key))
  }
  const routes = {
    'GET /health': async () => '',
    'POST /pay': (key) => pay('Charge', key),
    'POST /pay-once': (key) => pay('ChargeOnce', key),
    'POST /likes': () => call('Like'),
    'GET /likes': () => call('Likes'),
  }
  createServer(({ method, url, headers }, response) =>
    routes[`${method} ${url}`](headers['idempotency-key']).then(
      (text) => response.end(text),
      () => response.writeHead(503).end(),
    ),
  ).listen(PORT, HOST)
}

if (TILL) serveWeb()
else serveTill()
