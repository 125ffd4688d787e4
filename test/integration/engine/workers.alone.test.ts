/** Workers, which listen on no port, and steps that run once, with real processes. */
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import type { TrialStep } from '@shared/descriptions/trial'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()
const NOTHING = { processes: [], labs: [] }

const WEB = '\n  web: { run: node service.mjs, env: { CALLS: "${queue.url}" } }\n  queue: { run: node service.mjs }'
/** It calls the address that it is given, and prints the answer. */
const STEP = 'console.log(await (await fetch(`${process.argv[2]}/health`)).text())'
/** It asks the queue for jobs. */
const WORKER = `import { setTimeout as delay } from 'node:timers/promises'
console.log('taking jobs')
for (;;) await fetch(process.argv[2] + '/jobs').then((answer) => answer.text(), () => null).then(() => delay(100))`

function describing(services: string): string {
  copyFileSync(inRoot('test', 'services', 'service.mjs'), join(sandbox.dir, 'service.mjs'))
  sandbox.file('step.mjs', STEP)
  sandbox.file('worker.mjs', WORKER)
  return sandbox.file('ours.yaml', `system: 1\nname: Ours\nrequests: { view: GET /orders }\nservices:${services}\n`)
}

async function tried(services: string) {
  const { code, stdout } = await sandbox.run('system', 'try', describing(services), '--trust', '--json')
  const { steps } = JSON.parse(stdout) as { steps: TrialStep[] }
  expect(sandbox.leftovers()).toEqual(NOTHING)
  return { code, steps, failed: steps.filter(({ ok, warning }) => !ok && !warning) }
}

it('runs each step after what it calls and before the rest, through a link', async () => {
  const { code, steps } = await tried(`${WEB}
  jobs: { run: "node worker.mjs \${queue.url}", port: none }
  migrate: { run: "node step.mjs \${queue.url}", once: true }
  seed: { run: "node step.mjs \${web.url}", once: true }`)
  expect(steps.map(({ step, node, request }) => `${step} ${node ?? request}`).join(', ')).toBe(
    'start queue, ready queue, start migrate, once migrate, start web, ready web, start seed, once seed, ' +
      'start jobs, ready jobs, request web, link web->queue, link jobs->queue',
  )
  expect([code, steps.every(({ ok }) => ok)]).toEqual([0, true])
})

it.each([
  ['a step that fails', '{ run: "sh -c \'echo no such table; exit 4\'", once: true }', /exit code 4.*no such table/],
  ['a step that does not end', '{ run: sleep 600, once: true, readyWithin: 1s }', /did not end within 1 s/],
  ['a worker that exits at once', '{ run: "sh -c \'echo no broker; exit 1\'", port: none }', /code 1.*no broker/],
])('says what is wrong with %s', async (_, service, why) => {
  const { code, steps, failed } = await tried(`\n  web: { run: node service.mjs }\n  other: ${service}`)
  expect(failed).toMatchObject([{ node: 'other', remedy: expect.stringMatching(why) }])
  expect(steps).not.toContainEqual(expect.objectContaining({ step: 'ready', node: 'other' }))
  expect(code).not.toBe(0)
})

it('suggests port: none for a service that never listens', async () => {
  // A trial waits as long as the most patient service allows. The limit outlasts the early warning, which comes after 10 s.
  const { failed } = await tried(`${WEB}\n  jobs: { run: sleep 600 }\nreadyWithin: 15s`)
  expect(failed).toMatchObject([{ answer: expect.stringMatching(/nothing listens on port \d+ .*port: none/) }])
})

it('warns early of a service that nobody needs and that does not listen, and of an idle link of a worker', async () => {
  const { code, steps } = await tried(`${WEB}
  late: { run: "sh -c 'sleep 13; exec node service.mjs'" }
  jobs: { run: sleep 600, port: none, env: { QUEUE: "\${queue.url}" } }`)
  expect(steps.filter(({ warning }) => warning)).toMatchObject([
    { step: 'ready', node: 'late', remedy: expect.stringContaining('write port: none') },
    { request: 'jobs->queue', answer: expect.stringMatching(/^jobs has not used this link/) },
    { step: 'link', node: 'late' },
  ])
  expect(code).toBe(0)
})

it('keeps steps out of the result, and does not call a worker’s faults survived', async () => {
  describing(`${WEB}
  jobs: { run: "node worker.mjs \${queue.url}", port: none, replicas: 2, ready: { logs: "^taking jobs$" } }
  migrate: { run: "node step.mjs \${queue.url}", once: true }`)
  const plan = sandbox.file(
    'plan.yaml',
    `faultline: 1\ntitle: t\ncluster: { system: ./ours.yaml }\nload: { rate: 10/s }
phases: { warmup: 2s, baseline: 1s, faults: 4s, recovery: 1s }
slos: [{ name: good, objective: 99%, good: { within: 5s } }]
timeline:
  - { id: down, at: 0s, for: 1s, fault: crash, target: jobs1 }
  - { id: cut, at: 1s, for: 1s, fault: partition, mode: stall, target: jobs2->queue }
  - { id: web, at: 3s, for: 1s, fault: crash, target: web }`,
  )
  const { stdout } = await sandbox.run('run', plan, '--trust', '--json')
  const report = JSON.parse(stdout) as Report
  expect(report.end).toBe('COMPLETED')
  expect(report.faults.map(({ unexercised }) => unexercised)).toEqual([true, true, undefined])
  expect(report.faults[0]!.not_shown).toMatch(/jobs sent data on jobs->queue .* whether its jobs got done/)
  expect(stdout).not.toContain('migrate')
  expect(readFileSync(join(sandbox.data, 'runs', report.run, 'logs', 'migrate.log'), 'utf8')).toBe('{"ok":true}\n')
  expect(sandbox.leftovers()).toEqual(NOTHING)
})
