/** The list offers to continue a stopped check-up exactly when the engine would do so. */
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { listWithContinuing } from '../../../src-main/checkup/checkups'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { openStore } from '../../../src-main/store/store'
import { Continuing } from '../../../src-main/studies/continuing'
import { emptySandbox, untilLogged } from './command-line'
import { progressOfCheckup } from './window-engine'

const sandbox = emptySandbox()

it('a check-up can be continued once it is stopped, and while its code and description stay the same', async () => {
  for (const file of ['kiosk/stock.yaml', 'kiosk/web.mjs', 'post-office/common.mjs'])
    cpSync(join(import.meta.dirname, '../../services', file), join(sandbox.dir, file))
  const [system, web] = ['stock.yaml', 'web.mjs'].map((name) => join(sandbox.dir, 'kiosk', name)) as [string, string]
  const going = sandbox.start(['checkup', system, '--trust'])
  await untilLogged(going, 'One request at a time')

  vi.stubEnv('FAULTLINE_DATA', sandbox.data).stubEnv('XDG_RUNTIME_DIR', sandbox.dir)
  const [data, continuing] = [dataFolder(), new Continuing()]
  const store = openStore(data.database)
  onTestFinished(() => void (store.close(), vi.unstubAllEnvs()))
  const entry = async () => (await listWithContinuing(store, data, continuing))[0]!
  const refusal = async (): Promise<string> => {
    const { can_continue, refusal: why } = await entry()
    expect(can_continue).toBe(false)
    return String(why)
  }

  expect(await refusal()).toContain('in progress elsewhere')
  going.child.kill('SIGINT')
  await going.ended
  expect(await entry()).toMatchObject({ end: 'CANCELED', can_continue: true })

  const code = readFileSync(web, 'utf8')
  appendFileSync(web, '// fixed\n')
  expect(await refusal()).toContain('it differs in programs of the system')
  const { checkup } = await entry()
  await expect(progressOfCheckup(sandbox, 'checkup:continue', { checkup })).rejects.toThrow(await refusal())
  writeFileSync(web, code)
  expect(await entry()).toMatchObject({ can_continue: true })

  writeFileSync(system, readFileSync(system, 'utf8').replace('Kiosk with stock', 'Kiosk'))
  expect(await refusal()).toContain('it differs in text of the plan')
  rmSync(system)
  expect(await refusal()).toContain('stock.yaml')
})
