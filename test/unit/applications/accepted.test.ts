/** A description accepts weaknesses with a reason, and that changes neither its trust nor its plans. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { parseDescription } from '@shared/descriptions/parse'
import { trustedDescription } from '../../../src-main/cli/trust'
import { examineSystem } from '../../../src-main/checkup/checkups'
import { dataFolder } from '../../../src-main/lab/processes/paths'
import { systemEntryOf } from '../../../src-main/applications/loading/located'
import { trust } from '../../../src-main/applications/loading/trust'
import { newFolder } from '../../folder'
import { read } from './compose/projects'

afterEach(() => vi.unstubAllEnvs())

const HEAD = 'system: 1\nname: Orders\nports: [http]\nclient: { write: { http: "PUT /${key}", ok: "^200" } }\n'
const RUN = 'run: { server: ./server }\n'
const ENTRY = '  - { weakness: long-wait:orders->payments, finding: degraded, because: it is planned }\n'

it.each([
  ['no reason', '  - { weakness: outage:db }\n', 'because'],
  ['an empty reason', '  - { weakness: outage:db, because: "" }\n', 'empty'],
  ['an unknown symptom', '  - { weakness: outage:db, finding: slow, because: a }\n', 'slow'],
  ['a weakness twice', ENTRY + ENTRY, 'accepted twice'],
])('`accepted` with %s is refused', (_, entries, said) => {
  const { description, problems } = parseDescription(`${HEAD}${RUN}accepted:\n${entries}`)
  expect(description).toBeNull()
  expect(problems.map(({ message }) => String(message))).toEqual([expect.stringContaining(said)])
})

it('`accepted` can stand beside `compose`', () =>
  expect(read(`accepted:\n${ENTRY}`).description?.accepted).toEqual([
    { weakness: 'long-wait:orders->payments', finding: 'degraded', because: 'it is planned' },
  ]))

describe('a trusted description', () => {
  /** Returns whether the second text runs without a question, and whether its check-up has the same plan. */
  async function afterEdit(before: string, after: string) {
    const home = newFolder()
    const file = join(home, 'ours.yaml')
    vi.stubEnv('FAULTLINE_DATA', join(home, 'data'))
    const use = { nodes: [], settings: {} }
    const plan = async () => (await examineSystem({ system: file, set: [], only: [] }, home, dataFolder())).text
    writeFileSync(file, before)
    await trustedDescription(file, true, use)
    const first = await plan()
    writeFileSync(file, after)
    using _quiet = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    const refusal = await trustedDescription(file, false, use).then(() => null, String)
    return { refusal, isSamePlan: first === (await plan()) }
  }

  it.each([
    ['added at the end', HEAD + RUN, `${HEAD}${RUN}\n# known\naccepted:\n${ENTRY}`],
    ['added in the middle', HEAD + RUN, `${HEAD}accepted:\n${ENTRY}${RUN}`],
    ['added on one line', HEAD + RUN, `${HEAD}accepted: [{ weakness: a, because: b }] # known\n${RUN}`],
    ['added without a last line end', HEAD + RUN, `${HEAD}${RUN}accepted:\n${ENTRY.trimEnd()}`],
    [
      'changed',
      `${HEAD}accepted:\n${ENTRY}${RUN}`,
      `${HEAD}accepted:\n  - weakness: a\n    because: |\n      b\n${RUN}`,
    ],
    ['emptied', `${HEAD}accepted:\n${ENTRY}${RUN}`, `${HEAD}accepted:\n${RUN}`],
    ['removed', `${HEAD}${RUN}accepted:\n${ENTRY}`, HEAD + RUN],
  ])('stays trusted when `accepted` is %s', async (_, before, after) =>
    expect(await afterEdit(before, after)).toEqual({ refusal: null, isSamePlan: true }),
  )

  const ENDINGS = [
    ['an empty line', `${RUN}\n`, ''],
    ['a comment', `${RUN}\n# the end\n`, ''],
    ['no line end', RUN.trimEnd(), '\n'],
    ['a comment without a line end', `${RUN}# the end`, '\n'],
    ['twenty comments', RUN + '# run: { server: ./old }\n'.repeat(20), ''],
  ]

  it.each(ENDINGS)('that ends with %s stays trusted when `accepted` is appended', async (_, end, lineEnd) => {
    for (const added of [`accepted:\n${ENTRY}`, `\n# known\naccepted:\n${ENTRY}\n`])
      expect(await afterEdit(HEAD + end, HEAD + end + lineEnd + added)).toEqual({ refusal: null, isSamePlan: true })
  })

  it.each(ENDINGS)('that ends with %s keeps the answer that an earlier version recorded', (_, end, lineEnd) => {
    const home = newFolder()
    const [file, data] = [join(home, 'ours.yaml'), dataFolder({ FAULTLINE_DATA: home })]
    trust(data, file, HEAD + end)
    const isTrusted = (text: string): boolean => {
      writeFileSync(file, text)
      return systemEntryOf(file, home, data).isTrusted
    }
    const appended = `${HEAD}${end}${lineEnd}\naccepted:\n${ENTRY}`
    expect([HEAD + end, appended, appended.replace('./server', './other')].map(isTrusted)).toEqual([true, true, false])
  })

  it('is asked about again if empty lines at its end are a part of a value', async () => {
    const kept = `${HEAD}${RUN}files:\n  a.conf: |+\n    a\n`
    expect((await afterEdit(kept, `${kept}\n`)).refusal).toContain('Nobody has accepted')
    expect((await afterEdit(`${kept}\n`, `${kept}\naccepted:\n${ENTRY}`)).refusal).toBeNull()
  })

  const anchored = (command: string): string => `accepted: [{ weakness: a, because: &command ${command} }]\n`
  const ALIASED = 'run: { server: *command }\n'
  const OWN = `${HEAD}x-own: &command ./server\n`

  it.each([
    ['a command changes beside it', HEAD + RUN, `${HEAD}accepted:\n${ENTRY}run: { server: ./other }\n`],
    ['a command comes from it', HEAD + anchored('./server') + ALIASED, HEAD + anchored('./other') + ALIASED],
    ['it replaces the anchor of a command', OWN + ALIASED, OWN + anchored('./other') + ALIASED],
  ])('is asked about again if `accepted` is edited and %s', async (_, before, after) =>
    expect((await afterEdit(before, after)).refusal).toContain('Nobody has accepted'),
  )
})
