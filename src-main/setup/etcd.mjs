// Finds an etcd server, or installs one. Nothing needs root: Debian's package is only unpacked, into the cache.
import fs from 'node:fs'
import path from 'node:path'
import { unpackDebianPackage } from './debian.mjs'
import { isAtLeast } from './environment.mjs'
import { buildWithGo } from './go-build.mjs'
import { message } from './message.mjs'
import { cacheFolder, platformName } from './places.mjs'
import { findProgram } from './program.mjs'
import { readPins } from './pins.mjs'

/** The oldest version whose members can be learners, which can join without a vote. */
const oldest = '3.4'

/** @returns {import('./program.mjs').Way[]} */
function ways() {
  const { version } = readPins().etcd
  const unpacked = path.join(cacheFolder(), 'etcd-debian')
  const built = path.join(cacheFolder(), `etcd-${version}`, `etcd-${platformName()}`)
  return [
    {
      from: 'package',
      to: path.join(unpacked, 'usr', 'bin', 'etcd'),
      install: (log) => unpackDebianPackage({ name: 'etcd-server', size: '9 MB', to: unpacked, log }),
    },
    {
      from: 'build',
      to: built,
      install: (log) =>
        buildWithGo(
          {
            name: `etcd ${version}`,
            module: 'etcd',
            goPackage: 'go.etcd.io/etcd/server/v3',
            linkerFlags: '-s -w',
            takes: '2 min',
            timeoutMs: 600_000,
          },
          built,
          log,
        ),
    },
  ]
}

/** @param {Parameters<typeof findProgram>[1]} [options] */
export const findEtcd = (options = {}) =>
  findProgram(
    {
      name: 'etcd',
      command: 'etcd',
      variable: 'FAULTLINE_ETCD',
      versionOption: '--version',
      versionIn: (output) => /^etcd Version: (\d+\.\d+\.\d+\S*)/m.exec(output)?.[1] ?? null,
      isAccepted: (version) => isAtLeast(version, oldest),
      required: message.orNewer(oldest),
      remedy: message.installEtcd(oldest),
      ways: ways(),
    },
    options,
  )

/** Returns the path of an etcd that was installed here, or null. */
export const installedEtcd = () => ways().find(({ to }) => fs.existsSync(to))?.to ?? null
