/** Systems that files describe: what the window knows of them, and the question whether their commands may run. */
import { shallowRef } from 'vue'
import type { Result } from '@shared/api/contract'
import type { SystemEntry } from '@shared/api/systems'
import type { Description } from '@shared/descriptions/description'
import { isFileReference, withReferences } from '@shared/descriptions/in-plan'
import { descriptions } from './descriptions'
import { call } from './engine'
import { planner } from './planner'
import { createStore } from './store'

export const systems = createStore('systems', () => {
  const shipped = shallowRef<readonly SystemEntry[]>([])
  /** by plan and reference, because paths can be relative to the plan */
  const files = shallowRef<ReadonlyMap<string, SystemEntry>>(new Map())
  /** the description whose commands wait for an answer */
  const asked = shallowRef<{ entry: SystemEntry; answer: (isAccepted: boolean) => void } | null>(null)

  const planId = (): string | null => planner.file?.id ?? null
  const keyOf = (reference: string): string => `${planId() ?? ''}\n${reference}`
  const isLoading = new Set<string>()

  /**
   * Returns what is known of a system; null while its description is being read, and for systems that no file
   * describes.
   */
  function entryOf(reference: string): SystemEntry | null {
    if (!isFileReference(reference)) return shipped.value.find((entry) => entry.reference === reference) ?? null
    const entry = files.value.get(keyOf(reference)) ?? null
    if (entry === null) void find(reference)
    return entry
  }

  /** Returns null where `entryOf` does, and for a description with errors. */
  function descriptionOf(reference: string): Description | null {
    const found = entryOf(reference)?.found
    return found && 'description' in found ? found.description : null
  }

  /** Reads a description, also if it was read before. */
  async function find(reference: string): Promise<void> {
    const key = keyOf(reference)
    if (isLoading.has(key)) return
    isLoading.add(key)
    await read(reference)
    isLoading.delete(key)
  }

  /** Resolves when plans are checked with this description. */
  async function read(reference: string): Promise<void> {
    const key = keyOf(reference)
    const result = await call('system:find', { reference, plan: planId() })
    if (!result.ok) return
    files.value = new Map([...files.value, [key, result.value]])
    useDescriptions()
  }

  /** Plans are checked with these descriptions from now on. */
  function useDescriptions(): void {
    descriptions.value = (reference) => entryOf(reference)?.found ?? null
    planner.checkAgain()
  }

  /** Reads all descriptions again, since programs may have been installed and files changed. */
  async function refresh(): Promise<void> {
    const listed = await call('systems:list', {})
    if (listed.ok) shipped.value = listed.value
    useDescriptions()
    const own = `${planId() ?? ''}\n`
    for (const key of files.value.keys()) if (key.startsWith(own)) void find(key.slice(own.length))
  }

  /** Asks for a file in a dialog. @returns its path; null = the dialog was canceled */
  async function choose(): Promise<string | null> {
    const result = await call('system:choose', {})
    return result.ok ? result.value.path : null
  }

  /** Returns a plan with whole paths of its descriptions, so that it means the same without its folder. */
  const withWholePaths = (text: string): string =>
    withReferences(text, (reference) => entryOf(reference)?.file ?? reference)

  /**
   * Sends a request that runs a system. If nobody has accepted the commands of its description yet, this shows them,
   * and asks.
   */
  async function trusted<T>(send: () => Promise<Result<T>>): Promise<Result<T>> {
    const result = await send()
    if (result.ok || result.error.code !== 'untrusted' || result.error.file === undefined) return result
    const { file, use = { nodes: [], settings: {} } } = result.error
    const found = await call('system:find', { reference: file, plan: null, use })
    if (!found.ok) return found
    const entry = found.value
    if (entry.name === null) return send() // it has got an error meanwhile, which the request reports
    const isAccepted = await new Promise<boolean>((answer) => (asked.value = { entry, answer }))
    asked.value = null
    if (!isAccepted) return result
    const accepted = await call('system:trust', { file: entry.file, version: entry.version, use })
    return accepted.ok || accepted.error.code === 'untrusted' ? trusted(send) : accepted
  }

  return { shipped, asked, entryOf, descriptionOf, read, refresh, choose, withWholePaths, trusted }
})
