/** Follows the tutorial in an empty folder, with its files, its check-ups, and the commands that measure nothing. */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { edit, stepsOf } from '../../tutorial'
import { Sandbox } from './command-line'

const QUICK = /^(runs|plan check|system try)\b| --list$/
/** They send single requests and no load, so they take seconds. */
const CHECKUP = /^checkup .* (--only timeouts|--again)$/

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

const folder = join(sandbox.dir, 'tutorial')
mkdirSync(folder)

/** Returns what a command prints. `--trust` stands for the reader's answer to the question before the first start. */
async function expectExit(words: readonly string[], exitCode: number): Promise<string> {
  const all = [inRoot('out/main/cli.js'), ...words, ...(words[0] === 'system' ? ['--trust'] : [])]
  const { code, stdout, stderr } = await sandbox.launch(process.execPath, all, {}, folder).ended
  expect(code, `faultline ${words.join(' ')}\n${stdout}${stderr}`).toBe(exitCode)
  return stdout
}

it('the tutorial finds its bug, which is gone after its fix, and its quick commands work also after its changes', async () => {
  const ran: string[][] = []
  const checkups: string[] = []
  for (const step of stepsOf('guides/tutorial.md')) {
    if (step.kind !== 'command') edit(folder, step)
    else if (CHECKUP.test(step.words.join(' '))) checkups.push(await expectExit(step.words, step.exitCode))
    else if (QUICK.test(step.words.join(' '))) {
      await expectExit(step.words, step.exitCode)
      ran.push(step.words)
    }
  }
  expect(checkups).toEqual([
    expect.stringMatching(/^\n1 WEAKNESS: web dies when prices fails\.[^]*Logged: [^]*store\.yaml --again/),
    expect.stringMatching(/^\nGONE: web dies when prices fails\./),
  ])
  expect(ran.map(([verb]) => verb)).toEqual(['system', 'checkup', 'plan', 'runs'])
  for (const words of ran) await expectExit(words, 0)
})
