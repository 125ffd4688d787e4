/** Code asks a fault's definition for a trait, such as `deploys`. A comparison with a name would miss the next fault. */
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { faultKinds } from '@shared/plan/faults'
import { inRoot } from '../../../../src-main/setup/places.mjs'

/** The beginnings of the paths that may do so. */
const ALLOWED = [
  // They choose the faults that they inject or offer, or translate each one.
  'src-main/checkup/',
  'src-main/export/chaos-mesh',
  'src-renderer/screens/live/serviceActions.ts',
  // They have kinds of their own with the same names: of attempts, questions, simulated faults, failpoints, loads, actions and retests.
  'src-main/call-by-call/',
  'src-main/cluster/node-process.ts',
  'src-main/load/schedule.ts',
  'src-main/raft/',
  'src-main/tap/',
  'src-main/timeouts/',
  'src-shared/checkup/history/presence.ts',
  'src-shared/result/charts/sequence.ts',
  // Each has a rule or a sentence about one fault, which a trait would only rename.
  'src-main/faults/exercise.ts',
  'src-main/judge/exercise-elsewhere.ts',
  'src-main/judge/leadership.ts',
  'src-shared/plan/load/loads.ts',
  'src-shared/plan/validation/live-conditions.ts',
  'src-shared/plan/validation/service-checks.ts',
  'src-shared/result/opening/told-fault.ts',
]

const name = `'(?:${faultKinds.map(({ kind }) => kind).join('|')})'`
const BY_NAME = new RegExp(
  [
    String.raw`(?:[fF]ault|\bkind)\b(?:'\])? [!=]== ${name}`, // fault === 'deploy'
    String.raw`\[\s*${name}(?:,\s+${name})+,?\s*\]`, // ['crash', 'pause']
    String.raw`switch \([\w.]*[fF]ault(?:\.kind)?\) \{\s+case ${name}`,
  ].join('|'),
)

const naming = ['src-main', 'src-renderer', 'src-shared']
  .flatMap((root) => readdirSync(inRoot(root), { recursive: true, encoding: 'utf8' }).map((file) => `${root}/${file}`))
  .filter((file) => /\.(ts|vue)$/.test(file) && BY_NAME.test(readFileSync(inRoot(file), 'utf8')))

it('only the listed places compare a fault with a name', () => {
  expect(naming.filter((file) => !ALLOWED.some((place) => file.startsWith(place)))).toEqual([])
})
