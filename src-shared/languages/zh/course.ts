/** The story of each fault of a run, and what a result says about its logs. */
import type * as en from '../en/course'
import { leading, listed, spaced } from './grammar'

const number = (n: number): string => n.toLocaleString('en')

export const course: typeof en.course = {
  title: '故障经过',
  columns: { time: '时刻', what: '经过' },
  began: (fault, time) => `${leading(fault)}在 ${time} 生效。`,
  together: (faults) => `它与${spaced(listed(faults))}同时存在，各自的影响无法区分。`,
  badBefore: '在此之前请求就已经在失败。',
  failed: (requests, names) => `随后有 ${number(requests)} 个请求失败或响应过慢：${names.join('、')}。`,
  earlier: (request, requests) => `${requests} 个 ${request} 请求的错误在此故障之前就已出现：`,
  commonest: (requests) => `最常见的原因（${number(requests)} 次）：`,
  noneFailed: '期间没有请求失败。',
  finding: (text) => `${text}。`,
  logged: (process) => `${process} 的日志：`,
  firstBad: (request, requests) =>
    requests === 1 ? `1 个 ${request} 请求未达标：` : `${number(requests)} 个 ${request} 请求中的第一个未达标：`,
  tookEffect: (fault) => `${leading(fault)}生效`,
  onset: '请求开始失败',
  undone: '故障已撤销',
  restored: '服务恢复',
  notRestored: '观察结束，未能确认恢复',
  unconfirmed: (fault) => `${leading(fault)}未确认生效。`,
  more: (faults) => `另有 ${faults} 个故障，影响不比这些大。完整列表见故障表。`,
  note: '以上内容均来自记录，按时间排序；先后顺序本身不能证明因果。只有当某个进程从负载开始到第一个故障之前、以及此故障前夕都没写过同类日志时，才会引用这行日志。',
  summary: (fault, requests) => `${fault}：${number(requests)} 个请求未达标`,
  harmless: '故障期间没有请求失败',
  withoutCounts: (faults) => `${faults} 个故障的详细经过`,
  reasons: { wrongValue: '值错误', other: '其他原因' },

  logs: {
    earlier: '这次运行由早期版本记录，当时没有保存日志行的时间。',
    elsewhere: '该系统运行在别处，Faultline 没有它的日志。',
    none: '故障前后没有记录到日志。',
    errored: '没有记录到日志。Faultline 在运行结束时保存日志，而这次运行因错误终止。',
    silent: '各进程没有输出日志。已在运行的服务由它们自己保存日志。',
    selected: (lines, recorded) => `共记录 ${number(recorded)} 行，这里是故障前后的 ${number(lines)} 行。`,
    thinned: (processes) => `${listed(processes)} 的部分日志未被记录。`,
    file: (lines, kilobytes) => `每个故障前后的日志，最多 ${number(lines)} 行、${kilobytes} kB 文本`,
    legend: '时间从负载开始算起。~ 表示日志到达的时间，而非写入时间。+ 表示基线中没有出现过的日志。',
  },
  noRequests: '这次运行由早期版本记录，当时没有对错误分组。',
}
