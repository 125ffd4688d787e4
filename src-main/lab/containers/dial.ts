/** The two ways to a port of a container: where it is published, or through a process in the container. */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { Duplex, Readable } from 'node:stream'
import { message } from '@shared/languages/message'
import { z } from 'zod'
import { EngineError } from './http'
import { type Frame, framesOf } from './streams'

/** The host's ports, by those of the container, such as "8080/tcp". */
export const publishedPorts = z
  .object({
    NetworkSettings: z.object({
      Ports: z.record(z.string(), z.array(z.object({ HostPort: z.string() })).nullable()).nullish(),
    }),
  })
  .transform(({ NetworkSettings }) => NetworkSettings.Ports ?? {})

/** Returns null if the port is not published, or not where Faultline runs, which may be a container itself. */
export async function publishedConnection(ports: z.infer<typeof publishedPorts>, port: number): Promise<Socket | null> {
  const published = Number(ports[`${port}/tcp`]?.[0]?.HostPort)
  if (!published) return null
  const socket = connect({ host: '127.0.0.1', port: published, noDelay: true })
  return once(socket, 'connect').then(
    () => socket,
    () => null,
  )
}

/** Connects stdin and stdout to the port in its argument. One byte says that it has connected. */
export const PIPE_SCRIPT = `
const socket = require('node:net').connect({ host: '127.0.0.1', port: process.argv[1], noDelay: true }, () => {
  process.stdout.write('+')
  process.stdin.pipe(socket).pipe(process.stdout)
})
socket.on('error', (error) => console.error(error.code)).on('close', () => process.stdin.destroy())`

/** @param exec that of a process with `PIPE_SCRIPT` @throws EngineError if it could not connect */
export async function connectionThrough(exec: Socket, port: number): Promise<Duplex> {
  const frames = framesOf(exec)
  const first: Frame | undefined = (await frames.next()).value
  if (first?.stream !== 'stdout' || !first.data.toString('latin1').startsWith('+')) {
    exec.destroy()
    const reason = first?.data.toString().trim() ?? 'ECONNRESET'
    throw new EngineError(message.containerEngine.cannotDial(port, reason), null, reason)
  }
  async function* output(start: Buffer): AsyncGenerator<Buffer> {
    yield start
    for await (const { stream, data } of frames) if (stream === 'stdout') yield data
  }
  const readable = Readable.from(output(first.data.subarray(1)), { objectMode: false })
  return Duplex.from({ readable, writable: exec }).once('close', () => exec.destroy())
}
