/** Finds what has changed in the list of all that a description runs, since a person last accepted it. */
import type { DisclosedItem, Disclosure } from './disclosure'

/** An item that is new has only `now`, and one that was removed only `before`. */
export interface ItemChange {
  kind: 'added' | 'changed' | 'removed'
  before: DisclosedItem | null
  now: DisclosedItem | null
  /** the content of a file, with every line that differs */
  lines: LineChange[]
}

type Line = { kind: 'added' | 'removed' | 'same'; text: string }
/** `skipped` stands for lines that are the same, and far from a change. */
export type LineChange = Line | { kind: 'skipped'; count: number }

export interface SectionChanges {
  section: Disclosure[number]['section']
  items: ItemChange[]
}

/** unchanged lines that are shown above and below a change */
const CONTEXT_LINES = 2
/** Bounds the time for two long files. Above it, all lines between the first and the last change count as replaced. */
const LINE_PAIRS_MAX = 1_000_000

/** Returns the sections with changes. Every item of `now` is either among them, or exactly as it was in its section. */
export function changesOf(before: Disclosure, now: Disclosure): SectionChanges[] {
  const names = new Set([...now, ...before].map(({ section }) => section))
  return [...names].flatMap((section) => {
    const itemsIn = (all: Disclosure) => all.flatMap((one) => (one.section === section ? one.items : []))
    const items = changedItems(itemsIn(before), itemsIn(now))
    return items.length > 0 ? { section, items } : []
  })
}

/**
 * Divides the list for the question. Access to this computer (`host`) is never folded, because changed code gets it too.
 * @param changes null = nobody has read an earlier list, so nothing is folded
 */
export function foldingOf(
  now: Disclosure,
  changes: readonly SectionChanges[] | null,
): { unfolded: Disclosure; folded: Disclosure; startsOpen: boolean } {
  const isUnfolded = ({ section }: Disclosure[number]): boolean => changes === null || section === 'host'
  return {
    unfolded: now.filter(isUnfolded),
    folded: now.filter((one) => !isUnfolded(one)),
    startsOpen: changes?.length === 0,
  }
}

/** An item has changed if one with its name is gone. */
function changedItems(before: readonly DisclosedItem[], now: readonly DisclosedItem[]): ItemChange[] {
  const gone = without(before, now)
  const present = without(now, before).map((item) => {
    const index = gone.findIndex(({ name }) => name === item.name)
    return changeOf(index < 0 ? null : gone.splice(index, 1)[0]!, item)
  })
  return [...present, ...gone.map((item) => changeOf(item, null))]
}

function without(items: readonly DisclosedItem[], others: readonly DisclosedItem[]): DisclosedItem[] {
  const keyOf = ({ name, text, lines, note }: DisclosedItem): string => JSON.stringify([name, text, lines, note])
  const known = new Set(others.map(keyOf))
  return items.filter((item) => !known.has(keyOf(item)))
}

const changeOf = (before: DisclosedItem | null, now: DisclosedItem | null): ItemChange => ({
  kind: before === null ? 'added' : now === null ? 'removed' : 'changed',
  before,
  now,
  lines: now === null ? [] : nearChanges(compared(before?.lines ?? [], now.lines ?? [])),
})

/** Returns all lines of both texts, with as many as possible marked as the same. */
function compared(before: readonly string[], now: readonly string[]): Line[] {
  const shorter = Math.min(before.length, now.length)
  let [head, tail] = [0, 0]
  while (head < shorter && before[head] === now[head]) head++
  while (head + tail < shorter && before.at(-1 - tail) === now.at(-1 - tail)) tail++
  const [old, added] = [before.slice(head, before.length - tail), now.slice(head, now.length - tail)]
  const middle =
    old.length * added.length > LINE_PAIRS_MAX
      ? [...marked('removed', old), ...marked('added', added)]
      : alongCommonLines(old, added)
  return [...marked('same', now.slice(0, head)), ...middle, ...marked('same', now.slice(now.length - tail))]
}

const marked = (kind: Line['kind'], lines: readonly string[]): Line[] => lines.map((text) => ({ kind, text }))

/** Follows the longest common subsequence. `common[i][j]` is its length for the lines from i and j on. */
function alongCommonLines(before: readonly string[], now: readonly string[]): Line[] {
  const common = Array.from({ length: before.length + 1 }, () => new Uint32Array(now.length + 1))
  for (let i = before.length - 1; i >= 0; i--)
    for (let j = now.length - 1; j >= 0; j--)
      common[i]![j] =
        before[i] === now[j] ? common[i + 1]![j + 1]! + 1 : Math.max(common[i + 1]![j]!, common[i]![j + 1]!)
  const lines: Line[] = []
  let [i, j] = [0, 0]
  while (i < before.length && j < now.length) {
    if (before[i] === now[j]) {
      lines.push({ kind: 'same', text: now[j++]! })
      i++
    } else if (common[i + 1]![j]! >= common[i]![j + 1]!) lines.push({ kind: 'removed', text: before[i++]! })
    else lines.push({ kind: 'added', text: now[j++]! })
  }
  return [...lines, ...marked('removed', before.slice(i)), ...marked('added', now.slice(j))]
}

function nearChanges(lines: readonly Line[]): LineChange[] {
  const shown: LineChange[] = []
  for (const [index, line] of lines.entries()) {
    const around = lines.slice(Math.max(0, index - CONTEXT_LINES), index + CONTEXT_LINES + 1)
    const last = shown.at(-1)
    if (around.some(({ kind }) => kind !== 'same')) shown.push(line)
    else if (last?.kind === 'skipped') last.count++
    else shown.push({ kind: 'skipped', count: 1 })
  }
  return shown
}
