/** `faultline answer` on a stored run with a question. */
import { mkdirSync, readFileSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { namedRequestsOf } from '@shared/descriptions/description'
import { loadPlanDescription, systemEntryOf, trustVersion } from '../../../src-main/applications/loading/located'
import { saveSurvey, writtenVersionOf } from '../../../src-main/applications/loading/surveys'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { DESCRIPTION, QUESTION, storeQuestion } from '../../questions'
import { isInstalled, Sandbox } from './command-line'

function newSandbox(): Sandbox {
  const sandbox = new Sandbox()
  onTestFinished(() => sandbox.close())
  return sandbox
}

it('stores the answer to a question in the description, once', async () => {
  const sandbox = newSandbox()
  const file = sandbox.file('system.yaml', DESCRIPTION)
  const run = storeQuestion(sandbox.data, file)
  for (const wrong of [[], ['--intended', 'a', '--bug', 'b']])
    expect(await sandbox.call('answer', run, QUESTION, ...wrong)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('either'),
    })
  expect((await sandbox.call('answer', run, 'other', '--bug', 'b')).stderr).toContain(`It has ${QUESTION}`)

  const intended = () => sandbox.call('answer', run, QUESTION, '--intended', 'only a version')
  expect(await intended()).toMatchObject({ code: 0, stdout: expect.stringContaining('lists this case as intended') })
  expect((await intended()).stdout).toContain('already')
  const { stdout } = await sandbox.call('answer', run, QUESTION, '--bug', 'it is billed', '--json')
  expect(JSON.parse(stdout)).toMatchObject({ file, request: 'order', entry: { bug: true }, changed: true })
  expect(readFileSync(file, 'utf8')).toContain('effect: "orders.revision", because: "it is billed", bug: true }')
})

it.skipIf(!isInstalled('docker-compose'))(
  'gives a compose file a description with its pages, which keeps its trust and, with a further answer, its survey',
  async () => {
    const sandbox = newSandbox()
    vi.stubEnv('FAULTLINE_DATA', sandbox.data)
    onTestFinished(() => void vi.unstubAllEnvs())
    mkdirSync(sandbox.data)
    const compose = sandbox.file(
      'compose.yaml',
      'services: { order: { image: a, expose: [80] }, admin: { image: b, expose: [80] } }\n',
    )
    const read = () => loadPlanDescription({ reference: compose, settings: {} }).description
    const survey = (): void => {
      const seen = { ports: [80], mainPort: 80, speaks: 'http' as const, isStep: false, calls: [], page: '/' }
      const found = { version: read().compose!.version, written: writtenVersionOf(read()) }
      saveSurvey(read(), realpathSync(sandbox.dir), { ...found, services: { order: seen, admin: seen } })
    }
    const entry = () => systemEntryOf(compose, '', dataFolder())
    const run = storeQuestion(sandbox.data, compose)
    expect((await sandbox.call('answer', run, QUESTION, '--intended', 'fine')).stderr).toContain('Run it again')
    survey()
    trustVersion(compose, entry().version, dataFolder())

    expect(await sandbox.call('answer', run, QUESTION, '--intended', 'fine')).toMatchObject({ code: 0 })
    expect(entry()).toMatchObject({ file: join(sandbox.dir, 'system.yaml'), isTrusted: true })
    const entries = Object.fromEntries(namedRequestsOf(read()).map(({ name, intended }) => [name, intended?.length]))
    expect(entries).toStrictEqual({ admin: undefined, order: 1 })
    survey()
    await sandbox.call('answer', run, QUESTION, '--bug', 'billed')
    expect([read().compose!.isSurveyed, entry().isTrusted]).toEqual([true, true])
  },
)
