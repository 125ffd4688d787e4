/** A drill in the terminal: two of three nodes are dead, and the trainee starts one of them. */
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import type { Debrief } from '@shared/run/drills/drill'
import type { Team } from '@shared/run/drills/team'
import { until } from '../../until'
import { emptySandbox } from './command-line'
import { expectNothingLeft } from './mid-run'

const PLAN = `
faultline: 1
title: Two nodes die
cluster: { nodes: 3 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 60s, recovery: 10s }
timeline: [{ id: dead-nodes, at: 0s, fault: crash, target: followers }]
blastRadius: { nodes: 3, allowQuorumLoss: true }
slos: [{ name: availability, objective: 99%, good: { outcome: ok, within: 500ms } }]
drill: { service: Orders, brief: The shop stores its orders here., lesson: Two of three are a majority. }
`

const sandbox = emptySandbox()

it('is found, fixed, explained and handed back', async () => {
  const planFile = sandbox.file('plan.yaml', PLAN)
  const going = sandbox.start(['drill', planFile, '--json'], {
    FAULTLINE_TEST_DRILL_HEALTHY_MS: '3000',
  })
  const say = (command: string): void => void going.child.stdin!.write(`${command}\n`)
  await until('the outage shows', () => going.stderr().includes('NOT SERVING') || going.child.exitCode !== null)
  expect(going.stderr()).not.toMatch(/no answer from|voters|leads/)
  await until('the trainee sees the dead nodes', () => {
    say('nodes')
    return /no answer from n\d, n\d/.test(going.stderr()) || going.child.exitCode !== null
  })
  const dead = /no answer from (n\d), (n\d)/.exec(going.stderr())!.slice(1)
  expect(going.stderr()).not.toMatch(/dead-nodes|Two nodes die|majority\./)
  say('declare')
  say(`metrics ${dead[0]}`)
  say(`suspect crash ${dead.join(' ')}`)
  const told = going.stderr().length
  say(`restart ${dead[0]}`)
  await until(
    'the service is back',
    () => / s {2}SERVING {2}/.test(going.stderr().slice(told)) || going.child.exitCode !== null,
  )
  say('done')
  const { stdout, stderr } = await going.ended
  expect(stderr).toContain(`${dead[0]} does not answer`)
  expect(stderr).toContain('Two of three are a majority.')
  const debrief = JSON.parse(stdout) as Debrief
  expect(debrief.truth).toMatchObject([{ id: 'dead-nodes', cause: 'crash', nodes: dead.toSorted(), isFelt: true }])
  expect(debrief.parts.find(({ part }) => part === 'diagnosis')).toEqual({ part: 'diagnosis', earned: 30, of: 30 })
  expect(debrief.entries.find(({ what }) => what === 'action')).toMatchObject({
    action: 'restart',
    node: dead[0],
    refused: null,
  })
  expect(stderr).toMatch(/^Health check .*\d ms/m)

  const { runs } = JSON.parse((await sandbox.start(['runs', '--json']).ended).stdout) as { runs: { run: string }[] }
  const folder = join(dirname(planFile), 'results')
  await sandbox.start(['team', 'result', runs[0]!.run, '--name', 'Ada', '--out', folder]).ended
  const report = await sandbox.start(['team', folder, folder, '--format', 'csv', '--out', folder, '--json']).ended
  const team = JSON.parse(report.stdout) as Team & { files: string[] }
  expect(team.files).toEqual([expect.stringMatching(/Team-results-.*\.csv$/)])
  // A busy machine makes a drill void.
  expect(team).toMatchObject(
    debrief.void ? { void: 1 } : { people: [{ name: 'Ada', attempts: [{ points: debrief.total }] }], void: 0 },
  )
  await expectNothingLeft(sandbox, { ports: [] })
})
