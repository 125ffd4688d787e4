/** Keeps jobs in memory. `GET /open` lists those that no worker has acknowledged. */
import { createServer } from 'node:http'

const [open, done] = [new Set(), new Set()]

createServer(({ method, url }, response) => {
  const [, what, ids = ''] = url.split('/')
  if (what === 'jobs' && method === 'POST') open.add(ids)
  if (what === 'acknowledged') for (const id of ids.split(',')) open.delete(id)
  if (what === 'done') for (const id of ids.split(',')) done.add(id)
  const isMissing = what === 'jobs' && method === 'GET' && !done.has(ids)
  response.writeHead(isMissing ? 404 : 200).end(what === 'open' ? [...open].slice(0, 50).join() : '')
}).listen(Number(process.env.PORT), '127.0.0.1')
