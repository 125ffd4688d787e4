/** The search call by call, as a part of a check-up. */
import type * as en from '../en/checkup-calls'
import { listed } from './grammar'

export const checkupCalls: typeof en.checkupCalls = {
  name: '逐个丢失每次调用',
  timeouts: '让每次调用以多种方式失败',
  measured: (links, requests) => `针对 ${requests} 种请求，对 ${links} 条链路上的调用做了重置、拒绝和挂起。`,
  title: (headline, condition) => `${headline}${condition.replace(/。$/, '')}`,
  tally: (links, faults, weaknesses) =>
    `单个请求经历了${[
      ...(links > 0 ? [` ${links} 条链路上的调用失败`] : []),
      ...(faults > 0 ? [` ${faults} 个逐个调用的故障`] : []),
    ].join('和')}，${weaknesses === 0 ? '未发现弱点' : `发现 ${weaknesses} 个弱点`}。`,
  ofRequest: (request) => `${request} 的单次调用失败`,
  ofRestart: (request, service) => `${request} 刚完成，${service} 就重启`,
  dismissed: (request, call) =>
    `在 ${call} 上注入故障后，${request} 的效果似乎与平时不同，但在两个全新的系统上都没有重现。许多秒之后才发生的重试没有被跟踪。`,
  ran: (faults, findings) => `${faults} 次故障，${findings} 项发现`,
  nothingFound: (faults, requests) =>
    `${faults} 个故障命中了 ${listed(requests)} 的单次调用，没有发现丢失、重复执行或错误响应。`,
  inconclusive: (why) => `逐个调用可能有遗漏：${why}。`,
  unfinished: (requests) =>
    `${listed(requests)} 的调用没有全部试完。单独运行“逐个调用”时，时间更充裕，并会说明哪些无法判定。`,
}
