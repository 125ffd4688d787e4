/** Disk problems: slow fsyncs, a full disk, a disk error. */
import { message } from '@shared/languages/message'
import type { Cause } from '@shared/vocabulary/diagnosis'
import { LOOP_LAG_MS, type Rule } from '../rule'

const TIMES_BASELINE = 10
const TIMES_BASELINE_MEAN = 3
const SLOW_MS = 10

/**
 * The slowest fsync of a second takes at least 10 × baseline and 10 ms, while the event loop is on time. The mean must
 * have tripled too, because a shared disk delays one fsync in a hundred even when all is well.
 *
 * On a leader, every commit waits for the disk. On a follower, only its own log falls behind. etcd considers a P99
 * below 10 ms healthy.
 */
export const slowDisk: Rule = {
  cause: 'slow-disk',
  needs: ['fsync'],
  explainsNothingElse: true, // links and event loops don't wait for the disk
  detect({ second, baseline, isExplained }) {
    return [...second.nodes.values()].flatMap(
      ({ node, reports, fsyncMsMax, fsyncMsMean, fsyncPendingMs, loopLagMs }) => {
        const baselineMs = baseline.of(`fsync ${node}`)
        const slowestMs = Math.max(fsyncMsMax, fsyncPendingMs)
        const isSlow =
          baselineMs !== null &&
          slowestMs >= Math.max(SLOW_MS, TIMES_BASELINE * baselineMs) &&
          Math.max(fsyncMsMean ?? 0, fsyncPendingMs) >= TIMES_BASELINE_MEAN * baselineMs
        if (!isSlow || reports === 0 || loopLagMs >= LOOP_LAG_MS || isExplained(node)) return []
        const evidence = [
          { what: message.evidence.slowestFsync(node), value: slowestMs, usual: baselineMs, unit: 'ms' as const },
          {
            what: message.evidence.loopLag(node),
            value: loopLagMs,
            usual: baseline.of(`lag ${node}`),
            unit: 'ms' as const,
          },
        ]
        return [{ about: node, evidence }]
      },
    )
  },
}

/**
 * A node that can't write stops itself and logs the error. These rules come before `crash`, which is how the same event
 * looks from outside (etcd #3068).
 */
const stoppedWith = (cause: Cause, pattern: RegExp): Rule => ({
  cause,
  needs: ['last-words'],
  detect({ second }) {
    return [...second.nodes.values()].flatMap(({ node, reports, lastWords }) => {
      const found = reports === 0 && lastWords !== null ? pattern.exec(lastWords) : null
      if (found === null) return []
      return [
        {
          about: node,
          isProof: true,
          evidence: [{ what: message.evidence.lastWords(node, found[0]), value: null, usual: null, unit: '' }],
        },
      ]
    })
  },
})

export const diskFull = stoppedWith('disk-full', /ENOSPC.*/)

export const diskError = stoppedWith('disk-error', /EIO.*/)
