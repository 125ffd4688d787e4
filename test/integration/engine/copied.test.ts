/** A report must not depend on when and where it is made. `run.test.ts` compares the reports of a complete run. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { openStore } from '../../../src-main/store/store'
import { load, records } from '../../unit/judge/run'
import { emptySandbox } from './command-line'
import { reportsElsewhere, reportsHere } from './elsewhere'

const sandbox = emptySandbox()

it('a run that was killed half-way and never judged gets the same report on two machines', async () => {
  const { header, events } = records()
  const store = openStore(join(sandbox.data, 'faultline.db'))
  store.createRun({
    ...header,
    planText: 'faultline: 1\ntitle: Made up\nexpect: [{ metric: linearizable, is: "ok" }]\n',
  })
  store.append(header.run, 'events', [...events, { kind: 'load-start', atNs: 1e9 }])
  store.append(header.run, 'operations', load())
  store.close()
  const elsewhere = await reportsElsewhere(sandbox, header.run)
  const here = await reportsHere(sandbox, header.run)
  expect(elsewhere).toEqual(here)
  expect(JSON.parse(here.json!)).toMatchObject({ end: 'ERRORED', linearizable: { verdict: 'ok' } })
})
