/** The state of one transcript while it runs: its cluster, and what commands remember for later ones. */
import type { NodeId } from '../../../src-main/raft/core/types'
import { World } from '../world/world'
import { configOf, membersIn, type Settings, settingsIn } from './cluster'

/** Runs a command with the words that follow its name. */
export type Command = (scene: Scene, words: string[]) => void

export class Scene {
  world = new World()
  /** Number of reads so far. It names them. */
  reads = 0
  #settings: Settings | null = null
  /** Election timeouts that the script has set. */
  readonly #drawsMs = new Map<NodeId, number[]>()

  get ids(): NodeId[] {
    return [...this.world.nodes.keys()]
  }

  /** Starts again with a new cluster. */
  begin(words: readonly string[]): void {
    this.#settings = settingsIn(words)
    this.world = new World()
    this.#drawsMs.clear()
    const { voters, learners } = membersIn(this.#settings)
    for (const id of [...voters, ...learners]) this.join(id)
    this.world.takeLines()
  }

  /** Starts an empty node that is not a member yet. */
  join(id: NodeId): void {
    if (!this.#settings) throw new Error('there is no cluster yet')
    const drawsMs: number[] = []
    this.#drawsMs.set(id, drawsMs)
    this.world.add(configOf(this.#settings, id, drawsMs))
  }

  drawNext(id: NodeId, timeoutsMs: readonly number[]): void {
    this.world.node(id)
    this.#drawsMs.get(id)!.splice(0, Infinity, ...timeoutsMs)
  }
}

export function number(word: string | undefined): number {
  const value = Number(word)
  if (word === undefined || Number.isNaN(value)) throw new Error(`${word ?? 'nothing'} is no number`)
  return value
}

export function isOn(word: string | undefined): boolean {
  if (word !== 'on' && word !== 'off') throw new Error(`${word ?? 'nothing'} is neither on nor off`)
  return word === 'on'
}

export function bytes(text: string): Uint8Array {
  return new TextEncoder().encode(text)
}
