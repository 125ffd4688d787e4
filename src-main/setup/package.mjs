/**
 * `npm run package`: makes everything that can be handed to somebody else, in out/packages: the npm package, and the
 * desktop app, for Linux also as `.tar.gz` and `.deb`. The app needs no network, no Node and no Go.
 *
 * It is made for the platform that it runs on. An AppImage and a dmg are configured, but need tools that only other
 * computers have, so they are made only on request: `npm run package -- AppImage`.
 */
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { makeDeb } from './deb.mjs'
import { findElectron } from './electron.mjs'
import { canRunEngine } from './environment.mjs'
import { EXIT } from './exit-codes.mjs'
import { installedPackage } from './npm-package.mjs'
import { inRoot, root } from './places.mjs'
import { makeReady } from './ready.mjs'
import { describeFailure, run } from './run.mjs'
import { lasted, say } from './say.mjs'
import { readPins } from './pins.mjs'
import { findToxiproxy } from './toxiproxy.mjs'

const packMs = 300_000
/** Parts of libraries that only their build needs, and binaries for other platforms. */
const unusedParts = [
  '!node_modules/better-sqlite3/{deps,src}/**',
  `!node_modules/better-sqlite3/prebuilds/!(${process.platform}-${process.arch}).node`,
  '!node_modules/**/*.{map,d.ts,md}',
]

