/** The settings of each node: those of the plan, and above them those of its active deployments, in order. */
import { isDeepStrictEqual } from 'node:util'
import { type SettingTexts, valuesOf } from '@shared/descriptions/sections/settings'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { Configured } from '@shared/descriptions/texts/contexts'
import type { Deployments, Launch } from '../../cluster/system'
import { settingsOf } from '../loading/setting-texts'

export class NodeSettings implements Deployments {
  /** by node, then by fault, oldest first */
  private readonly layers = new Map<string, Map<string, SettingTexts>>()
  private readonly launches = new Map<string, Launch & { context: PlaceholderContext }>()

  /** @param contextWith returns the context of a node with these settings of the whole description */
  constructor(
    private readonly configured: Configured,
    private readonly contextWith: (node: string, settings: SettingTexts) => PlaceholderContext,
  ) {}

  set(node: string, fault: string, written: SettingTexts | null): void {
    const layers = this.layers.get(node) ?? new Map<string, SettingTexts>()
    this.layers.set(node, layers)
    if (written === null) return void layers.delete(fault)
    // A stored plan is parsed without its description, so its values are checked here.
    const texts = settingsOf(this.configured.description, written, (name) => `settings.${name}`)
    layers.set(fault, Object.fromEntries(Object.keys(written).map((name) => [name, texts[name]!])))
  }

  launchOf(node: string): (Launch & { context: PlaceholderContext }) | null {
    return this.launches.get(node) ?? null
  }

  isOutdated(node: string): boolean {
    const valuesIn = (texts: SettingTexts) => valuesOf(this.configured.description.settings, texts)
    const launch = this.launches.get(node)
    return launch !== undefined && !isDeepStrictEqual(valuesIn(launch.settings), valuesIn(this.settingsOf(node)))
  }

  /** Returns the context of a node's next start. */
  contextOf(node: string): PlaceholderContext {
    return this.contextWith(node, this.settingsOf(node))
  }

  /** Records that a node has just been started in the context of `contextOf`. */
  launched(node: string, facts: Pick<Launch, 'pid' | 'changed'> & { context: PlaceholderContext }): void {
    const faults = [...(this.layers.get(node)?.keys() ?? [])]
    this.launches.set(node, { ...facts, faults, settings: this.settingsOf(node) })
  }

  private settingsOf(node: string): SettingTexts {
    const layers = [...(this.layers.get(node)?.values() ?? [])]
    return layers.reduce((all, layer) => ({ ...all, ...layer }), this.configured.settings)
  }
}
