/**
 * An election timeout lasts at least this many average round trips, so that variations of the network don't replace a
 * healthy leader. This is etcd's rule (etcd.io/docs, "Tuning", time parameters).
 */
export const ROUND_TRIPS_MIN = 10
