/** Observers of connection faults. Probes open connections through the same proxies and record what happens to them. */
import { message } from '@shared/languages/message'
import type { connectionFaults } from '@shared/plan/faults/connection'
import { crossingsOf } from '@shared/plan/faults/round-trip'
import {
  answerSlicesProbe,
  answersRateProbe,
  carriedOnPathProbe,
  closeOnPathProbe,
  requestSlicesProbe,
} from '../lab/probes/client-path'
import { healthProbe } from '../lab/probes/health'
import { carriedProbe, closeProbe, reachProbe, sliceProbe } from '../lab/probes/link'
import { deadConnections } from './dead-connections'
import { medianSizeOf, type ObserversOf, sizeOf, type ParameterValues } from './fault'
import { type OnPath, probed, readingValues } from './probed'

const { network: say, quantities, failures, figure } = message.effects

const MARGIN_MS = 1_000

const RESET_EVERY_MS = 200

const SLOW_CLOSE_EVERY_MS = 250
/** A close is late when it takes this share of the configured delay. */
const LATE_SHARE = 0.6

const LIMIT_EVERY_MS = 1_000
const LIMIT_DEADLINE_MS = 4_000
/** The limit is probed in this many pieces, so its size is known to half a piece. */
const LIMIT_PIECES = 50
/** A connection that carries this multiple of the limit is not limited. */
const UNLIMITED = 1.5

export const connectionObservers: ObserversOf<typeof connectionFaults> = {
  reset: probed({
    withinMs: ({ delay }) => 3 * (delay + MARGIN_MS),
    takesMs: (values) => crossingsOf(values) * values.delay,
    onLink: (link, { delay }) => reachProbe(link, RESET_EVERY_MS, delay + MARGIN_MS),
    onClientPath: (target, port, { delay }) => healthProbe(target, port, RESET_EVERY_MS, 2 * delay + MARGIN_MS),
    shows: ({ failure }) => (failure === 'timeout' ? null : failure === 'reset'),
    says: ({ failure }) => (failure === null ? say.connects : failures[failure]),
    size(readings) {
      const ended = readings.filter(({ failure }) => failure !== 'timeout')
      return sizeOf(
        quantities.resets,
        100,
        ended.map(({ failure }) => (failure === 'reset' ? 100 : 0)),
        '%',
        0,
      )
    },
  }),

  'dead-connections': deadConnections,

  'slow-close': probed({
    withinMs: ({ delay }) => 3 * (2 * delay + MARGIN_MS),
    takesMs: (values) => crossingsOf(values) * values.delay,
    onLink: (link, { delay }) => closeProbe(link, SLOW_CLOSE_EVERY_MS, delay + MARGIN_MS),
    onClientPath: (target, port, { delay }) =>
      closeOnPathProbe(target, port, SLOW_CLOSE_EVERY_MS, 2 * delay + MARGIN_MS),
    shows: ({ value }, { delay }) => (value === null ? null : value >= LATE_SHARE * delay),
    says: ({ value }) => say.closedAfter(value!),
    size: (readings, { values }) =>
      medianSizeOf(
        quantities.closeDelay,
        values.delay,
        readingValues(readings).map((value) => value / crossingsOf(values)),
        'ms',
        0,
      ),
  }),

  slicing: probed({
    withinMs: () => 5_000,
    takesMs: (values) =>
      pausesMs(values.path === 'client' && !asksResponder(values) ? answerBytes(values) : pieceBytes(values), values),
    onLink: (link, values) =>
      sliceProbe(link, SLICING_EVERY_MS, slicingDeadlineMs(pieceBytes(values), values), pieceBytes(values)),
    onClientPath: (target, port, values) =>
      asksResponder(values)
        ? requestSlicesProbe(
            target,
            port,
            SLICING_EVERY_MS,
            slicingDeadlineMs(HEAD_BYTES + pieceBytes(values), values),
            pieceBytes(values),
          )
        : readsSlices(values)
          ? answerSlicesProbe(
              target,
              port,
              SLICING_EVERY_MS,
              2 * slicingDeadlineMs(answerBytes(values), values),
              answerBytes(values),
            )
          : answersRateProbe(
              target,
              port,
              SLICING_EVERY_MS,
              slicingDeadlineMs(answerBytes(values), values),
              answerBytes(values),
            ),
    shows({ value }, values) {
      if (value === null) return null
      return readsSlices(values)
        ? value <= 1.5 * (values.averageSize + values.variation)
        : value <= 3 * throughputLeft(values)
    },
    says: ({ value }) => figure(value!.toFixed(0), 'B'),
    size: (readings, { values }) =>
      readsSlices(values) ? medianSizeOf(quantities.readSize, values.averageSize, readingValues(readings), 'B') : null,
  }),

  limit: probed({
    withinMs: () => 2 * (LIMIT_EVERY_MS + LIMIT_DEADLINE_MS),
    onLink: (link, { bytes }) =>
      carriedProbe(
        link,
        LIMIT_EVERY_MS,
        LIMIT_DEADLINE_MS,
        Math.max(1, Math.round(bytes / LIMIT_PIECES)),
        UNLIMITED * bytes,
      ),
    onClientPath: (target, port, { bytes, stream }) =>
      carriedOnPathProbe(
        target,
        port,
        LIMIT_EVERY_MS,
        LIMIT_DEADLINE_MS,
        stream === 'up' ? 'requests' : 'answers',
        UNLIMITED * bytes,
      ),
    shows: ({ value }, { bytes }) => (value === null ? null : value < UNLIMITED * bytes),
    says: ({ value }) => say.carried(value!),
    size: (readings, { values: { bytes } }) =>
      sizeOf(quantities.connectionBytes, bytes, readingValues(readings), 'B', Infinity),
  }),
}

