/**
 * The layers of the code: a module imports only from lower layers, and pure code stays pure.
 * FAULTLINE_LINT_ROOT lets the test of these rules run them on a tree with planted violations.
 */
const path = require('node:path')

const root = process.env.FAULTLINE_LINT_ROOT ?? path.resolve(__dirname, '..')

/** In a list of layers: the files that lie directly in the folder, such as `src-shared/failure.ts`. */
const LOOSE_FILES = 'loose-files'

/** For each folder, its modules from the lowest layer to the highest. Modules in one layer don't import each other. */
const layers = {
  'src-shared': [
    ['vocabulary', 'stats'],
    ['languages'],
    [LOOSE_FILES],
    ['yaml'],
    ['protocols', 'workload'],
    ['call-by-call'],
    ['services', 'timeouts'],
    ['descriptions'],
    ['plan', 'drafts'],
    ['run'],
    ['result', 'linearizability'],
    ['checkup', 'film'],
    ['api'],
  ],
  'src-main': [
    ['raft', 'files', 'setup', 'store'],
    ['lab', 'load', 'report'],
    ['tap'],
    ['cluster'],
    ['checks', 'faults', 'call-by-call'],
    ['timeouts'],
    ['applications', 'judge'],
    ['systems', 'plans'],
    ['run'],
    ['studies', 'export'],
    ['checkup'],
    ['drills'],
    ['engine'],
    ['cli', 'desktop'],
  ],
  'src-main/raft': [['core'], ['node'], ['sim']],
  'src-main/lab': [['platform'], ['containers', 'disk', 'burner'], ['janitor'], ['processes'], ['probes']],
  'src-main/call-by-call': [['search'], ['attempts']],
  'src-main/timeouts': [['analysis'], ['rounds']],
  'src-main/studies': [['compare', 'repeat', 'scenarios']],
}

/** Code that only computes from records, and so can judge a stored run again. */
const analysis = [
  'judge/',
  'call-by-call/search/',
  'timeouts/analysis/',
  'studies/compare/analysis/',
  'checkup/(?!(?:checkups|history|overview)\\.ts$)',
].map((folder) => `^src-main/${folder}`)

const libraries = ['npm', 'npm-dev', 'npm-optional', 'npm-peer', 'npm-no-pkg', 'npm-unknown']

/** @param {string} name @param {string} comment @param {object} from @param {object} to */
const forbid = (name, comment, from, to) => ({ name, severity: 'error', comment, from, to })

/**
 * One rule per module: it imports nothing from its own layer or a higher one.
 * @param {string} folder
 * @param {string[][]} layers
 */
function noImportUpwards(folder, layers) {
  /** @param {string} module */
  const pathOf = (module) => (module === LOOSE_FILES ? `^${folder}/[^/]+$` : `^${folder}/${module}/`)
  return layers.flatMap((modules, layer) =>
    modules.flatMap((module) => {
      const others = layers
        .slice(layer)
        .flat()
        .filter((other) => other !== module)
      if (others.length === 0) return []
      const to = { path: others.map(pathOf) }
      return [
        forbid(
          `no-import-upwards-from-${module}`,
          `${module} imports only from lower layers`,
          { path: pathOf(module) },
          to,
        ),
      ]
    }),
  )
}

