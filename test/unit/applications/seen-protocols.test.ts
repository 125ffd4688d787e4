/** How a service comes to speak gRPC without the user's typing. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { parseSystem } from '../../../src-main/applications/loading/read-system'
import { rememberProtocols } from '../../../src-main/applications/loading/seen-protocols'
import { batteryOf } from '../../../src-main/checkup/battery'
import { examineSystem } from '../../../src-main/checkup/checkups'
import { NOTHING_SEEN } from '../../../src-main/checkup/experiments/experiment'
import { selectExperiments } from '../../../src-main/checkup/selection'
import { withProtocolsOf } from '../../../src-main/checkup/seen-protocols'
import { LinkUse } from '../../../src-main/cluster/link-use'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { differencesOf } from '../../../src-main/studies/conditions'
import { newFolder } from '../../folder'

const textOf = (tally = 'run: node tally.js', address = '${tally}'): string => `system: 1
name: Turnstile
services:
  tally: { ${tally} }
  gate: { run: node gate.js, env: { TALLY: "${address}" } }
requests: { enter: { to: gate, http: POST /visitors } }
`

let home: string
beforeEach(() => {
  home = newFolder()
  vi.stubEnv('FAULTLINE_DATA', newFolder())
})
afterEach(() => void vi.unstubAllEnvs())

const speaksIn = (text: string): string => parseSystem(text, home).description!.services[0]!.speaks

function see(text: string, protocols: string[], traffic = []): string[] {
  const use = new LinkUse()
  use.add(
    protocols.map((protocol) => ({ link: 'gate->tally', request: 'a call', protocol })),
    traffic,
  )
  return rememberProtocols({ description: parseSystem(text, home).description!, home }, use)
}

it('a service that has got only gRPC calls speaks gRPC from then on, even if its URL has http://', () => {
  expect(speaksIn(textOf())).toBe('tcp')
  expect(see(textOf(), ['grpc'])).toEqual(['tally'])
  see(textOf(), [])
  expect([speaksIn(textOf()), speaksIn(textOf(undefined, 'http://${tally}'))]).toEqual(['grpc', 'grpc'])
})

it('that ends when it runs another command, or gets something else', () => {
  see(textOf(), ['grpc'])
  expect(speaksIn(textOf('run: node other.js'))).toBe('tcp')
  see(textOf(), ['grpc'], [{ link: 'gate->tally', unread: 'tls' }])
  expect(speaksIn(textOf())).toBe('tcp')
})

it('what a description says stays', () => {
  see(textOf(), ['grpc'])
  expect(speaksIn(textOf('run: node tally.js, speaks: tcp'))).toBe('tcp')
})

it('a part stays what its file says', () => {
  expect(see(textOf('use: kafka'), ['grpc'])).toEqual([])
  expect(speaksIn(textOf('use: kafka'))).toBe('tcp')
})

it('an address with grpc:// needs no trial', () => {
  expect(speaksIn(textOf(undefined, 'grpc://${tally}'))).toBe('grpc')
  expect(speaksIn(textOf('at: "grpc://127.0.0.1:50051"'))).toBe('grpc')
})

function examine(only: string[] = [], text = textOf()) {
  writeFileSync(join(home, 'system.yaml'), text)
  return examineSystem({ system: './system.yaml', only, set: [] }, home, dataFolder())
}

it('the choice of an experiment that only a gRPC server gets names speaks, until gRPC was seen', async () => {
  const refusalOf = (pattern: string) =>
    examine([pattern]).then(
      () => null,
      ({ remedy }) => remedy,
    )
  expect(await refusalOf('tally-deploy')).toContain('speaks: grpc')
  expect(await refusalOf('nothing')).not.toContain('speaks: grpc')
  see(textOf(), ['grpc'])
  expect(await refusalOf('tally-deploy')).toBeNull()
})

it('a chosen experiment runs, or keeps its row, if the service turns out to be a gRPC server', async () => {
  const links = [{ link: 'gate->tally', protocol: 'grpc' }]
  async function select(id: string, text?: string) {
    const { plan, formerPlan, subject } = withProtocolsOf({ links }, await examine([id], text))
    return selectExperiments(plan, subject, NOTHING_SEEN, formerPlan)
  }
  expect((await select('tally-restarts')).experiments).toContainEqual(expect.objectContaining({ id: 'tally-restarts' }))
  expect((await select('tally-garbled', textOf(undefined, 'http://${tally}'))).experiments).toContainEqual(
    expect.objectContaining({ id: 'tally-garbled' }),
  )
})

it('a check-up treats a service as an application once its first run has shown gRPC', async () => {
  const examined = await examine()
  const after = (protocol: string) => withProtocolsOf({ links: [{ link: 'gate->tally', protocol }] }, examined)
  const idsOf = ({ plan }): string[] => batteryOf(plan).map(({ id }) => id)
  expect(after('redis')).toBe(examined)
  expect(idsOf(examined)).not.toContain('tally-deploy')
  expect(idsOf(after('grpc'))).toEqual(expect.arrayContaining(['tally-deploy', 'tally-throttled']))
  expect(idsOf(examined)).toContain('tally-restarts')
  const { plan, formerPlan } = after('grpc')
  const selectable = selectExperiments(plan, { only: ['*'] }, NOTHING_SEEN, formerPlan).experiments.map(({ id }) => id)
  expect(selectable, 'no id is lost').toEqual(expect.arrayContaining(idsOf(examined)))
  const ofServices = idsOf(examined).filter((id) => !id.startsWith('all-'))
  expect(idsOf({ plan }), 'only a group can lose its members').toEqual(expect.arrayContaining(ofServices))
  expect(after('grpc').text).toContain('"speaks": "grpc"')
  const studyOf = ({ text }) => ({ planText: text, seeds: [1], conditions: {} })
  expect(differencesOf(studyOf(examined), studyOf(after('grpc'))), 'it can continue').toEqual([])
})
