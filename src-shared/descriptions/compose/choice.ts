/** Reads and writes the key `compose`: a file, or a map with files, profiles and what to leave out. */
import { isMap, type Node, stringify } from 'yaml'
import { message } from '../../languages/message'
import { text } from '../../yaml/field'
import { missing } from '../../yaml/format'
import { PlanMap } from '../../yaml/map'
import type { ComposeChoice, Description, Service } from '../description'
import { oneOrMore } from '../named/expected'
import { type Host, hostsIn, hostText, isLocal, parseHost } from '../texts/hosts'

const { help } = message.composed

const KEYS = ['files', 'profiles', 'without', 'empty', 'allow']
const ON_ONE_LINE = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const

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
  const allow = listOf(map, 'allow')
  for (const { value, path, node } of allow.filter((one) => !canBeAllowed(parseHost(one.value)))) {
    const meant = hostsIn('', value).find(canBeAllowed)
    source.error(path, message.egress.notHost, meant ? hostText(meant) : null, node)
  }
  const [profiles, without, empty] = [listOf(map, 'profiles'), listOf(map, 'without'), listOf(map, 'empty')]
  return { files, profiles, without, empty, allow }
}

/** In a container, `localhost` is the container itself. The lab's networks have no IPv6. */
const canBeAllowed = (host: Host | null): boolean => host !== null && !isLocal(host.name) && !host.name.startsWith('[')

export function valuesOfChoice({ files, profiles, without, empty, allow }: WrittenChoice): ComposeChoice {
  const valuesOf = (items: WrittenChoice['files']): string[] => items.map(({ value }) => value)
  return {
    files: valuesOf(files),
    profiles: valuesOf(profiles),
    without: valuesOf(without),
    empty: valuesOf(empty),
    ...(allow.length > 0 && { allow: valuesOf(allow) }),
  }
}

/** Returns the whole key `compose` of a description that also leaves out this container. */
export const composeWithout = ({ compose }: Description, { composed }: Service): string =>
  composeText({ ...compose!, without: [...compose!.without, composed!.key!] })

/** Returns the whole key `compose` of a description that also allows these hosts. */
export const composeAllowing = ({ compose }: Description, hosts: readonly string[]): string =>
  composeText({ ...compose!, allow: [...(compose!.allow ?? []), ...hosts] })

function composeText({ files, profiles, without, empty, allow = [] }: ComposeChoice): string {
  const parts = Object.entries({ files, profiles, without, empty, allow })
    .filter(([, list]) => list.length > 0)
    .map(([key, list]) => `${key}: ${stringify(list, ON_ONE_LINE).trim()}`)
  return `compose: { ${parts.join(', ')} }`
}
