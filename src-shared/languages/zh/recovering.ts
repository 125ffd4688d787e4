/** The recovery phase that ends when the system has recovered: its syntax, its checks, and what it waits for. */
import type * as en from '../en/recovering'
import { listed } from './grammar'
import { duration } from './numbers'

export const recovering: typeof en.recovering = {
  hold: '服务要连续正常多久才算恢复；至少为选举超时的三倍',

  syntax: {
    neither: (written, until) => `${written} 既不是时长，也不是 ${until}（可带上限：${until} or 20s）`,
    comma: '在花括号中，逗号表示值已结束：上限请用 or 连接，如 until recovered or 20s',
    needsDuration: (phase) =>
      `${phase} 必须是固定时长，因为故障的时间以它的结束为准。只有 warmup 和 recovery 可以按条件结束`,
  },

  checks: {
    faultLasts: (id) => `${id} 持续到运行结束，因此恢复阶段总会运行到上限`,
    dependsOnLength: (metric) =>
      `${metric} 取决于运行时长，而恢复得越快，正常请求就越少：请把它限定到某个故障或 faults 阶段，或给 recovery 设置固定时长`,
  },

  waitsFor: {
    faults: '等待故障结束',
    nodes: (nodes) => `等待 ${listed(nodes)} 恢复运行`,
    leader: '等待各节点确定唯一的 Leader',
    catchUp: (nodes) => `等待 ${listed(nodes)} 追上进度`,
    alerts: '等待告警解除',
    guards: '等待保护条件不再成立',
    service: '等待请求成功率回到基线水平',
    speed: '等待响应时间回到基线水平',
    hold: '确认恢复是否持续',
  },

  ended: (steadyMs) => `连续 ${duration(steadyMs)} 内发出的请求表明服务已稳定，恢复阶段结束。`,
  givenUp: (nodes) => `${listed(nodes)} 已退出且不会再被启动，恢复阶段提前结束。`,
  limitReached: (waiting) => `恢复阶段已到上限，此时仍在${waiting}。`,
  atMost: (time) => `最长 ${time}`,
  mayEndFrom: (fromMs) => `系统恢复后运行即结束：不早于 ${duration(fromMs)}，最迟为上述时长。`,

  result: {
    endedEarly: (lengthMs, limitMs) =>
      `系统已恢复，因此恢复阶段在 ${duration(lengthMs)} 后结束（上限 ${duration(limitMs)}）。可用性、百分位数和错误预算只覆盖这次较短的运行，之后的情况没有观测。`,
    hold: (holdMs) => `在此计划中，服务连续正常 ${duration(holdMs)} 即算恢复。`,
  },
}
