/**
 * Translates measured election timeouts into the settings of other systems. Option names, limits and defaults come from
 * the source code of these systems, or from their documentation. A text can be pasted as it is, so what a file has
 * already is not in it.
 */
import { message } from '../../languages/message'
import type { RaftSettings } from '../../raft'
import type { SettingsToPaste } from '../../run/studies/comparison'

const say = message.pasting
const { sentences } = message.grammar

type Timers = Pick<RaftSettings, 'heartbeatMs' | 'electionTimeoutMs'>

/** Returns the settings for systems that use Raft or something similar, closest first. */
export function settingsToPaste({
  heartbeatMs,
  electionTimeoutMs: [shortestMs, longestMs],
}: Timers): SettingsToPaste[] {
  return [
    etcd(heartbeatMs, shortestMs, longestMs),
    ...hashicorp(shortestMs),
    cockroach(shortestMs),
    ...tikv(shortestMs),
    kafka(shortestMs),
    mongo(shortestMs),
    sentinel(longestMs),
  ]
}

/**
 * etcd does not start with a longer election timeout, or with fewer heartbeats in it (`Validate` in
 * server/embed/config.go).
 */
const ETCD_TIMEOUT_MAX_MS = 50_000
const ETCD_HEARTBEATS_MIN = 5

/** etcd counts time in heartbeats and draws a timeout of n to 2n − 1 of them. */
function etcd(heartbeatMs: number, shortestMs: number, longestMs: number): SettingsToPaste {
  const timeoutMs = Math.min(shortestMs, ETCD_TIMEOUT_MAX_MS)
  const intervalMs = Math.max(1, Math.floor(Math.min(heartbeatMs, timeoutMs / ETCD_HEARTBEATS_MIN)))
  const heartbeats = Math.floor(timeoutMs / intervalMs)
  const isExact = timeoutMs === shortestMs && Math.abs(longestMs - 2 * shortestMs) <= 0.1 * longestMs
  const notes = [
    say.etcd.timeouts(heartbeats, 2 * heartbeats - 1, heartbeats * intervalMs, (2 * heartbeats - 1) * intervalMs),
    ...(isExact ? [] : [say.etcd.differs(shortestMs, longestMs)]),
    ...(timeoutMs < shortestMs ? [say.etcd.tooLong] : []),
    say.etcd.allMembers,
  ]
  return {
    system: 'etcd',
    since: '3.0',
    text: `--heartbeat-interval=${intervalMs} --election-timeout=${timeoutMs}`,
    limits: sentences(notes),
  }
}

/**
 * Consul and Vault multiply the timeouts of hashicorp/raft (heartbeat 1 s, election 1 s, lease 0.5 s) by 1 to 10.
 * Contact with the leader does not reset the timer, so a node may campaign only after three times the timeout.
 */
function hashicorp(shortestMs: number): SettingsToPaste[] {
  const multiplier = within(1, Math.ceil(shortestMs / 1_000), 10)
  const contact = say.multiplier(multiplier, shortestMs < 1_000 ? 'least' : shortestMs > 10_000 ? 'most' : null)
  return [
    {
      system: 'Consul',
      since: '0.7',
      text: `performance {\n  raft_multiplier = ${multiplier}\n}`,
      limits: sentences([contact, say.consul]),
    },
    {
      system: say.vault.name,
      since: '1.4',
      text: `performance_multiplier = ${multiplier}`,
      limits: sentences([say.vault.place, contact]),
    },
    {
      system: 'hashicorp/raft',
      since: '1.0',
      text: [
        `config.HeartbeatTimeout = ${shortestMs} * time.Millisecond`,
        `config.ElectionTimeout = ${shortestMs} * time.Millisecond`,
        `config.LeaderLeaseTimeout = ${Math.max(5, Math.floor(shortestMs / 2))} * time.Millisecond`,
      ].join('\n'),
      limits: say.hashicorp(shortestMs, 3 * shortestMs),
    },
  ]
}

/** Versions before 23.1 tick every 200 ms. */
const COCKROACH_TICK_MS = 500
/** Its default. A heartbeat takes 2 ticks, so with fewer a single late one would start elections. */
const COCKROACH_TICKS_MIN = 4