/** Electron's own texts, such as in dialogs: en, en-US, zh, zh-CN. */
const languages = fs
  .readdirSync(inRoot('src-shared', 'languages'), { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .flatMap(({ name }) => [name, `${name}-${new Intl.Locale(name).maximize().region}`])

const license = { from: inRoot('LICENSE'), to: 'LICENSE' }
/** The command line and the license. A signed app for macOS may have such files only among its resources. */
const added =
  process.platform === 'darwin'
    ? {
        resources: [{ from: inRoot('resources', 'packaging', 'faultline-macos'), to: 'bin/faultline' }, license],
        files: [],
      }
    : { resources: [], files: [{ from: inRoot('resources', 'packaging', 'faultline'), to: 'faultline' }, license] }

const folder = inRoot('out', 'packages')
const { version } = JSON.parse(fs.readFileSync(inRoot('package.json'), 'utf8'))

if (!(await makeReady())) process.exit(EXIT.missing)
fs.rmSync(folder, { recursive: true, force: true })
fs.mkdirSync(folder, { recursive: true })
const sinceMs = Date.now()
await tool('npm', ['pack', '--ignore-scripts', '--silent', '--pack-destination', folder])
const app = await makeApp(process.argv.slice(2))
if (process.platform === 'linux') {
  const name = `faultline-${version}-linux-${process.arch}`
  await tool('tar', [
    '--create',
    '--gzip',
    '--file',
    path.join(folder, `${name}.tar.gz`),
    '--owner=0',
    '--group=0',
    `--transform=s,^\\.,${name},`,
    '--directory',
    app,
    '.',
  ])
  await makeDeb({
    app,
    version,
    to: path.join(folder, `faultline_${version}_${process.arch === 'x64' ? 'amd64' : process.arch}.deb`),
    tool,
  })
}
for (const name of fs.readdirSync(folder).toSorted()) {
  const file = path.join(folder, name)
  if (fs.statSync(file).isFile())
    say(`${(fs.statSync(file).size / 1e6).toFixed(1).padStart(6)} MB  ${path.relative(process.cwd(), file)}`)
}
if (process.platform === 'darwin') say(`the app is ${path.relative(process.cwd(), app)}`)
say(`made the packages in ${lasted(sinceMs)}`)

/**
 * Makes the folder of the desktop app, and any other formats of electron-builder.
 * @param {string[]} formats such as AppImage or dmg
 * @returns {Promise<string>} the folder
 */
async function makeApp(formats) {
  const builder = await installedPackage('electron-builder', readPins().electronBuilder.version, { log: say })
  if ('problem' in builder) throw new Error(builder.problem)
  const electron = await findElectron({ log: say })
  if (!electron.ok) throw new Error(`${electron.message}\n${electron.remedy}`)
  if (!electron.official) say(`the app gets the Electron ${electron.version} substitute: don't publish it`)
  const toxiproxy = await findToxiproxy({ log: say })
  if (!toxiproxy.ok) throw new Error(`${toxiproxy.message}\n${toxiproxy.remedy}`)
  const inside = await tool(electron.executable, ['-p', 'process.versions.node'], {
    ...process.env,
    ELECTRON_RUN_AS_NODE: '1',
  })
  const node = canRunEngine(inside.trim()) ? [] : [{ from: process.execPath, to: 'bin/node' }]

  const { build, Platform } = await import(pathToFileURL(path.join(builder.folder, 'out', 'index.js')).href)
  await build({
    projectDir: root,
    targets: Platform.current().createTarget(['dir', ...formats]),
    publish: 'never',
    config: {
      appId: 'dev.faultline.app',
      productName: 'Faultline',
      electronVersion: electron.version,
      electronDist: electron.distPath,
      electronLanguages: languages,
      npmRebuild: false, // the database has ready-made binaries for each platform
      directories: { output: folder, buildResources: inRoot('resources', 'packaging') },
      files: [
        'package.json',
        'out/**',
        '!out/.*',
        '!out/packages/**',
        'resources/**',
        '!resources/screenshots/**',
        'src-main/setup/*.mjs',
        'src-shared/languages/en/setup.mjs',
        ...unusedParts,
      ],
      asar: true,
      asarUnpack: ['package.json', 'out/main/**', 'resources/**', 'src-main/**', 'src-shared/**', 'node_modules/**'], // what another process runs or reads
      extraResources: [
        { from: toxiproxy.path, to: `bin/toxiproxy-server${process.platform === 'win32' ? '.exe' : ''}` },
        { from: inRoot('resources', 'packaging'), to: 'packaging' },
        ...node,
        ...added.resources,
      ],
      extraFiles: added.files,
      electronFuses: {
        runAsNode: true, // engine and nodes run as plain Node processes
        enableCookieEncryption: true,
        enableNodeOptionsEnvironmentVariable: false,
        enableNodeCliInspectArguments: false,
        enableEmbeddedAsarIntegrityValidation: true,
        onlyLoadAppFromAsar: true,
        grantFileProtocolExtraPrivileges: false,
      },
      afterPack: async (/** @type {{ appOutDir: string }} */ { appOutDir }) => removeDefaultApp(appOutDir),
      linux: {
        executableName: 'faultline-window',
        category: 'Development',
        icon: inRoot('resources', 'packaging', 'icon.png'),
      },
      mac: { category: 'public.app-category.developer-tools', binaries: ['Contents/Resources/bin/toxiproxy-server'] },
    },
  })
  const arch = process.arch === 'x64' ? '' : `-${process.arch}` // as electron-builder names its folders
  if (process.platform === 'darwin') return path.join(folder, `mac${arch}`, 'Faultline.app')
  return path.join(folder, `${process.platform === 'linux' ? 'linux' : 'win'}${arch}-unpacked`)
}

/**
 * Removes what electron-builder leaves where it gets an unpacked Electron, and a snapshot that a fuse has switched off.
 * @param {string} appFolder
 */
function removeDefaultApp(appFolder) {
  for (const left of [
    'version',
    '.complete',
    'resources/default_app.asar',
    'resources/app',
    'browser_v8_context_snapshot.bin',
  ])
    fs.rmSync(path.join(appFolder, left), { recursive: true, force: true })
}

/**
 * Runs a program to its end and returns its output.
 * @param {string} command
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 */
async function tool(command, args, env) {
  const ended = await run(command, args, { cwd: root, timeoutMs: packMs, ...(env ? { env } : {}) })
  if (ended.code !== 0) throw new Error(`${command}: ${describeFailure(ended)}`)
  return ended.stdout
}
