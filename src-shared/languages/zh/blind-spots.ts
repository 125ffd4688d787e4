/** What a result could not judge, and how to let it judge that. */
import type * as en from '../en/blind-spots'
import { listed } from './grammar'

const declareChecks =
  '请为每个这样的请求声明一项能找到其效果的检查，并在计划中期望它，写法见 `faultline handbook effects`。不改变任何数据的请求请标上 `read: true`。'

const declareContent = '请用 `has`、`lacks` 或 `contains` 写明正常响应应有的内容。通过这些检查的降级响应算作正常。'

export const blindSpots: typeof en.blindSpots = {
  notJudged: (sentences) => `有些方面未能判定。${sentences}`,
  inShort: (subject, more) => `未判定：${subject}${more > 0 ? `等 ${more + 1} 项` : ''}。`,
  subjects: {
    'failed-checks': '未通过的检查',
    'open-questions': '待回答的问题',
    'stopped-calls': '对外部主机的调用',
    'undelivered-writes': '写入的效果',
    'unjudged-content': '响应的内容',
    'unchecked-writes': '写入的效果',
    'unsent-requests': '未能发出的请求',
    'unread-links': '无法解析的链路',
    'changed-answers': '发生变化的响应',
    'unseen-effects': '部分数据',
    'inconclusive-search': '单个调用',
    'unmeasured-timeouts': '部分超时',
    'withheld-requests': '未发送的请求',
    other: '部分结果',
  },
  more: (count) => `另有 ${count} 项列在“未检查的内容”中。`,
  failedChecks: (checks) => `${listed(checks)} 未通过，但计划没有期望的检查不影响结论。`,
  undelivered: (requests, caller, called) =>
    `${caller} 对 ${called} 的调用失败或没有得到应答时，${listed(requests)} 请求仍被确认，而没有检查能说明它们的效果存在。`,
  unchecked: (requests, service) =>
    `没有检查能说明已确认的 ${listed(requests)} 请求的效果在 ${service} 停机之后仍然存在。`,
  unsent: (requests, login) =>
    `${login} 失败期间，${listed(requests)} 请求无法发出。它们计为 ${login} 的失败，不能说明各自路由的情况。`,
  withheld: (requests, more) =>
    `权重为 0 的请求没有发送：${listed(more > 0 ? [...requests, `另外 ${more} 个`] : requests)}。`,
  unreadKeys: (keys, example) =>
    `有 ${keys} 个被写入的键（例如 ${example}）的值没有出现在任何应答中，因此无法发现那里的写入丢失。`,
  changed: (request, how) =>
    `故障开始后，${request} 的成功响应变了：${how}。这可能是降级，也可能是错误的响应；它们被算作正常。`,
  uncompared: (request, link) => `${link} 上的调用收到了内容为错误的 200，而 ${request} 的响应内容无法与之前的比较。`,
  departed: (request, departed, answers, how) =>
    `${request} 的 ${answers} 个成功响应中，有 ${departed} 个与故障前不同：${how}。`,
  departures: {
    missing: (field) => `缺少 ${field}`,
    type: (field) => `${field ? `${field} ` : '响应体'}的类型变了`,
    null: (field) => `${field ? `${field} ` : '响应体'}为 null`,
    undefined: (field) => `${field ? `${field} ` : '响应体'}中出现了 undefined 或 NaN 之类的词`,
    blank: (field) => `${field ? `${field} ` : '响应体'}为 0 或为空`,
  },
  next: {
    'failed-checks': '请在计划的期望中加上 `{ metric: check, check: NAME, is: ok }`。',
    'open-questions': '请逐一回答这些疑问：偏差是有意为之，还是缺陷？回答会保存在描述文件中，因此只需回答一次。',
    'stopped-calls':
      '如果允许负载访问这样的主机，请把它列在系统描述中 `compose` 的 `allow` 里；否则请为服务提供测试替身。两种做法见 `faultline handbook compose`。',
    'unjudged-content': declareContent,
    'changed-answers': declareContent,
    'undelivered-writes': declareChecks,
    'unchecked-writes': declareChecks,
    'unseen-effects': '如果这些数据很重要，请为它声明检查，然后运行体检。',
    'unsent-requests': '请查明登录失败的原因。401 会让用户退出登录，所以无法校验令牌时应返回 503。',
    'unread-links': '请在体检或计划中对这些链路整体注入故障，并声明对数据的检查。',
    'inconclusive-search':
      '请用你自己的文件运行 `faultline calls system.yaml`，它会详细说明哪些无法判定。如果无法改变，请把 `inconclusive-search` 作为弱点列入 `accepted`。',
    'unmeasured-timeouts': '请查看未测量的原因。通常是缺少用到这条链路的请求。',
    'withheld-requests': '对于可以在这个系统上安全重复的请求，请删掉 `weight: 0`；其余的请从系统描述中删除。',
    other: '依赖这个结果之前，请先阅读未能判定的内容。',
  },
}
