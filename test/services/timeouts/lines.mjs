/** A server with a protocol of its own, which the tap can't read: it answers each line with a line. */
import { createServer } from 'node:net'

createServer((socket) => {
  socket.on('data', () => socket.write('~ here is the line that you have asked for\n')).on('error', () => {})
}).listen(Number(process.env.PORT), '127.0.0.1')
