/** Workers, which listen on no port, and steps, which run once. */
import type * as en from '../en/workers'
import { duration } from './numbers'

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

  ready: {
    noLine: (pattern) => `它的输出中没有一行匹配 ${pattern}`,
    justStarted: (ms) => `它运行还不到 ${duration(ms)}`,
    ifWorker: '如果它是不监听端口的 worker，请写 port: none',
  },

  step: {
    runsOnceIn: (folder) => `系统每次启动时在 ${folder} 中运行一次`,
    failed: (name, how, output) => `步骤 ${name} 失败（${how}）。输出的结尾：${output}`,
    notEnded: (name, ms, output) => `步骤 ${name} 没有在 ${duration(ms)} 内结束。输出的结尾：${output}`,
    allowMore: (name) => `请用 readyWithin 延长等待时间。如果 ${name} 本来就应该持续运行，请删除 once: true。`,
  },

  trial: {
    ended: (ms) => `${duration(ms)} 后结束，退出码为 0`,
    readyAsItRuns: '这个 worker 持续运行，因此视为就绪。要等到它开始接收任务，请写 ready: { logs: PATTERN }。',
    noLine: (node, output) =>
      `请改正 ready.logs，或用 readyWithin 延长等待时间。请检查日志级别，并确认 ${node} 没有缓冲输出（Python 可设置 PYTHONUNBUFFERED=1）。输出的结尾：${output}`,
    noPortYet: (ms) => `它已运行 ${duration(ms)}，但没有监听任何端口`,
    mayBeWorker: (name) => `如果 ${name} 是 worker，请写 port: none。否则试运行会一直等待它，直到超过 readyWithin。`,
    idleLink: (worker) => `${worker} 就绪后没有用到这条链路，其上的故障可能不起作用`,
    ifJobNeedsIt: (remedy) =>
      `如果只有任务才需要这条链路，请添加一个会创建这种任务的请求。如果已有这样的请求：${remedy}`,
    workUnchecked: (worker) => `这不能说明 ${worker} 是否完成了任务。只有请求受到影响，它上面的故障才算被触发。`,
    linkWorker: (name) =>
      `如果 ${name} 是 worker，请把队列的地址传给它，例如 \${queue.url}。否则请把 \${${name}} 传给用到它的服务，或者删除它。`,
  },

  firstPlan: (names) =>
    `这个计划没有对 ${names.join('、')} 注入故障。如果有请求会等待 worker 的任务，或检查任务是否完成，可以自行添加。`,
}
