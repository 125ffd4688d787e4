/** Reads the key `compose`: a file, or a map with files, profiles and what to leave out. */
import { isMap, type Node } from 'yaml'
import { message } from '../../languages/message'
import { text } from '../../plan/reading/field'
import { missing } from '../../plan/reading/format'
import { PlanMap } from '../../plan/reading/map'
import type { ComposeChoice } from '../description'
import { oneOrMore } from '../named/expected'

const { help } = message.composed

const KEYS = ['files', 'profiles', 'without', 'empty']

const item = text({ help: help.files, maxLength: 1_000 })

/** The items of each list with their places, for problems that only the project shows. */
export type WrittenChoice = Record<keyof ComposeChoice, { value: string; path: string; node: Node | null }[]>

export function readChoice(root: PlanMap): WrittenChoice {
  const { source } = root
  const isLong = isMap(root.node('compose'))
  const map = isLong ? root.map('compose', { known: KEYS }) : new PlanMap(source, 'compose')
  const listOf = (owner: PlanMap, key: string) =>
    oneOrMore(owner, key).flatMap(({ path, node }) => {
      const reading = item.read(node)
      if (!reading.ok) source.error(path, reading.message, reading.suggestion, node)
      return reading.ok ? { value: reading.value, path, node } : []
    })
  const files = isLong ? listOf(map, 'files') : listOf(root, 'compose')
  if (files.length === 0 && !source.isBroken('compose')) missing(map, 'files', help.files, 'files: [compose.yaml]')
  return { files, profiles: listOf(map, 'profiles'), without: listOf(map, 'without'), empty: listOf(map, 'empty') }
}

export function valuesOfChoice({ files, profiles, without, empty }: WrittenChoice): ComposeChoice {
  const valuesOf = (items: WrittenChoice['files']): string[] => items.map(({ value }) => value)
  return { files: valuesOf(files), profiles: valuesOf(profiles), without: valuesOf(without), empty: valuesOf(empty) }
}
