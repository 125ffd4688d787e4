/** A game day on the tea shop, played through the engine's requests as the two windows would, and what follows it. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import type { Channel, ProcessMessage, RequestOf } from '@shared/api/contract'
import type { LiveFrame } from '@shared/run/live'
import type { Team } from '@shared/run/drills/team'
import { until } from '../../until'
import { emptySandbox, type Ended } from './command-line'
import { expectNothingLeft } from './mid-run'

const ENGINE = fileURLToPath(new URL('../../../out/main/engine.js', import.meta.url))

const sandbox = emptySandbox()

it('has its updates beside the truth, a postmortem, and a place in the team’s report', async () => {
  const env = { ...process.env, FAULTLINE_DATA: sandbox.data, XDG_RUNTIME_DIR: sandbox.dir }
  const engine = fork(ENGINE, [], { env, execArgv: [] })
  const frames: LiveFrame[] = []
  const answers = new Map<number, unknown>()
  engine.on('message', (message: ProcessMessage) => {
    if ('id' in message) answers.set(message.id, message.result)
    else if ('live' in message) frames.push(message.live)
  })
  let sent = 0
  async function send<C extends Channel>(channel: C, request: RequestOf<C>): Promise<unknown> {
    const id = sent++
    engine.send({ id, channel, request })
    await until(`the answer to ${channel}`, () => answers.has(id))
    return answers.get(id)
  }
  const ask = async <C extends Channel>(channel: C, request: RequestOf<C>) =>
    expect(await send(channel, request)).toMatchObject({ ok: true })
  const team = (move: RequestOf<'drill:move'>) => ask('drill:move', move)
  const master = (move: RequestOf<'master:move'>) => ask('master:move', move)
  /** Waits until the share of good requests has been like this for a time. */
  const untilGood = (what: string, ms: number, is: (share: number) => boolean) =>
    until(what, () => {
      const recent = frames.filter(({ nowMs }) => nowMs > frames.at(-1)!.nowMs - ms)
      return recent.length > 0 && recent.every(({ load }) => load.availability !== null && is(load.availability))
    })

  await ask('drill:begin', { source: { drill: '17-tea-shop' }, seed: 1, isGameDay: true })
  await untilGood('the shop serves', 1_000, (share) => share === 1)
  await team({ kind: 'roles', roles: { commander: 'Ada', operator: 'Bo', communicator: '陈静' } })
  await master({ kind: 'start' })
  await untilGood('users are affected', 2_000, (share) => share < 0.8)
  await master({ kind: 'message', from: 'Support', text: 'Pages are slow.' })
  await team({ kind: 'declare' })
  await team({ kind: 'severity', severity: 2 })
  await team({ kind: 'status', text: 'We are <b>looking</b> into it.' })
  await master({ kind: 'note', text: 'They saw the cache at once.' })
  await team({ kind: 'act', action: 'restart', node: 'cache' })
  await untilGood('the shop has recovered', 7_000, (share) => share === 1)
  await team({ kind: 'status', text: 'It is over.' })
  const shed = () => send('drill:move', { kind: 'act', action: 'shed-load', node: '' })
  expect([...(await Promise.all([shed(), shed()])), await shed()]).toMatchObject(
    [true, false, false].map((ok) => ({ ok })),
  )
  const shedding = () => frames.at(-1)!.drill!.actions.filter(({ action }) => action === 'shed-load')
  await until('the action shows', () => shedding().length > 0)
  await team({ kind: 'end-action', id: shedding()[0]!.id })
  expect([shedding().length, await shed()]).toMatchObject([1, { ok: true }])
  await master({ kind: 'finish' })
  await team({ kind: 'finish' })
  await until('the run has ended', () => frames.at(-1)!.ended !== null)
  const { run } = frames.at(-1)!
  engine.disconnect()
  await once(engine, 'exit')

  const asMarkdown = ['--format', 'md', '--out', sandbox.dir]
  const textOf = ({ stdout }: Ended): string => readFileSync(stdout.trim(), 'utf8')
  const debrief = textOf(await sandbox.call('report', run, ...asMarkdown))
  expect(debrief).toMatch(/into it\.” .*Users had been affected for .*Bad: .*browse.*Active fault: .* on cache/)
  expect(debrief).toMatch(/It is over\.” .*The service had recovered .*No fault was active/)
  const postmortem = textOf(await sandbox.call('postmortem', run, ...asMarkdown))
  expect(postmortem).toContain('The operator took the action “Restart cache”.')
  expect(postmortem).toContain('They saw the cache at once.')
  // A busy machine makes a drill void, and its draft then has no observations.
  expect(postmortem).toMatch(/after “Restart cache” \(at .*\), requests met the objective again|The lab failed/)

  const { stdout: file } = await sandbox.call('team', 'result', run, '--out', sandbox.dir)
  const report = JSON.parse((await sandbox.call('team', file.trim(), '--json')).stdout) as Team
  expect(report).toMatchObject({ people: [], gameDays: [{ severity: 2, updates: 2, recovery: 'recovered' }] })
  expect(report.gameDays[0]!.team.map(({ name }) => name)).toEqual(['Ada', 'Bo', '陈静'])
  await expectNothingLeft(sandbox, { ports: [] })
})