function cockroach(shortestMs: number): SettingsToPaste {
  const ticks = Math.max(COCKROACH_TICKS_MIN, Math.ceil(shortestMs / COCKROACH_TICK_MS))
  return {
    system: 'CockroachDB',
    since: '23.1',
    text: `COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS=${ticks}`,
    limits: say.cockroach(ticks, ticks === COCKROACH_TICKS_MIN),
  }
}

/** TiKV's defaults. A tick is 1 s and a heartbeat takes 2, so 5 ticks leave time for a late one. */
const TIKV_TICKS = 10
const TIKV_TICKS_MIN = 5
/**
 * `raftstore.peer-stale-state-check-interval` is 5 min by default, and TiKV does not start if that is less than two
 * election timeouts.
 */
const TIKV_TICKS_MAX = 150

/**
 * A leader of TiKV serves reads from its lease, 9 s by default, without asking the others. So no store may elect a new
 * leader sooner, also while the stores restart one after another: the leases have to be shorter everywhere first.
 * (`validate` in raftstore/src/store/config.rs)
 */
function tikv(shortestMs: number): SettingsToPaste[] {
  const ticks = within(TIKV_TICKS_MIN, Math.ceil(shortestMs / 1_000), TIKV_TICKS_MAX)
  const [header, election, lease] = [
    '[raftstore]',
    `raft-election-timeout-ticks = ${ticks}`,
    `raft-store-max-leader-lease = "${ticks - 1}s"`,
  ]
  const place = say.tikv.place
  const meaning = say.tikv.timeouts(ticks, 2 * ticks)
  const shared = { since: '5.0' }
  if (ticks >= TIKV_TICKS)
    return [
      {
        system: 'TiKV',
        ...shared,
        text: [header, election].join('\n'),
        limits: sentences([meaning, say.tikv.allStores, place]),
      },
    ]
  return [
    {
      system: say.tikv.step(1),
      ...shared,
      text: [header, lease].join('\n'),
      limits: sentences([say.tikv.first, place]),
    },
    {
      system: say.tikv.step(2),
      ...shared,
      text: [header, lease, election].join('\n'),
      limits: sentences([meaning, say.tikv.second]),
    },
  ]
}

/**
 * The leader answers a fetch after up to 500 ms if there is nothing new (`MAX_FETCH_WAIT_MS` in KafkaRaftClient.java).
 */
const KAFKA_FETCH_WAIT_MS = 500

function kafka(shortestMs: number): SettingsToPaste {
  const fetchMs = KAFKA_FETCH_WAIT_MS + Math.max(KAFKA_FETCH_WAIT_MS, shortestMs)
  return {
    system: 'Kafka (KRaft)',
    since: '3.3',
    text: [
      `controller.quorum.fetch.timeout.ms=${fetchMs}`,
      `controller.quorum.election.timeout.ms=${Math.max(1_000, shortestMs)}`,
    ].join('\n'),
    limits: say.kafka(KAFKA_FETCH_WAIT_MS),
  }
}

function mongo(shortestMs: number): SettingsToPaste {
  return {
    system: 'MongoDB',
    since: '3.2',
    text: [
      'cfg = rs.conf()',
      `cfg.settings.electionTimeoutMillis = ${Math.max(4_000, shortestMs)}`,
      'rs.reconfig(cfg)',
    ].join('\n'),
    limits: say.mongo,
  }
}

/**
 * Sentinel does not use Raft. It pings every second, and counts a server as down after this time without an answer.
 * This is a command, because a pasted line would lose against the one further down in the stock sentinel.conf.
 */
function sentinel(longestMs: number): SettingsToPaste {
  return {
    system: 'Redis Sentinel',
    since: '2.8',
    text: `redis-cli -p 26379 SENTINEL SET mymaster down-after-milliseconds ${Math.max(1_000, longestMs)}`,
    limits: say.sentinel,
  }
}

const within = (least: number, value: number, most: number): number => Math.min(Math.max(value, least), most)
