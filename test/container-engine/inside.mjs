/**
 * Runs in the namespaces of `private-engine.mjs`: starts Docker with its data in memory, makes the images, and runs the
 * command. The arguments are the control group for containers, and the command.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { request } from 'node:http'
import { constants, machine } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import { DEFAULT_LAB_IMAGE } from '../../src-main/lab/containers/lab-image.mjs'
import { EXIT } from '../../src-main/setup/exit-codes.mjs'
import { findOnPath } from '../../src-main/setup/run.mjs'
import { say } from '../../src-main/setup/say.mjs'
import { thaw } from './cgroups.mjs'
import { BASE_IMAGE, writeBaseFiles } from './images.mjs'
import { DOCKER_FOLDER, HIDDEN, HOME } from './private-engine.mjs'

const SOCKET = '/run/docker.sock'
const READY_WITHIN_MS = 120_000
const OF_OTHER_ENGINES = /^(?:DOCKER_|BUILDX_|CONTAINER_HOST$|FAULTLINE_ENGINE$|FAULTLINE_STAND_IN_IMAGE$)/

if (process.ppid !== 1) throw new Error('this script mounts over /run, so only private-engine.mjs may start it')

const [cgroup, program, ...args] = process.argv.slice(2)
const busybox = ['bin', 'usr/bin'].map((folder) => path.join(DOCKER_FOLDER, folder, 'busybox')).find(fs.existsSync)
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !OF_OTHER_ENGINES.test(name))),
  DOCKER_HOST: `unix://${SOCKET}`,
  DOCKER_CONFIG: path.join(HOME, 'client'),
}

process.on('exit', () => thaw(cgroup))
try {
  prepareNamespaces()
  const ready = startDocker()
  writeBaseFiles(path.join(HOME, 'base'), busybox)
  await ready
  await importBase(path.join(HOME, 'base'))
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {}) // the command gets them too
  const [code, signal] = await once(spawn(program, args, { stdio: 'inherit', env }), 'exit')
  process.exit(code ?? 128 + constants.signals[signal])
} catch (error) {
  say(error.message)
  process.exit(EXIT.missing)
}

function prepareNamespaces() {
  execFileSync(busybox, ['ip', 'link', 'set', 'lo', 'up'])
  for (const folder of HIDDEN) {
    fs.mkdirSync(folder, { recursive: true })
    execFileSync(busybox, ['mount', '-t', 'tmpfs', '-o', 'mode=755', 'tmpfs', folder])
  }
  for (const folder of [HOME, env.XDG_RUNTIME_DIR ?? HOME]) fs.mkdirSync(folder, { recursive: true })
  fs.symlinkSync(findOnPath('xtables-nft-multi'), path.join(HOME, 'iptables')) // the package's installation would do it
}

async function startDocker() {
  const libraries = ['usr/lib', 'lib'].map((folder) => path.join(DOCKER_FOLDER, folder, `${machine()}-linux-gnu`))
  const logFile = path.join(HOME, 'docker.log')
  const log = fs.openSync(logFile, 'w')
  const options = ['--host', env.DOCKER_HOST, '--data-root', path.join(HOME, 'data'), '--cgroup-parent', `/${cgroup}`]
  const docker = spawn('dockerd', options, {
    detached: true, // it has to outlast Ctrl-C, so that the command can clean up
    stdio: ['ignore', log, log],
    env: {
      PATH: `${HOME}:${env.PATH}`,
      LD_LIBRARY_PATH: libraries.join(':'),
      XTABLES_LIBDIR: path.join(libraries[0], 'xtables'),
    },
  })
  for (const untilMs = Date.now() + READY_WITHIN_MS; Date.now() < untilMs && docker.exitCode === null; await delay(50))
    if (await call('GET', '/_ping').catch(() => false)) return
  throw new Error(`Docker did not start: ${fs.readFileSync(logFile, 'utf8').trim().split('\n').at(-1)}`)
}

async function importBase(folder) {
  const tar = spawn('tar', ['-C', folder, '-c', '.'], { stdio: ['ignore', 'pipe', 'inherit'] })
  const image = new URLSearchParams({ fromSrc: '-', repo: BASE_IMAGE, changes: 'ENV PATH=/usr/local/bin:/bin' })
  await call('POST', `/images/create?${image}`, tar.stdout)
  const [repo, tag] = DEFAULT_LAB_IMAGE.split(':') // there is no registry to pull it from
  await call('POST', `/images/${BASE_IMAGE}/tag?${new URLSearchParams({ repo, tag })}`)
  fs.rmSync(folder, { recursive: true })
}

async function call(method, url, body) {
  const outgoing = request({ socketPath: SOCKET, method, path: url, agent: false })
  if (body) body.pipe(outgoing)
  else outgoing.end()
  const [response] = await once(outgoing, 'response')
  const answer = await text(response)
  if (response.statusCode >= 400) throw new Error(`${method} ${url}: ${answer.trim()}`)
  return answer
}
