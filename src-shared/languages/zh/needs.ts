/** Why a plan can't use a fault or a metric with its system or its requests. */
import type * as en from '../en/needs'

export const needs: typeof en.needs = {
  noKeys: (metric) => `${metric} 检查的是键的读写，而命名请求没有键`,
  faultOfKeys: (fault) => `${fault} 改变的是写入键的值，而命名请求没有这样的值`,
  noHttpLink: (what) =>
    `${what} 需要有一个服务通过 HTTP 调用另一个服务；如果确实如此，请在被调用的服务上写 \`speaks: http\``,
  noCountedLink: (metric) =>
    `${metric} 需要有一个服务通过 HTTP 调用另一个服务，或者调用数据库；如果确实如此，请在被调用的服务上写 \`speaks: http\`、postgresql、mysql 或 redis`,
  notOnServices: (fault) => `${fault} 需要 Faultline 自带节点或 etcd，而这个计划运行的是服务`,
  linkMissing: (metric, links) => `${metric} 需要指定链路：${links.join('、')}`,
  unknownLink: (link, links) => `没有链路 ${link}；可以统计调用的链路有 ${links.join('、')}`,
  notCounted: (link, links) =>
    `${link} 的协议未知，请在被调用的服务上用 \`speaks\` 指明；可以统计调用的链路有 ${links.join('、')}`,
  notFactor: (text) => `“${text}”不是不带单位的数，例如 1.5`,
  linkOnly: (metric) => `link 只能与 metric: calls 一起用，而这里的指标是 ${metric}`,
}
