/** What users see of a run that goes call by call: its result, its verb and its screen. */
import type * as en from '../en/call-report'

export const callReport: typeof en.callReport = {
  name: '逐个调用',
  title: (system) => `${system}：逐个调用`,
  beforeCondition: '',

  verdict: {
    one: (headline, condition) => `${headline}${condition}`,
    several: (findings) => `逐个破坏调用后，确认了 ${findings} 个问题。`,
    none: (faults) => `未发现问题：Faultline 以 ${faults} 种方式破坏了调用，没有观察到丢失、只完成一半或重复执行。`,
    noneCounted: (faults) =>
      `未发现问题：Faultline 以 ${faults} 种方式破坏了调用，观察到的偏差或是有意为之，或未得到确认。`,
  },

  figures: {
    hit: '命中的故障',
    hitNote: (attempts, time) => `${attempts} 次尝试，用时 ${time}`,
    notHitNote: '相应的调用没有发生',
    notTriedNote: '预算用尽或运行被停止',
  },

  finding: {
    title: (number, sentence) => `问题${number === null ? '' : ` ${number}`}：${sentence}`,
    calls: '故障下的调用',
    remedy: '常见对策：',
    repeat: '复现：',
    data: '数据',
    dataSummary: '有故障和无故障时，请求各留下了什么',
    columns: { effect: '请求留下的结果', expected: '无故障时', found: '有故障时' },
    value: (before) => `… 它的值（原为 ${before}）`,
    also: '其他故障',
    alsoSummary: (faults) => `另有 ${faults} 个故障暴露了同一个缺陷`,
    plan: '计划',
    planNote: '缺陷存在时此计划不达标，修复后即达标。运行已把它保存在 report.json 所在的文件夹中。',
  },

  sequence: {
    columns: { at: '时间', call: '调用' },
    user: '用户',
    repeat: '用户重试',
    success: (status) => (status === null ? '成功' : `成功（${status}）`),
    error: (status) => (status === null ? '出错' : `出错（${status}）`),
    unexpected: (status) => `响应不符合预期（${status}）`,
    noAnswer: '无响应',
    neverArrives: '未送达',
    answerLost: '响应丢失',
    killed: (service) => `${service} 在收到响应前被杀死`,
    killedBefore: (service) => `${service} 在发出之前被杀死`,
    killedBeforeAck: (service) => `${service} 在确认消息之前被杀死`,
    refused: '被拒绝',
    heldBack: '被扣住',
    acknowledged: '已确认',
    ackLost: '确认丢失',
    redelivered: '（再次投递）',
    restarted: (service) => `${service} 被杀死并重启`,
    unanswered: '（无响应）',
    housekeeping: (calls) => `… ${calls} 次连接维护调用`,
    folded: (calls, changing) => `… 另有 ${calls} 次调用${changing === 0 ? '' : `，其中 ${changing} 次是写操作`}`,
  },

  effects: {
    added: (name, at) => `${name} 中新增（${at}）`,
    removed: (name, at) => `${name} 中删除（${at}）`,
    updated: (name, at) => `${name} 中更新（${at}）`,
    increments: (name, at) => `${name} 的变化（${at}）`,
    shown: (name, at) => `${at} 所显示${name && `：${name}`}`,
    calls: (name, at) => `已接受：${name}（${at}）`,
  },

  tried: {
    title: '尝试过的故障',
    summary: (faults, attempts, time) => `${attempts} 次尝试，命中 ${faults} 个故障，用时 ${time}`,
    columns: {
      request: '请求',
      fine: '正常',
      failedCleanly: '失败且无残留',
      failedButDone: '失败但已生效',
      completedByRepeat: '重试后补全',
      found: '有问题',
      unconfirmed: '未确认',
      unknown: '未知',
      notHit: '未命中',
      notTried: '未尝试',
    },
    legend:
      '正常：请求成功，足迹完整。失败且无残留：请求出错，没有留下任何结果。失败但已生效：请求出错，但工作已经完成。重试后补全：请求出错，只留下部分足迹，用户重试后变得完整。未确认：看似有问题，但没有再次出现。未知：无法读取结果。未尝试：运行先结束了。',
  },

  footprints: {
    title: '足迹',
    summary: '每个请求在无故障时做了什么',
    calls: (request) => `${request} 的调用`,
    of: (request) => `${request} 的足迹`,
    nothing: (request) => `没有观察到 ${request} 每次都会造成的变化。`,
    columns: { effect: '请求留下的结果', count: '数量' },
  },

  intended: {
    title: '有意为之',
    text: '描述文件声明这些行为是有意的，因此不算问题。',
    why: (reason) => `原因：${reason}`,
  },
  notHit: { title: '未命中', text: '故障就绪期间没有发生相应的调用，因此这些故障不能说明任何问题。' },
  background: { title: '后台调用', text: '没有请求时也会发生这些调用。' },
  notSeen: '无法观察或无法判定的内容',
  reproduceNote: '把这次运行的计划保存为 plan.yaml。若只想复现某一个问题，请运行该问题的计划。',

  next: {
    found: '修复一个问题，然后运行它的计划：缺陷消除后计划即达标。',
    open: '查看哪些内容无法观察或未命中，修正后重新运行。',
    none: '把还缺少的请求加入描述文件，并在 CI 中保留这次运行。',
  },

  moved: {
    taken: (named, found) => `${named} 不存在，因此计划改用 ${found}。`,
    otherClone: (named, own) =>
      `此计划测试的是 ${named}，而不是它所在项目中的 ${own}。若要测试后者，请把 cluster.system 改为相对路径。`,
  },

  junit: {
    caseName: (request) => `${request}：逐个调用`,
    notJudged: '此请求的故障没有全部得到尝试和判定。',
  },

  progress: (attempts, faults, findings, questions) =>
    `${attempts} 次尝试，命中 ${faults} 个故障，发现 ${findings} 个问题${questions === 0 ? '' : `、${questions} 个疑问`}`,

  verb: {
    summary: '逐个破坏每个请求的每次调用，找出丢失或重复执行的操作',
    notes:
      '每个请求都会真实地发送很多次。退出码：发现问题为 99；无法判定为 98。参见 `faultline handbook call-by-call`。',
    argument: '内置描述的名称、描述文件、compose 文件，或包含 compose 文件的文件夹',
    set: '修改系统的设置或计划中的值，例如 outbox=true 或 callByCall.settle=10s',
    only: '只测试这些请求',
    budget: '超过这段时间后不再开始新的尝试，例如 90s（默认：10m）',
    out: '把 report.json、HTML 报告和每个问题的计划写入 DIR',
    found: (sentence) => `发现：${sentence}`,
  },

  preview: { requests: '请求', faults: '故障', everyCall: '依次破坏每次调用', budget: '预算' },

  screen: {
    hint: '逐个破坏每个请求的每次调用，找出丢失或重复执行的操作',
    findings: '发现的问题',
    time: '用时',
    none: '未发现问题。',
    noneYet: '暂未发现问题。问题一经确认就会显示在这里。',
    attempts: '尝试次数',
    openPlan: (number, headline) => `问题 ${number} 的计划：${headline}`,
  },
}
