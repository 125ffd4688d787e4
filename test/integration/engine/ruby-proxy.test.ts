/** Ruby's Net::HTTP under the variables of the HTTPS proxy. The proxy is a mock on 127.0.0.1. Skipped without Ruby. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { rubyVariables } from '../../../src-main/applications/third-parties/ruby'
import { proxyVariables } from '../../../src-main/applications/third-parties/variables'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { newFolder } from '../../folder'

const SCRIPT = `
p defined?(Net::HTTP)
require "net/http"
p Net::HTTP.new("api.provider.test", 80).proxy?
p Net::HTTP.new("passed.test", 443).tap { |http| http.use_ssl = true }.proxy?
Net::HTTP.get(URI("https://api.provider.test/")) rescue nil
`

it.runIf(findOnPath('ruby')).each(['lab', 'a lab'])('sends only HTTPS calls to the proxy, from %j', async (name) => {
  const targets = new Set<string>()
  const proxy = createServer().on('connect', ({ url }, socket) => {
    targets.add(url!)
    socket.end('HTTP/1.1 403 Forbidden\r\n\r\n')
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  const own = { PATH: process.env['PATH'], NO_PROXY: 'passed.test', RUBYOPT: '-W0' }
  const env = {
    ...own,
    ...proxyVariables(own, (proxy.address() as AddressInfo).port, ['api.provider.test']),
    ...rubyVariables(own, join(newFolder(), name)),
  }
  const { stdout } = await promisify(execFile)('ruby', ['-e', SCRIPT], { env })
  expect([stdout.split('\n'), [...targets]]).toEqual([['nil', 'false', 'false', ''], ['api.provider.test:443']])
})
