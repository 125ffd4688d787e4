/**
 * The files of `npm run test:long` that run last if its time is limited, by subject and in this order. They are the
 * rarer cases of features that other files test too. On a slow computer, none takes more than about 9 minutes.
 * Paths start in this folder.
 */
export const LAST_SUBJECTS = {
  'servers and their drivers': [
    'integration/tap/amqp-drivers.test.ts',
    'integration/tap/mongodb-drivers.test.ts',
    'integration/tap/redis-drivers.test.ts',
    'integration/tap/sql-drivers.test.ts',
    'integration/engine/languages.test.ts',
    'integration/engine/stores.test.ts',
    'integration/engine/parts.alone.test.ts',
    'integration/engine/kafka.alone.test.ts',
    'integration/faults/power-cut.test.ts',
    'integration/faults/power-cut-flush.alone.test.ts',
  ],
  'drills in the window': [
    'e2e/course.spec.ts',
    'e2e/drills.spec.ts',
    'e2e/game-day.spec.ts',
    'e2e/postmortem.spec.ts',
    'e2e/sealed-drill.spec.ts',
    'e2e/training.spec.ts',
    'e2e/training.alone.spec.ts',
  ],
  'faults and load on clusters': [
    'integration/faults/etcd.test.ts',
    'integration/faults/force-members.test.ts',
    'integration/faults/inside.test.ts',
    'integration/faults/operator.test.ts',
    'integration/faults/network.alone.test.ts',
    'integration/faults/process.alone.test.ts',
    'integration/engine/conditions.alone.test.ts',
    'integration/engine/repeat.alone.test.ts',
    'integration/engine/until-recovered.alone.test.ts',
    'integration/workload.alone.test.ts',
  ],
  'clusters in the window': [
    'e2e/compare.spec.ts',
    'e2e/fuzz.spec.ts',
    'e2e/playground.spec.ts',
    'e2e/browsing.alone.spec.ts',
    'e2e/repeat.alone.spec.ts',
    'e2e/sample.alone.spec.ts',
  ],
  'examples, exports, installation and macOS': [
    'integration/engine/help-promises.test.ts',
    'integration/engine/scenarios.test.ts',
    'integration/engine/toolkit.test.ts',
    'integration/engine/toolkit-systems.test.ts',
    'integration/exports.test.ts',
    'integration/engine/installed.test.ts',
    'integration/platform/deaths.test.ts',
    'integration/platform/verdicts.alone.test.ts',
  ],
  'the simulator, and statistical rates': [
    'unit/raft/sim/mutants.test.ts',
    'unit/report/comparison-rates.test.ts',
    'unit/report/gate-rates.test.ts',
    'integration/sim.test.ts',
    'integration/engine/comparison.test.ts',
  ],
}
