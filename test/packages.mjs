/**
 * Makes all packages, installs each in an empty place, and lets it prove itself there: `node test/packages.mjs`.
 * With `--keep` it tries the packages that are there, and with `--only TEXT` the checks whose name contains it. As root,
 * it also installs the .deb, and starts the app as another user and without a network.
 *
 * The commands for a git URL are read from the README and the CI templates, and tried with the oldest and the newest npm.
 * They install the last commit.
 */
import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { getCurrentFuseWire, FuseState, FuseV1Options } from '@electron/fuses'
import { underRightNode } from '../src-main/setup/node-version.mjs'

await underRightNode() // the newest npm refuses older ones

const { values: options } = parseArgs({ options: { keep: { type: 'boolean' }, only: { type: 'string', default: '' } } })
const npmVersions = ['10', 'latest']
const root = fileURLToPath(new URL('..', import.meta.url))
const isRoot = process.getuid?.() === 0
const place = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-packages-'))
fs.chmodSync(place, 0o755)
const count = { passed: 0, failed: 0 }

if (!options.keep) execFileSync('npm', ['run', '-s', 'package'], { cwd: root, stdio: 'inherit' })
const made = path.join(root, 'out', 'packages')
const [npmPackage, archive, deb] = ['tgz', 'tar.gz', 'deb'].map((end) =>
  path.join(
    made,
    (fs.existsSync(made) ? fs.readdirSync(made) : []).find((name) => name.endsWith(`.${end}`)) ?? `no .${end}`,
  ),
)

for (const file of [archive, deb])
  await check(`${path.basename(file)} has at most 200 MB`, () => fs.statSync(file).size <= 200e6)
await check('npm install FILE: runs an experiment, exports a PDF, opens the window', () =>
  installed(`npm install ${npmPackage}`),
)

const gitUrl = `git+file://${root}`
const inReadme = (start) => found('README.md', `\\x60(${start}[^\\x60]*git\\+URL)\\x60`)[0].replace('git+URL', gitUrl)
const inTemplates = fs
  .readdirSync(path.join(root, 'resources', 'ci'))
  .flatMap((name) => found(`resources/ci/${name}`, '(npm install .*)'))
/** The image differs only in its prefix. */
const globalCommands = [
  ['README', () => `${inReadme('npm pack')} && ${found('README.md', '(npm install -g \\S+\\*\\.tgz)')[0]}`],
  ...[...new Set(inTemplates.map((command) => command.replace(/ --prefix \S+/, '')))].map((command) => [
    'CI',
    () => command,
  ]),
]
for (const version of npmVersions) {
  await check(`npm ${version}, README, git URL in a folder: the same`, () =>
    installed(inReadme('npm install'), withNpm(version)),
  )
  for (const [where, command] of globalCommands)
    await check(`npm ${version}, ${where}, git URL for all folders: the command works`, () =>
      installedGlobally(command(), withNpm(version)),
    )
}

const app = folder('app')
if (fs.existsSync(archive)) shell(`tar xzf ${archive} --strip-components=1`, app)
await check('the fuses are set', async () => {
  const fuses = await getCurrentFuseWire(path.join(app, 'faultline-window'))
  const {
    RunAsNode,
    OnlyLoadAppFromAsar,
    EnableNodeOptionsEnvironmentVariable,
    EnableNodeCliInspectArguments,
    EnableCookieEncryption,
  } = FuseV1Options
  const isOn = (fuse) => fuses[fuse] === FuseState.ENABLE
  return (
    [RunAsNode, OnlyLoadAppFromAsar, EnableCookieEncryption].every(isOn) &&
    ![EnableNodeOptionsEnvironmentVariable, EnableNodeCliInspectArguments].some(isOn)
  )
})
await check('the archive: it has the libraries that the engine loads on first use', () => {
  const { dependencies } = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'))
  const imports = Object.keys(dependencies).map((name) => `await import('${name}')`)
  const unpacked = path.join(app, 'resources', 'app.asar.unpacked')
  shell(`${process.execPath} --input-type=module -e "${imports.join('; ')}"`, unpacked)
  return true
})
await check('the archive: its app runs', () => proves(path.join(app, 'faultline')))
if (isRoot) {
  await check('the .deb: its app runs, and the menu has it', () => {
    shell(`dpkg --install ${deb}`)
    return fs.existsSync('/usr/share/applications/faultline.desktop') && proves('/usr/bin/faultline')
  })
  await check('removed, the .deb leaves nothing behind', () => {
    shell('dpkg --remove faultline')
    return !['/opt/faultline', '/usr/bin/faultline', '/etc/apparmor.d/faultline-window'].some(fs.existsSync)
  })
} else print('skipped: the .deb, which only root can install')
fs.rmSync(place, { recursive: true, force: true })
print(`${count.passed} passed, ${count.failed} failed`)
process.exitCode = count.failed > 0 ? 1 : 0

