/**
 * Plants weaknesses in a copy of the example services, and prints the weaknesses that a check-up names only then.
 *
 *   node test/bench/checkup/planted.mjs [--whole] [NAME[+NAME…]…]
 *
 * Without `--whole`, only the experiments on the affected role or dependency run. Names that `+` joins are planted
 * together, so they must belong to the same system.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { inRoot } from '../../../src-main/setup/places.mjs'

const SHOP = { system: 'shop.yaml', only: 'payments' }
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
const FRAIL = { system: 'frail/system.yaml', switches: 'frail/http.mjs' }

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
const POST_OFFICE = { system: 'post-office/system.yaml', switches: 'post-office/common.mjs' }

/** A setting switches one weakness on, and this edit any number of them. */
const switched = (subject, experiments) =>
  Object.fromEntries(
    Object.entries(experiments).map(([name, only]) => [
      name,
      {
        ...subject,
        only,
        edits: [[subject.switches, 'process.env.WEAKNESS === weakness', `weakness === '${name}' || $&`]],
      },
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
  ...switched({ ...FRAIL, system: 'frail/charges.yaml' }, { 'retried-charge': 'payments-too-late' }),
  ...switched(FRAIL, ON_LINKS),
  ...switched(POST_OFFICE, OF_PROCESSES),
}

const { values, positionals } = parseArgs({ allowPositionals: true, options: { whole: { type: 'boolean' } } })
const before = new Map()
for (const name of positionals.length > 0 ? positionals : Object.keys(WEAKNESSES)) {
  const planted = together(name.split('+'))
  const system = `${planted.system} ${values.whole ? '' : `(${planted.only})`}`.trim()
  if (!before.has(system)) {
    before.set(system, checkUp({ ...planted, edits: [] }))
    print(`${system} as it ships`, before.get(system), [])
  }
  print(name, checkUp(planted), before.get(system).weaknesses)
}

function together(names) {
  const all = names.map((name) => WEAKNESSES[name])
  if (all.some((one) => one === undefined || one.system !== all[0].system))
    throw new Error(`${names.join('+')} must name weaknesses of one system: ${Object.keys(WEAKNESSES).join(', ')}`)
  return { ...all[0], only: all.map(({ only }) => only).join(), edits: all.flatMap(({ edits }) => edits) }
}

function print(name, { weaknesses, rows, seconds }, known) {
  const found = weaknesses.filter(({ id }) => !known.some((one) => one.id === id))
  const runs = new Set(rows.flatMap((row) => row.runs)).size
  const lines = [
    ...found.map(({ id, confirmed, is_expected, sentence }) =>
      [id, ...(confirmed ? [] : ['not confirmed']), ...(is_expected ? ['expected'] : [])]
        .join(', ')
        .concat(`: ${sentence}`),
    ),
    ...rows
      .filter(({ state }) => ['unknown', 'not-tried'].includes(state))
      .map((row) => `${row.id}, ${row.state}: ${row.sentence}`),
  ]
  process.stdout.write(`${name}: ${found.length} found in ${runs} runs and ${Math.round(seconds)} s\n`)
  for (const line of lines) process.stdout.write(`  ${line}\n`)
}

function checkUp({ system, only, set = [], edits }) {
  const dir = mkdtempSync(join(tmpdir(), 'faultline-planted-'))
  try {
    cpSync(inRoot('resources', 'systems'), dir, { recursive: true })
    for (const folder of ['frail', 'post-office'])
      cpSync(inRoot('test', 'services', folder), join(dir, folder), { recursive: true })
    symlinkSync(inRoot('node_modules'), join(dir, 'node_modules'), 'junction')
    for (const [file, piece, replacement] of edits) {
      const text = readFileSync(join(dir, file), 'utf8')
      if (!text.includes(piece)) throw new Error(`${file} no longer has: ${piece}`)
      writeFileSync(join(dir, file), text.replace(piece, replacement))
    }
    const words = ['checkup', join(dir, system), ...set, ...(values.whole ? [] : ['--only', only]), '--trust', '--json']
    const { stdout } = spawnSync(process.execPath, [inRoot('out', 'main', 'cli.js'), ...words], {
      env: { ...process.env, FAULTLINE_DATA: join(dir, 'data') },
      stdio: ['ignore', 'pipe', 'inherit'],
      maxBuffer: Infinity,
    })
    const result = JSON.parse(stdout)
    if (result.error) throw new Error(result.error.message)
    return result
  } finally {
    rmSync(dir, { recursive: true, force: true })
  }
}
