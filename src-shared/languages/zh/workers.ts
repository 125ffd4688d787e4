/** Workers, which listen on no port, and steps, which run once. */
import type * as en from '../en/workers'

export const workers: typeof en.workers = {
  description: {
    once: '设为 true 表示一次性步骤（例如数据库迁移）：它先运行完毕，依赖它的服务再启动',
    after: '启动之前必须已结束的步骤和必须已就绪的服务',
    logs: '正则表达式，匹配服务就绪时输出的那一行',
    notOfStep: (key) => `一次性步骤运行完就结束，不能有 ${key}`,
    notOfWorker: (key) => `worker 不监听端口，不能有 ${key}`,
    readyWithoutPort: 'worker 不监听端口，无法响应请求。请删除 ready，或改为匹配它输出的某一行',
    logsOfOthers: 'Faultline 看不到已在运行的服务的输出',
    logsTwice: 'ready 只能等待输出中的一行',
    noAddress: {
      worker: (name) => `${name} 是 worker（port: none），没有可调用的地址。请改为引用它所读取的队列或数据库`,
      step: (name) => `${name} 是一次性步骤（once: true），没有可调用的地址。要等它结束，请写 after: [${name}]`,
    },
    noRequests: {
      worker: (name) => `${name} 是 worker（port: none），不接收请求。请把请求发给为它创建任务的服务`,
      step: (name) => `${name} 是一次性步骤（once: true），不接收请求`,
    },
    noServer: '所有服务都是 worker 或一次性步骤，但请求需要一个监听端口的服务',
    unknownAfter: (value, others) =>
      `${value} 不是其他服务或步骤${others.length === 0 ? '' : `，现有 ${others.join('、')}`}`,
    cycle: (name, chain) => `${name} 永远无法启动：它等待 ${chain.join('，后者又等待 ')}。服务还会等待它调用的所有服务`,
  },
}
