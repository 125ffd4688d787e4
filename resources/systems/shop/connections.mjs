/** The connections of the shop's two small drivers. Each carries one request at a time. */
import { connect } from 'node:net'

/**
 * Returns a function that sends a request on an idle or a new connection. A connection that fails or times out is
 * closed. The function's `together(work)` gives `work` a function that sends all its requests on one connection.
 *
 * @param isWhole whether the bytes that have arrived are a whole answer
 * @param greeting is sent first on each connection, and answered like a request
 */
export function connections(name, { hostname, port }, { timeoutMs, isWhole, greeting }) {
  const idle = new Set()
  const exchange = (socket, request) =>
    new Promise((resolve, reject) => {
      let bytes = Buffer.alloc(0)
      const timer = setTimeout(() => socket.destroy(new Error('timeout')), timeoutMs)
      const stop = () => {
        clearTimeout(timer)
        socket.off('data', read).off('close', lost)
      }
      const read = (part) => {
        bytes = Buffer.concat([bytes, part])
        if (!isWhole(bytes)) return
        stop()
        resolve(bytes)
      }
      const lost = () => {
        stop()
        reject(new Error(`${name}: ${socket.errored?.code ?? socket.errored?.message ?? 'closed'}`))
      }
      if (socket.destroyed) lost()
      else socket.on('data', read).on('close', lost).write(request)
    })

  async function open() {
    const socket = connect({ host: hostname, port: Number(port), noDelay: true })
    socket.on('error', () => undefined).on('close', () => idle.delete(socket))
    if (greeting) await exchange(socket, greeting)
    return socket
  }

  async function together(work) {
    const socket = idle.values().next().value ?? (await open())
    idle.delete(socket)
    try {
      const result = await work((request) => exchange(socket, request))
      if (!socket.destroyed) idle.add(socket)
      return result
    } catch (error) {
      socket.destroy()
      throw error
    }
  }

  return Object.assign((request) => together((send) => send(request)), { together })
}
