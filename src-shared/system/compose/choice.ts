/** Reads the key `compose`: a file, or a map with files, profiles and what to leave out. */
import { isMap, type Node } from 'yaml'
import { message } from '../../languages/message'
import { text } from '../../plan/reading/field'
import { missing } from '../../plan/reading/format'
import { PlanMap } from '../../plan/reading/map'
import type { ComposeChoice } from '../description'
import { oneOrMore } from '../named/expected'

const { help } = message.composed

const KEYS = ['files', 'profiles', 'without', 'empty'] as const

/** The items of each list with their places, for problems that only the project shows. */
export type WrittenChoice = Record<keyof ComposeChoice, { value: string; path: string; node: Node | null }[]>

export function readChoice(root: PlanMap): WrittenChoice {
  const { source } = root
  const isLong = isMap(root.node('compose'))
  const map = isLong ? root.map('compose', { known: KEYS }) : new PlanMap(source, 'compose')
  const listOf = (owner: PlanMap, key: string, field = text({ help: help.files, maxLength: 1_000 })) =>
    oneOrMore(owner, key).flatMap(({ path, node }) => {
      const reading = field.read(node)
      if (!reading.ok) source.error(path, reading.message, reading.suggestion, node)
      return reading.ok ? { value: reading.value, path, node } : []
    })
  const files = isLong ? listOf(map, 'files') : listOf(root, 'compose')
  if (files.length === 0 && !source.isBroken('compose')) missing(map, 'files', help.files, 'files: [compose.yaml]')
  return { files, profiles: listOf(map, 'profiles'), without: listOf(map, 'without'), empty: listOf(map, 'empty') }
}

export const valuesOfChoice = (written: WrittenChoice): ComposeChoice =>
  Object.fromEntries(KEYS.map((key) => [key, written[key].map(({ value }) => value)])) as Record<
    keyof ComposeChoice,
    string[]
  >
