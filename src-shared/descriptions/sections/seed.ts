/** Reads the seed data of a service, and the keys with which a part says how it gets its first data. */
import { isSeq } from 'yaml'
import { message } from '../../languages/message'
import { text } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import type { Description } from '../description'
import { namesIn } from '../texts/placeholders'
import { type PlaceholderNames, readCommand } from '../texts/texts'

const say = message.parts

const EXTENSION = /^\.[a-z\d]+$/
const path = text({ help: say.help.seed, maxLength: 1_000 })

/** Reads `seed`: one path, or a list of them. */
export function readSeed(map: PlanMap, part: string, { loaders }: Description): string[] {
  if (!map.has('seed')) return []
  if (Object.keys(loaders).length === 0) map.source.error(map.at('seed'), say.takesNoSeed(part))
  const entries = isSeq(map.node('seed')) ? map.items('seed') : [{ path: map.at('seed'), node: map.node('seed') }]
  return entries.flatMap(({ path: at, node }) => {
    const reading = path.read(node)
    if (!reading.ok) map.source.error(at, reading.message, reading.suggestion, node)
    else if (namesIn(reading.value).length > 0) map.source.error(at, say.placeholderInSeed, null, node)
    return reading.ok ? [reading.value] : []
  })
}

/** Reads `setup` and `loaders` of a part. */
export function readPreparation(root: PlanMap, names: PlaceholderNames): Pick<Description, 'setup' | 'loaders'> {
  const map = root.openMap('loaders')
  const loaders = (map?.keys ?? []).map((extension) => {
    if (!EXTENSION.test(extension))
      root.source.error(map!.at(extension), say.notExtension(extension), '.sql', map!.keyNode(extension))
    return [
      extension,
      readCommand(map!.at(extension), map!.node(extension), { ...names, known: [...names.known, 'file'] }),
    ]
  })
  return {
    setup: root.has('setup') ? readCommand('setup', root.node('setup'), names) : null,
    loaders: Object.fromEntries(loaders),
  }
}
