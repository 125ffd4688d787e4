/**
 * Values of a plan with their limits, defaults and help. The types in `plan.ts` and `client.ts` follow from these
 * fields; other fields are beside their readers.
 */
import type { Text } from '../../languages/text'
import { choice, duration, factor, flag, integer, optional, percentage, rate, size, text } from '../field'
import { RETRIES_MAX, RETRY_DEFAULTS } from '../retries'

export const planPhases = ['warmup', 'baseline', 'faults', 'recovery'] as const

/** Names can't contain `-`, `>` or `*`, because proxies are named `n1-n2` and links `n1->n2`. */
export const NAME = /^[A-Za-z][A-Za-z0-9_]{0,15}$/
export const NAME_RULE = 'a name of letters, digits and _ (at most 16, a letter first)'

// `cluster.nodes`

export const nodeFields = {
  id: text({ help: 'name of the node', maxLength: 100, pattern: NAME, like: NAME_RULE }),
  // A node with a lower priority campaigns later, and gives way to nodes with a higher one.
  priority: {
    ...integer({ help: 'nodes with a higher priority are preferred as leader', initial: 100, min: 0, max: 100 }),
    initial: 100,
  },
  learner: { ...flag({ help: 'receives the log but has no vote' }), initial: false },
  zone: optional(text({ help: 'name of its zone', maxLength: 100, pattern: NAME, like: NAME_RULE })),
  // It has ports and links from the start.
  spare: { ...flag({ help: 'does not run until a fault adds it to the cluster' }), initial: false },
  support: {
    ...flag({ help: 'has a task of its own, such as a load balancer: only faults that name it act on it' }),
    initial: false,
  },
}

// `load`

export const loadFields = {
  // It also names the group's proxies: `client-n1`.
  name: {
    ...text({ help: 'name of the client group', maxLength: 100, pattern: NAME, like: NAME_RULE }),
    initial: 'client',
  },
  rate: { ...rate({ help: 'requests per second of the group', min: 0.1, max: 20_000 }), initial: 200 },
  arrivals: {
    ...choice({ help: 'distribution of the intervals between requests', options: ['poisson', 'constant'] }),
    initial: 'poisson' as const,
  },
  keys: { ...integer({ help: 'number of keys', min: 1, max: 1_000_000 }), initial: 100 },
  keyPrefix: {
    ...text({
      help: 'prefix of all keys; groups without one share their keys',
      maxLength: 100,
      pattern: NAME,
      like: NAME_RULE,
    }),
    initial: '',
  },
  // A value contains its key, client, sequence number and checksum.
  valueSize: { ...size({ help: 'size of a value', min: 64, max: 1024 * 1024 }), initial: 128 },
}

const weight = { ...integer({ help: 'weight of this operation', min: 0, max: 1_000_000, unit: '%' }), initial: 0 }
export const mixFields = { put: weight, get: weight, delete: weight, cas: weight, append: weight }

const MS_MAX = 600_000

export const settingFields = {
  connectTimeout: { ...duration({ help: 'timeout for the connection', min: 10, max: MS_MAX }), initial: 1000 },
  readTimeout: {
    ...duration({ help: 'timeout for the response, from the first byte sent', min: 10, max: MS_MAX }),
    initial: 3000,
  },
  pool: optional(
    integer({
      help: 'maximum connections of the group to each node; others wait up to connectTimeout',
      min: 1,
      max: 10_000,
    }),
  ),
  followLeader: {
    ...flag({
      help: 'requests follow the leader, instead of staying with a node until it fails. For described systems',
    }),
    initial: false,
  },
  fallback: optional(
    choice({
      help: 'local: a read that no leader answers goes to any node, and may be stale',
      options: ['local'],
      synonyms: { stale: 'local', follower: 'local' },
    }),
  ),
}

export const policyFields = {
  retry: {
    times: {
      ...integer({ help: 'attempts after the first', min: 1, max: RETRIES_MAX }),
      initial: RETRY_DEFAULTS.times,
    },
    backoff: {
      ...choice({ help: 'growth of the wait: fixed or exponential', options: ['fixed', 'exponential'] }),
      initial: RETRY_DEFAULTS.backoff,
    },
    wait: { ...duration({ help: 'wait before the first retry', min: 0, max: MS_MAX }), initial: RETRY_DEFAULTS.waitMs },
    maxWait: {
      ...duration({ help: 'longest wait before a retry', min: 0, max: MS_MAX }),
      initial: RETRY_DEFAULTS.maxWaitMs,
    },
    jitter: {
      ...choice({ help: 'full = a random time up to the wait, or none', options: ['none', 'full'] }),
      initial: RETRY_DEFAULTS.jitter,
    },
    budget: optional(percentage({ help: 'maximum ratio of retries to operations in the group', min: 0, max: 10 })),
  },
  breaker: {
    failures: {
      ...percentage({ help: 'opens when a larger ratio of the last attempts failed', min: 0.01, max: 0.99 }),
      initial: 0.5,
    },
    of: { ...integer({ help: 'number of last attempts to consider', min: 1, max: 10_000 }), initial: 20 },
    open: {
      ...duration({ help: 'time without attempts; then it lets one through', min: 10, max: MS_MAX }),
      initial: 2000,
    },
  },
  bulkhead: {
    size: integer({ help: 'maximum concurrent attempts', min: 1, max: 100_000 }),
    queue: {
      ...integer({
        help: 'further attempts that wait, up to connectTimeout; others are rejected',
        min: 0,
        max: 100_000,
      }),
      initial: 0,
    },
  },
  rateLimit: {
    rate: rate({ help: 'attempts per second', min: 0.1, max: 20_000 }),
    burst: {
      ...integer({ help: 'attempts that may start at once after idle time', min: 1, max: 100_000 }),
      initial: 1,
    },
    wait: {
      ...duration({ help: 'longest wait of an attempt; otherwise it is rejected', min: 0, max: MS_MAX }),
      initial: 0,
    },
  },
  hedge: {
    after: duration({ help: 'time after which an unanswered read also goes to the next node', min: 1, max: MS_MAX }),
  },
}

