/**
 * Follows the streams of one HTTP/2 connection, and passes on or drops their frames. It ends no session: settings, pings
 * and flow control stay between the caller and the service.
 */
import type { HttpError } from '@shared/plan/faults/call-hook'
import type { Side } from '@shared/run/records/calls'
import { type FilterOutput, monotonicNs } from '../../filter'
import type { Session, SessionListener } from '../multiplexed'
import type { Answer } from '../protocol'
import {
  ACK,
  DATA,
  endsStream,
  ERROR_CODES,
  type Frame,
  frameOf,
  FrameReader,
  GOAWAY,
  HEADERS,
  PING,
  PREFACE,
  readUint31,
  RST_STREAM,
  SETTINGS,
  WINDOW_UPDATE,
} from './frames'
import { valueOf } from './headers'
import { Outlet } from './outlet'
import { PingStandIns } from './pings'
import { type Stream, StreamTable } from './stream-table'

/** A request that a fault may hit waits this long for a body that may name it. All later frames wait with it. */
const NAMING_WITHIN_MS = 100

const BLANK = Buffer.from(' ')

export class Http2Session implements Session {
  closingError: string | null = null
  private readonly streams = new StreamTable()
  private readonly pings = new PingStandIns()
  /** to the service, and to the caller */
  private readonly up: Outlet
  private readonly down: Outlet
  private readonly requests: FrameReader
  private readonly answers: FrameReader
  /** the caller's frames from the first request on that waits for its name. Streams have to begin in their order */
  private readonly undecided: Frame[] = []
  private namingTimer: NodeJS.Timeout | undefined
  private isBroken = false

  constructor(
    private readonly listener: SessionListener,
    private readonly output: FilterOutput,
  ) {
    const up = (this.up = new Outlet((bytes) => output.toService(bytes)))
    const down = (this.down = new Outlet((bytes, isMadeUp) =>
      isMadeUp ? output.answer(bytes, false) : output.toCaller(bytes),
    ))
    up.opposite = down
    down.opposite = up
    this.requests = new FrameReader(PREFACE, {
      mustWait: () => this.isChanged || this.undecided.length > 0 || listener.mayHit('request'),
      pass: (bytes) => up.passPart(bytes),
      frame: (frame) => this.readRequest(frame),
    })
    this.answers = new FrameReader(Buffer.alloc(0), {
      mustWait: () => this.isChanged || listener.mayHit('answer') || listener.mayHit('body'),
      pass: (bytes) => down.passPart(bytes),
      frame: (frame) => this.routeAnswer(frame),
    })
  }

  fromCaller(chunk: Buffer): void {
    if (this.isBroken) return this.output.toService(chunk)
    if (!this.requests.read(chunk) || this.streams.isOverfull) return this.stopReading()
    if (this.undecided.length > 0) this.namingTimer ??= setTimeout(() => this.announce(), NAMING_WITHIN_MS)
  }

  toCaller(chunk: Buffer): void {
    if (this.isBroken) return this.output.toCaller(chunk)
    if (!this.answers.read(chunk)) this.stopReading()
  }

  withhold(id: number): void {
    this.streams.divert(id, 'withheld')
  }

  take(id: number): void {
    this.streams.divert(id, 'taken')
  }

  delay(id: number): void {
    this.streams.divert(id, 'delayed')
    this.down.hold(id)
  }

  release(id: number): void {
    this.down.release(id)
  }

  passHead(id: number): boolean {
    const stream = this.streams.get(id)!
    stream.hasCallerHead = !endsStream(stream.head!)
    if (stream.hasCallerHead) this.down.add(stream.head!)
    return stream.hasCallerHead
  }

  fail(id: number, error: HttpError): Answer {
    const stream = this.streams.get(id)!
    const { frames, answer } = stream.call.failure(error)
    this.endWith(stream, frames)
    return answer
  }

  reset(id: number): void {
    const stream = this.streams.get(id)!
    this.endWith(stream, [stream.call.reset(stream.hasCallerHead)])
  }

  trickle(id: number): void {
    const stream = this.streams.get(id)!
    const frames = stream.hasCallerHead ? [frameOf.data(id, BLANK, false)] : stream.call.endlessAnswer()
    stream.hasCallerHead = true
    for (const frame of frames) this.down.add(frame)
  }

  revealGiveUps(): void {
    for (const id of this.streams.hiddenGiveUps) this.up.add(frameOf.reset(id, 'CANCEL'))
    this.streams.hiddenGiveUps.clear()
  }

  announce(): void {
    this.routeRequests(false)
    for (const stream of this.streams.all) this.announceRequest(stream, false)
  }

  closedBy(side: Side): void {
    if (side === 'caller') this.down.forgetAll()
    if (this.isBroken) return
    this.announce()
    this.requests.flush()
    if (!this.down.hasQueues) this.answers.flush()
  }

  whenDelivered(then: () => void): void {
    this.down.whenEmpty(then)
  }

  private get isChanged(): boolean {
    return this.up.isChanged || this.down.isChanged || this.pings.isWaiting
  }

  private stopReading(): void {
    this.announce()
    this.requests.flush()
    this.answers.flush()
    this.isBroken = true
    this.listener.broken(this.isChanged)
  }

  private readRequest(frame: Frame): void {
    if (this.streams.isBegunBy(frame)) this.streams.begin(frame, monotonicNs(), this.listener.salt())
    const stream = this.streams.get(frame.stream)
    if (stream && !stream.isSent) {
      if (frame.type === DATA) stream.call.requestData(frame.payload)
      stream.isSent = endsStream(frame)
      if (stream.isSent) stream.call.requestEnded()
    }
    this.undecided.push(frame)
    this.routeRequests(frame.type !== RST_STREAM)
  }

