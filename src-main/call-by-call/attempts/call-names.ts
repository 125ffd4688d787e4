/** Gives calls and patterns of keys the names that attempts record: without ids, also those that are words, and without secrets. */
import type { TableChange } from '@shared/call-by-call/data/changes'
import { callName, looksLikeId, withoutWords } from '@shared/protocols/call-name'

const NAMES_MAX = 10_000
/** Work that is done late has the values of an earlier request, so this many are remembered. */
const WORDS_MAX = 256
const WORD = /^[\w.-]+$/

export class CallNames {
  /** the values of the latest requests that look like words, in lower case, oldest first */
  readonly words = new Set<string>()
  /** the words in the calls that were seen before the first request, which are no values of any */
  private fixed: Set<string> | null = null
  private readonly shown = new Map<string, string>()
  private readonly tapped = new Map<string, string>()

  constructor(private readonly hide: (text: string) => string) {}

  /** Takes the values of a request that is about to be sent for ids, wherever they appear in a path or a key. */
  learn(values: readonly string[]): void {
    const { words } = this
    this.fixed ??= new Set([...this.shown.keys()].flatMap((name) => name.toLowerCase().split(/[ :/|]/)))
    for (const value of values) {
      const word = value.toLowerCase()
      if (!WORD.test(value) || looksLikeId(value) || this.fixed.has(word)) continue
      words.delete(word)
      words.add(word)
    }
    for (const oldest of words) if (words.size > WORDS_MAX) words.delete(oldest)
  }

  of(request: string): string {
    const name = callName(request, this.words)
    const shown = this.shown.get(name) ?? this.hide(name)
    if (this.shown.size < NAMES_MAX) {
      this.shown.set(name, shown)
      this.tapped.set(shown, name)
    }
    return shown
  }

  /** Returns the name under which the taps know a call. */
  inTap(shown: string): string {
    return this.tapped.get(shown) ?? shown
  }

  /** Adds up the changes of keys that differ only in such words: `cart:alice` and `cart:bob` are `cart:*`. */
  ofChanges(changes: readonly TableChange[]): TableChange[] {
    const named = changes.map((change) => ({ ...change, table: withoutWords(change.table, this.words) }))
    return Array.from(Map.groupBy(named, ({ store, table }) => `${store} ${table}`).values(), (same) => {
      const sum = (count: 'gained' | 'lost' | 'changed'): number => same.reduce((total, one) => total + one[count], 0)
      const lasting = same.find(({ expires }) => !expires) ?? same[0]!
      const cells = same.flatMap((one) => one.cells ?? [])
      const counts = { gained: sum('gained'), lost: sum('lost'), changed: sum('changed') }
      return { ...lasting, ...counts, ...(cells.length > 0 && { cells }) }
    })
  }
}
