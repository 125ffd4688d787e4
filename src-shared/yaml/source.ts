/**
 * Collects the problems of a plan. It knows the position of each path in the text, so that every problem has a line and
 * a column.
 */
import { isAlias, isScalar, visit, type Alias, type Document, type LineCounter, type Node } from 'yaml'
import type { Message, Text } from '../languages/text'

/** Paths of the timeline entries by id, e.g. `crash-1` → `timeline[0]`, and of the monkey. */
export type EntryPaths = ReadonlyMap<string, string>

const PROBLEMS_MAX = 100

/** Describes a value that a plan can have, for completion and help in an editor. */
export interface ValueHelp {
  kind: string
  help: Message
  options?: readonly string[]
  words?: readonly string[]
  initial?: unknown
  format(value: never): string
}

/** A problem in a plan's text. Lines and columns count from 1. A plan with warnings can run. */
export interface Problem {
  severity: 'error' | 'warning'
  line: number
  column: number
  /** path in the document, e.g. `timeline[0].fault` */
  path: string
  message: Message
  /** what to write instead, e.g. the nearest right word; several values are separated by ` | `. A message is advice */
  suggestion: Text | null
  /**
   * the characters at the position that `text` replaces, or all up to the end of the line; absent = the suggestion
   * replaces the key or the value
   */
  replacement?: { length: number | 'line'; text: string }
  /** the list that the suggestion is a new item of */
  addsTo?: 'expect'
}

export class Source {
  readonly problems: Problem[] = []
  /** the accepted keys of every map that was read, and those that it has */
  readonly maps = new Map<string, { known: readonly string[]; present: readonly string[] }>()
  /** every value that was looked for, present or not */
  readonly values = new Map<string, ValueHelp>()
  readonly #places = new Map<string, number>()
  readonly #unknown = new Set<string>()
  readonly #document: Document
  readonly #lines: LineCounter
  /** in the order of the text; null = there is no such anchor before the alias */
  readonly #anchored = new Map<Alias, Node | null>()

  constructor(document: Document, lines: LineCounter) {
    this.#document = document
    this.#lines = lines
    const anchors = new Map<string, Node>()
    visit(document, {
      Node: (_key, node) => {
        if (isAlias(node)) this.#anchored.set(node, anchors.get(node.source) ?? null)
        else if (node.anchor) anchors.set(node.anchor, node)
      },
    })
  }

  /** A source for a changed copy of the document, whose nodes keep their positions in the text. */
  forCopy(document: Document): Source {
    return new Source(document, this.#lines)
  }

  get aliases(): Alias[] {
    return [...this.#anchored.keys()]
  }

  /** Remembers the position of a path, for problems that are found later by comparing values. */
  place(path: string, node: Node | null): void {
    const offset = node?.range?.[0]
    if (offset !== undefined) this.#places.set(path, offset)
  }

  /** Returns the node that an alias refers to, or the node itself; null for an empty value or an unknown alias. */
  resolve(node: unknown): Node | null {
    if (!isAlias(node)) return (node ?? null) as Node | null
    return this.#anchored.get(node) ?? null
  }

  /**
   * Adds an error at a node. Without one, e.g. when a value is missing, it is placed at the nearest part of the path
   * that exists.
   */
  error(path: string, message: Message, suggestion: Text | null = null, node: Node | null = null): void {
    this.#add('error', path, message, suggestion, node)
  }

  /** Replaces all problems by this one, which makes them irrelevant. */
  refuse(path: string, message: Message, suggestion: Text | null, node: Node | null): void {
    this.problems.length = 0
    this.error(path, message, suggestion, node)
  }

  warn(
    path: string,
    message: Message,
    suggestion: Text | null = null,
    more: Pick<Problem, 'replacement' | 'addsTo'> = {},
  ): void {
    this.#add('warning', path, message, suggestion, null, more)
  }

  /** Skips the checks that depend on a value, because an error elsewhere leaves it unknown. */
  leaveUnknown(path: string): void {
    this.#unknown.add(path)
  }

  /** Whether there is an error at this path or below it. Checks that depend on the value are skipped then. */
  isBroken(path: string): boolean {
    if (this.#unknown.has(path)) return true
    return this.problems.some(
      (problem) =>
        problem.severity === 'error' &&
        (problem.path === path || problem.path.startsWith(`${path}.`) || problem.path.startsWith(`${path}[`)),
    )
  }

  /** Line and column of a node, counted from 1. */
  positionOf(node: Node): { line: number; column: number } {
    return this.#positionAt(node.range?.[0] ?? 0)
  }

  /** The opposite: where in the text a problem points to. */
  offsetOf({ line, column }: Pick<Problem, 'line' | 'column'>): number {
    return (this.#lines.lineStarts[line - 1] ?? 0) + column - 1
  }

  /** Whether the same problem was found at the same place. */
  has({ line, column, message }: Problem): boolean {
    return this.problems.some(
      (problem) => problem.line === line && problem.column === column && String(problem.message) === String(message),
    )
  }

  hasErrors(): boolean {
    return this.problems.some((problem) => problem.severity === 'error')
  }

  #add(
    severity: Problem['severity'],
    path: string,
    message: Message,
    suggestion: Text | null,
    node: Node | null,
    more: Pick<Problem, 'replacement' | 'addsTo'> = {},
  ): void {
    if (this.problems.length >= PROBLEMS_MAX) return
    const problem: Problem = {
      severity,
      ...this.#positionAt(node?.range?.[0] ?? this.#nearestPlace(path)),
      path,
      message,
      suggestion,
      ...more,
    }
    // The value of an anchor is read once for each place that uses it, and reported only once.
    if (!this.has(problem)) this.problems.push(problem)
  }

  #positionAt(offset: number): { line: number; column: number } {
    const { line, col } = this.#lines.linePos(offset)
    return { line: Math.max(1, line), column: Math.max(1, col) }
  }

  #nearestPlace(path: string): number {
    for (let at = path; at !== ''; at = parentPath(at)) {
      const offset = this.#places.get(at)
      if (offset !== undefined) return offset
    }
    return this.#document.contents?.range?.[0] ?? 0
  }
}

/** Returns the text of a scalar as it is written, or null if the node is empty or not a scalar. */
export function writtenText(node: Node | null): string | null {
  if (!isScalar(node) || node.value === null || node.value === undefined) return null
  return typeof node.value === 'string' ? node.value : (node.source ?? String(node.value))
}

export const joinPath = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`)

function parentPath(path: string): string {
  return path.slice(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['), 0))
}
