/** Which requests the latencies of a run in progress cover. */

/**
 * During a run, latencies cover the requests that ended in the last second. With fewer than `P99_REQUESTS_MIN` of them,
 * they reach further back until there are enough, up to the longest time. This applies to guards, `when`, the Live
 * screen and drills.
 */
export const LATENCY_WINDOW = { leastMs: 1_000, mostMs: 10_000 }

/** With fewer requests, a P99 depends on chance. */
export const P99_REQUESTS_MIN = 100
