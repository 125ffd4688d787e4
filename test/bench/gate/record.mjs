/**
 * Records the runs from which `draw.ts` draws gates.
 *
 * `node test/bench/gate/record.mjs` writes `runs.json` in half an hour. The plan `gate` runs 60 times beside a busy
 * core as it is, and 30 times with twice the election timeout.
 *
 * `node test/bench/gate/record.mjs requests` writes `requests.json` in ten minutes. `requests.yaml` runs in three
 * sessions of 20 runs, and 15 times with a slower network. Use the computer for other work meanwhile, as on a shared
 * runner.
 */
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Worker } from 'node:worker_threads'

const cli = fileURLToPath(new URL('../../../out/main/cli.js', import.meta.url))
const data = mkdtempSync(join(tmpdir(), 'faultline-gate-'))
const isRequests = process.argv[2] === 'requests'
const planName = isRequests ? fileURLToPath(new URL('requests.yaml', import.meta.url)) : 'gate'
const busy = isRequests ? null : new Worker('for (;;);', { eval: true })

/** Returns what a gate reads of each run that counts. @param {string[]} words */
function recorded(...words) {
  const { stdout, stderr } = spawnSync(process.execPath, [cli, 'run', planName, '--json', ...words], {
    env: { ...process.env, FAULTLINE_DATA: data },
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  })
  if (stdout === '') throw new Error(stderr)
  return JSON.parse(stdout)
    .runs.filter(({ counts, valid }) => counts && valid)
    .map(({ run }) => {
      const { end, stopped_by, verdict, valid, plan, expectations, availability, latency_ms, goodput } = JSON.parse(
        readFileSync(join(data, 'runs', run, 'report.json'), 'utf8'),
      )
      const figures = {
        availability: { requests: availability.requests },
        latency_ms: { p99: latency_ms.p99 },
        faults: [],
        goodput: { asked_per_s: goodput.asked_per_s },
      }
      return JSON.stringify({
        run,
        end,
        stopped_by,
        verdict,
        valid,
        summary: '',
        plan: { seed: plan.seed },
        expectations,
        ...figures,
      })
    })
}

try {
  const runs = isRequests
    ? {
        first: recorded('--repeat', '20'),
        second: recorded('--repeat', '20', '--seed', '21'),
        slower: recorded('--repeat', '15', '--seed', '1001', '--set', 'cluster.network.latency=5ms'),
        third: recorded('--repeat', '20', '--seed', '41'),
      }
    : {
        unchanged: recorded('--repeat', '60'),
        slower: recorded('--repeat', '30', '--seed', '1001', '--set', 'cluster.raft.electionTimeout=[300ms, 600ms]'),
      }
  const lists = Object.entries(runs).map(
    ([name, lines]) => `  "${name}": [\n${lines.map((line) => `    ${line}`).join(',\n')}\n  ]`,
  )
  writeFileSync(new URL(isRequests ? 'requests.json' : 'runs.json', import.meta.url), `{\n${lists.join(',\n')}\n}\n`)
} finally {
  await busy?.terminate()
  rmSync(data, { recursive: true, force: true })
}
