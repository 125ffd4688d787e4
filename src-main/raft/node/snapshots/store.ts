/**
 * The newest durable snapshot of this node, in its folder. A new snapshot counts as soon as its manifest has replaced
 * the old one. The order is: parts, manifest under a temporary name, rename, folder, each synced. Only then may the log
 * be shortened.
 *
 * Changes run one at a time, and none replaces a newer snapshot.
 */
import { join } from 'node:path'
import type { SnapshotMeta } from '../../core/types'
import { type NodeHost, nextTurn, realHost } from '../host'
import { type Capture, StateMachine } from '../state/machine'
import { ifExists, syncFolder, writeSynced } from '../storage/disk'
import { decodeManifest, encodeManifest, type Manifest, type PartFile } from './manifest'
import { CorruptSnapshot, partFault, readSnapshotPart, writePart } from './part-files'
import { partialDir, removeStale } from './partial'
import { idOf } from './wire'

const MANIFEST = 'manifest.json'
/** The subfolder for snapshots received from a leader. */
const INCOMING = 'incoming'

export class SnapshotStore {
  private readonly pins = new Map<Manifest, number>()
  private work: Promise<unknown> = Promise.resolve()

  private constructor(
    readonly host: NodeHost,
    readonly dir: string,
    public manifest: Manifest | null,
  ) {}

  /** @throws CorruptSnapshot if there is a snapshot that can't be trusted */
  static async open(
    nodeDir: string,
    host: NodeHost = realHost(),
  ): Promise<{ store: SnapshotStore; machine: StateMachine | null }> {
    const dir = join(nodeDir, 'snapshots')
    const { files } = host
    await files.mkdir(dir, { recursive: true })
    await syncFolder(host, nodeDir)
    const path = join(dir, MANIFEST)
    const bytes = await ifExists(files.readFile(path))
    const manifest = bytes && decodeManifest(bytes)
    if (typeof manifest === 'string') throw new CorruptSnapshot(path, manifest)
    await syncFolder(host, dir) // the previous process may have been killed between the rename and this sync
    await removeStale(host, join(dir, INCOMING), manifest?.index ?? 0)
    const store = new SnapshotStore(host, dir, manifest)
    const machine = manifest === null ? null : await loadState(host, dir, manifest)
    await store.removeUnused()
    return { store, machine }
  }

  get incomingDir(): string {
    return join(this.dir, INCOMING)
  }

  /**
   * Checks the newest snapshot, so that damage is found while the log still holds all entries.
   *
   * @returns why no changes can be added to its chain, or null
   */
  async chainFault(): Promise<string | null> {
    if (this.manifest === null) return 'there is no snapshot yet'
    for (const part of this.manifest.parts) {
      const fault = await partFault(this.host, join(this.dir, part.file), part)
      if (fault !== null) return `${part.file}: ${fault}`
    }
    return null
  }

  /**
   * Saves a capture durably, as a full snapshot or as the next part of the chain.
   *
   * @returns the new snapshot; null if the leader's was installed first: it is newer, or the changes don't follow it
   */
  save(capture: Capture, meta: SnapshotMeta): Promise<Manifest | null> {
    const base = this.manifest
    return this.enqueue(async () => {
      if (capture.kind === 'changes' ? this.manifest !== base : meta.index < (this.manifest?.index ?? 0)) return null
      const file = `part-${meta.index}-${randomName(this.host)}.snap`
      const written = await writePart(this.host, join(this.dir, file), capture)
      const part: PartFile = { file, kind: capture.kind, index: capture.index, ...written }
      const before = capture.kind === 'full' ? [] : (this.manifest?.parts ?? [])
      const manifest = { index: meta.index, term: meta.term, membership: meta.membership, parts: [...before, part] }
      await this.publish(manifest)
      return manifest
    })
  }

  /**
   * Verifies a received snapshot in `incomingDir` and takes it over.
   *
   * @returns the state that it holds
   * @throws CorruptSnapshot if the data does not match the manifest
   */
  install(manifest: Manifest): Promise<StateMachine> {
    return this.enqueue(async () => {
      const incoming = partialDir(this.incomingDir, idOf(manifest))
      const machine = await loadState(this.host, incoming, manifest)
      if (manifest.index <= (this.manifest?.index ?? 0)) return machine
      for (const { file } of manifest.parts) await this.host.files.rename(join(incoming, file), join(this.dir, file))
      await this.publish(manifest)
      return machine
    })
  }

  /** Keeps the files of the newest snapshot until `unpin`, even if a newer one replaces it. */
  pin(): Manifest | null {
    if (this.manifest !== null) this.pins.set(this.manifest, (this.pins.get(this.manifest) ?? 0) + 1)
    return this.manifest
  }

  unpin(manifest: Manifest): void {
    const left = (this.pins.get(manifest) ?? 0) - 1
    if (left > 0) this.pins.set(manifest, left)
    else this.pins.delete(manifest)
  }

  private async publish(manifest: Manifest): Promise<void> {
    const path = join(this.dir, MANIFEST)
    const { files } = this.host
    try {
      await writeSynced(this.host, `${path}.new`, encodeManifest(manifest))
      await syncFolder(this.host, this.dir) // makes the parts' names durable before the manifest refers to them
      await files.rename(`${path}.new`, path)
    } catch (error) {
      await this.removeUnused().catch(() => undefined) // the new parts; a full disk needs the space
      throw error
    }
    this.manifest = manifest // from here on its parts must stay, even if the next step fails
    await syncFolder(this.host, this.dir)
    await this.removeUnused()
  }

  private async removeUnused(): Promise<void> {
    const used = new Set(
      [this.manifest, ...this.pins.keys()].flatMap((manifest) => manifest?.parts.map(({ file }) => file) ?? []),
    )
    for (const name of await this.host.files.readdir(this.dir)) {
      if (name.endsWith('.snap') && !used.has(name)) await this.host.files.rm(join(this.dir, name), { force: true })
    }
  }

  private enqueue<T>(work: () => Promise<T>): Promise<T> {
    const result = this.work.then(work)
    this.work = result.catch(() => undefined) // the caller handles the failure; the next task runs anyway
    return result
  }
}

/** Returns eight hexadecimal digits. */
function randomName({ random }: NodeHost): string {
  return Math.floor(random() * 2 ** 32)
    .toString(16)
    .padStart(8, '0')
}

async function loadState(host: NodeHost, dir: string, manifest: Manifest): Promise<StateMachine> {
  const chain: Capture[] = []
  for (const part of manifest.parts) chain.push(await readSnapshotPart(host, join(dir, part.file), part))
  try {
    const machine = new StateMachine()
    for (const steps = machine.load(chain); !steps.next().done;) await nextTurn(host) // lets the node answer heartbeats and /healthz
    if (machine.applied === manifest.index && machine.appliedTerm === manifest.term) return machine
    throw new Error(`its parts end at entry ${machine.applied}, but the manifest says ${manifest.index}`)
  } catch (error) {
    throw new CorruptSnapshot(join(dir, manifest.parts.at(-1)!.file), (error as Error).message)
  }
}
