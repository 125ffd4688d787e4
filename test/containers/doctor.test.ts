/** `faultline doctor` beside a container engine. */
import { expect, it } from 'vitest'
import { findEngine } from '../../src-main/lab/containers/engine'
import { inRoot } from '../../src-main/setup/places.mjs'
import { emptySandbox } from '../integration/engine/command-line'

const sandbox = emptySandbox()
const SHOP = inRoot('test/services/compose/compose.yaml')

async function doctor(words: string[], env = {}) {
  const { code, stdout } = await sandbox.start(['doctor', ...words, '--json'], env).ended
  return { code, checks: Object.fromEntries(JSON.parse(stdout).checks.map((check) => [check.name, check])) }
}

it('finds the engine, Compose and the containers of a project, and says that a missing image will be pulled', async () => {
  const { name, version, endpoint } = await findEngine()
  expect(await doctor([SHOP], { FAULTLINE_STAND_IN_IMAGE: 'localhost/absent' })).toMatchObject({
    code: 0,
    checks: {
      'container engine': { ok: true, found: `${name} ${version} (${endpoint})` },
      Compose: { ok: true, found: expect.stringMatching(/compose\)$/) },
      'stand-in image': { ok: true, found: null, remedy: expect.stringContaining('pulls localhost/absent') },
      [SHOP]: { ok: true, found: expect.stringMatching(/^containers for .*web/) },
    },
  })
})

it('fails without an engine only if it is asked about a compose project', async () => {
  const env = { FAULTLINE_ENGINE: `${sandbox.dir}/gone.sock` }
  const missing = { found: null, remedy: expect.stringMatching(/gone.sock can’t be reached \(ENOENT\)\. Start Docker/) }
  expect(await doctor([], env)).toMatchObject({ code: 0, checks: { 'container engine': { ok: true, ...missing } } })
  expect(await doctor([SHOP], env)).toMatchObject({
    code: 3,
    checks: { 'container engine': { ok: false, ...missing } },
  })
})
