/** Toxiproxy's client uses `fetch`, which refuses some ports. */
import { expect, it, onTestFinished, vi } from 'vitest'
import { freePorts } from '../../../src-main/lab/processes/ports'

it('no lab gets the port 10080', async () => {
  vi.stubEnv('FAULTLINE_PORTS', '10080-10080')
  onTestFinished(() => void vi.unstubAllEnvs())
  await expect(freePorts(1)).rejects.toMatchObject({ code: 'missing' })
})
