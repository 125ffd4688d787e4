/** The texts of a check-up's experiments on links and under load. */
import type * as en from '../en/link-experiments'
import { listed } from './grammar'
import { duration } from './numbers'

const load = (factor: number): string => `负载增至 ${factor} 倍`
const later = (ms: number | null): string => (ms === null ? '' : `（慢 ${duration(ms)}）`)

export const linkExperiments: typeof en.linkExperiments = {
  names: {
    deadConnections: (service) => `到 ${service} 的连接假死`,
    throttled: (service) => `${service} 返回带 Retry-After 的 429`,
    pushesBack: (service) => `${service} 返回 RESOURCE_EXHAUSTED，并要求推迟重试`,
    stalled: (service) => `${service} 的响应发到一半卡住`,
    cutShort: (service) => `${service} 的响应被截断`,
    garbled: (service) => `${service} 返回 200，响应体却是错误消息`,
    prolonged: (service, ms, status = '503') => `${service} 持续 ${duration(ms)} 返回 ${status}`,
    deadlocks: (service) => `${service} 报死锁`,
    reportsTimeouts: (service) => `${service} 报超时`,
    refusesMessages: (service) => `${service} 拒绝消息`,
    loading: (service) => `${service} 返回 LOADING`,
    justInTime: (service, ms) => `${service} 在即将超时前才响应${later(ms)}`,
    tooLate: (service, ms) => `${service} 在超时之后才响应${later(ms)}`,
    fallback: (service, links) => `${service} 宕机，且备用链路${links.length > 0 ? `（${listed(links)}）` : ''}无响应`,
    outage: (service, ms) => `${service} 持续 ${duration(ms)} 拒绝连接`,
    allDeadConnections: (services) => `到 ${listed(services)} 的连接假死`,
    allResetting: (services) => `${listed(services)} 重置连接`,
    allFailing: (services) => `${listed(services)} 返回错误`,
    allAway: (services) => `${listed(services)} 长时间不可用`,
    allRestart: (services, areAlone) => `${listed(services)} 崩溃${areAlone ? '，并在依赖不可用时启动' : ''}`,
    spike: (factor) => load(factor),
    spikeWithDelays: (factor, services) => `${load(factor)}，同时 ${listed(services)} 变慢`,
    spikeWithErrors: (factor, services) => `${load(factor)}，同时 ${listed(services)} 的部分调用出错`,
  },
  earlyRetries: (link, calls) => `${link} 上至少有 ${calls} 次调用在被拒绝后未等到 Retry-After 就重试。`,
  abandoned: (link, caller, calls) =>
    `上游已经放弃，${caller} 却仍在等待：${link} 上同时至少有 ${calls} 个调用已无人等待结果。`,
  reconnects: (link, each) => `平均每个用户请求在 ${link} 上新建了 ${each} 个连接。`,
  recovered: (ms) => `故障结束 ${duration(ms)} 后服务恢复。`,
  keptUp: (perS) => `系统扛住了每秒 ${perS} 个请求，并未过载，因此无法说明它能否从过载中恢复。`,
  notSent: '本机太忙，未能按时发出增加的负载。',
  tooMany: '本机太忙，无法同时注入这么多故障，所以每个故障单独做一次实验。',
  causeIn: (ids) => `原因见 ${listed(ids)}。`,
  causeOpen: (ids) => `要等 ${listed(ids)} 运行之后才能确定原因。`,
  knownFrom: (ids) => `${listed(ids)} 已经暴露的问题不再重复判定。`,
}
