/** What the measurement of timeouts needs of processes. `containers/new-values.test.ts` asks the same of containers. */
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { expectConnecting, expectNewValues, withDialers } from '../../services/dialer/story'

vi.mock('../../../src-main/lab/processes/paths', async (original) => ({
  ...(await original<object>()),
  entryPath: (entry: string) => join(import.meta.dirname, '../../../out/main', `${entry}.js`),
}))

it('a process restarts with other variables and settings, but not with a variable that it lacks', () =>
  withDialers('processes.yaml', async (trial) => {
    await expectNewValues(trial)
    const variables = { NODE_OPTIONS: '--inspect' }
    expect(() => trial.cluster.system.deployments!.set('web', 'other', { variables })).toThrow(/NODE_OPTIONS/)
  }))

// macOS has no table of sockets that is cheap to read.
it.skipIf(process.platform !== 'linux')('a process is seen connecting to a dropped link until it gives up', () =>
  withDialers('processes.yaml', async (trial) => {
    await expectConnecting(trial)
    // It is the HTTPS proxy that connects to this link.
    expect(trial.cluster.mesh.addresses.map(({ link }) => link)).toContain('web->bank')
    expect(await trial.cluster.system.serviceLinks!.connecting('web->bank')).toBeNull()
  }),
)
