import { describe, expect, it } from 'vitest'
import { parseSimpleRequest } from '../../../../src-main/raft/node/http/fast-path'

const text = (requestLine: string, headers: string[] = ['host: n'], body = ''): string =>
  `${[requestLine, ...headers].join('\r\n')}\r\n\r\n${body}`
const parsed = (bytes: string) => parseSimpleRequest(Buffer.from(bytes))

describe('the fast parser of requests', () => {
  it('returns the encoded key, the query, headers in lower case and the body', () => {
    const request = parsed(
      text('POST /kv/a%2Fb/append?x=1 HTTP/1.1', ['Host: n', 'Faultline-Client:  c 1 ', 'Content-Length: 3'], '漢'),
    )
    expect(request).toMatchObject({ op: 'append', key: 'a%2Fb', query: 'x=1', body: Buffer.from('漢') })
    expect(request?.headers.get('faultline-client')).toBe('c 1')
  })

  it.each([
    ['GET', 'get'],
    ['PUT', 'put'],
    ['DELETE', 'delete'],
  ])('reads %s of a key as %s', (method, op) =>
    expect(parsed(text(`${method} /kv/a HTTP/1.1`))).toMatchObject({ op, key: 'a', query: '' }),
  )

  it.each([
    ['the end of the head is missing', 'PUT /kv/a HTTP/1.1\r\nhost: n\r\n'],
    ['the body is incomplete', text('PUT /kv/a HTTP/1.1', ['host: n', 'content-length: 2'], 'x')],
    ['another request follows', text('GET /kv/a HTTP/1.1') + text('GET /kv/b HTTP/1.1')],
    ['the body is in chunks', text('PUT /kv/a HTTP/1.1', ['host: n', 'transfer-encoding: chunked'])],
    ['the client waits for 100 Continue', text('PUT /kv/a HTTP/1.1', ['host: n', 'expect: 100-continue'])],
    ['the client closes the connection', text('GET /kv/a HTTP/1.1', ['host: n', 'connection: close'])],
    ['a header is repeated', text('PUT /kv/a HTTP/1.1', ['host: n', 'content-length: 1', 'content-length: 1'], 'x')],
    ['the length is not a number', text('PUT /kv/a HTTP/1.1', ['host: n', 'content-length: +1'], 'x')],
    ['a header continues in the next line', text('GET /kv/a HTTP/1.1', ['host: n', 'x: a', ' b'])],
    ['a line ends without CR', text('GET /kv/a HTTP/1.1', ['host: n', 'x: a\ntransfer-encoding: chunked'])],
    ['a space precedes a colon', text('PUT /kv/a HTTP/1.1', ['host: n', 'content-length : 0'])],
    ['the host is missing', text('GET /kv/a HTTP/1.1', ['x: y'])],
    ['the head is long', text('GET /kv/a HTTP/1.1', ['host: n', `x: ${'y'.repeat(5_000)}`])],
    ['the version is older', text('GET /kv/a HTTP/1.0')],
    ['the path does not allow the method', text('PUT /kv/a/append HTTP/1.1')],
    ['the path is not a key', text('GET /status HTTP/1.1')],
  ])('leaves the request to the full parser if %s', (_why, bytes) => expect(parsed(bytes)).toBeNull())
})
