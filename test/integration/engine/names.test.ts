/** What users type before and as the verb. Names are the same in every language, even if they are also words of it. */
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

/** Returns the first word of each row that has a name and a text. */
const namesIn = (text: string): string[] => [...text.matchAll(/^ {2}([a-z][\w-]*) +\S/gm)].map(([, name]) => name!)

it.each(['--help', 'faults'])('%s lists them in Chinese as in English', async (list) => {
  const [english, chinese] = await Promise.all([sandbox.run(list), sandbox.run('--lang', 'zh', list)])
  expect(chinese.stdout).toMatch(/\p{Script=Han}/u)
  expect(namesIn(chinese.stdout).length).toBeGreaterThan(20)
  expect(namesIn(chinese.stdout)).toEqual(namesIn(english.stdout))
})

it('--json may stand before the verb, but does not replace it', async () => {
  expect(JSON.parse((await sandbox.run('--json', 'runs')).stdout)).toEqual({ runs: [] })
  expect(await sandbox.run('--json', '--json')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('Unknown verb "--json"'),
  })
})

it('an error is Chinese for the reader, and English in JSON', async () => {
  const { code, stdout, stderr } = await sandbox.run('run', 'quick', '--paper', 'a5', '--lang', 'zh', '--json')
  expect(code).toBe(2)
  expect(stderr).toContain('可选值：a4、letter。')
  expect(JSON.parse(stdout)).toEqual({
    error: {
      code: 'usage',
      message: 'Unknown value "a5" for --paper.',
      remedy: 'Did you mean "a4"? Valid values: a4, letter.',
    },
  })
})

it('a missing program is explained in Chinese, although the set-up scripts make that message', async () => {
  const env = { FAULTLINE_TOXIPROXY: join(sandbox.dir, 'nothing') }
  const { code, stdout, stderr } = await sandbox.start(['run', 'quick', '--lang', 'zh', '--json'], env).ended
  expect(code).toBe(3)
  expect(stderr).toContain('找不到 Toxiproxy')
  expect(JSON.parse(stdout).error.message).toMatch(/^Toxiproxy was not found/)
})