// Slicing: probes measure how many bytes arrive at a time, or where they can't, how much throughput the pauses leave.

type Slicing = ParameterValues<(typeof connectionFaults)['slicing']> & OnPath

const SLICING_EVERY_MS = 500
const SLICES_MAX = 16
const PIECE_BYTES_MAX = 32 * 1024
/**
 * Size of a node's response. The headers have about 200 bytes, and the rest repeats data that has to fit into the head
 * of a request.
 */
const [ANSWER_BYTES_MIN, ANSWER_BYTES_MAX] = [512, 8 * 1024]
/** Total size of the responses where only requests are sliced. */
const ANSWERS_BYTES = 2_000
/** The heads of a request and its answers are sliced too. */
const HEAD_BYTES = 200

/** Toxiproxy halves the data, so it cuts a power of two of slices into exactly these slices. */
function doubled({ averageSize }: Slicing, isEnough: (bytes: number) => boolean): number {
  let bytes = 2 * averageSize
  while (!isEnough(bytes)) bytes *= 2
  return bytes
}

const pieceBytes = (values: Slicing): number =>
  doubled(values, (bytes) => bytes >= SLICES_MAX * values.averageSize || 2 * bytes > PIECE_BYTES_MAX)
const slicedAnswerBytes = (values: Slicing): number => doubled(values, (bytes) => bytes >= ANSWER_BYTES_MIN)

/** Whether the slices of requests are measured, by a probe responder that reports their size. */
const asksResponder = ({ hasResponder, stream }: Slicing): boolean => hasResponder === true && stream !== 'down'

/**
 * Whether the size of the slices is measured. A node doesn't report that of its requests.
 */
const readsSlices = (values: Slicing): boolean =>
  values.path !== 'client' ||
  asksResponder(values) ||
  (values.stream !== 'up' && slicedAnswerBytes(values) <= ANSWER_BYTES_MAX)

/** Returns how many bytes a probe on a client path waits for. */
const answerBytes = (values: Slicing): number => (readsSlices(values) ? slicedAnswerBytes(values) : ANSWERS_BYTES)

/** Returns the throughput that the pauses leave, in bytes per second. */
const throughputLeft = ({ averageSize, delay }: Slicing): number => (delay === 0 ? 0 : (averageSize * 1_000) / delay)

/** Returns the total length of the pauses between the slices of this many bytes. */
const pausesMs = (bytes: number, { averageSize, delay }: Slicing): number => (bytes * delay) / averageSize

/** Allows for this many bytes in both directions, with a reserve. */
const slicingDeadlineMs = (bytes: number, values: Slicing): number => MARGIN_MS + 4 * pausesMs(bytes, values)
