/**
 * `run PLAN --repeat N`: one result of several runs, which continues after it was stopped. These tests need the machine
 * alone, because only valid runs count.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { RunSummary } from '@shared/run/run-summary'
import type { Gate } from '@shared/run/studies/gate'
import type { Repeat } from '@shared/run/studies/repeat'
import { until } from '../../until'
import { emptySandbox, kill } from './command-line'

const PLAN = `faultline: 1
title: Quiet
cluster: { nodes: 1 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: availability, is: ">= 50%" }]
`

const sandbox = emptySandbox()

it('a repeat that was stopped leaves nothing behind, continues with the same command, and is one entry in the list', async () => {
  const words = ['run', sandbox.file('plan.yaml', PLAN), '--repeat', '2', '--json']
  const going = sandbox.start(words)
  await until('the first run ends', () => going.stderr().includes('Run 1 of 2'))
  kill(going.pid, 'SIGINT')
  expect(await going.ended).toMatchObject({
    code: 130,
    stderr: expect.stringContaining('The same command continues the repeat.'),
  })
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })

  const { code, stdout, stderr } = await sandbox.run(...words)
  expect(code, stderr).toBe(0)
  const result = JSON.parse(stdout) as Repeat
  expect(stderr).toContain(`Continuing repeat ${result.repeat}, which was stopped after 1 of 2 runs.`)
  expect(result).toMatchObject({
    title: 'Quiet',
    held: 2,
    of: 2,
    expectations: [{ metric: 'availability', held: 2, of: 2 }],
  })
  expect(result.runs.filter(({ counts }) => counts).map(({ seed }) => seed)).toEqual([42, 43])

  const { runs } = JSON.parse((await sandbox.run('runs', '--json')).stdout) as { runs: RunSummary[] }
  expect(runs).toMatchObject([{ run: result.repeat, end: 'COMPLETED', verdict: 'HELD', repeat: { held: 2, of: 2 } }])
  expect(JSON.parse((await sandbox.run('show', result.repeat, '--json')).stdout)).toEqual(result)
})

it('a gate compares a plan with its baseline, and writes its files', async () => {
  const [plan, baseline, out] = [
    sandbox.file('plan.yaml', PLAN),
    join(sandbox.dir, 'baseline.json'),
    join(sandbox.dir, 'out'),
  ]
  expect(await sandbox.run('baseline', 'save', plan, '--repeat', '4', '--out', baseline)).toMatchObject({ code: 0 })

  const { code, stdout, stderr } = await sandbox.run(
    'gate',
    plan,
    '--baseline',
    baseline,
    '--repeat',
    '3',
    '--out',
    out,
    '--json',
  )
  expect(code, stderr).toBe(0)
  const gate = JSON.parse(stdout) as Gate
  expect(gate).toMatchObject({
    answer: 'passed',
    plans: [{ plan, held: 3, of: 3, expectations: [{ metric: 'availability', baseline: { answer: 'not worse' } }] }],
  })
  expect(JSON.parse(readFileSync(join(out, 'gate.json'), 'utf8'))).toEqual(gate)
  for (const name of ['summary.md', 'junit.xml', 'Quiet/report.html', 'Quiet/repeat.json'])
    expect(existsSync(join(out, name)), name).toBe(true)

  // A plan that does not pass runs as often again, in the same repeat.
  const missed = await sandbox.run('gate', plan, '--set', 'expect[0].is="<= 50%"', '--repeat', '1', '--json')
  expect(missed.code, missed.stderr).toBe(99)
  expect(JSON.parse(missed.stdout)).toMatchObject({ answer: 'failed', plans: [{ held: 0, of: 2 }] })
})

/** Writes a server of one node that drops every second write if it is `lossy`, and a plan for it. */
function served(name: string, more: string, behaviour: 'sound' | 'lossy' = 'sound'): string {
  sandbox.file(
    'server.mjs',
    `import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
const values = new Map()
let writes = 0
createServer(async (request, response) => {
  const body = await text(request)
  if (request.method === 'PUT' && (${behaviour === 'sound'} || ++writes % 2 === 0)) values.set(request.url, body)
  if (request.method === 'GET' && request.url !== '/' && !values.has(request.url)) response.statusCode = 404
  response.end(values.get(request.url))
}).listen(Number(process.argv[2]), '127.0.0.1')
`,
  )
  sandbox.file(
    'system.yaml',
    `system: 1
name: One server
nodes: 1
ports: [http]
run: { server: "node \${home}/server.mjs \${http.port}" }
ready: [{ http: GET /, ok: "^200" }]
client:
  write: { http: "PUT /\${key}", body: "\${value}", ok: "^200" }
  read: { http: "GET /\${key}", ok: "^200 (.*)$", absent: "^404" }
`,
  )
  return sandbox.file(
    name,
    `faultline: 1
cluster: { system: ./system.yaml }
load: { rate: 50/s, keys: 1000 }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: lost_writes, is: "== 0" }]
${more}
`,
  )
}

