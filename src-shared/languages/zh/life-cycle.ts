/** How processes stop, start and survive: the metrics, and the check-up's experiments and sentences about that. */
import type * as en from '../en/life-cycle'
import { listed } from './grammar'
import { duration } from './numbers'

export const lifeCycle: typeof en.lifeCycle = {
  metrics: {
    failures: '失败或超时的请求数；响应过慢不算失败',
    exits: '自行退出或关闭端口、且没有被重启策略拉起的进程数',
    finalExits: '其中一直没有再启动的进程数',
    dropped: '服务收到 SIGTERM 时正在处理、最终失败的请求数，加上退出前返回 500 的请求数',
    killed: '因未在宽限期内退出而被强制结束的进程数',
    startErrors: '重启的服务就绪后 3 秒内，因它返回 5xx 而失败的请求数',
    startTime: '重启的进程从启动到就绪的时间',
    resumed: '从故障结束，到 worker 恢复像之前那样持续使用各条链路的时间',
    feedsResumed: '从故障结束，到之前有推送的每条链路重新收到数据的时间',
  },

  waitsForWorkers: (links) => `等待 ${listed(links)} 恢复流量`,

  experiments: {
    deployment: (service) => `${service} 滚动发布：副本逐个重启`,
    restart: (node) => `${node} 优雅重启`,
    startsWithout: (service, dependency) => `${service} 在 ${dependency} 宕机时启动`,
    losesPower: (service) => `${service} 断电`,
    bounces: (service) => `${service} 崩溃后立即恢复`,
    frozen: (node) => `${node} 卡住`,
    slow: (node, ms) => `只有 ${node} 慢 ${duration(ms)}`,
    forLong: (experiment, ms) => `${experiment}，持续 ${duration(ms)}`,
    killedAtWork: (service) => `${service} 在处理任务时崩溃`,
  },

  noticed: {
    failures: (count, error) => `${count} 个请求失败${error === null ? '' : `，最常见的错误是“${error}”`}。`,
    exited: (node, code, signal) =>
      code !== null ? `${node} 以退出码 ${code} 退出` : signal !== null ? `${node} 因 ${signal} 退出` : `${node} 退出`,
    closedPort: (node) => `${node} 的端口关闭`,
    staysDown: (exit) => `${exit}，之后没有被重新拉起。`,
    needsSupervisor: (exit) => `${exit}。它能恢复，是因为 Faultline 像进程守护那样重新启动了它。`,
    dropped: (nodes, count) => `${listed(nodes)} 已接收的请求中，有 ${count} 个在停止过程中失败。`,
    killed: (nodes, ms) => `${listed(nodes)} 收到停止信号 ${duration(ms)} 后仍未退出，只能强制结束。`,
    startErrors: (nodes, count) => `${listed(nodes)} 已被视为就绪，却随后返回 5xx，导致 ${count} 个请求失败。`,
    slowStart: (nodes, ms, usualMs) => `${listed(nodes)} 用了 ${duration(ms)} 才就绪，平时只需 ${duration(usualMs)}。`,
    neverReady: (nodes, ms) => `${listed(nodes)} 启动 ${duration(ms)} 后仍未就绪。`,
    feedStopped: (links, ms) => `故障前 ${listed(links)} 上有推送，故障结束 ${duration(ms)} 后仍未恢复。`,
    stuck: (links, ms) => `故障前 worker 一直在使用 ${listed(links)}，故障结束后的 ${duration(ms)} 内却没有恢复。`,
  },
}
