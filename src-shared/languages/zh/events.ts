/** The sentences about the events of a run, for the live log, the terminal and the report's log. */
import type * as en from '../en/events'
import { leading, listed } from './grammar'

interface Members {
  voters: readonly string[]
  learners: readonly string[]
}
const learnersOf = ({ learners }: Members): string => (learners.length === 0 ? '' : `；learner：${listed(learners)}`)
const membersOf = (members: Members): string => `投票成员：${listed(members.voters)}${learnersOf(members)}`
const on = (targets: readonly string[]): string => (targets.length === 0 ? '' : `：${targets.join('、')}`)

const phases: Record<string, string> = {
  preflight: '预检',
  warmup: '预热',
  baseline: '基线',
  faults: '故障',
  recovery: '恢复',
  cleanup: '清理',
}

export const events: typeof en.events = {
  sources: { lab: '环境', load: '负载', alert: '告警', guard: '保护', cleanup: '清理' },
  phase: (phase) => `进入${phases[phase] ?? phase}阶段。`,
  continued: (run) => `沿用运行 ${run} 的系统，未重新启动。`,
  loadStart: '开始施加负载。',
  loadEnd: '停止施加负载。',
  started: (node, pid) => `${node} 已启动（pid ${pid}）。`,
  ready: (node) => `${node} 已就绪，可以接收请求。`,
  killed: (node, signal, expected) => `${node} ${expected ? '' : '意外'}被杀（${signal}）。`,
  exited: (node, code, expected) => `${node} ${expected ? '' : '意外'}退出，退出码 ${code ?? '未知'}。`,
  portClosed: (node) => `${node} 的端口意外关闭，但它的进程或容器仍在运行。`,
  portOpened: (node) => `${node} 重新开始接受连接。`,
  lastWords: (node, text) => `${node} 自行停止：${text}`,
  elected: (node, term) => `${node} 当选 leader，任期 ${term}。`,
  follows: (node, leader, term) =>
    leader === null
      ? `${node} 在任期 ${term} 中是 follower，尚不知道 leader 是谁。`
      : `${node} 跟随 ${leader}，任期 ${term}。`,
  reports: (node, role) => (role === 'running' ? `${node} 未报告可识别的角色。` : `${node} 报告自己是 ${role}。`),
  learns: (node, term) => `${node} 在任期 ${term} 中是 learner。`,
  campaign: (node, term, pre) =>
    pre ? `${node} 发起预投票（PreVote），试探能否在任期 ${term} 当选。` : `${node} 发起选举，任期 ${term}。`,
  quorumLost: (node, term) => `${node} 联系不上多数派，主动退位，任期 ${term}。`,
  truncated: (node, from, to, term) =>
    `${node} 未提交的日志 ${to === from ? from : `${from}～${to}`} 被任期 ${term} 的日志覆盖。`,
  suspected: (node, leader, silent) => `${node} 怀疑 leader ${leader} 失联：已静默 ${silent}。`,
  checked: (node, leader, isGone) =>
    `${node} 向其他节点求证 leader ${leader} 的状态：${isGone ? '多数派也联系不上它' : '仍有节点联系得上它，或者日志更新'}。`,
  timeoutChanged: (node, from, to, isRaised, reason) =>
    `${node} 把最短选举超时从 ${from} ${isRaised ? '调大' : '调小'}到 ${to}（${reason}）。`,
  timeoutReason: (link) =>
    link === null
      ? 'leader 失联'
      : `到 ${link.peer} 的往返时间 ${link.smoothedMs.toFixed(1)} ± ${link.varianceMs.toFixed(1)} ms`,
  diskStalled: (node, wasLeader, silent) => `${node} 写盘已卡住 ${silent}，恢复之前${wasLeader ? '退位' : '不参选'}。`,
  transfer: {
    begun: (node, to, term) => `${node} 开始把 leader 切给 ${to}，任期 ${term}。`,
    done: (node, to) => `${node} 已把 leader 切给 ${to}。`,
    'given-up': (node, to) => `${to} 没有及时接手，${node} 放弃切换 leader。`,
    unknown: (node, to) => `${node} 已通知 ${to} 接手，但还没有结果，暂时不知道是否成功。`,
  },
  membership: {
    learner: (node, index, members) => `${node} 加入 learner，自日志 ${index} 起（${membersOf(members)}）。`,
    joint: (node, index, members, outgoing) =>
      `${node} 开始成员变更（联合共识），日志 ${index}：决议需要 ${listed(outgoing)} 的多数派和 ${listed(members.voters)} 的多数派同时同意${learnersOf(members)}。`,
    final: (node, index, members) => `${node} 完成成员变更，日志 ${index}（${membersOf(members)}）。`,
    forced: (node, index, members) => `${node} 被强制改用新的投票成员，其日志止于 ${index}（${membersOf(members)}）。`,
    undone: (node, index, members) => `${node} 回退成员变更，日志 ${index}（${membersOf(members)}）。`,
  },
  snapshot: {
    installed: (node, index) => `${node} 装载了 leader 的快照，截至日志 ${index}。`,
    full: (node, index) => `${node} 写入全量快照，截至日志 ${index}。`,
    changes: (node, index) => `${node} 写入增量快照，截至日志 ${index}。`,
  },
  fault: {
    planned: (what, targets) => `${leading(what)}到达注入时机${on(targets)}`,
    requested: (what, targets) => `${leading(what)}开始注入${on(targets)}`,
    acknowledged: (what, targets) => `${leading(what)}已生效${on(targets)}`,
    observed: (what, targets) => `${leading(what)}的影响已确认${on(targets)}`,
    'undo-requested': (what) => `${leading(what)}开始撤销`,
    undone: (what) => `${leading(what)}已撤销`,
    'observed-gone': (what) => `${leading(what)}的影响已消失`,
    failed: (what, targets) => `${leading(what)}未能执行${on(targets)}`,
  },
  measured: (what, size) => `${leading(what)}的实测强度：${size}`,
  notMeasured: '未测量',
  size: (what, size, n) => `${what}，${size}（n = ${n}）`,
  withDetail: (sentence, detail) => `${sentence}${detail === null ? '' : `（${detail.replace(/[.。]$/, '')}）`}。`,
  guard: (when, observed) => `触发保护条件“${when}”，运行停止（实测 ${observed}）。`,
  guardByFailures: (when, ratio) => `触发保护条件“${when}”，运行停止（${ratio} 的请求失败）。`,
  cleanup: (what, ok) => (ok ? `清理：${what}` : `清理失败，未能确认“${what}”`),
  calibration: {
    hop: (added, path) =>
      path === 'tap'
        ? `分接器让每次服务调用增加 ${added}`
        : `Toxiproxy 让${path === 'client' ? '客户端路径' : '节点间链路'}的往返时间增加 ${added}`,
    fsync: (time) => `一次 fsync 耗时 ${time}`,
    timer: (late) => `压测端定时器晚 ${late}`,
    measured: (costs) => `监测开销：${costs.join('，')}。`,
    notMeasured: '未测量监测开销。',
    missing: (what) => `未测量：${what.join('；')}。`,
  },
}
