/** The methods and the reply codes of AMQP 0-9-1, with RabbitMQ's extensions. */
import { FRAME, frameOf, unsigned } from './frames'

const CLASSES = {
  connection: [
    10,
    { 'start-ok': 11, 'tune-ok': 31, open: 40, 'open-ok': 41, close: 50, 'close-ok': 51, blocked: 60, unblocked: 61 },
  ],
  channel: [20, { open: 10, 'open-ok': 11, close: 40, 'close-ok': 41 }],
  exchange: [
    40,
    {
      declare: 10,
      'declare-ok': 11,
      delete: 20,
      'delete-ok': 21,
      bind: 30,
      'bind-ok': 31,
      unbind: 40,
      'unbind-ok': 51,
    },
  ],
  queue: [
    50,
    {
      declare: 10,
      'declare-ok': 11,
      bind: 20,
      'bind-ok': 21,
      purge: 30,
      'purge-ok': 31,
      delete: 40,
      'delete-ok': 41,
      unbind: 50,
      'unbind-ok': 51,
    },
  ],
  basic: [
    60,
    {
      qos: 10,
      'qos-ok': 11,
      consume: 20,
      'consume-ok': 21,
      cancel: 30,
      'cancel-ok': 31,
      publish: 40,
      return: 50,
      deliver: 60,
      get: 70,
      'get-ok': 71,
      'get-empty': 72,
      ack: 80,
      reject: 90,
      'recover-async': 100,
      recover: 110,
      'recover-ok': 111,
      nack: 120,
    },
  ],
  confirm: [85, { select: 10, 'select-ok': 11 }],
  tx: [90, { select: 10, 'select-ok': 11, commit: 20, 'commit-ok': 21, rollback: 30, 'rollback-ok': 31 }],
} as const

type Classes = typeof CLASSES
export type Method = { [C in keyof Classes]: `${C}.${keyof Classes[C][1] & string}` }[keyof Classes]

/** by method: its class and its number, as the first four bytes of its frame have them */
const IDS = new Map(
  Object.entries(CLASSES).flatMap(([name, [classId, methods]]) =>
    Object.entries(methods).map(([method, id]) => [`${name}.${method}` as Method, (classId << 16) + id] as const),
  ),
)
const METHODS = new Map(Array.from(IDS, ([method, id]) => [id, method]))

/** Returns undefined for a method that the tap has no use for. */
export const methodOf = (id: number): Method | undefined => METHODS.get(id)

export const methodFrame = (channel: number, method: Method, ...fields: Buffer[]): Buffer =>
  frameOf(FRAME.method, channel, unsigned(IDS.get(method)!, 4), ...fields)

/** Returns the frame that settles one message. @param bits those after its tag, such as `requeue` */
export const settling = (channel: number, method: Method, tag: number, bits = 0): Buffer =>
  methodFrame(channel, method, unsigned(tag, 8), unsigned(bits, 1))

const CODES: Record<number, string> = {
  311: 'CONTENT_TOO_LARGE',
  312: 'NO_ROUTE',
  313: 'NO_CONSUMERS',
  320: 'CONNECTION_FORCED',
  402: 'INVALID_PATH',
  403: 'ACCESS_REFUSED',
  404: 'NOT_FOUND',
  405: 'RESOURCE_LOCKED',
  406: 'PRECONDITION_FAILED',
  501: 'FRAME_ERROR',
  502: 'SYNTAX_ERROR',
  503: 'COMMAND_INVALID',
  504: 'CHANNEL_ERROR',
  505: 'UNEXPECTED_FRAME',
  506: 'RESOURCE_ERROR',
  530: 'NOT_ALLOWED',
  540: 'NOT_IMPLEMENTED',
  541: 'INTERNAL_ERROR',
}

/** Returns the name of a reply code. The reply's text is never read, because it may hold values. */
export const errorOf = (code: number): string => CODES[code] ?? String(code)

/** the `error` of a publish that the broker has not taken */
export const NACK = 'NACK'
/** the `error` of a delivery that its consumer has handed back, and of one that it has refused for good */
export const REQUEUED = 'REQUEUED'
export const REJECTED = 'REJECTED'
