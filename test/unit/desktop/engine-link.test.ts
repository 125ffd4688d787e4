/** The link to the engine, tested with a real child process that follows the protocol or breaks it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { EngineStatus } from '@shared/api/contract'
import { EngineLink } from '../../../src-main/desktop/engine-link'
import { newFolder } from '../../folder'

let folder = ''
let link: EngineLink | null = null
const seen: { live: unknown[]; status: EngineStatus[] } = { live: [], status: [] }

function linkTo(script: string): EngineLink {
  const entry = join(folder, 'child.mjs')
  writeFileSync(entry, script)
  link = new EngineLink({
    entry,
    runtime: { execPath: process.execPath, env: process.env },
    workDir: folder,
    logPath: join(folder, 'engine.log'),
    onLive: (frame) => seen.live.push(frame),
    onStudy: () => undefined,
    onStatus: (status) => seen.status.push(status),
  })
  link.start()
  return link
}

beforeEach(() => {
  folder = newFolder()
  seen.live = []
  seen.status = []
})
afterEach(async () => {
  await link?.shutdown(2_000)
})

const ANSWERING = `
  process.on('message', ({ id, channel }) => {
    if (channel === 'run:current') process.send({ live: { v: 1 } })
    if (channel === 'run:current') process.send({ id, result: { ok: true, value: { run: 'r1', study: null } } })
    if (channel === 'runs:list') process.send({ id, result: { ok: true, value: [{ run: 7 }] } })
    if (channel === 'plans:list') { console.error('out of plans'); process.exit(3) }
    if (channel === 'engine:shutdown') process.send({ id, result: { ok: true, value: { cleanup: null } } }, () => process.exit(0))
  })
  process.on('disconnect', () => process.exit(0))`

describe('the link to the engine', () => {
  it('delivers responses and frames', async () => {
    expect(await linkTo(ANSWERING).call('run:current', {})).toEqual({
      ok: true,
      value: { run: 'r1', study: null },
    })
    expect(seen.live).toEqual([{ v: 1 }])
  })
  it('rejects a response that does not match its schema', async () => {
    expect(await linkTo(ANSWERING).call('runs:list', {})).toMatchObject({ ok: false, error: { code: 'bad-answer' } })
  })
  it('settles open requests when the engine dies, reports its last output, and can start a new one', async () => {
    const engine = linkTo(ANSWERING)
    expect(await engine.call('plans:list', {})).toMatchObject({ ok: false, error: { code: 'engine-gone' } })
    await expect
      .poll(() => engine.status)
      .toMatchObject({ state: 'gone', code: 3, signal: null, lastLines: ['out of plans'] })
    expect(engine.start()).toMatchObject({ state: 'running', code: null, lastLines: [] })
    expect(await engine.call('run:current', {})).toMatchObject({ ok: true })
  })
  it('respects its time limits for responses and for the exit', async () => {
    const engine = linkTo(`process.on('message', () => {}); process.on('disconnect', () => process.exit(0))`)
    expect(await engine.call('run:current', {}, 50)).toMatchObject({ ok: false, error: { code: 'timeout' } })
    await engine.shutdown(50)
    await expect.poll(() => engine.status.state).toBe('gone')
  })
})