/** @param {string} line */
function print(line) {
  process.stdout.write(`${line}\n`)
}

/** @param {string} claim @param {() => boolean | Promise<boolean>} test */
async function check(claim, test) {
  if (!claim.includes(options.only)) return
  const sinceMs = Date.now()
  let problem = 'no'
  const isTrue = await Promise.resolve()
    .then(test)
    .catch((error) => ((problem = `${error.message}\n${error.stderr ?? ''}`), false))
  count[isTrue ? 'passed' : 'failed']++
  print(
    `${isTrue ? '✓' : '✗'} ${claim} (${((Date.now() - sinceMs) / 1000).toFixed(0)} s)${isTrue ? '' : `: ${problem}`}`,
  )
}

/** Returns the first group of each match in a file of the checkout. @param {string} file @param {string} pattern */
function found(file, pattern) {
  return [...fs.readFileSync(path.join(root, file), 'utf8').matchAll(new RegExp(pattern, 'g'))].map((match) => match[1])
}

/** Returns variables with which `npm` and `npx` have this version. @param {string} version */
function withNpm(version) {
  const home = path.join(place, `tools-${version}`)
  if (!fs.existsSync(home)) shell(`npm install --prefix ${home} npm@${version}`)
  return { PATH: [path.join(home, 'node_modules', '.bin'), path.dirname(process.execPath), process.env.PATH].join(':') }
}

/**
 * Runs an installation for all folders with a prefix of its own, then reads a plan that ships and opens the database.
 * @param {string} command
 * @param {Record<string, string>} env
 */
function installedGlobally(command, env) {
  const home = folder(`global-${count.passed + count.failed}`)
  const all = { ...env, npm_config_prefix: home, FAULTLINE_PACKAGE: gitUrl, FAULTLINE_DATA: path.join(home, 'data') }
  shell(`${command} && bin/faultline plan check quick && bin/faultline runs`, home, all)
  return true
}

/**
 * Runs an installation in an empty folder, and does the main jobs there.
 * @param {string} command
 * @param {Record<string, string>} [env]
 */
function installed(command, env = {}) {
  const home = folder(`npm-${count.passed + count.failed}`)
  shell(`${command} --prefix .`, home, env)
  const data = { ...env, FAULTLINE_DATA: path.join(home, 'data') }
  const { run, verdict } = JSON.parse(shell('npx faultline run quick --json', home, data))
  shell(`npx faultline report ${run} --format pdf --out .`, home, data)
  const hasPdf = fs.readdirSync(home).some((name) => name.endsWith('.pdf'))
  return verdict === 'HELD' && hasPdf && JSON.parse(shell('npx faultline doctor --smoke', home, data)).ok
}

/**
 * Starts the app as a user with few rights, who has neither a network nor any other program of ours.
 * @param {string} command
 */
function proves(command) {
  const home = folder(`home-${count.passed + count.failed}`)
  if (isRoot) fs.chownSync(home, 65534, 65534)
  const alone = isRoot
    ? 'unshare --net sh -c \'ip link set lo up; exec setpriv --reuid 65534 --regid 65534 --clear-groups "$0" "$@"\' '
    : ''
  return JSON.parse(
    shell(`${alone}${command} doctor --smoke`, home, {
      HOME: home,
      PATH: '/usr/sbin:/usr/bin:/bin',
      XDG_RUNTIME_DIR: home,
    }),
  ).ok
}

/** @param {string} name */
function folder(name) {
  fs.mkdirSync(path.join(place, name))
  return path.join(place, name)
}

/** @param {string} command @param {string} [cwd] @param {Record<string, string>} [env] @returns {string} its output */
function shell(command, cwd = place, env = {}) {
  return execFileSync('/bin/sh', ['-c', command], {
    cwd,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: 600_000,
  })
}
