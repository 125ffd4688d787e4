/**
 * Answers the engine's probes in place of the user's service, in the same way as Faultline's own nodes answer them on
 * their client paths. So probes measure the link, and never reach the service.
 */
import { createServer } from 'node:http'
import type { Socket } from 'node:net'
import { medianOf } from '@shared/stats/quantiles'
import { SLICES_PATH } from '../lab/probes/client-path'

const READS_MAX = 10_000

const server = createServer({ keepAliveTimeout: 0, requestTimeout: 0 }, (request, response) => {
  const answer = (status: number, body: object): void => {
    response.statusCode = status
    response.end(JSON.stringify(body))
  }
  if (request.url === '/healthz') return answer(200, { ok: true })
  if (request.url !== SLICES_PATH) return answer(404, { error: request.url })
  const reads: number[] = []
  request.on('data', (piece: Buffer) => reads.length < READS_MAX && reads.push(piece.length))
  request.on('end', () => answer(200, { bytes: medianOf(reads)?.median ?? 0 }))
})

/** @param socket is paused */
export function answerProbes(socket: Socket): void {
  server.emit('connection', socket)
  socket.resume()
}
