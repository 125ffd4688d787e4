/**
 * What `npm test` runs: the checks, the unit tests, and each feature with real processes at least once. All other
 * files belong to `npm run test:long`. Paths start in this folder.
 */

/** These need no server beyond Toxiproxy, etcd and Compose's command line, and no container engine. */
export const TESTS_OF_FEATURES = {
  'a run and its reports': ['integration/engine/run.test.ts', 'integration/engine/report.test.ts'],
  'your own services': ['integration/engine/tutorial.alone.test.ts', 'integration/engine/named-requests.test.ts'],
  'compose projects': ['integration/engine/resolved-project.test.ts', 'integration/engine/round-trip.test.ts'],
  recording: ['integration/engine/record.test.ts'],
  'third parties': ['integration/engine/third-parties.test.ts'],
  'faults on links and on single calls': [
    'integration/faults/service-links.test.ts',
    'integration/faults/single-calls.test.ts',
  ],
  'faults from the load': ['integration/faults/traffic.alone.test.ts'],
  'checks of the data, check-up, call by call, gate': ['integration/engine/blind-spots.alone.test.ts'],
  'checking a weakness again': ['integration/engine/recheck.alone.test.ts'],
  timeouts: ['integration/engine/timeouts.test.ts'],
  comparisons: ['integration/engine/study.test.ts'],
  'export to other engines': ['integration/engine/elsewhere.alone.test.ts'],
  drills: ['integration/engine/drill.test.ts'],
  'the Raft store, and etcd': [
    'integration/node.test.ts',
    'integration/node-durability.test.ts',
    'integration/engine/etcd.test.ts',
  ],
  'nothing stays behind': ['integration/janitor/janitor.test.ts', 'integration/store/killed.test.ts'],
  'the window, and faults inside nodes': [
    'e2e/tour.alone.spec.ts',
    'e2e/result.spec.ts',
    'e2e/save.spec.ts',
    'e2e/security.spec.ts',
  ],
}

/** Mutants, statistical rates, and tests that try thousands of plans or connections, or run whole suites. */
export const LONG_UNIT_TESTS = [
  'unit/raft/sim/mutants.test.ts',
  'unit/report/comparison-rates.test.ts',
  'unit/report/figure-comparison.test.ts',
  'unit/report/gate-rates.test.ts',
  'unit/setup/test-runner.test.ts',
  'unit/plan/dry-run.test.ts',
  'unit/plan/fuzz.test.ts',
  'unit/checkup/battery.test.ts',
  'unit/applications/containers/tunnel.test.ts',
]
