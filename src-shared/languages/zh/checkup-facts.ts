/** The weaknesses that single requests show in a check-up. Those that a flag of the timeouts shows use its sentence. */
import type * as en from '../en/checkup-facts'
import { listed } from './grammar'
import { duration } from './numbers'

const withStatus = (status: number | null): string => (status === null ? '' : `（状态码 ${status}）`)

export const checkupFacts: typeof en.checkupFacts = {
  title: {
    noTimeoutSeen: (caller, called, ms) => `${caller} 调用 ${called} 在 ${duration(ms)} 内没有超时`,
    noConnectTimeout: (caller, called) => `${caller} 调用 ${called} 的超时没有覆盖建连`,
    noReconnect: (caller, called) => `${caller} 不会重新连接 ${called}`,
    noRecovery: (caller, called) => `调用 ${called} 失败后，${caller} 无法恢复`,
    cachesFailure: (caller, called) => `${caller} 缓存了 ${called} 的失败`,
    wrongAnswers: (caller, called) => `${called} 故障时 ${caller} 返回错误的内容`,
    needless: (requests, service) => `${service} 故障时，${listed(requests)} 不必要地失败`,
  },
  fault: {
    reset: (call) => `${call} 的连接被重置`,
    error: (call) => `${call} 返回错误`,
    throttled: (call) => `${call} 被限流`,
    silence: (call) => `${call} 没有响应`,
    cut: (call) => `${call} 的响应被截断`,
    garbled: (call) => `${call} 返回 200 但响应体是错误信息`,
    stall: (call) => `${call} 的响应中途停滞`,
  },
  idleClosed: (service) => `到 ${service} 的空闲连接被关闭`,
  user: (request, got, status, afterMs) => {
    const what = {
      usual: '得到了正常的响应',
      other: '得到了合格的响应',
      wrong: `得到了内容错误的响应${withStatus(status)}`,
      error: `失败${withStatus(status)}`,
      none: '没有得到响应',
    }[got]
    return `${request} ${afterMs === null ? '' : `在 ${duration(afterMs)} ${got === 'none' ? '内' : '后'}`}${what}`
  },
  when: (fault, clause) => `${fault}时，${clause}。`,
  meanwhile: (clause) => `结果，${clause}。`,
  requests: (requests) => `受影响的是 ${listed(requests)}。`,
  alsoRequests: (requests) => `${listed(requests)} 也受影响。`,
  exited: (service) => `${service} 的进程退出了`,
  lasts: (fault, watchedMs, clause) =>
    `${fault}之后，只有重启才能恢复：故障结束 ${duration(watchedMs)} 后，${clause}。`,
  outlastsRestart: (fault, watchedMs, clause) =>
    `${fault}之后，同一个读请求不再发出该调用而持续失败，重启也无济于事：故障结束 ${duration(watchedMs)} 后，${clause}。`,
  cacheNoFailures: '区分调用失败和“不存在”的响应，只缓存后者。如果要缓存错误，只保留一两秒。',
  noCall: (caller, called) => `${caller} 不再调用 ${called}。`,
  stillError: (called, code) => `对 ${called} 的调用以 ${code} 失败。`,
  waited: (caller, call, timeoutMs, attempts) =>
    `${caller} 等待 ${call} ${duration(timeoutMs)}${attempts > 1 ? `，共尝试 ${attempts} 次` : ''}。`,
  promised: (key, ms, isStated) =>
    `${isStated ? '描述文件只允许' : '默认只允许'}用户等待${key === 'waits' ? '错误' : '响应'} ${duration(ms)}。`,
  fallbackOf: (call) => `它是 ${call} 的备用调用。`,
  sent: (caller, call, attempts) => `${caller} 把 ${call} 发送了 ${attempts} 次`,
  retriedEarly: (caller, call, retries, pauseMs, askedMs) =>
    `${call} 要求暂停 ${duration(askedMs)}。${caller} 没有等够就重试了 ${retries} 次，第一次只隔了 ${duration(pauseMs)}。`,
  needless: {
    isCache: (cache, origin) => `${cache} 起缓存的作用：未命中时，该请求会调用 ${origin}。`,
    onlyIfDown: (service, fallback) => `只有 ${service} 拒绝连接时，它才改用 ${fallback}。`,
    isLate: (service) => `无故障时，它的响应并不等待 ${service}。`,
  },
  gaveUp: (outer, ms) => `${outer} 在 ${duration(ms)} 后已经放弃。`,
  leaveTime: '为这个调用单独设置超时，让降级能在上游放弃之前完成。',
  ifIntended: (request, service) => `如果 ${request} 确实离不开 ${service}，请在描述文件中声明这个依赖。`,
  underLoad: (command) => `可能很少有用户察觉，也还没有在负载下出现过。要试一试，请运行：${command}`,
}
