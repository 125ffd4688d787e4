/** What each service did after a fault began. */
import type * as en from '../en/service-facts'
import { leading, listed } from './grammar'

const number = (n: number): string => n.toLocaleString('en')
const since = (count: number, from: string): string => (count === 1 ? `在 ${from} ` : `从 ${from} 起`)
const end = (until: string | null): string => (until === null ? '运行结束' : ` ${until}`)

export const serviceFacts: typeof en.serviceFacts = {
  title: '各服务的表现',
  after: (faults, time) => `${leading(listed(faults))}开始之后（${time} 起）`,
  withoutFault: '注入故障之前',
  nothing: '记录中没有值得注意的情况。',
  more: (facts) => `另有 ${facts} 条，见 report.json 中的 service_facts。`,
  note: '以上是记录，不是原因判断。时间从负载开始算起。服务宕机期间，或故障丢弃、拒绝连接期间，Faultline 看不到连接尝试，这些时段不算作停止调用。',
  earlier: '这次运行由早期版本判定。重跑计划即可看到各服务的表现。',
  elsewhere: '该系统运行在别处，Faultline 没有各服务的记录。',

  killedByLab: (node, time, signal) => `Faultline 在 ${time} 终止了 ${node}（${signal}）。`,
  stoppedByLab: (node, time, code) =>
    `Faultline 停止了 ${node}，它在 ${time} 退出${code === null ? '' : `，退出码 ${code}`}。`,
  killed: (node, time, signal) => `${node} 在 ${time} 被 ${signal} 终止，并非 Faultline 所为。`,
  exited: (node, time, code) => `${node} 在 ${time} 自行退出${code === null ? '' : `，退出码 ${code}`}。`,
  closedPort: (node, time) => `${node} 的端口在 ${time} 关闭，但它的进程或容器仍在运行。`,
  back: (time) => `它在 ${time} 恢复就绪。`,
  notBack: '直到运行结束它都没有恢复。',

  stoppedCalling: (caller, called, from, until) =>
    `${caller} 从 ${from} 起停止调用 ${called}，${until === null ? '直到运行结束都没有再调用' : `到 ${until} 才再次调用`}。`,
  notCalling: (caller, called, from, until) =>
    `${caller} 从 ${from} 起就可以再调用 ${called}，但${until === null ? '直到运行结束都没有调用' : `到 ${until} 才调用`}。`,
  noCallArrived: (caller, called, from, until) =>
    `从 ${from} 到${end(until)}，${caller} 没有任何调用到达 ${called}。它可能尝试过连接，只是 Faultline 看不到。`,
  sentNothing: (caller, called, from, until) =>
    `从 ${from} 到 ${until}，${caller} 没有向 ${called} 发送任何数据。Faultline 无法解析这条链路，之后的数据未必是调用。`,
  waiting: (calls) => `当时还有 ${number(calls)} 个先前的调用在等待响应。`,
  onlyBackground: '健康检查等定时调用仍在继续。',
  keptSending: (caller, called, from, until) =>
    `从 ${from} 到${end(until)}，${caller} 一直向 ${called} 发送数据却没有收到响应，也没有新建连接。`,

  piledRequests: (service, peak, time, usual) =>
    `请求在 ${service} 堆积：${time} 时有 ${peak} 个未完成，基线中最多 ${number(usual)} 个。`,
  piledCalls: (caller, called, peak, time, usual) =>
    `${caller} 对 ${called} 的调用堆积：${time} 时有 ${peak} 个未完成，基线中最多 ${number(usual)} 个。`,
  piledConnections: (caller, called, peak, time, usual) =>
    `${caller} 在 ${time} 之前的一秒内向 ${called} 新建了 ${peak} 个连接，基线中每秒最多 ${number(usual)} 个。`,

  answeredUsers: (service, count, request, from) =>
    `${service} ${since(count, from)}对 ${number(count)} 个${request === null ? '' : ` ${request} `}请求返回了错误：`,
  answeredCalls: (service, caller, count, route, from) =>
    `${service} ${since(count, from)}对 ${caller} 的 ${number(count)} 次调用${route === null ? '' : `（${route}）`}返回了状态码：`,
  logged: (service, count, isLeast, from) =>
    `${service} ${since(count, from)}输出了${isLeast ? '至少' : ''} ${number(count)} 行这样的日志：`,
}
