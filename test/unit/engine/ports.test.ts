/** The ports of a lab come from the configured range. */
import { afterEach, expect, it, vi } from 'vitest'
import { freePorts } from '../../../src-main/lab/processes/ports'

afterEach(() => vi.unstubAllEnvs())

it('all ports are different and within FAULTLINE_PORTS', async () => {
  vi.stubEnv('FAULTLINE_PORTS', '26000-26099')
  const ports = await freePorts(20)
  expect(new Set(ports).size).toBe(20)
  expect(ports.every((port) => port >= 26_000 && port <= 26_099)).toBe(true)
})

it('too small a range is an error that names it', async () => {
  vi.stubEnv('FAULTLINE_PORTS', '26100-26101')
  await expect(freePorts(3)).rejects.toThrow(/needs 3 ports, but only \d are free on 127.0.0.1 between 26100 and 26101/)
})

it.each(['26000', 'a-b', '5-1', '1-70000'])('"%s" is not a valid range', async (range) => {
  vi.stubEnv('FAULTLINE_PORTS', range)
  await expect(freePorts(1)).rejects.toThrow('is not a valid range of ports')
})
