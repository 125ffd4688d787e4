/** The texts about a check-up's weaknesses: its first page, what a description accepts, and its progress. */
import type { QuestionKind } from '../../vocabulary/timeouts'
import type * as en from '../en/checkup-report'
import { listed } from './grammar'

function onLink(caller: string, callee: string): Record<QuestionKind, string> {
  const silence = `${callee} 不响应 ${caller}`
  return {
    ...{ silence, 'own-timeout': silence, awaited: silence, leave: silence, proof: silence },
    reset: `${callee} 重置 ${caller} 的调用`,
    error: `${callee} 向 ${caller} 返回错误`,
    throttled: `${callee} 对 ${caller} 限流`,
    cut: `${callee} 给 ${caller} 的响应被截断`,
    garbled: `${callee} 向 ${caller} 返回无效响应`,
    connect: `${caller} 连不上 ${callee}`,
    refused: `${callee} 拒绝 ${caller} 的连接`,
    dead: `${caller} 到 ${callee} 的连接已失效`,
    stall: `${callee} 给 ${caller} 的响应中途停住`,
    trickle: `${callee} 逐字节响应 ${caller}`,
    slow: `${callee} 响应 ${caller} 很慢`,
  }
}

export const checkupReport: typeof en.checkupReport = {
  description: {
    help: {
      accepted: '已知的弱点，不会导致体检失败',
      weakness: '体检给出的 id，例如 long-wait:orders->payments',
      finding: '可以接受的最严重症状；不写时为 id 中的症状，id 中没有则为任何不严重的症状',
      because: '接受它的原因',
    },
    twice: (id) => `${id} 被接受了两次，请只保留一项`,
  },

  summary: {
    title: '概要',
    headline: (count) => `${count} 个弱点`,
    unconfirmedOnly: '没有已确认的弱点',
    soFar: '暂无新发现',
    partlyJudged: '仅部分得到判定',
    onlyAccepted: '没有新的弱点',
    worst: (title, count) => (count > 1 ? `最严重的是“${title}”。` : `${title}。`),
    unconfirmed: (count) => `另有 ${count} 个未确认。`,
    noneConfirmed: (count) => `出现了 ${count} 个弱点，但未确认。`,
    accepted: (count) => `已接受 ${count} 个已知弱点。`,
    incomplete: '体检尚未完成。',
    more: (count) => `另有 ${count} 个，见下文。`,
    columns: { number: '序号', harm: '危害', weakness: '弱点' },
    onlyStrict: '因 --strict 而失败',
    strict: (count, title) =>
      `使用 --strict 时，${count} 个意料之中但未被描述文件接受的弱点会导致失败${count > 1 ? '，例如' : '：'}“${title}”。`,
    gaps: (counts) => `未完全检查：${counts.join('、')}。`,
    someGaps: '有些内容未检查。',
    judged: (judged, all) => `${all} 个实验中 ${judged} 个有结果。`,
    gap: {
      experiments: (count) => `${count} 个实验`,
      links: (count) => `${count} 条链路`,
      requests: (count) => `${count} 种请求`,
      data: (count) => `${count} 种请求的数据`,
      unnamed: (count, isAlone) => `报告中的${isAlone ? '' : '另外'} ${count} 项`,
    },
  },

  harms: { data: '数据丢失或重复', recovery: '崩溃或无法恢复', failures: '出错和卡住', other: '其他' },

  expected: {
    title: '意料之中，不计入弱点',
    columns: { what: '现象', id: '标识' },
    why: '这些情况多数系统都有，或者没有危害。只有 --strict 会因此失败，直到描述文件接受它们。',
  },

  terminal: {
    unconfirmed: '未确认',
    accepted: '已接受',
    more: (count) => `另有 ${count} 个，见报告。`,
    report: (path) => `完整报告：${path}`,
    show: (id) => `在终端查看：faultline show ${id}`,
  },

  map: {
    services: '服务及其调用关系。',
    marks: '数字标出弱点所在的位置（位置不明时标在用户的入口），红色表示服务中断或更严重的问题。',
    rows: '数字是现存弱点在下表中的序号，红色表示服务中断或更严重的问题。',
  },

  next: {
    worst: '先处理最严重的。',
    unconfirmed: '先复现看到的现象，再做改动。它可能只是偶然。',
    none: '无需修复。在 CI 中运行体检，可以及时发现新的弱点。',
    strict: '请在描述文件中接受它们，或在其中声明每种请求的强依赖。',
    open: '查看未检查的内容，排除原因后重新体检。',
  },

  weakness: {
    title: (number, title) => (number === null ? title : `${number}. ${title}`),
    withoutSymptom: '隐患',
    unconfirmed: '未确认',
    isAccepted: '已接受',
    id: '标识',
    symptom: '症状',
    accepted: '接受原因',
    noticed: '用户感受',
    evidence: '证据',
    requests: '请求',
    place: '位置',
    logged: '日志',
    loggedBy: (service, place) => (place === null ? service : `${service}，位于 ${place}`),
    measured: '实测对策',
    advice: '常见对策',
    experiments: '相关实验',
    again: '复现：',
    inExperiment: (experiment, noticed) => `在实验“${experiment}”中：${noticed}`,
    run: '运行',
    play: '回放这次运行',
    outcomes: (link) => `${link} 上的调用失败时，用户得到的结果`,
    chart: '暴露该弱点的那次运行中的请求，上方的横条是故障。',
  },

  matrix: {
    title: '强弱依赖',
    declare: '声明这些强依赖',
    request: '请求',
    cells: {
      'damages-data': '数据丢失或重复',
      breaks: '崩溃或无法恢复',
      'wrong-answers': '响应错误',
      hangs: '卡住',
      needless: '不必要地失败',
      needed: '强依赖',
      optional: '弱依赖',
      unverified: '未判定',
      unused: '未使用',
      entry: '请求入口',
      'not-seen': '未观察到',
    },
    legend: '强依赖出故障时，请求会失败，但不会卡住。弱依赖出故障时，请求照常工作。',
    paste: '如果这些强依赖符合预期，请写入描述文件。之后的体检会允许这些失败，并报告新出现的强依赖。',
  },

  others: {
    title: '其他实验',
    counted: (state, count) => `${state}（${count}）`,
    notExamined: '未检查的内容',
    count: (count) => `${count} 个实验`,
  },

  accepting: {
    title: '接受已知弱点',
    paste: '要接受某个弱点，请把对应的一行加入描述文件并写明原因。它仍会显示，但不再导致体检失败。',
    exceeded: (id, symptom) => `${id} 的症状（${symptom}）比描述文件接受的更严重，因此不算已接受。`,
    mistyped: (typed, id) => `描述文件接受了 ${typed}，但没有弱点使用这个标识。是否想写 ${id}？`,
    unmatched: (ids, isWhole) =>
      `描述文件接受了 ${listed(ids)}，但这次体检没有发现。${isWhole ? '请删除已修复弱点的条目。' : '部分实验没有结果，所以这不能说明已经修复。'}`,
  },

  changes: {
    title: '弱点',
    new: '新增',
    gone: '消失',
    count: (added, gone) => `弱点新增 ${added} 个，消失 ${gone} 个。`,
  },

  progress: {
    suspected: (title) => `  疑似，尚未确认：${title}`,
    found: (title) => `  发现：${title}`,
    soFar: (count) => `已发现 ${count} 个弱点`,
    timeouts: '每次一个请求：它的每次调用依次被重置、得到错误响应、被挂起',
    search: '逐个调用：依次丢失每次调用及其响应，并比较数据',
    measured: (links) => `${links} 条链路上的调用失败`,
  },

  trying: {
    onLink: (kind, caller, callee) => onLink(caller, callee)[kind],
    andLinks: (text, others) => `${text}（另有 ${others} 条链路）`,
  },

  options: {
    strict: '只要有已确认且未被描述文件接受的弱点，就以 99 退出，而不限于严重的弱点',
    budget: '整个体检的时间，例如 3m；结果会列出略过的内容',
    budgetField: '时间预算',
    noBudget: '不限',
    budgetHint: '例如 3m。结果会列出略过的内容。',
    notBudget: (typed) => `“${typed}”不是有效的时间预算。请写成 90s 或 3m 这样。`,
    largerBudget: '加大或去掉 --budget 后再次执行同一条命令，即可继续这次体检。',
    order: '最可能发现问题的实验先运行。后续实验会根据已有结果增减。',
    decided: '前两次运行只发送单个请求。它们的结果决定之后在负载下运行哪些实验。',
    fewOf: (all) => `体检只从 ${all} 个实验中挑选少数。--list --only "*" 列出全部，--only "*" 运行全部。`,
    guessed: '这个列表假定所有可能的链路都存在。不存在的链路上的实验会被略去。',
  },
}
