/** How a result opens: what happened, which expectations were not met, and what to do. */
import type * as en from '../en/opening'
import { listed } from './grammar'
import { duration } from './numbers'

const RELATIONS = { '<=': '不超过 ', '<': '小于 ', '>=': '至少 ', '>': '大于 ', '==': '为 ', '!=': '不为 ' }

const some = (bad: number, all: number, name = ''): string =>
  `${all.toLocaleString('en')} 个${name && ` ${name} `}请求${bad === all && all > 1 ? '全部' : `中有 ${bad.toLocaleString('en')} 个`}`

export const opening: typeof en.opening = {
  noFault: '没有注入故障。',
  worstOf: (faults, told) => `${faults} 个故障中，影响请求最多的是：${told}`,
  blamedOf: (faults, told) => `${faults} 个故障中，这一个未达标：${told}`,
  several: (faults) => `共注入了 ${faults} 个故障。`,
  atOnce: (told) => `与此同时，${told}`,
  alsoInForce: (faults) => `同时还有 ${faults} 个故障。`,
  tookOver: (node) => `${node} 接任 leader。`,
  badBefore: '在此之前，请求已经在失败。',
  inRun: (seed, account) => `种子为 ${seed} 的那次运行：${account}`,

  users: {
    meanwhile: (hurt, working) =>
      `其间，${hurt.join('，')}${working.length === 0 ? '' : `；${listed(working)} 不受影响`}。`,
    late: (name, bad, all) => `${some(bad, all, name)}响应太慢`,
    failedWith: (name, bad, all, error) => `${some(bad, all, name)}失败，错误为“${error}”`,
    bad: (name, bad, all) => `${some(bad, all, name)}失败或太慢`,
    others: (kinds) => `另有 ${kinds} 种请求也受到影响`,
    otherKinds: (kinds) => `其他 ${kinds} 种请求`,
    inAll: (bad, all) => `整次运行的 ${some(bad, all)}失败或太慢。`,
    notGood: (bad, all) => `整次运行的 ${some(bad, all)}没有得到正常响应。`,
    noneFailed: (all) => `${all.toLocaleString('en')} 个请求无一失败。`,
    onlySlow: (all, ms) => `${all.toLocaleString('en')} 个请求无一失败，但最慢的用了 ${duration(ms)}。`,
  },

  recovery: {
    after: (ms) => `服务在 ${duration(ms)} 后恢复。`,
    withEnd: '故障结束时服务随即恢复。',
    late: (ms) => `故障结束 ${duration(ms)} 后服务才恢复。`,
    never: (ms) => `故障结束 ${duration(ms)} 后，请求仍在失败。`,
    unconfirmed: '观察结束前没有看到服务稳定恢复。',
  },

  data: {
    lost: (writes) =>
      writes === 0 ? '已确认的写入没有丢失。' : `丢失了 ${writes.toLocaleString('en')} 次已确认的写入。`,
    inconsistent: '有客户端读到或覆盖了本不该存在的值。',
    violated: (check, seen) => `检查 ${check} 未通过：${seen}`,
    held: '数据检查全部通过。',
  },

  expectations: {
    title: '期望',
    tally: (met, all) => `${all} 项期望中 ${met} 项达标`,
    name: (metric, scope) => (scope.length === 0 ? metric : `${metric}（${scope.join('，')}）`),
    withFault: (fault) => `故障 ${fault}`,
    inPhase: (phase) => `${phase} 阶段`,
    heading: (name) => name,
    limit: (relation, value) => `${RELATIONS[relation]}${value}`,
    missed: (name, observed, limit) => `${name}为 ${observed}，而计划期望${limit}。`,
    missedWithout: (name) => `${name}未达标。`,
    item: (name, observed, limit) => `${name}：${observed}，期望${limit}`,
    more: (count) => `另有 ${count} 项，见报告中的“期望”。`,
    metrics: {
      availability: '正常响应比例',
      'availability.slices': '正常秒数比例',
      'availability.uptime': '可用时间比例',
      'latency.p50': '响应时间中位数',
      'latency.p90': 'P90 响应时间',
      'latency.p95': 'P95 响应时间',
      'latency.p99': 'P99 响应时间',
      'latency.p999': 'P99.9 响应时间',
      'latency.max': '最长响应时间',
      'response.p50': '响应时间中位数',
      'response.p90': 'P90 响应时间',
      'response.p95': 'P95 响应时间',
      'response.p99': 'P99 响应时间',
      'response.p999': 'P99.9 响应时间',
      'response.max': '最长响应时间',
      recovery: '恢复时间',
      'recovery.from_heal': '故障结束后的恢复时间',
      caught_up: '追平用时',
      'unavailability.longest': '最长中断',
      'leaderless.longest': '最长无 leader 时间',
      'leaderless.total': '无 leader 总时间',
      elections: '选举次数',
      goodput: '正常响应速率',
      attempts: '每个请求的尝试次数',
      calls: '每个请求的调用次数',
      connections: '每个请求的新建连接数',
      early_retries: '过早重试的次数',
      abandoned_calls: '无人等待的调用数',
      wrong_answers: '错误响应数',
      failures: '失败请求数',
      exits: '意外退出次数',
      'exits.final': '未能重启的进程数',
      'shutdown.dropped': '停止时丢弃的调用数',
      'shutdown.killed': '被强制结束的进程数',
      'startup.errors': '启动后的错误数',
      'startup.time': '启动用时',
      'workers.resumed': 'worker 恢复工作的用时',
      lost_writes: '丢失的写入数',
      linearizable: '数据一致性',
      'effects.findings': '发现的问题数',
      'effects.lost': '丢失的效果数',
      'effects.half_done': '只做了一半的请求数',
      'effects.done_twice': '重复执行的效果数',
      'effects.wrong_answers': '错误响应数',
      check: '检查',
      slo: 'SLO',
    },
  },

  advice: {
    again: '改完之后，用同一个种子重跑计划。',
    general: (advice) => `${advice}（一般性建议，未在此验证。）`,
    fallback: '如果请求可以不依赖出故障的部分，就给调用加上较短的超时和降级方案；否则增加一个可以接替的备用实例。',
    failover: '缩短发现故障的时间，并让客户端立即找到新的 leader。用对比可以找出最合适的超时。',
    overload: '立即拒绝超出容量的请求，限制队列长度，并给重试设置预算。',
    stale: '只从已向多数派确认过身份的 leader 读取。',
    regression: '找出导致变差的改动。如果这是有意为之，请重新保存基准。',
    gatePassed: '无需处理，这些计划不妨碍这次改动。',
    gateOpen: '排除表中的原因，或增加运行次数，然后重新运行门禁。',
    repeatHeld: '无需修复。增加运行次数可以让结论更可靠。',
  },
}
