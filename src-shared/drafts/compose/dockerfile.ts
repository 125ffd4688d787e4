/** Reads what a Dockerfile says about the containers of its image. What a base image adds to that is not known. */
import { z } from 'zod'
import { jsonOf } from '../../text'
import { pathIn } from '../../descriptions/compose/paths'
import { isSecret } from '../../descriptions/texts/found-secrets'
import { interpolate, type Lookup, nameAndValue, markerFor } from '../../descriptions/compose/interpolation'
import type { Build, Mount } from '../../descriptions/compose/project'

/** Words, or a line that a shell runs. */
export type ImageCommand = string[] | string

export interface Image {
  /** the image of a registry that it is built on */
  base: string
  entrypoint: ImageCommand | null
  command: ImageCommand | null
  env: Record<string, string>
  workingDir: string
  ports: number[]
  /** each file or folder of the context that is copied. A target that ends in `/` is a folder */
  copies: Mount[]
}

const INSTRUCTION = /^[ \t]*([a-z]+)[ \t]+(.*)$/i
const WORD = /(?:'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"|\\.|\$\{[^{}]{0,200}\}|[^\s'"\\])+/g

/**
 * Returns the stage that `target` names, or else the last one; null = there is no such stage.
 * @param count is given the size of each value that a variable or a stage repeats
 */
export function imageOf(
  dockerfile: string,
  { target, args: given }: Pick<Build, 'target' | 'args'>,
  count: (chars: number) => void,
): Image | null {
  const stages = new Map<string, Stage>()
  const first = new Stage(given, count, '')
  let stage = first
  for (const [keyword, text] of instructionsOf(dockerfile)) {
    if (keyword !== 'FROM') {
      stage.apply(keyword, text, first)
      continue
    }
    const [base = '', , name] = first.wordsOf(text).filter((word) => !word.startsWith('--'))
    stage = new Stage(given, count, base, stages.get(base.toLowerCase()))
    if (name !== undefined) stages.set(name.toLowerCase(), stage)
  }
  return (target === null ? (stage === first ? null : stage) : stages.get(target.toLowerCase()))?.image ?? null
}

/** Returns the images that its stages are built on, or copy from. */
export function imagesUsedBy(dockerfile: string, args: Build['args']): string[] {
  const global = new Stage(args, () => {}, '')
  const [images, stages] = [[] as string[], new Set<string>()]
  for (const [keyword, text] of instructionsOf(dockerfile)) {
    if (keyword === 'ARG' && stages.size === 0) global.apply(keyword, text, global)
    const copied = keyword === 'COPY' ? /--from=(\S+)/.exec(text)?.[1] : undefined
    const [image, , name = ''] =
      keyword === 'FROM' ? global.wordsOf(text).filter((word) => !word.startsWith('--')) : [copied]
    if (image !== undefined && !stages.has(image.toLowerCase())) images.push(image)
    if (keyword === 'FROM') stages.add(name.toLowerCase())
  }
  return images
}

/** Joins continued lines, and skips comments and here-documents. */
function* instructionsOf(dockerfile: string): Generator<[keyword: string, text: string]> {
  const lines = dockerfile.split(/\r?\n/).values()
  let [pending, isAfterBlank] = ['', false]
  for (const line of lines) {
    if (/^\s*(?:#|$)/.test(line)) continue
    const trimmed = line.trimEnd()
    pending += trimmed.replace(/\\$/, '').replace(/^\s+/, isAfterBlank ? '' : ' ')
    isAfterBlank = trimmed.endsWith(' \\')
    if (trimmed.endsWith('\\')) continue
    const [, keyword, text] = INSTRUCTION.exec(pending) ?? []
    pending = ''
    if (keyword === undefined) continue
    const end = /^(?:RUN|COPY|ADD)$/i.test(keyword) ? /(?<!\S)<<-?["']?(\w+)/.exec(text!)?.[1] : undefined
    if (end === undefined) yield [keyword.toUpperCase(), text!]
    else for (const inner of lines) if (inner.trim() === end) break
  }
}

class Stage {
  readonly image: Image
  private readonly args: Map<string, string>
  private hasOwnCommand = false

  constructor(
    private readonly given: Build['args'],
    private readonly count: (chars: number) => void,
    base: string,
    parent?: Stage,
  ) {
    count(parent ? JSON.stringify([parent.image, [...parent.args]]).length : 0)
    const empty = { base, entrypoint: null, command: null, env: {}, workingDir: '/', ports: [], copies: [] }
    this.image = parent ? structuredClone(parent.image) : empty
    this.args = new Map(parent?.args)
  }

  /** @param global has the arguments before the first FROM */
  apply(keyword: string, text: string, global: Stage): void {
    const { image } = this
    switch (keyword) {
      case 'ARG':
        for (const [name, otherwise] of this.wordsOf(text).map(nameAndValue)) {
          const value = (Object.hasOwn(this.given, name) ? this.given[name] : otherwise) ?? global.args.get(name)
          if (value !== undefined) this.args.set(name, value)
        }
        break
      case 'ENV': {
        const [name = '', ...rest] = this.wordsOf(text)
        const pairs = name.includes('=') ? [name, ...rest].map(nameAndValue) : [[name, rest.join(' ')]]
        Object.assign(image.env, Object.fromEntries(pairs.filter(([, value]) => value !== null)))
        break
      }
      case 'WORKDIR':
        image.workingDir = pathIn(image.workingDir, this.wordsOf(text).join(' '))
        this.count(image.workingDir.length)
        break
      case 'EXPOSE':
        for (const word of this.wordsOf(text))
          if (/^\d+(?:\/tcp)?$/.test(word)) image.ports.push(Number.parseInt(word, 10))
        break
      case 'COPY':
      case 'ADD':
        if (!text.includes('--from=')) this.copy(listIn(text) ?? this.wordsOf(text))
        break
      case 'CMD':
        image.command = listIn(text) ?? text
        this.hasOwnCommand = true
        break
      case 'ENTRYPOINT':
        image.entrypoint = listIn(text) ?? text
        if (!this.hasOwnCommand) image.command = null
        break
    }
  }

  /** Splits a text, removes its quotes, and fills in arguments and variables. */
  wordsOf(text: string): string[] {
    return (text.match(WORD) ?? []).map((word) => {
      const template = word.replace(
        /'([^']*)'|"([^"\\]*(?:\\.[^"\\]*)*)"|\\./g,
        (piece, literal?: string, quoted?: string) =>
          literal === undefined
            ? (quoted ?? piece).replace(/\\(.)/g, (_, char: string) => (char === '$' ? '$$' : char))
            : literal.replaceAll('$', () => '$$'),
      )
      return interpolate(template, this.lookup)
    })
  }

  private readonly lookup: Lookup = (name) => {
    const value = Object.hasOwn(this.image.env, name) ? this.image.env[name] : this.args.get(name)
    this.count(value?.length ?? 0)
    return value !== undefined && isSecret(name, value) ? markerFor(name) : value
  }

  private copy(words: readonly string[]): void {
    const sources = words.filter((word) => !word.startsWith('--'))
    const written = sources.pop() ?? ''
    const isFolder = /(?:^|\/)\.?$/.test(written)
    const target = pathIn(this.image.workingDir, written) + (isFolder ? '/' : '')
    this.count(target.length * sources.length)
    for (const source of sources) this.image.copies.push({ source: source.replace(/^\/+/, ''), target })
  }
}

const listIn = (text: string): string[] | null => z.array(z.string()).safeParse(jsonOf(text)).data ?? null
