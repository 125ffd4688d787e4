/**
 * Starts services in the test's own process, so that a test can use their protocol `data`. The test has to mock
 * `entryPath`, which leads to the built programs.
 */
import { join } from 'node:path'
import { changesBetween } from '@shared/call-by-call/data/changes'
import { Secrets } from '@shared/descriptions/texts/secrets'
import type { Cluster } from '../../../src-main/cluster/cluster'
import type { Data } from '../../../src-main/cluster/data'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { withServices } from '../../../src-main/applications/trial/running'

export interface Stores {
  cluster: Cluster
  data: Data
  /** Returns what has changed meanwhile, as `db orders +1 -0 ~0`. */
  changesOf(write: () => Promise<unknown>): Promise<string[]>
}

export async function withStores(home: string, text: string, use: (stores: Stores) => Promise<void>): Promise<void> {
  const { description, problems } = parseSystem(text, home)
  if (!description) throw new Error(JSON.stringify(problems))
  const failed: unknown[] = []
  const options = {
    description,
    home,
    settings: {},
    data: dataFolder({ FAULTLINE_DATA: join(home, 'data') }),
    onStep: (step: { ok: boolean }) => void (step.ok || failed.push(step)),
    isAborted: () => false,
  }
  await withServices(options, Secrets.of(description, process.env), async (trial) => {
    const { cluster } = trial
    await cluster.start()
    await trial.untilReady()
    if (trial.hasFailed) throw new Error(JSON.stringify(failed))
    const data = cluster.system.data!
    const changesOf = async (write: () => Promise<unknown>): Promise<string[]> => {
      const before = await data.snapshot()
      await write()
      return changesBetween(before, await data.snapshot()).tables.map(
        ({ store, table, gained, lost, changed, expires }) =>
          `${store} ${table} +${gained} -${lost} ~${changed}${expires ? ' expires' : ''}`,
      )
    }
    await use({ cluster, data, changesOf })
  })
}
