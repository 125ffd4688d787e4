/**
 * Runs the commands of the handbook and the READMEs that end at once, as a reader would: one after another, in one
 * folder.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, expect, it } from 'vitest'
import { shownCommands } from '../../shown-commands'
import { Sandbox } from './command-line'

const CLI = fileURLToPath(new URL('../../../out/main/cli.js', import.meta.url))
/** They start no cluster. */
const QUICK = /^(new|faults|handbook|plans|plan \w+ \S|export|completion|runs|sim election|drill$|scenarios$)/

/**
 * The first one writes the plan that the others use. Words in capitals stand for something that the reader fills in.
 */
const commands = [
  ['new', 'my-plan.yaml'],
  ...shownCommands()
    .filter(({ file }) => file.endsWith('.md') && !file.endsWith('tutorial.md')) // it has a test of its own
    .map(({ words }) => words),
]
  .filter((words, index, all) => all.findIndex((other) => other.join(' ') === words.join(' ')) === index)
  .filter((words) => QUICK.test(words.join(' ')) && !words.some((word) => /^[A-Z]{2,}$/.test(word)))

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

const COMPOSE = `services:
  web: { build: ., command: node web.js, ports: [8080:8080], environment: { REDIS_URL: "redis://cache" } }
  cache: { image: redis }
`
const visit = {
  request: { method: 'GET', url: 'http://localhost:5000/orders', headers: [] },
  response: { status: 200, headers: [], content: { mimeType: 'application/json', text: '[]' } },
}
const readersFiles = {
  'docker-compose.yml': COMPOSE,
  'compose.yaml': COMPOSE,
  Procfile: 'web: node web.js\n',
  'package.json': JSON.stringify({ name: 'web', scripts: { start: 'node web.js' } }),
  'visit.har': JSON.stringify({ log: { version: '1.2', entries: [visit] } }),
  'requests.txt': 'curl localhost:8080/orders\n',
  'shop.yaml': /```yaml\n(.*?)```/s.exec(readFileSync('resources/handbook/reference/services.md', 'utf8'))![1]!,
}
for (const [name, text] of Object.entries(readersFiles)) writeFileSync(join(sandbox.dir, name), text)

it.each(commands.map((words) => [words.join(' '), words] as const))('faultline %s', async (_command, words) => {
  rmSync(join(sandbox.dir, 'ours.yaml'), { force: true }) // several examples draft it, each in its own way
  // A process has one language.
  const { code, stdout, stderr } = await (words.includes('--lang') ? sandbox.run(...words) : sandbox.call(...words))
  expect(code, stderr).toBe(0)
  expect(stdout).not.toBe('')
})

it('faultline new --from - drafts from what is pasted', async () => {
  const { child, ended } = sandbox.launch(process.execPath, [CLI, 'new', 'pasted.yaml', '--from', '-'], {}, sandbox.dir)
  child.stdin.end('curl http://localhost:8080/a\n')
  expect(await ended).toMatchObject({ code: 0 })
  expect(readFileSync(join(sandbox.dir, 'pasted.yaml'), 'utf8')).toContain('http: GET /a')
})
