/** Made-up result files of trainees. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { DrillResult } from '@shared/run/drills/drill-result'

export const CARTS = { id: '01-carts', service: 'Shopping carts', level: 1 }
export const FLAGS = { id: '03-flags', service: 'Feature flags', level: 1 }
export const TEA = { id: '17-tea-shop', service: 'Tea shop', level: 1 }

/** Returns an attempt in which the trainee found the slow disk. @param day of November; the attempt's id follows from it */
export const attempt = (trainee: string, day: number, more: Partial<DrillResult> = {}): DrillResult => ({
  faultlineDrillResult: 1,
  trainee,
  run: `202611${String(day).padStart(2, '0')}-090000-k3f9`,
  started: `2026-11-${String(day).padStart(2, '0')}T09:00:00.000Z`,
  drill: CARTS,
  points: 90,
  parts: { declare: 20, diagnosis: 30, damage: 30, process: 10 },
  declaration: 'declared',
  declared_ms: 12_000,
  failures: [{ cause: 'slow-disk', named: true }],
  suspected: { causes: ['slow-disk'], text: '' },
  damage: { trainee: 900, unattended: 6_000 },
  hints: 0,
  ...more,
})

const mistaken: Partial<DrillResult> = {
  points: 25,
  parts: { declare: 15, diagnosis: 0, damage: 0, process: 10 },
  declared_ms: 70_000,
  failures: [{ cause: 'slow-disk', named: false }],
  suspected: { causes: ['latency'], text: 'Writes are slow' },
  damage: { trainee: 6_000, unattended: 6_000 },
}
const calm = { drill: FLAGS, declared_ms: null, failures: [], damage: { trainee: 0, unattended: 0 } }

/** Two of three miss the slow disk at first. One of them repeats the drill, and one attempt is void. */
export const TEAM: DrillResult[] = [
  attempt('Ada', 1),
  attempt('Bo', 2, mistaken),
  attempt('陈静', 3, { ...mistaken, points: 10, declaration: 'missed', declared_ms: null }),
  attempt('bo', 4),
  attempt('Ada', 5, { ...calm, points: 100, declaration: 'calm', suspected: { causes: [], text: '' } }),
  attempt('陈静', 6, { ...calm, points: 80, declaration: 'false-alarm', suspected: { causes: [], text: '' } }),
  attempt('Ada', 7, {
    drill: TEA,
    declared_ms: 20_000,
    failures: [{ cause: 'crash', named: true }],
    suspected: { causes: ['crash'], text: '' },
  }),
  attempt('Dan', 8, { points: null, failures: [] }),
]

/** Returns the paths. */
export const writeResults = (folder: string, results: readonly object[]): string[] =>
  results.map((result, i) => {
    const path = join(folder, `${i + 1}.drill-result`)
    writeFileSync(path, JSON.stringify(result))
    return path
  })
