/** Errors and warnings in the sections of a plan. */
import type * as en from '../en/plan-sections'

export const planSections: typeof en.planSections = {
  cluster: {
    onlyDescribed: '这些是描述文件定义的系统的设置',
    onlyBuiltIn: '这些设置用于 Faultline 自带节点和 etcd',
    ownFlag: (value) => `${value} 由 Faultline 自己设置`,
    onlyEtcd: '这些设置用于 etcd，而集群运行的是另一种系统',
  },

  etcd: {
    heartbeats: (heartbeatsMin, heartbeatMs) =>
      `etcd 的最短选举超时要容得下 ${heartbeatsMin} 次心跳，因此间隔将为 ${heartbeatMs}`,
    timeoutRange: (range) => `etcd 以整数个心跳抽取选举超时，范围是最短值到其两倍，因此将为 ${range}`,
    requestTimeout: (requestTimeoutMs) => `etcd 处理一个请求最长总是 ${requestTimeoutMs}`,
    useReadTimeout: '对客户端请用 load.client.readTimeout',
    checkQuorum: 'etcd 的 leader 总会检查多数派',
    noLease: 'etcd 没有租约读',
    fixedTimers: 'etcd 的定时器是固定的',
    noSnapshotAge: 'etcd 按日志条数打快照，而不是按时间',
  },

  nodes: {
    learnerPriority: 'learner 不会当 leader，优先级不起作用',
    reserved: (id) => `“${id}”在目标中有特殊含义，不能用作节点 id`,
    twice: (id) => `有两个节点都叫“${id}”`,
    none: '集群至少需要一个节点',
    noVoter: '集群至少需要一个投票成员，而所有节点都是 learner 或备用节点',
    tooMany: (count, max) => `集群有 ${count} 个节点，最多 ${max} 个`,
  },

  zones: {
    notPair: (pair) => `“${pair}”不是一对可用区：请写 a->b，双向写 a<->b`,
    none: '所有节点都没有指定可用区',
    unknown: (unknown, known) => `可用区“${unknown}”中没有节点（${known}）`,
    twice: (name) => `延迟 ${name} 重复了`,
  },

  raft: {
    notRange: (found) => `这里应是范围 [最短, 最长]，而不是${found}`,
    rangeEnds: (count) => `范围有两端 [最短, 最长]，而不是 ${count}`,
    reversed: (least, most) => `最短值（${least}）大于最长值（${most}）`,
    noStrategy: '没有指定策略',
    oneStrategy: '只能有一种策略',
    notStrategy: (found, backoff, adaptive) => `这里应是 fixed、${backoff} 或 ${adaptive}，而不是${found}`,
  },

  timeline: {
    twice: (id, earlier) => `“${id}”用了两次（另见 ${earlier}）`,
    reservedToxic: (id) => `“${id}”是固定延迟所用 toxic 的名称`,
    reservedMonkey: (id) => `“${id}”保留给随机故障`,
    whenNeedsFor: '缺少 for：带 `when` 的故障需要时长',
    openEnd: (openEnd) => `${openEnd} 不能与 when 或 repeat 一起用`,
    twoEnds: 'for 和 until 都规定了结束时间：只用其中一个',
    withinNeedsWhen: 'within 限定 `when` 的等待时间，但没有 `when`',
    twoStarts: 'at 和 when 都用来确定开始时间，只能用一个',
    everyNeedsRepeat: 'every 是重复的间隔，但没有 `repeat`',
    spreadWithWhen: 'spread 不能与 when 一起用',
    repeatWithWhen: 'repeat 不能与 when 一起用，因为这样的故障只开始一次',
    repeatNeedsFor: '缺少 for：重复的故障需要时长',
    intervalTooShort: (everyMs, lastsMs) => `间隔 ${everyMs} 太短：每个故障可能长达 ${lastsMs}（for + spread）`,
    noMonkeyFaults: '缺少 faults：供随机抽取的故障列表',
    notGap: '这里应是最短和最长时长',
  },

  entry: {
    noFault: '缺少 fault',
    noTarget: (kind) => `${kind} 作用于整个集群，没有目标`,
    unknownGroup: (written, groups) => `没有客户端组“${written}”（可用的组：${groups.join('、')}）`,
    linkForNodes: (kind, text) => `${kind} 作用于节点，而“${text}”是链路`,
    linkForClientPath: '客户端路径属于节点，所以目标必须是节点或角色',
    linkForShape: (text) => `“${text}”是链路，而 shape 的目标必须是节点或角色`,
    noLinks: (text) => `“${text}”没有通往外部节点的链路`,
    otherName: (found, fault) => `${found}在计划中叫 ${fault}`,
    unknownFault: (found) => `${found}不是故障：\`faultline faults\` 会列出所有故障`,
  },

  expect: {
    sameMeaning: (name, metric, is) => `没有指标“${name}”，但 ${metric} ${is} 是同一个意思`,
    unknownFault: (fault) => `时间线上没有“${fault}”`,
    unknownGroup: (group) => `负载中没有客户端组“${group}”`,
    sloOnly: (metric) => `slo 只能与 metric: slo 一起用，而这里的指标是 ${metric}`,
    wholeRun: (metric, key) => `${metric} 针对整次运行测量，不能用 ${key} 限定`,
    ownTime: (metric) => `${metric} 有自己的时段，不能用 during 限定`,
    duringNeedsFault: 'during 需要指明是哪个故障',
    faultAndPhase: 'fault 和 phase 都用来选时段，只能用一个',
    otherName: (name, metric) => `没有指标“${name}”，它叫 ${metric}`,
    unknownMetric: (name, hint) => `没有指标“${name}”：${hint}`,
    notCondition: (node) => `${node}不是条件`,
    notQuoted: (plain) => `${plain} 没有加引号`,
  },

  nearest: {
    goodRequests: '最接近的是 availability，即正常请求的占比：成功、及时且正确',
    availability: '最接近的是 availability，即正常请求的占比',
    goodput: '最接近的是 goodput，即每秒正常请求数',
    median: '最接近的是 latency.p50（中位数），因为平均值会掩盖慢请求',
    percentile: '请写明百分位，例如 latency.p99',
    unavailability: '最接近的是 unavailability.longest，即最长没有正常请求的时间',
    failover: '最接近的是 recovery（到请求恢复成功）和 leaderless.longest（没有 leader 的时间）',
    elections: '最接近的是 elections，没有人胜出的选举也计入',
    caughtUp: '最接近的是 caught_up，即离开过的节点追上日志的时间',
    lostWrites: '最接近的是 lost_writes，即已确认却丢失的写入数',
    percentiles: '可用的百分位：latency.p50、p90、p95、p99 和 p999',
  },

  alerts: {
    windowStep: (alertStepMs) => `窗口必须是 ${alertStepMs} 的倍数`,
    shortTooLong: (longMs) => `短窗口没有小于长窗口（${longMs}）`,
  },

  load: {
    twice: (name) => `有两个客户端组都叫“${name}”`,
    reserved: (name) => `“${name}”在目标中有特殊含义，不能用作组名`,
    namedAsNode: (name) => `“${name}”是节点名，该组的代理会与它的链路重名`,
    noGroup: '负载至少需要一个客户端组',
    tooManyGroups: (groupsMax) => `超过 ${groupsMax} 个客户端组`,
    unnamed: '缺少 name：有多个客户端组时，每个都要有名称',
    noWeight: '权重全部为 0，不会有请求',
    waitTooLong: (waitMs, maxWaitMs) => `${waitMs} 超过了 maxWait ${maxWaitMs}`,
    hedgeTooLate: (readTimeoutMs) => `这不起作用，因为每次读都会在 ${readTimeoutMs}（readTimeout）内结束`,
  },

  drill: {
    tooManyHints: (hintsMax) => `超过 ${hintsMax} 条提示`,
    whichChange: '变更要么写 `ago` 和 `service`，要么只写部署它的 `fault`',
    notAmong: (name, known) =>
      known.length === 0 ? `这个计划里没有“${name}”` : `“${name}”不是 ${known.join('、')} 之一`,
  },
}
