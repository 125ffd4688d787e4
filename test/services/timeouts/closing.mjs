/** `node closing.mjs IDLE_MS` closes idle connections, and doesn't tell its callers when. */
import { serve } from './serve.mjs'

serve({}).on('connection', (socket) => {
  let timer
  socket.on('data', () => {
    clearTimeout(timer)
    timer = setTimeout(() => socket.end(), Number(process.argv[2]))
  })
})
