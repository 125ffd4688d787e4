/** `faultline up` with a container. */
import { expect, it } from 'vitest'
import { findEngine } from '../../src-main/lab/containers/engine'
import { emptySandbox, isServed, request } from '../integration/engine/command-line'
import { until } from '../until'
import { describeProject } from './heartbeats'
import { namesWith } from './things'

const engine = await findEngine()
const sandbox = emptySandbox()

it('up serves a local process beside a container, takes signals in any state, and leaves nothing', async () => {
  const before = await namesWith(engine)
  sandbox.file(
    'front.mjs',
    `import { createServer } from 'node:http'
createServer((_, response) =>
  fetch(process.env.BACK).then((answer) => answer.text(), () => 'down').then((text) => response.end(text)),
).listen(process.env.PORT, '127.0.0.1')`,
  )
  const file = describeProject(
    sandbox,
    'mixed',
    { back: { environment: { PORT: 8080 } } },
    {
      services: {
        back: { port: 8080, speaks: 'http' },
        front: { run: 'node front.mjs', env: { BACK: 'http://${back}' } },
      },
      requests: { home: { to: 'front', http: 'GET /' } },
    },
  )
  const plan = sandbox.file('up.yaml', `faultline: 1\ntitle: t\ncluster: { system: ${file} }\n`)
  const { going, line } = await sandbox.up('--plan', plan, '--trust')
  const [back, front] = ['back', 'front'].map((id) => line.nodes.find((node) => node.id === id)!)
  const answer = async (): Promise<string> => (await fetch(front!.client)).text()
  const call = (name: string) =>
    request('POST', `${line.admin}/nodes/back/calls/${name}`, '', { authorization: `Bearer ${line.token}` })
  expect([back!.pid, typeof front!.pid]).toEqual([null, 'number'])
  expect(await answer()).toBe('ok')

  await call('SIGSTOP')
  await call('SIGKILL')
  await until('the paused container is dead', async () => !(await isServed(back!.http)))
  expect(await answer()).toBe('down')
  const starting = call('START')
  await until('it is starting', async () => (await call('SIGSTOP')).status === 200)
  await call('SIGKILL')
  await starting
  expect(await call('START')).toMatchObject({ status: 200 })
  await until('it serves again', async () => (await answer()) === 'ok')

  going.child.kill('SIGINT')
  expect(await going.ended).toMatchObject({ code: 0 })
  expect(await namesWith(engine)).toEqual(before)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
}, 120_000)
