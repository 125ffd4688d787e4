/** Says what each key of a description is for. Single values have their help where they are read; the others have it here. */
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'
import { among, withoutIndexes } from '../../yaml/key-help'
import type { Source } from '../../yaml/source'

const { top, service, request } = message.ownSystems.help
const { nodes, port, because } = message.descriptions.help
const { after, logs } = message.workers.description
const help = message.keyHelp.description
const { answers, host, defaultDelay, ...canned } = message.thirdParties.description.help

const { compose, ...choice } = message.composed.help
const { setup, loaders, seed, password, neededFor } = message.parts.help
const { checks, metric: _metric, name: _name, ...check } = message.declaredChecks.help
const { http, headers, body, basicAuth } = request
const ask = { port, http, headers, body, send: help.send }
const { children, unprivileged, offers, knownAs, speaks, promises, remedies, write, read, elsewhere, program } = help

/** The keys of the maps whose path, without the indexes of lists, matches the pattern. */
const MAPS: [path: RegExp, keys: Record<string, Text>][] = [
  [
    /^$/,
    {
      ...top,
      compose,
      nodes,
      children,
      unprivileged,
      offers,
      knownAs,
      speaks,
      setup,
      loaders,
      checks,
      promises,
      remedies,
      accepted: message.checkupReport.description.help.accepted,
    },
  ],
  [/^compose$/, choice],
  [/^services\.\w+$/, { ...service, after, password, seed, answers, host, delay: defaultDelay }],
  [/^services\.\w+\.answers\.[^.]+$/, canned],
  [/^requests\.[\w-]+$/, { ...request, intended: message.footprints.intended.help.intended }],
  [/^checks\.[\w-]+(\.(then|finally|atMostOnce))?$/, { ...request, ...check }],
  [/^requests\.[\w-]+\.keep\.\w+$/, { ...message.keyHelp.keep }],
  [/^(services\.\w+\.)?ready$|^client\.write$/, { ...ask, ok: help.ok, logs }],
  [/^client\.read$/, { ...ask, ok: help.value, absent: help.absent }],
  [/^status$/, { ...ask, leader: help.leader, follower: help.follower, term: help.term }],
  [/^client$/, { write, read, elsewhere, program, headers, basicAuth }],
  [/^rules$/, { is: help.rule, because }],
  [/^programs\.[^.]+$/, { since: help.since, for: neededFor }],
  [/^(env|files|run)\./, { else: help.otherNodes }],
  [
    /^(values|offers)\./,
    { else: help.otherNodes, all: help.all, others: help.others, callers: help.callers, join: help.join },
  ],
  [/^knownAs$/, { ...message.keyHelp.knownAs }],
  [/^promises$/, { needs: help.needs }],
  [/^remedies$/, { settings: help.remedySettings }],
]

/** Returns null for a key that the format doesn't have, or whose name the user has chosen. */
export function helpOfKey(path: string, source: Source): Text | null {
  const steps = withoutIndexes(path).split('.')
  const parent = steps.slice(0, -1).join('.')
  const [, keys = {}] = MAPS.find(([pattern]) => pattern.test(parent)) ?? []
  return source.values.get(path)?.help ?? among(keys, steps.at(-1)!)
}
