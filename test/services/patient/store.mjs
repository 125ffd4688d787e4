/** Echoes all data. SIGUSR2 closes its port and its connections, and the next one opens the port again. */
import { createServer } from 'node:net'

const { PORT } = process.env
const sockets = new Set()
const server = createServer((socket) => {
  sockets.add(socket.on('close', () => sockets.delete(socket)))
  socket.on('error', () => undefined).pipe(socket)
})
const listen = () =>
  server.listen(PORT ?? 7000, PORT ? '127.0.0.1' : '0.0.0.0', () => process.stdout.write('listening\n'))

listen()
setInterval(() => undefined, 60_000) // it goes on while its port is closed
process.on('SIGTERM', () => process.exit(0))
process.on('SIGUSR2', () => {
  if (!server.listening) return listen()
  server.close()
  for (const socket of sockets) socket.destroy()
})
