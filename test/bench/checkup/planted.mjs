/**
 * Plants one weakness at a time in a copy of the example services, and prints what a check-up finds that it didn't find
 * before.
 *
 *   node test/bench/checkup/planted.mjs [--whole] [NAME…]
 *
 * Without `--whole`, only the experiments on the affected role or dependency run.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { inRoot } from '../../../src-main/setup/places.mjs'

const SHOP = { system: 'shop.yaml', only: 'payments', set: [] }
const STORE = { system: 'http-service.yaml', only: 'isolate-leader,power-cut', set: ['--set', 'sync=true'] }

/** The weaknesses of `test/services/frail`, each with the experiment that should find it. */
const ON_LINKS = {
  'dead-connection': 'cache-dead-connections',
  'early-retry': 'payments-throttled',
  'head-timeout': 'payments-stalled',
  'partial-body': 'payments-cut-short',
  'cached-error': 'payments-failing',
  'aborted-transaction': 'db-errors',
  'statement-storm': 'db-errors',
  'reconnect-storm': 'db-failing',
  'layered-retries': 'payments-failing',
  'leaked-permit': 'spike-with-errors',
  'endless-queue': 'spike',
  'fallback-timeout': 'payments-fallback',
  'no-bulkhead': 'payments-just-in-time',
  'short-outer-timeout': 'payments-stalled',
}
const FRAIL = { system: inRoot('test', 'services', 'frail', 'system.yaml'), set: [], edits: [] }

/** The same for `test/services/post-office`. */
const OF_PROCESSES = {
  'abrupt-stop': 'store-deploy',
  'endless-stop': 'store-deploy',
  'early-ready': 'api-deploy',
  'blocked-start': 'api-starts-without-rates',
  'exit-at-start': 'api-starts-without-queue',
  'no-second-try': 'api-starts-without-queue',
  'blind-balancer': 'api1-frozen,api1-slow',
  stampede: 'cache-restarts',
  'early-ack': 'mailer-dies',
  'abrupt-worker': 'mailer-deploy',
  'stuck-worker': 'queue-down',
  'dying-worker': 'queue-down',
}
const POST_OFFICE = { ...FRAIL, system: inRoot('test', 'services', 'post-office', 'system.yaml') }

const switched = (subject, experiments) =>
  Object.fromEntries(
    Object.entries(experiments).map(([name, only]) => [
      name,
      { ...subject, only, planted: ['--set', `weakness=${name}`] },
    ]),
  )

/** Each edit is a file, a piece of its text, and what replaces that. */
const WEAKNESSES = {
  'no timeout': { ...SHOP, edits: [['shop/orders.mjs', 'Number(env.PAY_TIMEOUT_MS ?? 1000)', '0']] },
  'unbounded retries': {
    ...SHOP,
    edits: [
      ['shop/orders.mjs', 'Number(env.PAY_RETRIES ?? 0)', 'Infinity'],
      ['shop/http.mjs', 'error.status < 500) throw error', '$&\nawait new Promise((next) => setTimeout(next, 50))'],
    ],
  },
  'no reconnect': {
    ...SHOP,
    edits: [
      ['shop/http.mjs', 'const agent = new Agent({ keepAlive })', '$&\nlet broken = null'],
      ['shop/http.mjs', 'const signal = ', 'if (broken) return reject(broken)\n$&'],
      [
        'shop/http.mjs',
        ".on('error', lost)",
        "$&.on('error', () => signal?.aborted || (broken = failure(502, 'closed')))",
      ],
    ],
  },
  'an answer before the sync': {
    ...STORE,
    edits: [
      ['http-service.mjs', "{ flush: sync === 'true' }", '{ flush: ++save.count % 200 === 0 }'],
      ['http-service.mjs', 'let writes = 0', '$&\nsave.count = 0'],
    ],
  },
  // It also answers reads by itself, which is safe only for a leader that steps down in time.
  'a leader that never steps down': {
    ...STORE,
    edits: [
      ['http-service.mjs', 'if (leads && !(await confirm({}))) leads = false', 'if (leads) await confirm({})'],
      ['http-service.mjs', 'if (!(await confirm(entry', "if (method === 'PUT' && !(await confirm(entry"],
    ],
  },
  'retried-charge': {
    ...FRAIL,
    system: inRoot('test', 'services', 'frail', 'charges.yaml'),
    only: 'payments-too-late',
    planted: ['--set', 'weakness=retried-charge'],
  },
  ...switched(FRAIL, ON_LINKS),
  ...switched(POST_OFFICE, OF_PROCESSES),
}

const { values, positionals } = parseArgs({ allowPositionals: true, options: { whole: { type: 'boolean' } } })
const before = new Map()
for (const [name, weakness] of Object.entries(WEAKNESSES)) {
  if (positionals.length > 0 && !positionals.includes(name)) continue
  const system = `${basename(weakness.system)} ${values.whole ? '' : `(${weakness.only})`}`.trim()
  if (!before.has(system)) {
    before.set(system, findingsIn({ ...weakness, edits: [], planted: [] }))
    print(`${system} as it ships`, before.get(system))
  }
  const isNew = ({ id, finding }) => !before.get(system).some((one) => one.id === id && one.finding === finding)
  print(name, findingsIn(weakness).filter(isNew))
}

function print(name, findings) {
  process.stdout.write(`${name}: ${findings.length === 0 ? 'nothing found' : ''}\n`)
  for (const { id, finding, seen, of, sentence } of findings)
    process.stdout.write(`  ${id}, ${finding}, ${seen} of ${of}: ${sentence}\n`)
}

function findingsIn({ system, only, set, edits, planted = [] }) {
  const dir = mkdtempSync(join(tmpdir(), 'faultline-planted-'))
  try {
    cpSync(inRoot('resources', 'systems'), dir, { recursive: true })
    for (const [file, piece, replacement] of edits) {
      const text = readFileSync(join(dir, file), 'utf8')
      if (!text.includes(piece)) throw new Error(`${file} no longer has: ${piece}`)
      writeFileSync(join(dir, file), text.replace(piece, replacement))
    }
    const words = [
      'checkup',
      resolve(dir, system),
      ...set,
      ...planted,
      ...(values.whole ? [] : ['--only', only]),
      '--trust',
      '--json',
    ]
    const { stdout } = spawnSync(process.execPath, [inRoot('out', 'main', 'cli.js'), ...words], {
      env: { ...process.env, FAULTLINE_DATA: join(dir, 'data') },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const { rows, error } = JSON.parse(stdout)
    if (error) throw new Error(error.message)
    return rows.flatMap(({ id, state, sentence, findings }) =>
      ['found', 'survived', 'promised', 'nothing-new', 'unavoidable', 'single-point'].includes(state)
        ? findings.map((one) => ({ id, ...one }))
        : [{ id, finding: state, seen: 0, of: 0, sentence }],
    )
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}
