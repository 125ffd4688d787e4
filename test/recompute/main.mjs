/**
 * Recomputes one of your runs: `node test/recompute/main.mjs RUN`. Reads `faultline.db` and `runs/RUN/` of the data
 * folder (FAULTLINE_DATA, or the default one on Linux). Prints the figures, and on stderr the differences from
 * `report.json`.
 */
import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { compare } from './compare.mjs'
import { readRun } from './read.mjs'
import { recompute } from './recompute.mjs'

const [run] = process.argv.slice(2)
if (run === undefined) {
  process.stderr.write('usage: node test/recompute/main.mjs RUN   (`faultline runs` lists them)\n')
  process.exit(2)
}
const data =
  process.env.FAULTLINE_DATA ?? join(process.env.XDG_DATA_HOME ?? join(homedir(), '.local/share'), 'faultline')
const file = (name) => readFileSync(join(data, 'runs', run, name), 'utf8')

const figures = recompute(readRun(join(data, 'faultline.db'), run, file('history.jsonl')))
process.stdout.write(`${JSON.stringify(figures, null, 2)}\n`)
const { differences, uncovered, unreported } = compare(JSON.parse(file('report.json')), figures)
for (const difference of differences) process.stderr.write(`${difference}\n`)
process.stderr.write(
  `${differences.length} differences; not recomputed: ${uncovered.join(', ')}; not reported: ${unreported.join(', ')}\n`,
)
process.exitCode = differences.length > 0 ? 1 : 0