/** All settings, as the handbook lists them. */
export const clientFields = { client: settingFields, ...policyFields }

// `slos` and `expect`

export const sloFields = {
  name: text({ help: 'name of the objective', maxLength: 100 }),
  objective: percentage({ help: 'ratio of good requests to reach, e.g. objective: 99%', min: 0.01, max: 1 }),
}

export const goodFields = {
  outcome: { ...choice({ help: 'outcome of a good request', options: ['ok'] }), initial: 'ok' as const },
  within: optional(
    duration({ help: 'longest response time of a good request', min: 0.001, max: 600_000, fractional: true }),
  ),
  check: optional(choice({ help: 'value: a value that was read has to be valid for its key', options: ['value'] })),
}

/**
 * The part of the run or load that an expectation is about; null = all. Without `during`, a fault counts as with
 * `fault-and-after`.
 */
export const scopeFields = {
  fault: optional(text({ help: 'id of a timeline entry', maxLength: 100 })),
  during: optional(
    choice({
      help: 'fault: only while the fault is in force; fault-and-after: until the next fault takes effect, or until the run ends',
      options: ['fault', 'fault-and-after'],
      synonyms: { only: 'fault', force: 'fault', after: 'fault-and-after', recovery: 'fault-and-after' },
    }),
  ),
  phase: optional(choice({ help: 'only this phase', options: planPhases })),
  op: optional(
    choice({
      help: 'only reads or only writes',
      options: ['read', 'write'],
      synonyms: {
        get: 'read',
        reads: 'read',
        put: 'write',
        writes: 'write',
        delete: 'write',
        cas: 'write',
        append: 'write',
      },
    }),
  ),
  group: optional(text({ help: 'name of a client group of the load', maxLength: 100 })),
}

// `alerts`

const HOUR_MS = 3_600_000
/** Requests are counted in steps of this length, so windows are multiples of it. */
export const ALERT_STEP_MS = 100

export const alertFields = {
  burn: factor({
    help: 'burn rate of the error budget above which it fires, e.g. burn: 14.4x',
    min: 0.01,
    max: 1_000_000,
  }),
  long: duration({ help: 'long window for the burn rate, e.g. long: 5s', min: 2 * ALERT_STEP_MS, max: HOUR_MS }),
  short: duration({
    help: 'short window, which lets the alert end soon after the problem, e.g. short: 400ms',
    min: ALERT_STEP_MS,
    max: HOUR_MS,
  }),
  severity: {
    ...choice({ help: 'page: needs a person at once; ticket: can wait', options: ['page', 'ticket'] }),
    initial: 'page' as const,
  },
}

// `drill`

const sentence = (help: Text) => text({ help, maxLength: 1_000 })

export const drillFields = {
  // the only name that a trainee sees before the debrief
  service: text({
    help: 'name of the service that the trainee operates; it must not tell what will fail, e.g. service: Shopping carts',
    maxLength: 60,
  }),
  level: {
    ...integer({
      help: 'difficulty: 1 = a single fault, 2 = combined, 3 = misleading, 4 = two at once',
      min: 1,
      max: 4,
    }),
    initial: 1,
  },
  brief: sentence('what the service does, and who calls it'),
  // These three are derived from the faults if the plan leaves them out.
  cause: optional(sentence('what happened, for the debrief')),
  remedy: optional(sentence('what the handbook advises, for the debrief')),
  lesson: optional(sentence('the one thing to remember, for the debrief')),
}

export const hintField = sentence('a hint; the first one says where to look, the last one nearly tells the cause')

export const messageFields = {
  after: {
    ...duration({ help: 'time from the first fault to the message', min: 0, max: 600_000, usual: 's' }),
    initial: 15_000,
  },
  from: text({ help: 'who writes, e.g. from: Customer support', maxLength: 60 }),
  text: sentence('what they write'),
}
