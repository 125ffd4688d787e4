/** What the judge stores in a result: why a run is invalid, a fault has no effect, or an alert stayed silent. */
import type * as en from '../en/judging'
import { duration } from './numbers'

export const judging: typeof en.judging = {
  silent: {
    rule: (burn, windowMs) => `规则“燃烧率 ${burn} 倍，窗口 ${duration(windowMs)}”`,
    blind: (rule, isCertain, why) => `${rule}在这个计划中${isCertain ? '不可能' : '几乎不可能'}触发：${why}`,
    fewRequests: (rule, least, windowMs) =>
      `${rule}在中断期间无法计算：${duration(windowMs)} 内完成的请求不足 ${least} 个`,
    runTooShort: (rule) => `${rule}从未计算过：窗口还没填满，运行就结束了`,
    overTooSoon: (rule, windowMs) => `${rule}没有触发：长窗口消耗过快时，最近 ${duration(windowMs)} 已经恢复正常`,
    outageTooShort: (rule, neededMs, peak) =>
      `${rule}要完全中断 ${duration(neededMs)} 以上才会触发；燃烧率最高到过 ${peak} 倍`,
    noRule: '计划没有为这个 SLO 配告警规则',
  },

  notShown: {
    afterRecords: '在记录的最后一个请求之后才生效',
    beforeLoad: '在负载开始之前就已生效',
    beforeRecords: '在记录的第一个请求之前就已结束',
    weaker: '强度低于配置值',
    failed: '注入失败',
    notObserved: '没有观察到它的影响',
    notAcknowledged: '注入调用一直没有得到确认',
    notStarted: '从未开始',
  },
  runFailed: '运行失败',
  term: (term) => `任期 ${term}`,

  history: {
    empty: '历史记录为空，没有可检查的内容',
    unanswered: '没有任何操作得到响应，无从检查',
    outOfTime: (seconds, open, keys, first) =>
      `${keys} 个键中有 ${open} 个未能在 ${seconds} s 内得出结论，第一个是 ${first}`,
    violated: (operations, key, untilMs) =>
      `${key} 上的 ${operations} 个操作（截至负载开始后 ${(untilMs / 1e3).toFixed(3)} s）排不出合法顺序`,
    cutOff: '运行意外结束，当时未完成的请求没有记录下来',
  },

  invalid: {
    sentLate: (ms, limitMs) =>
      `太多请求未能按时发出：晚了 ${ms.toFixed(1)} ms 以上，上限 ${Number(limitMs.toFixed(1))} ms。`,
    notSent: (requests, limit) => `有 ${requests} 个请求未能发出，上限 ${limit} 个。`,
    notSentBetween: (fromS, toS) => `这些请求应在 ${fromS} s 到 ${toS} s 之间发出。`,
    generatorStalled: (ms, limitMs) => `压测端卡顿了 ${Math.round(ms)} ms，上限 ${limitMs} ms。`,
    engineStalled: (ms, limitMs) => `引擎卡顿了 ${Math.round(ms)} ms，上限 ${limitMs} ms。`,
    linksStalled: (ms, limitMs) => `Faultline 把集群的连接耽搁了 ${Math.round(ms)} ms，上限 ${limitMs} ms。`,
    suspended: (ms, limitMs) =>
      `电脑休眠过，或者时钟被改过：系统时钟与单调时钟相差 ${Math.round(ms)} ms，上限 ${limitMs} ms。`,
    calm: '关掉其他程序或降低请求速率，再重跑计划。',
    lowerRate: '负载超出了本机的能力，请降低请求速率。`faultline doctor` 会给出最高速率。',
    keepAwake: '重跑计划，期间不要让电脑休眠。',
  },
}
