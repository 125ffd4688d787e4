/** Client programs: what their answers mean, and what is said about a program that breaks the protocol. */
import { tmpdir } from 'node:os'
import { afterEach, expect, it } from 'vitest'
import { ClientPrograms } from '../../../src-main/load/client-programs'
import { programApi } from '../../../src-main/load/program-api'
import { readAnswer } from '../../../src-shared/descriptions/client/program'
import { parseDescription } from '../../../src-shared/descriptions/parse'

const waiting = new Map([
  [7, { op: 'read' }],
  [8, { op: 'write' }],
] as const)
const only = new Map([[7, { op: 'read' }]] as const)

it('reads ok, fail and unknown, and needs no id while one request waits', () => {
  expect(readAnswer('{"id":7,"outcome":"ok","value":"v"}', waiting)).toEqual({
    id: 7,
    answer: { outcome: 'ok', value: 'v' },
  })
  expect(readAnswer('{"id":"8","outcome":"ok"}', waiting)).toEqual({ id: 8, answer: { outcome: 'ok', value: null } })
  expect(readAnswer('{"outcome":"ok","value":null}', only)).toEqual({ id: 7, answer: { outcome: 'ok', value: null } })
  expect(readAnswer('{"outcome":"fail","error":"read-only"}', only)).toEqual({
    id: 7,
    answer: { outcome: 'fail', error: 'read-only' },
  })
})

it.each([
  [
    'a debug line',
    'connected',
    only,
    'The client program wrote connected, which is not an answer in JSON. Standard output is only for answers: write everything else to standard error',
  ],
  [
    'a missing id',
    '{"outcome":"ok"}',
    waiting,
    'The client program wrote {"outcome":"ok"}, which has no id. With several requests at once, an answer repeats the id of its request',
  ],
  [
    'a second answer',
    '{"id":6,"outcome":"ok"}',
    waiting,
    'The client program wrote {"id":6,"outcome":"ok"}, but no request with the id 6 waits for an answer',
  ],
  [
    'a misspelt outcome',
    '{"outcome":"failed"}',
    only,
    'The client program wrote {"outcome":"failed"}, whose outcome is none of ok, fail, unknown. Did it mean fail?',
  ],
  [
    'a read without a value',
    '{"outcome":"ok"}',
    only,
    'The client program wrote {"outcome":"ok"}, but the answer to a read needs a value: the text that was read, or null for an absent key',
  ],
  [
    'a number as a value',
    '{"outcome":"ok","value":5}',
    only,
    'The client program wrote {"outcome":"ok","value":5}, but the answer to a read needs a value: the text that was read, or null for an absent key',
  ],
])('explains %s', (_what, line, requests, problem) => {
  expect(readAnswer(line, requests)).toEqual({ problem })
})

let programs: ClientPrograms | undefined
afterEach(() => programs?.close())

const now = (): number => performance.now() * 1e6
const call = { op: 'read', key: 'k', node: 'n1', address: '127.0.0.1:1' } as const

/** Starts a program that runs `body` for each line. */
function start(body: string, options: { copies?: number; atOnce?: number } = {}): Promise<string> {
  const script = `let text = ''; const say = (answer) => console.log(JSON.stringify(answer)); process.stdin.on('data', (part) => { const lines = (text + part).split('\\n'); text = lines.pop(); for (const line of lines) { const request = JSON.parse(line); ${body} } })`
  return new Promise((broken) => {
    programs = new ClientPrograms(
      {
        kind: 'program',
        copies: 1,
        atOnce: 1,
        program: process.execPath,
        args: ['-e', script],
        env: {},
        dir: tmpdir(),
        ...options,
      },
      broken,
    )
  })
}
const ask = (key: string, withinMs = 5_000): ReturnType<ClientPrograms['attempt']> =>
  programs!.attempt(
    { ...call, key },
    { connectByNs: now() + withinMs * 1e6, readTimeoutMs: withinMs, deadlineNs: Infinity },
    now,
  )

it('gives one copy several requests, whose answers may come in any order', async () => {
  void start(
    'global.all = [...(global.all ?? []), request]; if (all.length === 3) for (const { id, key } of all.reverse()) say({ id, outcome: "ok", value: key })',
    { atOnce: 3 },
  )
  const answers = await Promise.all(['a', 'b', 'c'].map((key) => ask(key)))
  expect(answers.map((answer) => programApi.verdictOf('get', answer).result)).toEqual(['a', 'b', 'c'])
})

it('gives a busy copy no further request, and counts a request without an answer as unknown', async () => {
  void start('if (request.key !== "slow") say({ outcome: "ok", value: null })')
  const slow = await ask('slow', 100)
  expect(slow).toMatchObject({ kind: 'lost', isSent: true, isTimedOut: true })
  expect(programApi.verdictOf('put', slow).outcome).toBe('unknown')
  const next = await ask('next', 100)
  expect(next).toMatchObject({ kind: 'lost', isSent: false, error: 'all copies are busy' })
  expect(programApi.verdictOf('put', next).outcome).toBe('fail')
})

it('names a program that ends, with the end of its output', async () => {
  const broken = start('console.error("no such database"); process.exit(3)')
  void ask('k')
  expect(await broken).toBe('The client program ended (exit code 3). Its output ends: no such database')
})

it('names a program that writes something else, and one that does not exist', async () => {
  const broken = start('console.log("hello")')
  void ask('k')
  expect(await broken).toContain('The client program wrote hello, which is not an answer in JSON')
  const missing = new Promise<string>(
    (settle) =>
      (programs = new ClientPrograms(
        { kind: 'program', copies: 2, atOnce: 1, program: '/nowhere/client', args: [], env: {}, dir: tmpdir() },
        settle,
      )),
  )
  expect(await missing).toContain("The client program can't start")
})

it('explains a description that has both a program and requests', () => {
  const text =
    'system: 1\nname: a\nports: [http]\nrun: { a: b }\nclient: { program: ./client, write: { http: "PUT /" } }'
  expect(parseDescription(text).problems).toMatchObject([
    { path: 'client.write', message: 'a client program makes the requests itself' },
  ])
  const { description } = parseDescription(text.replace(/, write.*}/, ' }'))
  expect(description!.client).toEqual({
    node: null,
    port: 'http',
    kind: 'program',
    command: './client',
    copies: 8,
    atOnce: 1,
  })
})
