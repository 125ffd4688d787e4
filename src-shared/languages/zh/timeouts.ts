/** Measuring timeouts: the section of a plan, the verb, what the engine says meanwhile, and what the result marks. */
import type { BadAnswerKind, FailureKind } from '../../vocabulary/timeouts'
import type * as en from '../en/timeouts'
import { listed } from './grammar'
import { duration } from './numbers'

const after: Record<FailureKind | BadAnswerKind | 'refused', string> = {
  reset: '连接被重置时',
  error: '收到错误时',
  throttled: '被限流时',
  silence: '没有响应时',
  cut: '响应被截断时',
  garbled: '响应内容错乱时',
  refused: '连接被拒绝时',
}

export const timeouts: typeof en.timeouts = {
  title: (system) => `${system} 的超时`,
  help: {
    section: '每次只发一个请求，测量它各个调用的超时和重试；用来代替负载',
    requests: '要测量其调用的请求',
    links: '只测量这些链路，例如 `web->payments`',
    ask: '`failures` 省去耗时的测量，并增加错误的应答和每个请求依赖什么，与体检相同',
    longest: '最多让调用方等待多久，让连接空闲多久',
    budget: '超过这个时间后不再开始新的测量；默认为 10 分钟，或 `longest` 的 8 倍',
    metric: '超时和重试方面被标记的问题数',
  },
  plan: {
    notBoth: '一个计划只能有 callByCall 或 timeouts；请删除其中之一',
  },
  verb: {
    summary: '测量每条链路的超时、重试和空闲连接',
    notes:
      '每个请求都会真实地发送很多次。退出码：无论标记了什么都为 0；什么都没测到或提前结束为 98；--against 发现变化为 99。参见 `faultline handbook timeouts`。',
    longest: '最多让调用方等待多久，例如 130s（默认：35s）',
    set: '修改系统的设置或计划中的值，例如 web.PAY_TIMEOUT_MS=300 或 timeouts.budget=20m',
    out: '把 report.json 和 HTML 报告写入 DIR',
  },
  run: {
    failing: (call, kind) => `${call}，${after[kind]}`,
    closingIdle: (link) => `关闭 ${link} 的空闲连接`,
    failingLink: (link, kind) => `${link} 上的所有调用，${after[kind]}`,
    waiting: (calls, longestMs) => `挂起 ${calls} 个调用，最长 ${duration(longestMs)}`,
    holding: (calls, longestMs) => `挂起 ${calls} 个调用并让连接保持空闲，最长 ${duration(longestMs)}`,
    reusing: (afterMs) => `在服务端于 ${duration(afterMs)} 后关闭空闲连接之前再次调用`,
    leaving: '在调用等待期间让用户离开',
    stalling: (longestMs) => `让响应和新连接停滞，最长 ${duration(longestMs)}`,
    refusing: (longestMs) => `拒绝连接，最长 ${duration(longestMs)}`,
    proving: (names) => `用 ${listed(names)} 的其他值重启`,
    restarting: (nodes) => `${listed(nodes)} 在故障后没有恢复，正在重启`,
    broken: (request) => `${request} 在故障之后一直失败，重启也没有用，所以没有再用它测量。`,
    notProven: (why) => `系统在其他取值下无法工作，所以没有验证任何设置：${why}`,
    budgetUsed: '预算已用完。要测量其余部分，请增大 timeouts.budget。',
  },
  callTo: (call, service) => (call === null ? service : `${service} 的 ${call}`),
  unreadCallTo: (service) => `对 ${service} 的调用`,
  callOn: (call, link) => (call === null ? link : `${link} 上的 ${call}`),
  flags: {
    noTimeout: (caller, call, watchedMs) => `过了 ${duration(watchedMs)}，${caller} 仍在等待 ${call}。`,
    repeatedWrite: (caller, call, attempts, kind) =>
      `${after[kind]}，${caller} 会把 ${call} 发送 ${attempts} 次。如果某次尝试已经到达，这个写操作可能生效两次。`,
    noReconnect: (caller, service, watchedMs) =>
      `到 ${service} 的连接被重置后，${caller} 在 ${duration(watchedMs)} 内没有恢复工作，重启之后才恢复。`,
    deadlineNotPassed: (caller, call, ms, outer, leftMs) =>
      `${caller} 调用 ${call} 时${ms === null ? '没有带截止时间' : `带的截止时间是 ${duration(ms)}`}，而 ${outer} 只会再等 ${duration(leftMs)}。`,
    innerTimeout: (caller, call, timeoutMs, outer, outerMs, goesOn) =>
      `${caller} 等待 ${call} ${duration(timeoutMs)}，但 ${outer} 在 ${duration(outerMs)} 后就放弃了。${goesOn ? `此后 ${caller} 仍在继续等待。` : ''}`,
    retryCannotFit: (caller, call, attempts, wholeMs, outer, outerMs) =>
      `${caller} 对 ${call} 的 ${attempts} 次尝试共需 ${duration(wholeMs)}，但 ${outer} 在 ${duration(outerMs)} 后就放弃了。`,
    layeredRetries: (callers, call, total, kind) =>
      `${listed(callers)} 各自都会重试，所以${after[kind]}，一个请求会把 ${call} 发送 ${total} 次。`,
    noBodyTimeout: (caller, call, timeoutMs, watchedMs) =>
      `${caller} 最多等待 ${duration(timeoutMs)} 让 ${call} 开始响应，但过了 ${duration(watchedMs)} 仍在等待响应的其余部分。`,
    noConnectTimeout: (caller, service, timeoutMs, watchedMs) =>
      `${caller} 最多等待 ${service} 的响应 ${duration(timeoutMs)}，但过了 ${duration(watchedMs)} 仍在尝试建立连接。`,
    noCap: (caller, call, attempts, kind) =>
      `${after[kind]}，${caller} 会不断重复 ${call}，${attempts} 次尝试后仍未停止。`,
    noPause: (caller, call, kind) => `${after[kind]}，${caller} 会不加停顿地多次重复 ${call}。`,
    idleRace: (caller, service, afterMs) =>
      `${service} 在连接空闲 ${duration(afterMs)} 后将其关闭，而 ${caller} 仍保留着它。恰好在这一刻通过它发出的调用会丢失。`,
    also: (calls) => `${listed(calls)} 也是如此。`,
  },
  remedies: {
    'no-timeout': '为这个调用设置超时。如果它有更长的超时，可以用 `--longest` 让实验室等得更久。',
    'repeated-write':
      '每次尝试都带上同一个幂等键，或只重试安全的调用。`faultline calls system.yaml` 能显示它是否真的生效两次。',
    'no-reconnect': '连接关闭时重新连接，并重新打开通道和消费者；或者退出进程，让服务被重启。',
    'deadline-not-passed':
      '把外层截止时间的剩余部分传给内层调用：Go 用传入调用的 context，Node 用 `parent`，Python 用 `context.time_remaining()`。',
    'inner-timeout': '让内层超时短于外层超时，这样调用方还来得及处理失败。',
    'retry-cannot-fit': '缩短超时或减少尝试次数，让所有尝试都能在外层等待之内完成。',
    'layered-retries': '只在一层重试，通常是紧挨着失败调用的那一层。',
    'partial-timeout': '为整个调用加上时限，或设置缺少的那个超时。',
    'no-cap': '限制尝试的次数或总时间。',
    'no-pause': '在两次尝试之间停顿，逐次加长并加入抖动。',
    'idle-race': '让服务端的 keep-alive 时间长于调用方保留空闲连接的时间。',
  },
  notMeasured: {
    inShort: (links) => (links.length > 0 ? `${listed(links)} 的部分超时没有测量。` : '部分请求的调用没有测量。'),
    endedEarly: '测量提前结束，所以缺少部分等待时间和设置。',
    overBudget: (ms) => `${duration(ms)} 的预算已用完，所以缺少部分等待时间和设置。`,
    nothing: '没有测到任何超时。',
    noLinks: '没有服务调用其他服务，所以没有可测量的超时。',
    unsentRequest: (request) => `${request} 没有发送，因为它依赖的请求失败了，或运行已经结束。`,
    failedRequest: (request, error) => `${request} 在没有故障时也会失败（${error}），所以没有测量它的调用。`,
    unusedLink: (link) => `没有请求在 ${link} 上产生调用。请添加一个这样的请求。`,
    rareLink: (link) => `没有测量 ${link}，因为同一个请求只是偶尔用到它，例如在负载均衡之后。`,
    cached: (call) => `${call} 只出现了一次，重启后也没有再出现。它可能被缓存挡住了。`,
    missed: (call) => `实验室要破坏 ${call} 时，这个调用没有出现。`,
    unclear: (call) => `从连接上看不出 ${call} 会被等待多久。`,
    canceled: (call) => `${call} 随等待它的调用一起结束，所以没有观察到它自己的超时。`,
    skipped: (call) => `${call} 的超时没有测量。`,
    endedBefore: (call) => `测量在轮到 ${call} 之前就结束了。`,
    noIdle: (link) => `${link} 上没有观察到空闲连接，所以结果没有说明由谁关闭它们。`,
    uncounted: (link) => `${link} 上有些尝试无法统计。可能有其他调用与它同名。`,
    exitsWhenClosed: (link, caller) =>
      `${link} 上的空闲连接被关闭时 ${caller} 会退出，所以没有测量它等待新连接的时间。`,
    surplus: (link, routes) => `${link} 还有 ${routes} 条路由。要测量它们，请用 \`--only\` 选择相应的请求。`,
  },
}
