/** What users see of measured timeouts: the result, its pictures and tables, its screen, and what has changed. */
import type * as en from '../en/timeout-report'
import { listed } from './grammar'
import { duration } from './numbers'

export const timeoutReport: typeof en.timeoutReport = {
  name: '超时',

  headline: (flags, isComplete) => (flags > 0 ? `${flags} 个标记` : isComplete ? '没有标记' : '没有标记，但未测全'),
  measured: (links, flagged, tookMs, longestWaitMs) =>
    `用 ${duration(tookMs)} 测量了 ${links} 条链路（最长等待 ${duration(longestWaitMs)}），${flagged === 0 ? '都没有被标记' : `其中 ${flagged} 条被标记`}。`,
  next: {
    flagged: '从第一个标记开始逐个修复，然后重新测量。',
    open: '查看未测量的部分，排除原因后重新测量。',
    stopped: '重新测量，并让它运行到结束。',
    unexplained: '排除原因后重新测量。',
    none: '提交 report.json，让 CI 与它对比：`faultline timeouts SYSTEM --against report.json`。',
  },
  reproduceNote: '把这次运行的计划保存为 plan.yaml。与 `faultline timeouts SYSTEM` 不同，这条命令会判定计划中的期望。',

  notMeasured: '未测量',
  noneWithin: (ms) => `${duration(ms)} 内未超时`,
  atLeast: (attempts) => `≥ ${attempts}`,
  times: (timeout, attempts) => `${timeout} × ${attempts}`,
  triesOnErrors: (timeout, attempts) => `${timeout}，出错时尝试 ${attempts} 次`,
  user: {
    usual: (status, ms) => `${duration(ms)} 后得到正常的${status ? ` ${status}` : '响应'}`,
    other: (status, ms) => `${duration(ms)} 后得到不同的${status ? ` ${status}` : '响应'}`,
    error: (status, ms) => `${duration(ms)} 后得到${status ? ` ${status}` : '错误'}`,
    none: (ms) => `${duration(ms)} 内没有得到响应`,
  },

  map: {
    caption: '每条链路上标出调用方等待响应的最长时间。“× 3”表示无响应时共尝试 3 次。带编号的是标记。',
    columns: { link: '链路', timeout: '超时', attempts: '尝试次数', flags: '标记' },
  },

  flags: {
    title: '标记',
    kinds: {
      'no-timeout': '未见超时',
      'repeated-write': '重复写入',
      'inner-timeout': '内层等待过长',
      'retry-cannot-fit': '来不及重试',
      'layered-retries': '多层重试',
      'partial-timeout': '超时设置不全',
      'no-cap': '未见重试上限',
      'no-pause': '重试没有停顿',
      'idle-race': '空闲连接竞态',
    },
    lead: (name) => `${name}：`,
    remedy: (numbers, remedy) => `${numbers.length > 1 ? `标记 ${numbers.join('、')} 的` : ''}对策：${remedy}`,
  },
  gaps: '未测量的部分',

  waterfall: {
    title: '调用得不到响应时',
    request: (name, to) => `${name}，发往 ${to}`,
    columns: { timeout: '超时 × 尝试次数', user: '用户' },
    outlasts: (caller) => `比 ${caller} 等得久`,
    fallback: (service) => `替代 ${service}`,
    fallbackOnError: (service) => `在 ${service} 出错后`,
    notAwaited: '外层不等待',
    uncounted: '尝试次数未统计',
    waitsForWork: '等待任务',
    canceled: '被外层取消',
    flags: (numbers) => `标记 ${numbers.join('、')}`,
    caption:
      '每一段是一次尝试，直到它超时；间隔是停顿。箭头表示等待尚未结束。外层调用方放弃之后的部分画成红色空心。每个请求有自己的刻度。',
    legend: '█ 尝试   · 停顿   ░ 外层调用方已放弃   > 尚未结束',
    more: (requests) => `报告中还有 ${requests} 个请求。`,
  },

  all: {
    title: '所有调用',
    summary: (calls, links) => `${links} 条链路上的 ${calls} 个调用`,
    columns: { link: '链路', call: '调用', usual: '正常耗时' },
    waits: '超时',
    attempts: '尝试次数',
    note: '短横线表示这个数值没有测量，或者该协议没有这种失败。',
  },
  waits: { connect: '建立连接', answer: '等待响应', stall: '响应体停滞', trickle: '响应体缓慢到达' },
  failures: { reset: '连接重置后', error: '收到错误后', throttled: '收到 429 后', silence: '无响应时' },

  link: {
    columns: { figure: '项目', value: '结果', seen: '观测方式' },
    unreadable: '实验室无法解析这条链路，只能给出连接的表现，并把连接数当作尝试次数。',
    cannotRead: '实验室无法解析这条链路。',
    unnamedCall: '任意调用',
    connections: '连接',
    usual: (request) => `本机无故障时的中位数，${request === null ? '来自后台调用' : `来自请求 ${request}`}。`,
    held: {
      connect: '新连接得不到回应。',
      answer: '调用得不到响应。',
      stall: '响应在头部之后停止。',
      trickle: '响应逐字节到达。',
    },
    seen: {
      closed: '调用方关闭了连接。',
      'went-on': '调用方继续执行，但没有关闭连接。这个时间可能包含一次停顿。',
      'stopped-connecting': '调用方关闭了套接字。',
      exited: '调用方的进程退出了。',
      'still-waiting': '实验室停止观察时，调用方仍在等待。',
      canceled: '调用方停止等待，只是因为它的外层调用方已经离开。',
    },
    failed: {
      reset: '实验室重置了每次尝试的连接。',
      error: '每次尝试都收到 503。',
      throttled: '每次尝试都收到带 Retry-After 的 429。',
      silence: '每次尝试都得不到响应。',
    },
    transientError: '每次尝试都收到该协议中的暂时性错误。',
    cutShort: {
      'still-trying': '实验室停止观察时，调用方仍在重试。',
      'still-waiting': '实验室停止观察时，最后一次尝试仍在等待。',
      canceled: '外层调用方离开后，调用方就停止了。',
    },
    attempts: (attempts, isLowerBound, pauses) =>
      `${isLowerBound ? '至少' : ''}尝试 ${attempts} 次${pauses === null ? '' : `，停顿 ${pauses}`}。`,
    uncounted: '无法把这些尝试与后台调用区分开。',
    pauseRange: (leastMs, mostMs) => `${duration(leastMs)} 至 ${duration(mostMs)}`,
    retryAfter: (isLongEnough, ms) =>
      `${isLongEnough ? '每次停顿都不' : '有的停顿'}短于 Retry-After 的 ${duration(ms)}。`,
    total: (total, links) => `加上 ${listed(links)} 上的重试，共 ${total} 次。`,
    mayActTwice: '写操作被重复发送，可能生效两次。',
    fallbacks: (calls) => `降级为 ${listed(calls)}。`,
    exited: (services) => `${listed(services)} 退出了。`,
    breaker: '此后一段时间内不再发出这个调用，像是熔断器打开了。',
    userGets: (outcome) => `用户在 ${outcome}。`,
    goesOn: {
      after_user: ['用户离开后', '调用被挂起期间，用户关闭了连接。'],
      after_caller: ['外层超时后', '调用被挂起期间，外层调用方放弃了。'],
      yes: '继续等待',
      no: '停止等待',
    },
    traits: {
      is_cached: ['缓存', '挡住了这个调用', '每次注入故障前都重启了调用方。'],
      is_late: ['外层调用', '不等待它', '它的重试只观察了 2 s。'],
      blocks_others: [
        '其他请求',
        '被阻塞，像是只有一个 worker 或一条共用连接',
        '调用被挂起期间，不带故障的同一请求也得不到响应。',
      ],
    },
    fallbackOf: ['替代的调用', '只有那个调用失败后才会发出它。实验室让那个调用立即失败。'],
    setting: {
      name: '设置',
      proven: (value, ms) => `改为 ${value} 并重启后，超时为 ${duration(ms)}。`,
    },
    idle: {
      name: '空闲连接',
      seen: '实验室不发请求，只观察已打开的连接。',
      caller: (ms) => `${duration(ms)} 后由调用方关闭`,
      server: (ms) => `${duration(ms)} 后由服务端关闭`,
      discarded: (ms) => `${duration(ms)} 后由服务端关闭；调用方在此之前就不再使用它们`,
      neither: (ms) => `${duration(ms)} 内没有关闭`,
      'not-kept': '每次调用后即关闭',
      'never-idle': '一直被后台调用使用',
    },
  },

  screen: {
    hint: '测量每条链路的超时、重试和空闲连接',
    longest: '最长等待',
    longestHint: '最多让调用方等待多久。更长的超时会显示为在这段时间内未超时。',
    steps: '最近的步骤',
    note: '实验室每次只发一个请求，让它的调用失败或挂起。较长的等待会同时进行。结果在结束时显示。',
    links: '链路',
    everyLink: '全部',
  },

  changes: {
    headline: (changes) => (changes === 0 ? '没有变化' : `${changes} 处变化`),
    found: (links) => `${links.length > 3 ? `${links.length} 条链路` : `${listed(links)} `}上有变化。`,
    none: '两个结果都测到的超时、尝试次数和标记是相同的。',
    tolerance: '超时相差不超过 5% 加 150 ms 即视为相同；可能由粗粒度定时器造成时，再放宽 500 ms。',
    otherLongest: (waits) => `最长等待不同（${listed(waits)}）。只有一个结果能看到的超时不算变化。`,
    next: {
      found: '确认每处变化是否符合预期。如果是，就保留较新的结果用于下次对比。',
      none: '要在 CI 中检查，请使用 `faultline timeouts SYSTEM --against report.json`。',
    },
    columns: { link: '链路', call: '调用', what: '项目' },
    before: '之前',
    now: '现在',
    timeout: (kind) => `超时（${kind}）`,
    attempts: (after) => `${after}的尝试次数`,
    link: '链路',
    route: '路由',
    states: { measured: '已测量', absent: '不存在', flagged: '已标记', unflagged: '未标记' },
    option: '与这次运行、这个 report.json 或 --json 输出相比，超时有变化则以 99 退出',
    against: (headline, earlier) => `与 ${earlier} 相比：${headline}`,
    notCompared: (earlier) => `这次运行测到的太少，无法与 ${earlier} 对比。`,
    notFound: (name) => `--against：${name} 既不是文件，也不是已保存的运行。`,
    unreadable: (name, reason) => `--against：无法读取 ${name}：${reason}`,
    notTimeouts: (name) => `--against：${name} 不是 \`faultline timeouts SYSTEM\` 的结果。`,
    damaged: (name, path) => `--against：${name} 中 ${path} 的值无效。`,
    unusable: (name) => `--against：${name} 结果无效、提前结束，或没有测到任何超时。`,
    howTo: '请给出一次完整的 `faultline timeouts SYSTEM` 运行的 ID、report.json 或 --json 输出。',
  },
}
