/**
 * The command line in unusual environments: with an HTTP proxy, in another folder, or under an account with few rights.
 */
import { chmodSync, chownSync, copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { findToxiproxy } from '../../../src-main/setup/toxiproxy.mjs'
import { emptySandbox, type Ended } from './command-line'

const CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url))
const CLI = join(CHECKOUT, 'out/main/cli.js')
const PLAN =
  'faultline: 1\ntitle: Short\ncluster: { nodes: 3 }\nload: { rate: 20/s }\nphases: { warmup: 1s, baseline: 1s, faults: 3s, recovery: 0s }\n'
const TRANSFER =
  'timeline:\n  - { id: transfer-1, at: 1s, for: 1s, fault: transfer, target: follower }\n  - { id: latency-1, at: 1s, for: 1s, fault: latency, latency: 5ms, target: leader }\n'

const sandbox = emptySandbox()

describe('an HTTP proxy in the environment', () => {
  it('gets none of the calls that a run makes to 127.0.0.1', async () => {
    const proxied: string[] = []
    const proxy = createServer((request, response) => {
      proxied.push(`${request.method} ${request.url}`)
      response.writeHead(502).end()
    })
    proxy.on('connect', (request, socket) => {
      proxied.push(`CONNECT ${request.url}`)
      socket.end('HTTP/1.1 502 Bad Gateway\r\n\r\n')
    })
    await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve))
    try {
      const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
      const names = ['HTTP_PROXY', 'http_proxy', 'HTTPS_PROXY', 'https_proxy', 'ALL_PROXY', 'all_proxy']
      const env = {
        ...Object.fromEntries(names.map((name) => [name, url])),
        NODE_USE_ENV_PROXY: '1',
        NO_PROXY: 'example.org',
        no_proxy: '',
      }
      const run = await sandbox.start(
        ['run', sandbox.file('plan.yaml', PLAN.replace('recovery: 0s', 'recovery: 3s, hold: 1s') + TRANSFER), '--json'],
        env,
      ).ended
      expect(proxied).toEqual([])
      expect(JSON.parse(run.stdout)).toMatchObject({ end: 'COMPLETED' })
    } finally {
      proxy.close()
    }
  })
})

describe('paths', () => {
  it('are relative to the folder where the user typed the command, although npm starts it in the checkout', async () => {
    sandbox.file('plan.yaml', PLAN)
    sandbox.file(
      'history.jsonl',
      '{"client":"c1","key":"k","op":"put","value":"a","outcome":"ok","start_ns":0,"end_ns":5}\n',
    )
    const typed = (words: string) =>
      sandbox.launch('/bin/bash', ['-c', `cd ${sandbox.dir} && npm --prefix ${CHECKOUT} run -s faultline -- ${words}`])
        .ended
    expect(await typed('plan check plan.yaml')).toMatchObject({ code: 0 })
    expect(await typed('check ./history.jsonl')).toMatchObject({ code: 0 })
    const missing = await typed('plan check missing.yaml')
    expect(missing.code).toBe(2)
    expect(missing.stderr).toContain(join(sandbox.dir, 'missing.yaml'))
  })
})

/** A user id without an account: it has no name, no home and no folders. */
const NOBODY = 54_321

/** It takes root, and Linux's `setpriv`. */
const canChangeUser = process.platform === 'linux' && process.getuid?.() === 0

describe.runIf(canChangeUser)('a user without home, cache and runtime folder', () => {
  afterAll(() => rmSync(`/tmp/faultline-${NOBODY}`, { recursive: true, force: true })) // the runtime folder of this user

  const asNobody = (words: string[], env: Record<string, string> = {}): Promise<Ended> => {
    chmodSync(sandbox.dir, 0o755)
    const locked = join(sandbox.dir, 'locked')
    mkdirSync(locked, { recursive: true, mode: 0o700 })
    const all = { PATH: `${locked}:/usr/bin:/bin`, TMPDIR: locked, XDG_RUNTIME_DIR: locked, ...env }
    const settings = Object.entries(all).map(([name, value]) => `${name}=${value}`)
    return sandbox.launch('setpriv', [
      `--reuid=${NOBODY}`,
      `--regid=${NOBODY}`,
      '--clear-groups',
      'env',
      '-i',
      ...settings,
      process.execPath,
      CLI,
      ...words,
    ]).ended
  }

  it('is told which folder to configure, without a stack trace', async () => {
    const plan = sandbox.file('plan.yaml', PLAN)
    for (const words of [
      ['runs'],
      ['doctor'],
      ['clean'],
      ['up', '--nodes', '1'],
      ['run', plan],
      ['scenarios', 'run', '1'],
    ]) {
      const { code, stdout, stderr } = await asNobody(words)
      expect(`${stdout}${stderr}`).not.toMatch(/^ {4}at |Internal error/m)
      if (words[0] === 'clean') expect(code).toBe(0)
      else
        expect({ words, code, hasRemedy: /FAULTLINE_DATA|XDG_CACHE_HOME/.test(`${stdout}${stderr}`) }).toEqual({
          words,
          code: 3,
          hasRemedy: true,
        })
    }
  })

  it('can run a plan with a data folder and a Toxiproxy, although another user left files in that folder', async () => {
    const toxiproxy = await findToxiproxy()
    if (!toxiproxy.ok) throw new Error(toxiproxy.message)
    copyFileSync(toxiproxy.path, join(sandbox.dir, 'toxiproxy-server'))
    chmodSync(join(sandbox.dir, 'toxiproxy-server'), 0o755)
    mkdirSync(join(sandbox.data, 'labs', 'lab-of-root'), { recursive: true, mode: 0o755 })
    for (const folder of [sandbox.data, join(sandbox.data, 'labs')]) chownSync(folder, NOBODY, NOBODY)
    writeFileSync(join(sandbox.data, 'labs', 'lab-of-root', 'lab.lock'), '', { mode: 0o600 })
    const run = await asNobody(['run', sandbox.file('plan.yaml', PLAN), '--json'], {
      FAULTLINE_DATA: sandbox.data,
      FAULTLINE_TOXIPROXY: join(sandbox.dir, 'toxiproxy-server'),
    })
    expect(run.stderr).not.toContain('    at ')
    expect(JSON.parse(run.stdout)).toMatchObject({ end: 'COMPLETED' })
  })
})
