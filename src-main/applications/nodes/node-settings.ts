/** The settings and variables of each node: those of the plan, and above them those of its active deployments, in order. */
import { isDeepStrictEqual } from 'node:util'
import { message } from '@shared/languages/message'
import { valuesOf } from '@shared/descriptions/sections/settings'
import type { PlaceholderContext } from '@shared/descriptions/texts/placeholders'
import type { Configured } from '@shared/descriptions/texts/contexts'
import { deployableVariables, problemWithAmount } from '@shared/plan/deployable'
import { problemWith, withEnv } from '@shared/plan/sections/env'
import type { Deployments, Launch, NodeValues } from '../../cluster/system'
import { mistake, settingsOf } from '../loading/setting-texts'

/** What a node gets at a start. */
export type NodeStart = Pick<Launch, 'faults' | 'settings' | 'variables'> & { context: PlaceholderContext }

export class NodeSettings implements Deployments {
  /** by node, then by fault, oldest first */
  private readonly layers = new Map<string, Map<string, NodeValues>>()
  private readonly launches = new Map<string, Launch & NodeStart>()

  /** @param contextIn returns the context of a node in the whole description with these choices */
  constructor(
    private readonly configured: Configured,
    private readonly contextIn: (node: string, configured: Configured) => PlaceholderContext,
  ) {}

  set(node: string, fault: string, values: Partial<NodeValues> | null): void {
    const layers = this.layers.get(node) ?? new Map<string, NodeValues>()
    this.layers.set(node, layers)
    if (values === null) return void layers.delete(fault)
    const { description } = this.configured
    // A stored plan is parsed without its description, so its values are checked here.
    const { settings: written, variables: amounts } = this.splitAmounts(node, values.settings ?? {})
    const variables = { ...amounts, ...values.variables }
    const texts = settingsOf(description, written, (name) => `settings.${name}`)
    for (const [name, value] of Object.entries(variables)) {
      const wrong = problemWith(description, this.serviceOf(node), name, value)
      if (wrong) throw mistake(message.grammar.labelled(name, wrong.problem), wrong.suggestion)
    }
    const settings = Object.fromEntries(Object.keys(written).map((name) => [name, texts[name]!]))
    layers.set(fault, { settings, variables })
  }

  launchOf(node: string): (Launch & NodeStart) | null {
    return this.launches.get(node) ?? null
  }

  isOutdated(node: string): boolean {
    const { description } = this.configured
    const meaningOf = ({ settings, variables }: NodeValues) => [valuesOf(description.settings, settings), variables]
    const launch = this.launches.get(node)
    return launch !== undefined && !isDeepStrictEqual(meaningOf(launch), meaningOf(this.valuesFor(node)))
  }

  nextStart(node: string): NodeStart {
    const { configured } = this
    const faults = [...(this.layers.get(node)?.keys() ?? [])]
    const { settings, variables } = this.valuesFor(node)
    const deployed = (): Configured => {
      const description = withEnv(configured.description, { [this.serviceOf(node)]: variables })
      return { ...configured, description, settings }
    }
    return { faults, settings, variables, context: this.contextIn(node, faults.length > 0 ? deployed() : configured) }
  }

  /** Records that a node has just been started with what `nextStart` has returned. */
  launched(node: string, launch: Launch & NodeStart): void {
    this.launches.set(node, launch)
  }

  /** A deployment names variables among its settings. */
  private splitAmounts(node: string, given: NodeValues['settings']): NodeValues {
    const { description } = this.configured
    const variables: NodeValues['variables'] = {}
    for (const [name, value] of Object.entries(given)) {
      if (Object.hasOwn(description.settings, name)) continue
      const usual = deployableVariables(description, this.serviceOf(node))
      if (!Object.hasOwn(usual, name)) continue
      const problem = problemWithAmount(name, usual[name]!, value)
      if (problem) throw mistake(problem, null)
      variables[name] = value
    }
    const settings = Object.entries(given).filter(([name]) => !Object.hasOwn(variables, name))
    return { settings: Object.fromEntries(settings), variables }
  }

  private valuesFor(node: string): NodeValues {
    return [...(this.layers.get(node)?.values() ?? [])].reduce(
      (all, layer) => ({
        settings: { ...all.settings, ...layer.settings },
        variables: { ...all.variables, ...layer.variables },
      }),
      { settings: this.configured.settings, variables: {} },
    )
  }

  private serviceOf(node: string): string {
    return this.contextIn(node, this.configured).service!.name
  }
}
