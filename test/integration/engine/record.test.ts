/** `faultline record` on real services: by hand, with a test command, and when something goes wrong. */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { EXIT } from '../../../src-main/setup/exit-codes.mjs'
import { until } from '../../until'
import { Sandbox } from './command-line'

const DESCRIPTION = `system: 1
name: Recorded
services:
  web:
    run: node service.mjs   # this comment stays
    env: { CALLS: "http://\${back}" }
  back: { run: node service.mjs }
requests:
  # TODO Replace this.
  home:
    to: web
    http: GET /
`

let sandbox: Sandbox
let file: string
beforeEach(() => {
  sandbox = new Sandbox()
  copyFileSync('test/services/service.mjs', join(sandbox.dir, 'service.mjs'))
  file = sandbox.file('ours.yaml', DESCRIPTION)
})
afterEach(() => sandbox.close())

async function startRecording(...words: string[]) {
  const going = sandbox.start(['record', file, '--trust', ...words])
  await until('it records', () => going.stdout().includes('Press Ctrl-C') || going.child.exitCode !== null)
  return { ...going, urls: going.stdout().match(/(?<= at )http:\S+/g) ?? [] }
}

it('adds what a test command sends, and the description then works without a new question', async () => {
  const script = `
    await fetch(process.env.BASE_URL + '/orders', { method: 'POST' })
    await fetch(process.argv[1] + '/stock')
    console.log('tests got', process.argv[2])`
  const command = [process.execPath, '--input-type=module', '-e', script, '--', '{url}', '--lang']
  const { code, stdout, stderr } = await sandbox.run('record', file, '--trust', '--json', '--', ...command)
  expect(code, stderr).toBe(0)
  expect(stderr).toContain('tests got --lang')
  expect(JSON.parse(stdout)).toMatchObject({ ok: true, recorded: 2, requests: ['post_orders', 'get_stock'] })
  expect(JSON.parse(stdout).steps).toContainEqual(expect.objectContaining({ request: 'web->back', ok: true }))
  expect(readFileSync(file, 'utf8')).toContain('# this comment stays')
  expect(readFileSync(file, 'utf8')).not.toContain('home')
  expect(await sandbox.run('system', 'try', file)).toMatchObject({ code: 0 })
  expect(sandbox.processes()).toEqual([])
})

it('records two services by hand until Ctrl-C, and keeps an edit that was made meanwhile', async () => {
  const [port] = await freePorts(1)
  const { child, urls, ended } = await startRecording('--to', 'web', '--to', `back=${port}`)
  expect(urls[1]).toBe(`http://127.0.0.1:${port}`)
  await fetch(`${urls[0]}/orders?token=abcdefgh`)
  await fetch(`${urls[1]}/stock`)
  writeFileSync(file, DESCRIPTION.replace('Recorded', 'Renamed'))
  child.kill('SIGINT')
  const { code, stdout } = await ended
  expect(code, stdout).toBe(0)
  expect(stdout).toContain('200  web  GET /orders\n')
  expect(readFileSync(file, 'utf8')).toMatch(/Renamed.*to: web, http: \S*GET \/orders.*to: back, http: GET \/stock/s)
  expect(stdout + readFileSync(file, 'utf8')).not.toContain('abcdefgh')
  expect((await sandbox.run('system', 'try', file)).code).toBe(2) // nobody has accepted the edit
})

it('saves the recording in a copy if the description has been broken meanwhile', async () => {
  const { child, urls, ended } = await startRecording()
  await fetch(`${urls[0]}/orders`)
  writeFileSync(file, '')
  child.kill('SIGINT')
  expect((await ended).stdout).toContain('ours-recorded.yaml')
  expect(readFileSync(file, 'utf8')).toBe('')
  expect(readFileSync(join(sandbox.dir, 'ours-recorded.yaml'), 'utf8')).toContain('GET /orders')
})

it('leaves the file alone and exits 99 if the command fails before it sends anything', async () => {
  const { code, stdout } = await sandbox.run('record', file, '--trust', '--', process.execPath, '-e', 'process.exit(3)')
  expect(code).toBe(99)
  expect(stdout).toMatch(/failed \(exit code 3\).*No request arrived/s)
  expect(readFileSync(file, 'utf8')).toBe(DESCRIPTION)
})

it('ends all processes of an interrupted command, and saves nothing', async () => {
  const going = sandbox.start(['record', file, '--trust', '--', 'sh', '-c', 'sleep 600 & echo begun; wait'])
  await until('the command runs', () => going.stdout().includes('begun'))
  going.child.kill('SIGTERM')
  expect((await going.ended).code).toBe(EXIT.canceled)
  expect([sandbox.processes(), readFileSync(file, 'utf8')]).toEqual([[], DESCRIPTION])
})

it('refuses a built-in description and an unknown service before it starts anything', async () => {
  expect(await sandbox.run('record', 'shop')).toMatchObject({ code: 2, stderr: expect.stringContaining('built in') })
  const { code, stderr } = await sandbox.run('record', file, '--trust', '--to', 'bak')
  expect([code, stderr]).toEqual([2, expect.stringContaining('Did you mean back?')])
})
