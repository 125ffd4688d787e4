/** Reads what makes a service a worker (`port: none`) or a step (`once: true`), and refuses what these can't have. */
import { message } from '../../languages/message'
import { type Field, flag, integer } from '../../yaml/field'
import type { PlanMap } from '../../yaml/map'
import { writtenText } from '../../yaml/source'
import type { Service } from '../description'

const say = message.workers.description

const NO_PORT = 'none'
const NOT_OF_STEPS = ['replicas', 'ports', 'children', 'speaks', 'ready']

const once = { ...flag({ help: say.once }), initial: false }
const portNumber = integer({ help: message.services.description.help.port, min: 1, max: 65_535 })
const port: Field<number | typeof NO_PORT> = {
  ...portNumber,
  words: [NO_PORT],
  format: String,
  read(node) {
    const word = writtenText(node)
    if (word === NO_PORT) return { ok: true, value: NO_PORT }
    const reading = portNumber.read(node)
    return reading.ok || !/^(?:no(?:ne)?|false|off|0|)$/i.test(word ?? '')
      ? reading
      : { ...reading, suggestion: NO_PORT }
  },
}

/** Reads `once` and `port`. @param ready the service's requests in `ready` */
export function readKind(map: PlanMap, ready: readonly unknown[]): Pick<Service, 'kind' | 'port'> {
  const written = map.readOptional('port', port)
  const refuse = (keys: readonly string[], why: typeof say.notOfStep): void => {
    for (const key of keys.filter((one) => map.has(one)))
      map.source.error(map.at(key), why(key), null, map.keyNode(key))
  }
  if (map.readOr('once', once)) {
    refuse([...NOT_OF_STEPS, ...(typeof written === 'number' ? ['port'] : [])], say.notOfStep)
    return { kind: 'step', port: null }
  }
  if (written !== NO_PORT) return { kind: 'server', port: written }
  refuse(['speaks'], say.notOfWorker)
  if (ready.length > 0) map.source.error(map.at('ready'), say.readyWithoutPort, '{ logs: PATTERN }')
  return { kind: 'worker', port: null }
}
