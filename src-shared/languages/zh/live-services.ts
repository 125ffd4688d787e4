/** Texts about services while they run: the map, and the tables of requests and links. */
import type * as en from '../en/live-services'
import { duration } from './numbers'

export const liveServices: typeof en.liveServices = {
  map: '服务',
  users: '用户',
  requests: '请求',
  links: '链路',
  recent: '最近 2 秒',
  caption: '最近 2 秒内结束的请求和调用，不含仍在等待或未能建立连接的。',
  request: '请求',
  good: '达标率',
  median: '中位耗时',
  error: '错误',
  late: (limitMs) => (limitMs ? `超过 ${duration(limitMs)}` : '过慢'),
  link: '链路',
  traffic: '流量',
  failed: '失败',
  givenUp: '放弃等待',
  perRequest: '链路上的数字是每个用户请求对应的调用数或字节数。',
}
