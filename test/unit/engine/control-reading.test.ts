import { expect, it } from 'vitest'
import { clientTarget, controlReading } from '../../../src-main/lab/probes/health'

it('a control reading has the path to the node and the CPU time of its process', () => {
  const refused = { atNs: 5, value: null, failure: 'refused' } as const
  const answered = { atNs: 5, value: 1.5, failure: null }
  expect(controlReading({ target: 'n1', ...refused }, () => null)).toEqual({
    atNs: 5,
    node: 'n1',
    way: 'straight',
    answeredMs: null,
    failure: 'refused',
    cpuMs: null,
  })
  expect(controlReading({ target: clientTarget('n1'), ...answered }, () => process.pid)).toMatchObject({
    node: 'n1',
    way: 'client',
    answeredMs: 1.5,
    cpuMs: null,
  })
  const { cpuMs } = controlReading({ target: 'n1', ...answered }, () => process.pid)
  expect(cpuMs).toBeGreaterThan(0)
})
