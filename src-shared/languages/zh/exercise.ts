/** Faults that no request has met, and links that no request uses. */
import type * as en from '../en/exercise'
import { leading, listed } from './grammar'

export const exercise: typeof en.exercise = {
  state: '未触发',
  remark: '（未触发）',
  ofFault: (fault, why) => `${leading(fault)}未被触发：${why.replace(/^故障未被触发：/, '')}`,
  noCallTo: (nodes) => `故障未被触发：故障前夕和故障期间都没有看到调用到达 ${listed(nodes)}`,
  noRequestTo: (service) => `故障未被触发：没有看到请求通向 ${service}，也没有请求反映它的工作`,
  workUnchecked: (worker, links) =>
    `故障未被触发：没有看到请求受到它的影响。运行期间 ${worker} 在 ${listed(links)} 上发送过数据，但这不能说明它的任务是否已完成`,
  onlyBackground: (link) => `故障未被触发：在 ${link} 上没有看到由请求引起的调用；健康检查和定时调用不算在内`,
  notFelt:
    '客户端没有观察到任何影响，而 Faultline 看不到在别处运行的服务之间的调用；如果你确知调用遇到了它，请把故障写进自己的故障日志',
  nextIfUsed: '这个故障没有遇到可以作用的对象。如果系统本该如此，请删除这个故障；否则请修改它，再重新运行计划。',
  next: '添加一个会用到故障对象的请求，或删除这个故障。对于 worker，请声明一项针对其工作的检查，并在 by 中写上它的名称。然后重新运行计划。',
}
