/** What the lab says of connections without a link, and when it takes names for gone. */
import { mkdirSync, rmSync } from 'node:fs'
import { afterEach, expect, it, vi } from 'vitest'
import { withSurvey } from '@shared/descriptions/compose/survey'
import { isLookupConfirmed } from '../../../../src-main/applications/compose/bridge/lookups'
import { leakOf } from '../../../../src-main/applications/compose/unknown-links'
import { readSurvey, saveSurvey } from '../../../../src-main/applications/loading/surveys'
import { newFolder } from '../../../folder'
import { read, SURVEY } from '../compose/projects'

const description = withSurvey(read().description, SURVEY)
afterEach(() => vi.unstubAllEnvs())

it('a connection to the caller’s own service is a leak only if that has several replicas', () => {
  const leak = (replicas) => leakOf({ from: 'my_api', to: 'my_api', port: 3000 }, { description }, replicas)
  expect(leak(1)).toBeNull()
  expect(String(leak(2))).toContain('A replica of my_api connected to its own service')
})

it('an unknown link is said to be stored only if it is', () => {
  vi.stubEnv('FAULTLINE_DATA', newFolder())
  const home = newFolder()
  const leak = () => String(leakOf({ from: 'web', to: 'db', port: 5432 }, { description, home }, 1))
  expect(leak()).toContain('could not store it')
  saveSurvey(description, home, SURVEY)
  expect(leak()).toContain('has added it')
  expect(readSurvey(description, home).services.web.calls).toContain('db')
  rmSync(home, { recursive: true }) // the store now throws
  expect(leak()).toContain('could not store it')
  mkdirSync(home)
})

it.each([
  ['none has an address', { self: ['10.0.0.2'] }, true],
  ['the second leads to another host', { self: ['10.0.0.2'], 'pay.test': ['192.0.2.1'] }, false],
  ['one has an address of IPv6', { self: ['10.0.0.2'], 'pay 6': ['2001:db8::1'] }, false],
  ['the DNS answers nothing at all', {}, false],
])('names are gone, or not, if %s', async (_, answers, isGone) => {
  const answer = async (question) => answers[question] ?? Promise.reject(new Error('ENOTFOUND'))
  const resolver = { resolve4: answer, resolve6: (name) => answer(`${name} 6`) }
  const own = { name: 'self', addresses: ['10.0.0.2'] }
  expect(await isLookupConfirmed({ names: ['pay', 'pay.test'], resolves: false }, resolver, own)).toBe(isGone)
})
