/**
 * Installs Docker into Faultline's cache, and runs `inside.mjs` in new namespaces for network, mounts and processes.
 * The computer's network and firewall stay as they are, and the kernel ends everything inside when this process dies.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { constants } from 'node:os'
import path from 'node:path'
import { condaFolders, installFromConda } from '../runner/conda.mjs'
import { unpackDebianPackage } from '../../src-main/setup/debian.mjs'
import { exclusively } from '../../src-main/setup/exclusive.mjs'
import { cacheFolder } from '../../src-main/setup/places.mjs'
import { findOnPath } from '../../src-main/setup/run.mjs'
import { say } from '../../src-main/setup/say.mjs'
import { cgroupOf, removeCgroup, removeStaleCgroups } from './cgroups.mjs'

/** The packages are only unpacked: installing them would start an engine for the whole computer. */
export const DOCKER_FOLDER = path.join(cacheFolder(), 'docker-debian')
/** Docker writes there whatever its options are. Hiding /run also hides the computer's own engine. */
export const HIDDEN = ['/run', '/etc/docker', '/opt/containerd']
/** It exists only in the namespaces. */
export const HOME = '/run/faultline-engine'

/** Whether this process runs beside the private engine, and not beside the user's. */
export const isPrivateEngine = () => fs.existsSync(HOME)

const NAMESPACES = ['--net', '--mount', '--pid', '--mount-proc', '--fork', '--kill-child']
/** The command gets this time after SIGTERM, which reaches it through its process group. */
const TIDY_MS = 4_000

/** @param {string[]} command @returns {Promise<number>} its exit code */
export async function runBesidePrivateEngine(command) {
  await Promise.all([installDocker(), installFromConda(say, ['docker-compose', 'redis-server'])])
  const folders = ['usr/sbin', 'usr/bin'].map((folder) => path.join(DOCKER_FOLDER, folder))
  const PATH = [...folders, process.env['PATH'], '/usr/sbin', '/sbin', ...condaFolders()].join(path.delimiter)
  const missing = ['docker-compose', 'redis-server', 'unshare', 'setpriv'].filter((one) => !findOnPath(one, PATH))
  if (missing.length > 0) throw new Error(`not found: ${missing.join(', ')}`)

  await removeStaleCgroups()
  const mountPoints = HIDDEN.filter((folder) => !fs.existsSync(folder)) // `inside.mjs` has to create them
  const cgroup = cgroupOf(process.pid)
  const inside = ['tini-static', '--', process.execPath, path.join(import.meta.dirname, 'inside.mjs'), cgroup]
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', 'unshare', ...NAMESPACES, ...inside, ...command], {
    stdio: 'inherit',
    env: { ...process.env, PATH },
  })
  process.on('SIGINT', () => {}) // the terminal also sends it to the command
  for (const signal of ['SIGTERM', 'SIGHUP'])
    process.on(signal, () => setTimeout(() => child.kill('SIGKILL'), TIDY_MS).unref())
  const [code, signal] = await once(child, 'exit')
  await removeCgroup(cgroup)
  await Promise.allSettled(mountPoints.map((folder) => fs.promises.rmdir(folder)))
  return code ?? 128 + constants.signals[signal]
}

async function installDocker() {
  const install = async () => {
    if (fs.existsSync(DOCKER_FOLDER)) return
    const others = ['containerd', 'runc', 'tini', 'iptables', 'busybox-static']
    const { problem } = await unpackDebianPackage({
      name: 'docker.io',
      others,
      size: '70 MB',
      to: DOCKER_FOLDER,
      log: say,
    })
    if (problem !== null) throw new Error(`Docker could not be downloaded: ${problem}`)
  }
  if (!fs.existsSync(DOCKER_FOLDER)) await exclusively(`${DOCKER_FOLDER}.lock`, install, { timeoutMs: 600_000 })
}
