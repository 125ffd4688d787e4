/**
 * Values of a plan with their limits, defaults and help. The types in `plan.ts` and `client.ts` follow from these
 * fields; other fields are beside their readers.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { NAME } from '../../services/names'
import { drillCauses } from '../../vocabulary/diagnosis'
import { RETRIES_MAX, RETRY_DEFAULTS } from '../load/retries'
import { choice, duration, factor, flag, integer, optional, percentage, rate, size, text } from '../../yaml/field'
import { orUpTo } from './open-rate'

const NAME_RULE = message.planFields.node.nameRule

export const planPhases = ['warmup', 'baseline', 'faults', 'recovery'] as const

// `cluster.nodes`

export const nodeFields = {
  id: text({ help: message.planFields.node.id, maxLength: 100, pattern: NAME, like: NAME_RULE }),
  // A node with a lower priority campaigns later, and gives way to nodes with a higher one.
  priority: {
    ...integer({ help: message.planFields.node.priority, initial: 100, min: 0, max: 100 }),
    initial: 100,
  },
  learner: { ...flag({ help: message.planFields.node.learner }), initial: false },
  zone: optional(text({ help: message.planFields.node.zone, maxLength: 100, pattern: NAME, like: NAME_RULE })),
  // It has ports and links from the start.
  spare: { ...flag({ help: message.planFields.node.spare }), initial: false },
  support: {
    ...flag({ help: message.planFields.node.support }),
    initial: false,
  },
}

// `load`

export const loadFields = {
  // It also names the group's proxies: `client-n1`.
  name: {
    ...text({ help: message.planFields.load.name, maxLength: 100, pattern: NAME, like: NAME_RULE }),
    initial: 'client',
  },
  rate: orUpTo({ ...rate({ help: message.planFields.load.rate, min: 0.1, max: 20_000 }), initial: 200 }),
  arrivals: {
    ...choice({ help: message.planFields.load.arrivals, options: ['poisson', 'constant'] }),
    initial: 'poisson' as const,
  },
  keys: { ...integer({ help: message.planFields.load.keys, min: 1, max: 1_000_000 }), initial: 100 },
  keyPrefix: {
    ...text({
      help: message.planFields.load.keyPrefix,
      maxLength: 100,
      pattern: NAME,
      like: NAME_RULE,
    }),
    initial: '',
  },
  // A value contains its key, client, sequence number and checksum.
  valueSize: { ...size({ help: message.planFields.load.valueSize, min: 64, max: 1024 * 1024 }), initial: 128 },
}

const weight = { ...integer({ help: message.planFields.load.weight, min: 0, max: 1_000_000, unit: '%' }), initial: 0 }
export const mixFields = (requests: readonly string[]) => Object.fromEntries(requests.map((name) => [name, weight]))

const MS_MAX = 600_000

export const settingFields = {
  connectTimeout: {
    ...duration({ help: message.planFields.client.connectTimeout, min: 10, max: MS_MAX }),
    initial: 1000,
  },
  readTimeout: {
    ...duration({ help: message.planFields.client.readTimeout, min: 10, max: MS_MAX }),
    initial: 3000,
  },
  pool: optional(
    integer({
      help: message.planFields.client.pool,
      min: 1,
      max: 10_000,
    }),
  ),
  followLeader: {
    ...flag({
      help: message.planFields.client.followLeader,
    }),
    initial: false,
  },
  sticky: { ...flag({ help: message.planFields.client.sticky }), initial: false },
  fallback: optional(
    choice({
      help: message.planFields.client.fallback,
      options: ['local'],
      synonyms: { stale: 'local', follower: 'local' },
    }),
  ),
}

export const policyFields = {
  retry: {
    times: {
      ...integer({ help: message.planFields.retry.times, min: 0, max: RETRIES_MAX }),
      initial: RETRY_DEFAULTS.times,
    },
    backoff: {
      ...choice({ help: message.planFields.retry.backoff, options: ['fixed', 'exponential'] }),
      initial: RETRY_DEFAULTS.backoff,
    },
    wait: { ...duration({ help: message.planFields.retry.wait, min: 0, max: MS_MAX }), initial: RETRY_DEFAULTS.waitMs },
    maxWait: {
      ...duration({ help: message.planFields.retry.maxWait, min: 0, max: MS_MAX }),
      initial: RETRY_DEFAULTS.maxWaitMs,
    },
    jitter: {
      ...choice({ help: message.planFields.retry.jitter, options: ['none', 'full'] }),
      initial: RETRY_DEFAULTS.jitter,
    },
    budget: optional(percentage({ help: message.planFields.retry.budget, min: 0, max: 10 })),
  },
  breaker: {
    failures: {
      ...percentage({ help: message.planFields.breaker.failures, min: 0.01, max: 0.99 }),
      initial: 0.5,
    },
    of: { ...integer({ help: message.planFields.breaker.of, min: 1, max: 10_000 }), initial: 20 },
    open: {
      ...duration({ help: message.planFields.breaker.open, min: 10, max: MS_MAX }),
      initial: 2000,
    },
  },
  bulkhead: {
    size: integer({ help: message.planFields.bulkhead.size, min: 1, max: 100_000 }),
    queue: {
      ...integer({
        help: message.planFields.bulkhead.queue,
        min: 0,
        max: 100_000,
      }),
      initial: 0,
    },
  },
  rateLimit: {
    rate: rate({ help: message.planFields.rateLimit.rate, min: 0.1, max: 20_000 }),
    burst: {
      ...integer({ help: message.planFields.rateLimit.burst, min: 1, max: 100_000 }),
      initial: 1,
    },
    wait: {
      ...duration({ help: message.planFields.rateLimit.wait, min: 0, max: MS_MAX }),
      initial: 0,
    },
  },
  hedge: {
    after: duration({ help: message.planFields.hedge.after, min: 1, max: MS_MAX }),
  },
}

// `slos` and `expect`

export const sloFields = {
  name: text({ help: message.planFields.slo.name, maxLength: 100 }),
  objective: percentage({ help: message.planFields.slo.objective, min: 0.01, max: 1 }),
}

export const goodFields = {
  outcome: { ...choice({ help: message.planFields.slo.outcome, options: ['ok'] }), initial: 'ok' as const },
  within: optional(duration({ help: message.planFields.slo.within, min: 0.001, max: 600_000, fractional: true })),
  check: optional(choice({ help: message.planFields.slo.check, options: ['value'] })),
}

/**
 * The part of the run or load that an expectation is about; null = all. Without `during`, a fault counts as with
 * `fault-and-after`.
 */
