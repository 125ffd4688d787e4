/** A real Kafka broker with two callers. The broker tells each client where to connect, which must be its own link. */
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { kafkaFolder } from '../../runner/kafka.mjs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { emptySandbox, isInstalled } from './command-line'

const sandbox = emptySandbox()
const jars = join(kafkaFolder(), 'libs', '*')
const java = `java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp '${jars}:.'`

const DESCRIPTION = `
system: 1
name: Orders on Kafka
readyWithin: 120s
services:
  producer:
    run: ${java} App producer
    env: { BROKERS: "\${bus}" }
  consumer:
    run: ${java} App consumer
    env: { BROKERS: "\${bus.hosts}" }
  bus: { use: kafka }
requests:
  send: { to: producer, http: POST / }
  receive: { to: consumer, http: GET / }
`

const PLAN = `
faultline: 1
title: The producer is cut off
cluster: { system: ./ours.yaml }
load: { rate: 10/s }
phases: { warmup: 2s, baseline: 2s, faults: 5s, recovery: 4s }
timeline:
  - { id: cut, at: 0s, for: 5s, fault: partition, mode: stall, target: producer->bus }
expect:
  - { metric: availability, op: send, phase: baseline, is: ">= 90%" }
  - { metric: availability, op: send, fault: cut, during: fault, is: "<= 40%" }
  - { metric: availability, op: receive, fault: cut, during: fault, is: ">= 90%" }
`

it('stops the producer with a partition of its link, and not the consumer', { timeout: 300_000 }, async ({ skip }) => {
  skip(!existsSync(kafkaFolder()), 'Kafka is not installed: the set-up needs mvn for that')
  skip(!isInstalled('javac'), 'javac is not installed')
  execFileSync('javac', ['-cp', jars, '-d', sandbox.dir, inRoot('test', 'services', 'kafka', 'App.java')])
  sandbox.file('ours.yaml', DESCRIPTION)
  const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', PLAN), '--trust', '--json')
  const report = JSON.parse(stdout) as Report
  // A connection past a link would make the run invalid.
  expect(report, stdout + stderr).toMatchObject({ end: 'COMPLETED', invalid: [], verdict: 'HELD' })
  expect(readFileSync(join(sandbox.dir, 'consumed'), 'utf8')).toContain('tea\n')
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})
