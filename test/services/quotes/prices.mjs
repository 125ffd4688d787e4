// Answers every request with a price.
import { createServer } from 'node:http'

createServer((_request, response) => response.end('{"cents":250}')).listen(process.env.PORT, '127.0.0.1')
