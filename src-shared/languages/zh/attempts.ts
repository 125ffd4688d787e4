/** A run that goes call by call: its section of a plan, and what the engine says while it makes attempts. */
import type * as en from '../en/attempts'
import { listed } from './grammar'

export const attempts: typeof en.attempts = {
  help: {
    section: '每次只发一个请求，依次破坏它的每个调用；用来代替负载和时间线',
    requests: '要破坏其调用的请求',
    faults: '只在一个请求上同时尝试这些故障',
    also: '在 `faults` 之后逐个单独尝试的其他故障',
    late: '这些链路上的响应还会被静默丢弃，从而由调用方的超时结束调用',
    as: '调用或响应丢失时调用方看到的现象；设为 `silence` 时，每个故障都要等到超时',
    timeout: '用户等待响应的时间',
    repair: '轮询存储的服务最多可以用多久来弥补故障；只在比 `settle` 更长时起作用',
    settle: '异步工作最多可以用多久，超过就算丢失',
    budget: '提前结束搜索；结果会说明哪些没有尝试',
    time: '超过这个时间后不再开始新的尝试',
    attempts: '尝试次数的上限',
    link: '调用所在的链路，例如 `orders->payments`',
    call: '调用在结果中显示的名称，例如 `POST /charges` 或 `COMMIT`',
    nth: '命中第几个同名调用，从请求开始时算起',
    fault:
      '调用或响应丢失，或发布被拒绝；调用方在调用之前或之后立即被杀死；被调用的服务在请求之后被重启。最后四种用于消息的投递',
    faultAs: '调用或响应丢失时调用方看到的现象',
  },
  plan: {
    excludesLoad: (section, key) => `带 ${section} 的计划每次只发一个请求，不能同时有 ${key}；请删除其中之一`,
    lacksServices: (section) => `${section} 需要带 \`services\` 和 \`requests\` 的描述文件；请在 cluster.system 中指定`,
    unknownRequest: (name, names) => `没有请求 ${name}；描述文件中有 ${listed(names)}`,
    noRequest: '请至少指定一个请求',
    oneRequest: 'faults 只能用于一个请求；请在 `requests` 中指定它',
    alsoAlone: '`also` 需要与 `faults` 一起使用。两者都不写时，搜索会尝试每个调用。',
    noFault: '请至少指定一个故障，或删除 `faults` 以依次破坏每个调用',
    tooManyFaults: (most) => `最多只能同时尝试 ${most} 个故障`,
    sameCall: (call) => `已有另一个故障命中这次 ${call}；请给其中一个换一个 nth`,
    noLoss: '只有造成丢失的故障才有 `as`；请删除它',
    unknownLink: (link, links) =>
      `没有链路 ${link}；${links.length === 0 ? '服务之间没有调用' : `现有的链路是 ${listed(links)}`}`,
    notOurs: (service) => `${service} 不是由 Faultline 启动的，因此不能杀死它`,
    metricNeedsLoad: (metric, section) => `${metric} 要在负载上测量，而带 ${section} 的计划没有负载`,
    metricNeedsSection: (metric, section) => `${metric} 需要带 ${section} 的计划`,
  },
  run: {
    idle: '正在观察空闲的系统',
    plain: (request) => `正在发送 ${request}，不注入故障`,
    broken: (request, faults) => `${request}：${listed(faults)}`,
    budgetUsed: (count) => `${count} 次尝试后预算已用完。要尝试其余的故障，请提高 callByCall.budget。`,
    restarting: (nodes, request) => `故障之后 ${request} 没有恢复原样。正在重启 ${listed(nodes)}。`,
    notBack: (node, why) => `${node} 没有重新就绪，因此没有继续破坏其他调用：${why}`,
    during: (attempt, what) => `尝试“${attempt}”时：${what}`,
    notHealthy: (request, faults) =>
      `${listed(faults)}之后，即使不再注入故障，${request} 也一直失败，因此没有继续破坏其他调用。运行的日志可能会说明原因。要跳过它，请在 callByCall.requests 中只列出其他请求。`,
  },
}
