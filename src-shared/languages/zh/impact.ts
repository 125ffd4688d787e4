/** The texts of results that only named requests and services have. */
import type * as en from '../en/impact'
import { leading } from './grammar'
import { duration } from './numbers'

const joined = (names: readonly string[]): string => names.join('、')

export const impact: typeof en.impact = {
  title: '故障对各请求的影响',
  noFault: '基线',
  unsent: (requests) => `${requests} 个未发出`,
  notConfirmed: '（未确认生效）',
  in: (fault, sentence) => `${leading(fault)}期间：${sentence}`,
  together: (faults) => `（与 ${joined(faults)} 同时）`,
  failedWith: (request, error) => `${request} 失败，错误为“${error}”`,
  badBefore: '（此前已在失败）',
  legend: '正常响应占比 · 等待时间中位数 · 最常见的错误。✓ 正常，△ 变慢或部分失败，✕ 大多过慢或失败。',
  hung: {
    ok: (names, ms) => `部分 ${joined(names)} 请求卡了 ${duration(ms)} 后成功。`,
    failed: (names, ms, error) => `部分 ${joined(names)} 请求卡了 ${duration(ms)} 后失败，错误为“${error}”。`,
    waiting: (names, ms) => `部分 ${joined(names)} 请求卡了 ${duration(ms)}，故障结束时仍在等待。`,
  },
  hungNote: '这几个请求在读超时之后继续等待。在所有统计中，它们仍算作超时。',

  requests: '各请求的结果',
  requestsSummary: (all, failing) =>
    `${all} 种请求，${failing.length === 0 ? '全部正常' : `${joined(failing)} 有异常响应`}`,
  wholeRun: '整次运行',
  byFault: '各故障期间',
  columns: {
    fault: '故障',
    request: '请求',
    requests: '请求数',
    good: '正常',
    p50: '等待中位数',
    p99: '等待 P99',
    max: '最长等待',
    errors: '错误',
    error: '最常见的错误',
    errorCount: '次数',
  },
  requestsNote:
    '计划在故障生效期间发出的请求，以及故障开始时尚未完成并因此受损的请求，计入该故障。等待时间包含失败的请求。每个请求的状态码和错误见 history.jsonl。',

  links: {
    title: '服务间调用',
    perRequest: '每个用户请求引起的调用',
    fed: (bytes) => `推送：共 ${bytes}`,
    calls: (n) => `${n} 次调用`,
    statements: (n) => `${n} 条语句`,
    connections: (n) => `${n} 个连接`,
    per: (names) => `/ ${names === null ? '请求' : names.join(' 或 ')}`,
    attributed: '调用次数除以在基线中引起这些调用的请求数。',
    notAttributed: (links) => `从基线看不出 ${joined(links)} 上的调用由哪些请求引起，所以除以全部请求数。`,
    notRead: '无法解析调用的链路显示发送的字节数和新建连接数，均除以全部请求数。',
    background: (from, to, routes) => `${from} 还会在后台调用 ${to}（${routes.join('、')}），这些调用不计入。`,
    partOf: (fault) => `${fault}（部分时段）`,
    unseen: {
      hanging: (faults) => `${leading(joined(faults))}期间，任何建连请求都会挂起。这类尝试看不到，连接超时也看不到。`,
      refused: (faults) => `${leading(joined(faults))}期间，任何建连请求都会被拒绝。这类尝试看不到。`,
    },
    gaveUpOnce: (from, to, time, isRetried) =>
      `${from} 等待 ${to} ${time} 后放弃${isRetried === null ? '' : isRetried ? '，随后再次调用' : '，没有重试'}`,
    gaveUpOften: (from, to, time, times, isAtLeast) =>
      `${from} 等待 ${to} ${time} 后放弃，每个请求${isAtLeast ? '至少' : ''} ${times} 次`,
    gaveUpOnStep: (from, to, time, isRetried) =>
      `${from} 等待 ${to} 的响应 ${time} 后放弃${isRetried ? '，随后再次发送该语句' : ''}；如果它的超时还包含登录等更早的步骤，实际超时会更长`,
    took: (from, to, time) => `${from} 对 ${to} 的调用最长耗时 ${time}`,
    unanswered: (from, to, time) => `${from} 对 ${to} 的调用最长 ${time} 没有得到响应`,
    during: (finding, faults) => `${finding}（${leading(joined(faults))}期间）。`,
    details: '服务间链路',
    summary: (n) => `${n} 条链路的调用、超时和流量`,
    columns: {
      link: '链路',
      fault: '故障',
      requests: '用户请求数',
      calls: '调用数',
      perRequest: '每请求调用数',
      failed: '失败',
      background: '后台调用',
      givenUp: '放弃',
      timeout: '超时',
      connections: '新建连接',
      sent: '发送字节',
      received: '接收字节',
      unseen: '未见的建连',
      errors: '错误码',
    },
    unseenAttempts: { hanging: '挂起', refused: '被拒绝' },
    note: '失败：响应的状态码是 5xx、429 或对应的 gRPC 错误码，数据库拒绝登录或无法完成工作，或对端关闭了连接。放弃：调用方关闭了连接或取消了调用。只有当调用方一再在大致相同的时间后放弃，而且它自己的客户端仍在等待时，才认定为超时。未列出超时的调用方也可能设有超时，只是本次运行没有触发。',
    charts: { calls: '调用', bytes: '发送字节' },
    chartCaption: '每个请求',
    seriesPer: (link, names) => `${link} / ${names.join(' 或 ')}`,
  },

  outcomes: {
    ok: '响应符合描述文件的预期',
    fail: '请求没有生效，或读请求没有得到正常响应',
    unknown: '写请求没有得到正常响应，可能已经生效',
  },
  outcomeTerm: '响应符合预期；不符合预期，且没有改变任何东西；不符合预期，但写请求可能已生效。',
  goodputNote: '一次尝试是负载生成器发出的一个请求，包含它自己的重试。系统内部的重试不计在内。',
  reproduceNote: '把这次运行的计划保存为 plan.yaml。种子决定目标、请求到达时间和故障时间，但不决定操作系统的调度。',
  timelineSummary: (faults, from, to) => `${from}～${to} 的 ${faults} 个故障、节点、请求、可用率和响应时间`,
}
