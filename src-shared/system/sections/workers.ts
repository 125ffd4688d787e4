/** Reads what makes a service a worker (`port: none`) or a step (`once: true`), and refuses what these can't have. */
import { message } from '../../languages/message'
import { type Field, flag, integer } from '../../plan/reading/field'
import type { PlanMap } from '../../plan/reading/map'
import { writtenText } from '../../plan/reading/source'
import { type Service, textFor } from '../description'
import { withPort } from '../texts/command'
import { namesIn } from '../texts/placeholders'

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

/**
 * Whether a service is a worker without saying so: nothing calls it, no request goes to it, and its description
 * mentions no port. Nobody could connect to it, so there is no reason to wait until it listens.
 *
 * @param asked the services that requests go to
 */
export function needsNoPort(service: Service, all: readonly Service[], asked: readonly (string | null)[]): boolean {
  const { name, kind, at, speaks, description } = service
  const { run, env, files, ports, ready } = description
  const texts = [run, env, files].flatMap((section) => Object.values(section).flatMap((by) => textFor(by, name) ?? []))
  const namesPort = texts
    .flatMap((text) => namesIn(withPort(text)))
    .some((word) => ['port', 'PORT', name].includes(word.split('.')[0]!))
  const hasPort = at !== null || service.port !== null || ports.length > 1 || namesPort
  const isUsed = asked.includes(name) || all.some(({ calls }) => calls.some(({ to }) => to === name))
  return kind === 'server' && !hasPort && !isUsed && ready.length === 0 && speaks === 'tcp'
}
