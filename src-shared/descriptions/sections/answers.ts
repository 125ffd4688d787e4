/** Reads `answers`: a service that consists of canned answers to HTTP calls, such as a stand-in for a payment provider. */
import { isScalar } from 'yaml'
import { message } from '../../languages/message'
import { parameterNamesOf, routeParameter } from '../../protocols/route'
import { duration, type Field, integer } from '../../yaml/field'
import { PlanMap } from '../../yaml/map'
import { nearestWord } from '../../yaml/nearest'
import { writtenText } from '../../yaml/source'
import type { CannedAnswer, Description } from '../description'
import { isNull, readBody, readCommon } from '../named/sent'
import { knownNames } from '../texts/placeholders'

const say = message.thirdParties.description

const KEYS = ['status', 'headers', 'json', 'body', 'delay']
/** Placeholders that every answer can have. */
const BUILT_IN = ['counter', 'uuid', 'now', 'run']
const HOUR_MS = 3_600_000

const status = { ...integer({ help: say.help.status, min: 200, max: 599 }), initial: 200 }

/** Returns the answers in the order of the text. */
export function readAnswers(service: PlanMap, { settings }: Description): CannedAnswer[] {
  const { source } = service
  const all = service.openMap('answers') ?? new PlanMap(source, service.at('answers'))
  if (all.keys.length === 0 && !source.isBroken(all.path))
    source.error(all.path, say.noAnswers, '{ "GET /ping": 204 }', service.keyNode('answers'))
  const ofSettings = knownNames({ ports: [], settings, values: {} }).filter((name) =>
    Object.hasOwn(settings, name.split('.')[0]!),
  )
  const defaultDelay = service.readOptional('delay', delayField(settings, say.help.defaultDelay)) ?? 0
  return all.keys.map((written) => {
    const reading = routeParameter.read(all.keyNode(written))
    if (!reading.ok) source.error(all.at(written), reading.message, reading.suggestion, all.keyNode(written))
    const route = reading.ok ? reading.value : '/'
    const map = openAnswer(all, written)
    const names = { source, known: [...ofSettings, ...BUILT_IN, ...parameterNamesOf(route)], files: [] }
    return {
      route,
      status: map.readOr('status', status),
      headers: readCommon(map, names).headers,
      body: readBody(map, names),
      delay: map.readOptional('delay', delayField(settings, say.help.delay)) ?? defaultDelay,
    }
  })
}

/** A number is short for `{ status: 204 }`, and a text for `{ body: pong }`. */
function openAnswer(all: PlanMap, route: string): PlanMap {
  const node = all.node(route)
  if (!isScalar(node) || isNull(node)) return all.map(route, { known: KEYS })
  const key = typeof node.value === 'number' ? 'status' : 'body'
  return new PlanMap(all.source, all.at(route), new Map([[key, node]]))
}

/** Reads a duration, or the placeholder of a setting that has one. */
function delayField(settings: Description['settings'], help: Field<unknown>['help']): Field<CannedAnswer['delay']> {
  const fixed = duration({ help, min: 0, max: HOUR_MS, usual: 'ms' })
  const durations = Object.keys(settings).filter((name) => settings[name]!.kind === 'duration')
  return {
    ...fixed,
    format: (delay) => (typeof delay === 'number' ? fixed.format(delay) : `\${${delay.setting}}`),
    read(node) {
      const setting = /^\$\{(.*)\}$/.exec(writtenText(node) ?? '')?.[1]
      if (setting === undefined) return fixed.read(node)
      if (durations.includes(setting)) return { ok: true, value: { setting } }
      const meant = nearestWord(setting.split('.')[0]!, durations)
      return { ok: false, message: say.notDuration(setting), suggestion: meant && `\${${meant}}` }
    },
  }
}
