/** The calls of one connection that wait for their answers. Within a stream, answers come in the order of the requests. */
import type { OpenCall } from './open-call'

export class Stream {
  /** oldest first */
  readonly calls: OpenCall[] = []
  /** a fault has hit a request after which the stream carries nothing to the service */
  isWithholding = false
  /** a fault keeps all further answers from the caller */
  isSilenced = false

  /** The call that the service answers next. An answered call is first in line only until its fault has acted. */
  get awaited(): OpenCall | undefined {
    const call = this.calls[this.calls[0]?.isAnswered ? 1 : 0]
    return call?.isWithheld && !call.isSubstituted ? undefined : call
  }
}

export class Streams {
  /** has the calls for which the protocol names no stream. Its silence and withholding are those of the whole connection */
  readonly main = new Stream()
  /** those of the others on which a fault has hit a call */
  readonly hit = new Set<Stream>()
  /** the number of calls in all streams */
  size = 0
  private readonly byId = new Map<number, Stream>()

  get calls(): readonly OpenCall[] {
    if (this.byId.size === 0) return this.main.calls
    return [this.main, ...this.byId.values()].flatMap(({ calls }) => calls)
  }

  find(id: number | undefined): Stream | undefined {
    return id === undefined ? this.main : this.byId.get(id)
  }

  /** @returns the stream of the call */
  add(call: OpenCall): Stream {
    let stream = this.find(call.stream)
    if (!stream) this.byId.set(call.stream!, (stream = new Stream()))
    stream.calls.push(call)
    this.size++
    return stream
  }

  /** Takes a call out of its stream. The stream is forgotten with its last call. */
  remove(call: OpenCall): void {
    const stream = this.find(call.stream)!
    if (call === stream.calls[0]) stream.calls.shift()
    else stream.calls.splice(stream.calls.indexOf(call), 1)
    this.size--
    if (call.stream === undefined || stream.calls.length > 0) return
    this.byId.delete(call.stream)
    this.hit.delete(stream)
  }

  /** Takes all calls out, and returns them. */
  clear(): OpenCall[] {
    const calls = [...this.calls]
    this.main.calls.length = this.size = 0
    this.byId.clear()
    this.hit.clear()
    return calls
  }
}