it('a repeat starts again after its server was edited, and a lost write ends a baseline', async () => {
  const baseline = join(sandbox.dir, 'edited.json')
  const words = [
    'baseline',
    'save',
    served('edited.yaml', 'title: Edited'),
    '--repeat',
    '2',
    '--out',
    baseline,
    '--trust',
  ]
  const going = sandbox.start(words)
  await until('the first run ends', () => going.stdout().includes('Run 1 of 2'))
  kill(going.pid, 'SIGINT')
  expect((await going.ended).code).toBe(130)

  served('edited.yaml', 'title: Edited', 'lossy')
  const { code, stderr } = await sandbox.run(...words)
  expect(stderr).toContain('it differs in: programs of the system.')
  expect([code, existsSync(baseline)], stderr).toEqual([99, false])
})

it('the only workflow commands of a gate are its own annotations, whatever the plan is called', async () => {
  const plan = served('##[error]name.yaml', 'title: "::error::one\\n ::stop-commands::two ##[error]three"', 'lossy')
  const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: '' }
  const { code, stdout, stderr } = await sandbox.start(['gate', plan, '--repeat', '1', '--trust', '--json'], env).ended
  expect(code, stderr).toBe(99)
  expect((JSON.parse(stdout) as Gate).plans[0]!.title).toContain('##[error]three')
  const listed = await sandbox.run('runs')
  const lines = [stdout, stderr, listed.stdout].flatMap((text) => text.split('\n'))
  const commands = lines.filter((line) => /^\s*::|##\[/.test(line))
  expect(commands).toContainEqual(expect.stringMatching(/^::error file=.*lost_writes missed its limit/))
  expect(commands.filter((line) => !/^::(error|warning) file=/.test(line) || line.includes('##['))).toEqual([])
})

it('an edit of a script ends a repeat with its name, and a waiting command starts only afterwards', async () => {
  const script = sandbox.file(
    'server.mjs',
    "import { createServer } from 'node:http'\ncreateServer((_, response) => response.end('ok')).listen(process.env.PORT, '127.0.0.1')\n",
  )
  const system = sandbox.file(
    'edited.yaml',
    'system: 1\nname: Edited\nservices: { web: { run: node server.mjs, ready: GET / } }\nrequests: { view: GET / }\n',
  )
  const plan = sandbox.file('edited-plan.yaml', PLAN.replace('nodes: 1', `system: ${system}`))
  const going = sandbox.start(['run', plan, '--repeat', '9', '--trust', '--json'])
  await until('the first run ends', () => going.stderr().includes('Run 1 of 9'))
  const [canceled, waiter] = [1, 2].map(() => sandbox.start(['run', sandbox.file('plan.yaml', PLAN), '--wait']))
  await until('both wait', () => [canceled!, waiter!].every((one) => one.stderr().includes('Waiting for “Quiet”')))
  kill(canceled!.pid, 'SIGINT')
  expect((await canceled!.ended).code).toBe(130)
  appendFileSync(script, '// edited\n')
  const { code, stdout } = await going.ended
  expect(code).toBe(98)
  expect(JSON.parse(stdout)).toMatchObject({ end: 'ERRORED', problem: expect.stringContaining(`${script} changed`) })
  expect([0, 98]).toContain((await waiter!.ended).code)
})
