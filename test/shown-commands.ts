/**
 * Finds the commands that texts of the product show: the handbook, READMEs, plans, pipelines, messages and comments of
 * examples.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { inRoot } from '../src-main/setup/places.mjs'

const FOLDERS = [
  'src-main',
  'src-shared',
  'src-renderer',
  'resources/ci',
  'resources/handbook',
  'resources/scenarios',
  'resources/drills',
  'resources/plans',
  'resources/comparisons',
]
const TEXTS = /\.(?:ts|vue|mjs|md|ya?ml|json)$|Containerfile$/
/** `faultline VERB …` as code in a text, or as a line of a shell */
const COMMAND =
  /(?:npm run -s faultline -- |[`“](?:npm run faultline -- |faultline )|^ {0,4}faultline )([a-z][^\n`”]*)/gm
/** the same anywhere in a line of a pipeline */
const PIPELINE_COMMAND = /(?<=^|\s)faultline ([a-z][^\n]*)/gm

/** of source code */
const COMMENT = /^\s*(?:\/?\*|\/\/).*$/gm

export interface ShownCommand {
  file: string
  command: string
  /** the arguments of `faultline` */
  words: string[]
}

export const filesIn = (folder: string): string[] =>
  readdirSync(inRoot(folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => TEXTS.test(name))
    .map((name) => join(folder, name))

/** Splits as a shell does, with examples in place of what a program fills in, such as `${run}`. */
export function wordsOf(command: string): string[] {
  const text = command
    .replaceAll(/\$\{[^}]*\}/g, '1')
    .replace(/\s(?:#|\\?\||>|&&|&(?=\s|$)|← ).*$/, '')
    .replace(/\\$| {2,}.*$/, '')
  return (text.match(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g) ?? []).map((word) => word.replaceAll(/['"]/g, ''))
}

export const shownCommands = (): ShownCommand[] =>
  ['README.md', 'test/README.md', ...FOLDERS.flatMap(filesIn)].flatMap((file) =>
    [
      ...readFileSync(inRoot(file), 'utf8')
        .replaceAll(COMMENT, '')
        .matchAll(file.startsWith('resources/ci/') ? PIPELINE_COMMAND : COMMAND),
    ].map(([, command = '']) => ({ file, command, words: wordsOf(command) })),
  )
