/** A board that trusts whatever its gauge says, in three ways. The gauge speaks JSON-RPC. */
import { createServer } from 'node:http'

const { GAUGE, PORT } = process.env

async function ask(method) {
  const body = JSON.stringify({ jsonrpc: '2.0', method, id: 1 })
  const answer = await fetch(`${GAUGE}/rpc`, { method: 'POST', body, headers: { 'content-type': 'application/json' } })
  return answer.json()
}

const routes = {
  '/raw': () => ask('level'),
  '/picked': async () => ({ metres: (await ask('level')).result?.metres }),
  '/wind': () => ask('wind'),
}

createServer(async ({ url }, response) => {
  response.setHeader('content-type', 'application/json').end(JSON.stringify(await routes[url]()))
}).listen(Number(PORT), '127.0.0.1')
