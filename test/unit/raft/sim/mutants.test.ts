/**
 * Tests the checks themselves: the simulator finds each classic mistake with its normal settings, as their README says.
 * UPDATE_TABLE=1 writes the table of the README instead of comparing it.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, describe, expect, it } from 'vitest'
import { buildMutant } from '../../../sim-mutants/build-mutant'
import type { Found } from '../../../sim-mutants/hunt'
import { type Mutant, mutants } from '../../../sim-mutants/mutants'
import { seedIn, tableIn, tableOf, withTable } from '../../../sim-mutants/table'

const TABLE = fileURLToPath(new URL('../../../sim-mutants/README.md', import.meta.url))
const isUpdating = process.env['UPDATE_TABLE'] === '1'
const page = readFileSync(TABLE, 'utf8')

const outDir = mkdtempSync(join(tmpdir(), 'faultline-mutants-'))
afterAll(() => rmSync(outDir, { recursive: true, force: true }))

const hunts = new Map<Mutant, Promise<Found>>()

/**
 * Runs the simulator on a mutant, only once for all tests. Earlier seeds than that of the table found nothing when it
 * was written.
 */
function hunted(mutant: Mutant): Promise<Found> {
  const known = hunts.get(mutant)
  if (known !== undefined) return known
  const firstSeed = (isUpdating ? undefined : seedIn(page, mutant)) ?? mutant.firstSeed ?? 1
  const hunt = buildMutant(mutant, outDir).then((built) => built.hunt(firstSeed, mutant.seedsMax))
  hunts.set(mutant, hunt)
  return hunt
}

describe('the simulator finds', () => {
  it.each(mutants)('mistake $mistake, $id: $what, within $seedsMax seeds', async (mutant) => {
    const { failure } = await hunted(mutant)
    expect(failure, `not found in ${mutant.seedsMax} seeds`).not.toBeNull()
  })

  it('each with the same seed and by the same invariant as in the README', { timeout: 600_000 }, async () => {
    const found: [Mutant, Found][] = []
    for (const mutant of mutants) found.push([mutant, await hunted(mutant)])
    if (isUpdating) writeFileSync(TABLE, withTable(page, tableOf(found)))
    else expect(tableIn(page), 'run with UPDATE_TABLE=1 to update it').toBe(tableOf(found))
  })

  it('no failure in the unchanged core, and each of the eleven mistakes has a mutant', async () => {
    const { hunt } = await buildMutant({ id: 'none', edits: [] }, outDir)
    expect((await hunt(1, 3)).failure).toBeNull() // `simulation.test.ts` runs more seeds
    expect(new Set(mutants.map(({ mistake }) => mistake))).toEqual(
      new Set([
        ...Array.from({ length: 11 }, (_, i) => i + 1),
        'elections',
        'membership',
        'replication',
        'requests',
        'log',
        'snapshots',
        'transport',
      ]),
    )
  })

  it('no stale mutant: an edit that does not apply is an error', async () => {
    const edits = [{ file: 'raft/core/core.ts', find: 'no such line', replace: '' }]
    await expect(buildMutant({ id: 'stale', edits }, outDir)).rejects.toThrow('exactly once')
  })
})
