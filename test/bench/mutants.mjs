/**
 * Measures how soon the simulator finds each mutant from seeds that no test knows: `node test/bench/mutants.mjs`, with
 * Node 24. Options: `--from SEED` (default: a random one), `--seeds N` (for each mutant; default: 1000).
 */
import { randomInt } from 'node:crypto'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { buildMutant } from '../sim-mutants/build-mutant.ts'
import { mutants } from '../sim-mutants/mutants.ts'

const { values } = parseArgs({
  options: {
    from: { type: 'string', default: String(randomInt(1e6, 1e9)) },
    seeds: { type: 'string', default: '1000' },
  },
})
const [firstSeed, seedsMax] = [Number(values.from), Number(values.seeds)]
const print = (line) => process.stdout.write(`${line}\n`)

const folder = mkdtempSync(join(tmpdir(), 'faultline-mutants-'))
try {
  print(`From seed ${firstSeed}:\n\n| mutant | seeds needed | found by |\n|---|---|---|`)
  const needed = []
  for (const mutant of mutants) {
    const { hunt } = await buildMutant(mutant, folder)
    const { seed, failure } = await hunt(firstSeed, firstSeed + seedsMax - 1)
    needed.push(failure === null ? Infinity : seed - firstSeed + 1)
    print(`| ${mutant.id} | ${failure === null ? `over ${seedsMax}` : needed.at(-1)} | ${failure?.invariant ?? ''} |`)
  }
  print('')
  for (const limit of [...[10, 100, 1000].filter((limit) => limit < seedsMax), seedsMax])
    print(`${needed.filter((seeds) => seeds <= limit).length} of ${mutants.length} found within ${limit} seeds`)
} finally {
  rmSync(folder, { recursive: true, force: true })
}
