import { expect, it } from 'vitest'
import { baseImageOf } from '../../../src-main/applications/compose/image-plan'
import { programsOfContainer } from '../../../src-main/applications/compose/server-commands'
import { KINDS } from '../../../src-main/applications/data/kinds'
import { keepsDataIn, withServerOptions } from '../../../src-main/applications/data/server-options'

const OPTIONS = KINDS['postgresql']!.options()
const ENTRY = ['docker-entrypoint.sh']

const started = (entrypoint: string[], command: string[]): string[] | null =>
  withServerOptions([...entrypoint, ...command], programsOfContainer(entrypoint, command, ['postgres']))

it.for([
  [ENTRY, ['postgres']],
  [ENTRY, ['postgres', '-c', 'wal_level=minimal']],
  [ENTRY, ['-c', 'max_connections=20']],
  [['/usr/lib/postgresql/17/bin/postgres'], []],
  [
    ['/bin/sh', '/setup.sh'],
    ['postgres', '-c', 'fsync=off'],
  ],
  [
    ['tini', '--'],
    ['docker-entrypoint.sh', 'postgres'],
  ],
])('ends the command %j %j with the options', ([entrypoint, command]) => {
  expect(started(entrypoint!, command!)).toEqual([...entrypoint!, ...command!, ...OPTIONS])
})

it.for([
  'exec postgres -c "shared_buffers=$SIZE"',
  'chown postgres /certs/* && TZ=UTC docker-entrypoint.sh postgres \\\n  -c ssl=on\n',
  'set -e; exec gosu postgres postgres',
])('ends the script %j with the options', (script) => {
  const changed = [script.trimEnd(), ...OPTIONS].join(' ')
  expect(started(ENTRY, ['bash', '-ec', script])).toEqual([...ENTRY, 'bash', '-ec', changed])
})

it.for([
  ['/opt/bitnami/scripts/postgresql/run.sh'],
  ['psql', '-U', 'postgres'],
  ['pg_ctl', 'start'],
  ['sh', '-c', 'postgres & wait'],
  ['sh', '-c', 'postgres > log'],
  ['sh', '-c', 'postgres # the server'],
  ['sh', '-c', 'echo "first; postgres next"'],
  ['sh', '-c', 'postgres | tee log'],
])('leaves the command %j alone', (command) => {
  expect(started(ENTRY, command)).toBeNull()
})

it('knows whether a server keeps its data in the folder of its node', () => {
  const keeps = (command: string, variables = {}, kind = 'postgresql'): boolean =>
    keepsDataIn('/my lab/db', KINDS[kind]!, { words: ['sh', '-c', command], variables })
  expect(keeps('postgres -D "/my lab/db/data" -p 1')).toBe(true)
  expect(keeps('postgres', { PGDATA: '/my lab/db' })).toBe(true)
  expect(keeps('mysqld --datadir="/my lab/db/data"', {}, 'mysql')).toBe(true)
  expect(keeps('postgres')).toBe(false)
  expect(keeps('postgres -D ./data -k "/my lab/db"')).toBe(false)
  expect(keeps('postgres -D "/my lab/db2"')).toBe(false)
  expect(keeps('postgres -D "/my lab/db/../../mine"')).toBe(false)
  expect(keeps('postgres -D /home/me/data', { PGDATA: '/my lab/db' })).toBe(false)
})

it('knows the image on which a Dockerfile builds, unless its variables grow without end', () => {
  const baseOf = (dockerfile_inline: string, more = {}) => baseImageOf({ build: { dockerfile_inline, ...more } })
  const stages = 'ARG TAG=16\nFROM postgres:$TAG AS db\nFROM db AS seeded\nFROM node'
  expect(baseOf(stages)).toBe('node')
  expect(baseOf(stages, { target: 'seeded', args: { TAG: '17' } })).toBe('postgres:17')
  expect(baseOf(`FROM postgres\nENV A=a\n${'ENV A=$A$A\n'.repeat(60)}`)).toBeNull()
})
