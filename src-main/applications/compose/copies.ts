/** Fills the lab's volumes with copies of the paths that the user's project writes to. */
import { buffer } from 'node:stream/consumers'
import { join } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { type Copy, fillsVolume } from '@shared/descriptions/compose/mounts'
import { jsonOf } from '@shared/text'
import { z } from 'zod'
import { type Engine, LAB_IMAGE } from '../../lab/containers/engine'
import type { CopyOrder, CopyReport, CopyUser } from './copier'
import { KEEP_AWAY, type PlacedCopy } from './generated-project'

/** `copier.ts`, bundled by `mainConstants` */
declare const COPIER_SCRIPT: string

const say = message.labProject

/** The limits for all copies of one start together. */
export const COPIED_BYTES_MAX = 2_000_000_000
export const COPIED_FILES_MAX = 200_000

const COPIED_WITHIN_MS = 15 * 60_000
/** A volume is a folder, so it holds a copied file under this name. */
const FILE = 'file'

export interface CreatedVolume {
  Name: string
  Mountpoint: string
}

export interface CopyOptions {
  labels: Record<string, string>
  createVolume(name: string): Promise<CreatedVolume>
  /** returns how the description names a path */
  written(path: string): string
  /** returns what helps if this path of a copy can't be copied */
  remedyFor(path: string, copy: Copy): Message
  /** It is called only for an engine that shows mounted files as those of whoever reads them. */
  findUsers(): Promise<ReadonlyMap<Copy, CopyUser[]>>
  signal: AbortSignal | undefined
}

/** @throws FaultlineError if the copies are too large, or one of them fails; the reason of the signal */
export async function makeCopies(
  engine: Engine,
  copies: readonly Copy[],
  options: CopyOptions,
): Promise<Map<Copy, PlacedCopy>> {
  if (copies.length === 0) return new Map()
  const volumes: CreatedVolume[] = []
  for (const i of copies.keys()) volumes.push(await options.createVolume(`copy-${i + 1}`))
  // On macOS, each engine is in a virtual machine, whose shared files have no reliable owner. Elsewhere the copier looks.
  let report = process.platform === 'darwin' ? null : await runCopier(engine, copies, volumes, null, options)
  if (report === null || report.outcome === 'owned-by-reader')
    report = await runCopier(engine, copies, volumes, await options.findUsers(), options)
  if ('copy' in report) {
    const copy = copies[report.copy]!
    const part = join(copy.path, report.below)
    const path = options.written(part)
    const problem =
      report.outcome === 'failed'
        ? say.notCopied(path, report.code)
        : say.tooLarge(path, COPIED_BYTES_MAX / 1e9, COPIED_FILES_MAX)
    throw new FaultlineError('usage', problem, options.remedyFor(part, copy))
  }
  return new Map(
    copies.map((copy, i) => [
      copy,
      { volume: volumes[i]!.Name, mountpoint: volumes[i]!.Mountpoint, path: placeOf(copy) },
    ]),
  )
}

const placeOf = (copy: Copy): string => (fillsVolume(copy) ? '.' : FILE)

/** @param users null = the copies keep their owners */
async function runCopier(
  engine: Engine,
  copies: readonly Copy[],
  volumes: readonly CreatedVolume[],
  users: ReadonlyMap<Copy, CopyUser[]> | null,
  { labels, signal }: CopyOptions,
): Promise<CopyReport> {
  const order: CopyOrder = {
    copies: copies.map((copy, i) => ({
      ...copy,
      from: `/from/${i}`,
      to: join(`/to/${i}`, placeOf(copy)),
      users: users?.get(copy) ?? [],
    })),
    bytesMax: COPIED_BYTES_MAX,
    filesMax: COPIED_FILES_MAX,
    isForAnyUser: users !== null,
    hostUid: process.getuid?.() ?? 0,
  }
  const mounts = copies.flatMap(({ path, kind }, i) => [
    ...(kind === 'missing' ? [] : [{ Type: 'bind', Source: path, Target: `/from/${i}`, ReadOnly: true }]),
    { Type: 'volume', Source: volumes[i]!.Name, Target: `/to/${i}` },
  ])
  const body = {
    Image: LAB_IMAGE,
    Entrypoint: ['node', '-e', COPIER_SCRIPT, JSON.stringify(order)],
    Cmd: [],
    User: '0',
    Tty: true, // its output then has no frames
    Labels: { ...KEEP_AWAY, ...labels },
    HostConfig: {
      Mounts: mounts,
      NetworkMode: 'none',
      SecurityOpt: ['label=disable'], // with SELinux, it reads the user's files without relabelling them
      LogConfig: { Type: 'json-file' },
    },
  }
  const { Id } = await engine.call('POST', '/containers/create', { body, schema: z.object({ Id: z.string() }) })
  const container = `/containers/${Id}`
  await engine.call('POST', `${container}/start`)
  await engine.call('POST', `${container}/wait`, { withinMs: COPIED_WITHIN_MS, signal })
  const logs = await engine.stream('GET', `${container}/logs`, { query: { stdout: true, stderr: true, tail: 20 } })
  const printed = (await buffer(logs)).toString().trim()
  await engine.call('DELETE', container, { query: { v: true } })
  const report = jsonOf(printed.split('\n').at(-1)!) as CopyReport | undefined
  if (!report?.outcome) throw new FaultlineError('instrument', say.copierFailed(printed))
  return report
}
