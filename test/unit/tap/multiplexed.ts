/**
 * A small protocol whose calls share a connection, and are answered in any order. Each line is a message:
 * `STREAM PART TEXT`. A request or an answer is one `whole` line, or a `first` one, any `more`, and a `last`.
 * The caller gives a stream up with `cancel`. The text of an answer is `ok`, or the code of an error.
 */
import { traitsOf } from '@shared/protocols/protocols'
import type { MessageReader, Protocol, Request } from '../../../src-main/tap/protocols/protocol'

class LineReader implements MessageReader {
  private line = ''

  constructor(private readonly report: (stream: number, part: string, text: string) => void) {}

  get state(): MessageReader['state'] {
    return this.line === '' ? 'idle' : 'head'
  }

  read(bytes: Buffer, from: number): number {
    const end = bytes.indexOf('\n', from) + 1 || bytes.length
    this.line += bytes.toString('latin1', from, end)
    if (!this.line.endsWith('\n')) return end
    const [stream, part, text = ''] = this.line.trim().split(' ')
    this.line = ''
    this.report(Number(stream), part!, text)
    return end
  }

  close(): void {}
}

export const multiplexed: Protocol<Request & { stream: number }> = {
  name: 'multiplexed' as Protocol['name'],
  traits: { ...traitsOf(null), namedBy: 'statement', sendsOnlyCalls: true },
  opener: 'caller',
  recognizes: (start) => /^\d/.test(start.toString('latin1')),

  open: (listener) => ({
    requests: new LineReader((stream, part, name) => {
      if (part === 'cancel') return listener.canceled(stream)
      if (part === 'more' || part === 'last') listener.requestContinued(stream)
      else listener.requestBegan({ name, kind: 'read', isChanging: false, stream }, { stream })
      if (part === 'whole' || part === 'last') listener.requestEnded(stream)
    }),
    answers: new LineReader((stream, part, text) => {
      if (part === 'more' || part === 'last') listener.answerContinued(stream)
      else listener.answerBegan({}, stream)
      if (part === 'whole' || part === 'last') listener.answerEnded(text === 'ok' ? {} : { error: text }, stream)
    }),
    failure: ({ stream }) => ({ code: 'BUSY', answer: () => Buffer.from(`${stream} whole BUSY\n`) }),
  }),
}
