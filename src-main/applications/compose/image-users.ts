/** Finds the user that the container of a service will run as. */
import { buffer } from 'node:stream/consumers'
import { z } from 'zod'
import { type Engine, ignoring } from '../../lab/containers/engine'

const image = z.object({ Config: z.object({ User: z.string().nullish() }).nullish() })

/**
 * Returns the uid; null = the image doesn't know that name, so the container won't start.
 *
 * @param written the service's `user`, which comes before the image's
 * @param labels of the lab. The engine shows the files of an image only through a container, which is never started
 */
export async function uidOf(
  engine: Engine,
  imageId: string,
  written: string | undefined,
  labels: Record<string, string>,
): Promise<number | null> {
  const user = written || (await engine.call('GET', `/images/${imageId}/json`, { schema: image })).Config?.User
  const name = user?.split(':')[0] || '0'
  if (/^\d+$/.test(name)) return Number(name)
  const accounts = (await readAccounts(engine, imageId, labels)).split('\n').map((line) => line.split(':'))
  const uid = accounts.find(([account]) => account === name)?.[2]
  return uid ? Number(uid) : null
}

async function readAccounts(engine: Engine, imageId: string, labels: Record<string, string>): Promise<string> {
  const body = { Image: imageId, Entrypoint: ['none'], User: '0', Labels: labels, HostConfig: { NetworkMode: 'none' } }
  const { Id } = await engine.call('POST', '/containers/create', { body, schema: z.object({ Id: z.string() }) })
  const query = { path: '/etc/passwd' }
  const archive = await engine.stream('GET', `/containers/${Id}/archive`, { query }).then(buffer, ignoring(404))
  await engine.call('DELETE', `/containers/${Id}`, { query: { v: true } })
  const { unpackTar } = await import('modern-tar')
  const [file] = archive ? await unpackTar(archive) : []
  return Buffer.from(file?.data ?? []).toString()
}
