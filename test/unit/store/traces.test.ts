import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { beforeEach, expect, it } from 'vitest'
import { migrations } from '../../../src-main/store/migrations'
import { openStore } from '../../../src-main/store/store'
import { telemetryFiles } from '../../../src-main/run/telemetry/files'
import { writeFiles } from '../../../src-main/files/write'
import { TRACE, writeRecord } from '../telemetry/record'
import { header, records } from './records'
import { newFolder } from '../../folder'

let dir: string
beforeEach(() => {
  dir = newFolder()
})

it('returns traces as they were appended, even in a database of an older version, and writes them to files', () => {
  const path = join(dir, 'faultline.db')
  const old = new Database(path)
  old.exec(migrations[0]!)
  old.pragma('user_version = 1')
  old.close()
  const store = openStore(path)
  store.createRun(header('r1'))
  store.append('r1', 'events', records('r1').events)
  store.append('r1', 'traces', [writeRecord(), writeRecord({ kept: 'slow' })])
  const told = store.loadTraces('r1')
  store.close()
  expect(told.traces).toEqual([writeRecord(), writeRecord({ kept: 'slow' })])

  const out = join(dir, 'out')
  const origin = { name: 'r1', version: '0.1.0', startedWallMs: told.header.startedWallMs }
  writeFiles(out, 'result', telemetryFiles(origin, told))
  expect(readdirSync(out).sort()).toEqual(['.faultline-files', 'logs.jsonl', 'traces.jsonl'])
  const [first, second, ...more] = readFileSync(join(out, 'traces.jsonl'), 'utf8').split('\n')
  expect([first, second].map((line) => line!.includes(TRACE))).toEqual([true, true])
  expect(more).toEqual([''])
  const logs = JSON.parse(readFileSync(join(out, 'logs.jsonl'), 'utf8')) as {
    resourceLogs: { scopeLogs: { logRecords: unknown[] }[] }[]
  }
  expect(logs.resourceLogs.flatMap(({ scopeLogs }) => scopeLogs[0]!.logRecords).length).toBeGreaterThan(4)
})
