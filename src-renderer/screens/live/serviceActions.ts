/** The faults that the map of services offers for a service, a replica or a link. */
import type { RequestOf } from '@shared/api/contract'
import type { LiveFrame } from '@shared/run/live'
import type { live as texts } from '@shared/languages/en/window/live'
import { calledByContainers } from '@shared/plan/capabilities'
import { entryServices } from '@shared/plan/topology/services'
import { USERS } from '@shared/result/maps/call-layers'
import { traitsOf } from '@shared/protocols/protocols'
import type { MapPlace } from './placeMenu'

export type Action = RequestOf<'run:inject'> & { label: Exclude<keyof (typeof texts)['actions'], 'of' | 'end'> }

type Service = LiveFrame['services'][number]

export function serviceActions(frame: LiveFrame, at: MapPlace): Action[] {
  const name = 'node' in at ? at.node : at.to
  const service = frame.services.find((one) => one.name === name || one.nodes.includes(name))!
  if (!('node' in at)) return at.from === USERS ? onUsers(name) : onLink(at.from, name, service)
  const isCalled = frame.services.some(({ calls }) => calls.includes(service.name))
  const isEntry = entryServices(frame.services, frame.requests).includes(service.name)
  return [
    ...onProcess(name, service),
    ...(isCalled || service.calls.length > 0
      ? [{ label: 'cutOff', fault: 'partition', target: name, values: { mode: 'drop' } } as const]
      : []),
    ...(calledByContainers(frame).includes(name)
      ? [{ label: 'unresolvable', fault: 'unresolvable', target: name, values: {} } as const]
      : []),
    ...(isCalled ? onCalls(name, service) : isEntry ? onUsers(name) : []),
  ]
}

/** Faultline signals only processes that it has started. The user's commands can stop and start others. */
const onProcess = (target: string, { control }: Service): Action[] =>
  (['crash', 'pause', 'restart'] as const)
    .filter((fault) => control === 'signals' || (control === 'commands' && fault !== 'pause'))
    .map((fault) => ({ label: fault, fault, target, values: {} }))

const onCalls = (target: string, service: Service): Action[] => [
  { label: 'slowLinks', fault: 'latency', target, values: { latency: '1s' } },
  ...errors(target, service).slice(0, 1),
]

export const onLink = (from: string, to: string, called: Pick<Service, 'speaks'>): Action[] => [
  { label: 'slowAnswers', fault: 'latency', target: `${to}->${from}`, values: { latency: '300ms' } },
  { label: 'verySlowAnswers', fault: 'latency', target: `${to}->${from}`, values: { latency: '3s' } },
  { label: 'hang', fault: 'partition', target: `${from}<->${to}`, values: { mode: 'drop' } },
  { label: 'loseAnswers', fault: 'partition', target: `${to}->${from}`, values: { mode: 'drop' } },
  { label: 'refuse', fault: 'partition', target: `${from}->${to}`, values: { mode: 'refuse' } },
  ...errors(`${from}->${to}`, called),
]

/** Returns the faults on single calls. There are none for a service whose protocol isn't declared. */
function errors(target: string, { speaks }: Pick<Service, 'speaks'>): Action[] {
  const { namedBy, hasStatuses, namesStatuses, errorFault } = traitsOf(speaks)
  if (namedBy === null) return []
  const ofStatuses: Action[] = namesStatuses
    ? [
        { label: 'allUnavailable', fault: 'grpc-error', target, values: { code: 'UNAVAILABLE' } },
        { label: 'someInternal', fault: 'grpc-error', target, values: { code: 'INTERNAL', share: '20%' } },
      ]
    : [
        { label: 'allErrors', fault: 'http-error', target, values: { status: '503' } },
        { label: 'someErrors', fault: 'http-error', target, values: { status: '500', share: '20%' } },
        { label: 'throttle', fault: 'http-error', target, values: { status: '429', retryAfter: '2s' } },
      ]
  const ofProtocol: Action[] = hasStatuses
    ? ofStatuses
    : errorFault === 'broker-error'
      ? [
          { label: 'refuseMessages', fault: errorFault, target, values: { error: 'nack', share: '20%' } },
          { label: 'blockPublishers', fault: errorFault, target, values: { error: 'blocked' } },
          { label: 'redeliver', fault: 'redelivery', target, values: { share: '20%' } },
        ]
      : [
          { label: 'readOnly', fault: 'database-error', target, values: { error: 'read-only', share: '20%' } },
          { label: 'refuseLogins', fault: 'database-error', target, values: { error: 'too-many-connections' } },
        ]
  return [...ofProtocol, { label: 'resetAnswers', fault: 'lost-answer', target, values: { as: 'reset', share: '20%' } }]
}

const onUsers = (target: string): Action[] => [
  { label: 'slowUsers', fault: 'latency', target, values: { latency: '300ms', path: 'client' } },
  { label: 'refuseUsers', fault: 'partition', target, values: { mode: 'refuse', path: 'client' } },
  { label: 'spike', fault: 'spike', target: 'all', values: { rate: '3x' } },
]