/** @param named the requests that can be selected by name, besides all reads and all writes */
export const opField = (named: readonly string[]) =>
  optional(
    choice<string>({
      help: message.planFields.expect.op,
      options: [...new Set([...named, 'read', 'write'])],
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
  )

export const scopeFields = {
  fault: optional(text({ help: message.planFields.expect.fault, maxLength: 100 })),
  during: optional(
    choice({
      help: message.planFields.expect.during,
      options: ['fault', 'fault-and-after'],
      synonyms: { only: 'fault', force: 'fault', after: 'fault-and-after', recovery: 'fault-and-after' },
    }),
  ),
  phase: optional(choice({ help: message.planFields.expect.phase, options: planPhases })),
  op: opField([]),
  link: optional(text({ help: message.planFields.expect.link, maxLength: 100 })),
  group: optional(text({ help: message.planFields.expect.group, maxLength: 100 })),
}

// `alerts`

const HOUR_MS = 3_600_000
/** Requests are counted in steps of this length, so windows are multiples of it. */
export const ALERT_STEP_MS = 100

export const alertFields = {
  burn: factor({
    help: message.planFields.alert.burn,
    min: 0.01,
    max: 1_000_000,
  }),
  long: duration({ help: message.planFields.alert.long, min: 2 * ALERT_STEP_MS, max: HOUR_MS }),
  short: duration({
    help: message.planFields.alert.short,
    min: ALERT_STEP_MS,
    max: HOUR_MS,
  }),
  severity: {
    ...choice({ help: message.planFields.alert.severity, options: ['page', 'ticket'] }),
    initial: 'page' as const,
  },
}

// `drill`

export const SENTENCE_CHARS_MAX = 1_000
export const SERVICE_CHARS_MAX = 60

const sentence = (help: Message) => text({ help, maxLength: SENTENCE_CHARS_MAX })

export const drillFields = {
  // the only name that a trainee sees before the debrief
  service: text({
    help: message.planFields.drill.service,
    maxLength: SERVICE_CHARS_MAX,
  }),
  level: {
    ...integer({
      help: message.planFields.drill.level,
      min: 1,
      max: 4,
    }),
    initial: 1,
  },
  brief: sentence(message.planFields.drill.brief),
  // These three are derived from the faults if the plan leaves them out.
  cause: optional(sentence(message.planFields.drill.cause)),
  remedy: optional(sentence(message.planFields.drill.remedy)),
  lesson: optional(sentence(message.planFields.drill.lesson)),
}

export const hintField = sentence(message.planFields.drill.hint)

export const messageFields = {
  after: {
    ...duration({ help: message.planFields.drill.after, min: 0, max: 600_000, usual: 's' }),
    initial: 15_000,
  },
  from: text({ help: message.planFields.drill.from, maxLength: 60 }),
  text: sentence(message.planFields.drill.text),
}

export const changeFields = {
  by: optional(text({ help: message.planFields.drill.by, maxLength: 60 })),
  text: sentence(message.planFields.drill.change),
  // Either it describes a fault `deploy`, or it was made before the drill.
  fault: optional(text({ help: message.planFields.drill.deployment, maxLength: 100 })),
  ago: optional(duration({ help: message.planFields.drill.ago, min: 1_000, max: 30 * 86_400_000 })),
  service: optional(text({ help: message.planFields.drill.changed, maxLength: 100 })),
}

export const answerFields = {
  cause: choice({ help: message.planFields.drill.answer, options: drillCauses }),
  at: optional(text({ help: message.planFields.drill.at, maxLength: 100 })),
}
