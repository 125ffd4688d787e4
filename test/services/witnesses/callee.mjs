// Answers every request at once.
import { createServer } from 'node:http'
import './life.mjs'

createServer((_request, response) => response.end('ok')).listen(Number(process.env.PORT), '127.0.0.1')
