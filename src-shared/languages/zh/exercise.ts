/** Faults that no request has met, and links that no request uses. */
import type * as en from '../en/exercise'
import { listed } from './grammar'

export const exercise: typeof en.exercise = {
  state: '未触发',
  remark: '（未触发）',
  ofFault: (fault, why) => `${fault}：${why}`,
  noCallTo: (nodes) => `故障未被触发：故障前夕和故障期间都没有看到调用到达 ${listed(nodes)}`,
  noRequestTo: (service) => `故障未被触发：没有请求通向 ${service}，所以看不出它的工作受到了什么影响`,
  onlyBackground: (link) => `故障未被触发：${link} 上只有调用方自行发出的流量，例如健康检查`,
  next: '添加一个会用到故障对象的请求，或删除这个故障，然后重新运行计划。',
}