  /** @param mayWait a request may go on waiting for its name */
  private routeRequests(mayWait: boolean): void {
    const { undecided } = this
    let routed = 0
    for (const frame of undecided) {
      const stream = this.streams.get(frame.stream)
      if (stream && !stream.isAnnounced) {
        const isHeld = frame === stream.opening && !frame.hasPassed && this.listener.mayHit('request')
        const isNamed = stream.isSent || !stream.call.mayName || !mayWait
        if (isHeld && !isNamed) break
        if (isNamed) this.announceRequest(stream, isHeld)
      }
      routed++
      if (frame.stream === 0) this.routeCallerControl(frame)
      else this.routeRequest(frame, stream)
    }
    undecided.splice(0, routed)
    if (routed === 0) return
    clearTimeout(this.namingTimer)
    this.namingTimer = undefined
  }

  private announceRequest(stream: Stream, isHeld: boolean): void {
    if (stream.isAnnounced) return
    stream.isAnnounced = true
    this.listener.requestBegan(stream.id, stream.call.named(), stream.atNs, isHeld)
  }

  private routeCallerControl(frame: Frame): void {
    const { up, down, pings } = this
    const isOwn = (frame.flags & ACK) === 0
    let passed: Frame | null = frame
    if (frame.type === WINDOW_UPDATE) passed = down.granted(frame)
    else if (frame.type === SETTINGS && isOwn) {
      pings.settingsSent()
      down.configured(frame)
    } else if (frame.type === PING && isOwn && !frame.hasPassed) {
      if (this.streams.hasDiverted || down.hasQueues || down.hasSentOwnData) passed = pings.replace(frame)
      down.hasSentOwnData = this.streams.hasDiverted || down.hasQueues
    }
    if (passed) up.pass(passed)
  }

  private routeRequest(frame: Frame, stream: Stream | undefined): void {
    const { up, down, streams, listener } = this
    const id = frame.stream
    const isCancel = frame.type === RST_STREAM
    const isHidden = isCancel && stream?.fate === 'passing' && !frame.hasPassed && listener.hidesGiveUps()
    if (frame.type === WINDOW_UPDATE) down.granted(frame)
    // A server takes even a reset for an error if it has never seen the stream.
    if (!frame.hasPassed && (stream ? stream.fate === 'withheld' || isHidden : streams.isEnded(id)))
      up.drop(frame, stream?.takesMore(frame))
    else up.pass(frame)
    if (isCancel) down.forget(id)
    if (stream && endsStream(frame)) listener.requestEnded(id)
    if (!isCancel) return
    if (isHidden) streams.hiddenGiveUps.add(id)
    if (stream) streams.end(stream, isHidden || stream.fate !== 'passing')
    listener.canceled(id)
  }

  private routeAnswer(frame: Frame): void {
    if (frame.stream === 0) return this.routeServiceControl(frame)
    const { down, streams, listener } = this
    const { type, stream: id, fields, payload } = frame
    const stream = streams.get(id)
    const isLast = type === RST_STREAM || endsStream(frame)
    const isRead = stream !== undefined && !stream.isAnswered && stream.fate !== 'withheld'
    if (isRead && type !== WINDOW_UPDATE) this.announceRequest(stream, false)
    if (isRead && type === HEADERS && !stream.head) this.beginAnswer(stream, frame)
    if (isRead && type === DATA) stream.call.answerData(payload)
    // The request needs its credits, because the service has to get all of it.
    const isTaken = stream ? stream.fate === 'taken' && type !== WINDOW_UPDATE : streams.isEnded(id)
    if (isTaken && !frame.hasPassed) down.drop(frame, stream?.takesMore(frame))
    else down.pass(frame)
    if (isLast) streams.hiddenGiveUps.delete(id)
    if (!isRead || !isLast) return
    stream.isAnswered = true
    if (stream.fate !== 'taken') streams.end(stream, false)
    if (type === RST_STREAM) listener.aborted(id, ERROR_CODES[payload.readUInt32BE()] ?? 'RST_STREAM')
    else listener.answerEnded(id, stream.call.answerEnded(fields ?? []))
  }

  private beginAnswer(stream: Stream, frame: Frame): void {
    const status = Number.parseInt(valueOf(frame.fields!, ':status') ?? '')
    if (!(status >= 200)) return // an interim answer
    stream.head = frame
    const isHeld = !frame.hasPassed && stream.fate === 'passing'
    this.listener.answerBegan(stream.id, stream.call.answerBegan(frame.fields!, status), isHeld)
  }

  private routeServiceControl(frame: Frame): void {
    const isAcknowledgement = frame.type === SETTINGS && (frame.flags & ACK) !== 0
    this.down.pass(isAcknowledgement ? this.pings.restore(frame) : frame)
    if (frame.type !== GOAWAY) return
    this.closingError = 'GOAWAY'
    this.announce()
    for (const stream of this.streams.all) {
      if (stream.id <= readUint31(frame.payload)) continue
      this.down.forget(stream.id)
      this.streams.end(stream, stream.fate !== 'passing')
      this.listener.abandoned(stream.id, this.closingError)
    }
  }

  /** Ends a stream with made-up frames. Each side that is still sending is told to stop. */
  private endWith(stream: Stream, frames: readonly Frame[]): void {
    const { id, fate, isSent, isAnswered } = stream
    this.streams.end(stream, true)
    for (const frame of frames) this.down.add(frame)
    if (!isSent && frames.at(-1)!.type !== RST_STREAM) this.down.add(frameOf.reset(id, 'NO_ERROR'))
    if (fate === 'taken' && !(isSent && isAnswered)) this.up.add(frameOf.reset(id, 'CANCEL'))
  }
}