module.exports = {
  forbidden: [
    ...Object.entries(layers).flatMap(([folder, modules]) => noImportUpwards(folder, modules)),
    forbid(
      'analysis-reads-records-only',
      'the analysis reads records, never a live system',
      { path: analysis },
      { path: '^src-main/', pathNot: [...analysis, '^src-main/store/'] },
    ),
    forbid(
      'report-reads-no-records',
      'the report reads the judged result only',
      { path: '^src-main/report/' },
      { path: '^src-main/', pathNot: '^src-main/(report|files)/' },
    ),
    forbid(
      'diagnosis-reads-observations-only',
      'the diagnosis sees what an operator could see: no plan, no fault and no event of the engine, not even as a type',
      { path: '^src-main/judge/diagnosis/' },
      {
        pathNot: [
          '^src-main/judge/diagnosis/',
          '^src-shared/stats/',
          '^src-shared/(vocabulary|run/figures)/diagnosis\\.ts$',
          '^src-shared/vocabulary/links\\.ts$',
          '^src-shared/languages/(message|text)\\.ts$',
        ],
      },
    ),
    forbid(
      'sim-runs-nodes-without-http',
      'the simulator runs everything of a node that is behind its HTTP server, and nothing of its process',
      { path: '^src-main/raft/sim/' },
      { path: '^src-main/raft/node/(http/|(main|node|log|reports|metrics|traces)\\.ts$)' },
    ),
    forbid(
      'sim-without-node',
      'only the runner uses threads; simulated code reads no clock and no file, and files.ts only the names of flags and folders',
      { path: '^src-main/raft/sim/', pathNot: '^src-main/raft/sim/(runner|worker|files)\\.ts$' },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'shared-is-the-lowest-layer',
      'src-shared imports nothing from the other parts',
      { path: '^src-shared/' },
      { path: '^src-(main|renderer)/' },
    ),
    forbid(
      'main-without-renderer',
      'src-main imports nothing from the renderer',
      { path: '^src-main/' },
      { path: '^src-renderer/' },
    ),
    forbid(
      'renderer-without-main',
      'the renderer imports only itself and src-shared',
      { path: '^src-renderer/' },
      { path: '^src-main/' },
    ),
    forbid(
      'renderer-without-node',
      'the renderer is sandboxed',
      { path: '^src-renderer/' },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'renderer-without-main-libraries',
      'the renderer is sandboxed',
      { path: '^src-renderer/' },
      { path: 'node_modules/(better-sqlite3|prom-client|toxiproxy-node-client)/' },
    ),
    forbid(
      'pure-without-node',
      'src-shared and the Raft core are pure',
      { path: ['^src-shared/', '^src-main/raft/core/'] },
      { dependencyTypes: ['core'] },
    ),
    forbid(
      'shared-uses-pure-libraries',
      'src-shared uses only libraries without side effects',
      { path: '^src-shared/' },
      {
        dependencyTypes: libraries,
        pathNot:
          'node_modules/(zod|yaml|hdr-histogram-js|shlex|htmlparser2|cookie|acorn|acorn-walk|openapi-sampler|@scalar/openapi-upgrader)/',
      },
    ),
    forbid(
      'core-without-libraries',
      'the Raft core uses no library',
      { path: '^src-main/raft/core/' },
      { dependencyTypes: libraries },
    ),
    forbid(
      'electron-only-in-desktop',
      'only src-main/desktop uses Electron',
      { pathNot: '^src-main/desktop/' },
      { path: ['node_modules/electron/', '^electron$'] },
    ),
    forbid(
      'sqlite-only-in-store',
      'only the store opens the database; the janitor uses SQLite for lock files, which the kernel releases when a process dies',
      { pathNot: ['^src-main/store/', '^src-main/lab/processes/', '^src-main/lab/janitor/lock\\.ts$'] },
      { path: ['node_modules/better-sqlite3/', '^better-sqlite3$', 'node_modules/@types/better-sqlite3/'] },
    ),
    forbid(
      'platform-through-its-interface',
      'only src-main/lab/platform knows which operating system it asks',
      { pathNot: '^src-main/lab/platform/' },
      { path: '^src-main/lab/platform/(linux/|macos/|tools\\.ts$)' },
    ),
    forbid('no-tests-in-the-app', 'the app imports nothing from the tests', { path: '^src-' }, { path: '^test/' }),
    forbid('no-cycles', 'import cycles hide the layers, also if they consist of types', {}, { circular: true }),
    forbid(
      'resolvable',
      'the other rules can not check an import that does not resolve',
      {},
      { couldNotResolve: true },
    ),
  ],
  options: {
    baseDir: root,
    tsPreCompilationDeps: true, // type-only imports count too
    tsConfig: { fileName: path.join(root, 'tsconfig.json') },
    doNotFollow: { path: 'node_modules' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'require', 'node', 'default', 'types'],
    },
  },
}
