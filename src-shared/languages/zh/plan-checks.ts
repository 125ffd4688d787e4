/** Errors and warnings that the checks of a whole plan find. */
import type * as en from '../en/plan-checks'

export const planChecks: typeof en.planChecks = {
  compare: {
    tooFewVoters: '参数对比至少需要 3 个投票成员，否则 leader 崩溃后凑不齐多数派',
    noLeader: (name) => `参数对比要杀掉 leader，而 ${name} 没有 leader`,
    nothing: '没有可对比的内容：在 vary 下列出某个路径的取值，或者定义两个变体',
    tooFewTrials: (fewest) => `每组配置少于 ${fewest} 次试验时，无法证明有差异`,
    cannotProve: (fewest) => `每组配置少于 ${fewest} 次试验时，无法证明有差异。`,
    onlyClearDifferences: (trials) => `每组 ${trials} 次试验时，只有几乎每次都出现的差异才能得到证明。`,
    noEffect: (path) => `${path} 在这里不起作用：试验只用到集群及其分区`,
    notList: (found) => `这里应是取值列表，而不是${found}`,
    wrongCount: (count, max) => `vary 得出 ${count} 组配置：应为 2 到 ${max} 组`,
    same: (name, other, isCluster) =>
      `“${name}”与“${other}”的${isCluster ? '集群设置' : '取值'}相同，两者的差异只是偶然`,
  },

  alerts: {
    burnUnreachable: (objective, most) => `SLO 为 ${objective} 时，即使全部请求失败，燃烧率也不会超过 ${most}`,
    windowTooLong: (longMs, watchedMs) => `${longMs} 的窗口比预热后的运行时间 ${watchedMs} 还长`,
    tooFewRequests: (window, requests, needed) => `${window} 的短窗口里约有 ${requests} 个请求，而它需要 ${needed} 个`,
    noObjective: '告警需要 SLO，而计划没有 slos',
    twice: (rule) => `有两个告警都叫“${rule}”`,
    blind: (rule, slo, isCertain, why) =>
      `${slo} 的告警 ${rule} ${isCertain ? '永远不会触发' : '很可能不会触发'}：${why}`,
  },

  system: {
    etcdServesAll: 'etcd 的每个成员都能服务客户端',
    ownFollowsLeader: 'Faultline 自带节点的客户端总是跟随 leader',
    faultOnlyDescribed: (fault) => `${fault} 只用于描述文件定义的系统，而集群运行的是另一种系统`,
    faultOfOtherSystem: (fault, onlyOn) => `${fault} 是 ${onlyOn} 的操作，而集群运行的是另一种系统`,
    noLearners: '自定义系统没有 learner',
    onlyPutAndGet: '自定义系统的客户端只能 put 和 get',
    noTraces: '只有 Faultline 自带节点才能追踪请求',
    noMetric: (metric) => `该系统不提供 ${metric}`,
    noCondition: '该系统不提供这个条件所需的数据',
    needsOwnNodes: (fault) => `${fault} 需要 Faultline 自带节点，而集群运行的是自定义系统`,
    oneWayRefusal: '连接是双向共用的，单个方向只能 stall 或 drop，不能 refuse',
    tooFewKeys: (writes, keys) =>
      `约有 ${writes} 次写入落到 ${keys} 个键上，后一次写入会掩盖前一次的丢失：键数请与写入次数相当`,
    noCommand: (name, idle, nodes) => `${name} 没有 ${idle.join('、')} 的命令：去掉 nodes 即可使用 ${nodes.join('、')}`,
    nodesMissing: (name, absent, nodes) =>
      `${name} 需要 ${absent.join('、')}，而该集群没有：去掉 nodes 即可使用 ${nodes.join('、')}`,
    noRead: (name) => `${name} 的客户端只能写，因为描述文件没有 read`,
    noLeaderTarget: (text, name) => `“${text}”：${name} 没有 leader`,
    noElections: (name) => `${name} 没有 leader，也就没有选举`,
  },

  timers: {
    heartbeatTooLong: (heartbeatMs, shortest) =>
      `心跳间隔 ${heartbeatMs} 超过最短选举超时（${shortest}）的一半：leader 健康时 follower 也会发起选举`,
    sameTimeout: '所有节点的选举超时相同，选票会被瓜分',
    tripTooLong: (delayMs, shortest) =>
      `往返时间最长 ${delayMs}，超过最短选举超时（${shortest}）：没有故障也会触发选举`,
    requestTimeoutTooShort: 'requestTimeout 没有超过最长选举超时，选举期间请求会失败',
    leaseNeedsQuorum: '租约读需要 checkQuorum: true，因为 leader 失去多数派时租约才会终止',
    ceilingBelowFloors: (ceilingMs, floorMs) =>
      `上限 ${ceilingMs} 至少要是下限 ${floorMs} 的两倍，因为最长选举超时是最短的两倍`,
    ceilingBelowHeartbeats: (heartbeatMs) =>
      `上限至少要有六个心跳间隔（${heartbeatMs}）：最短选举超时是上限的一半，其中要容得下三次心跳`,
    probeTooShort: (maxProbeMs, heartbeatMs) => `maxProbe ${maxProbeMs} 小于心跳间隔 ${heartbeatMs}`,
    probeLimited: (electionTimeoutMs) =>
      `没有 preVote 时，间隔不会超过最短选举超时的一半（${electionTimeoutMs}），这个值不起作用`,
    reportsTooRare: (everyMs, most) => `每 ${everyMs} 上报一次太稀疏，测不出故障的影响：最长 ${most}`,
    readTimeoutTooShort: (readTimeoutMs, requestTimeoutMs) =>
      `readTimeout ${readTimeoutMs} 没有超过 requestTimeout ${requestTimeoutMs}：节点还来不及报告超时，客户端就放弃了`,
  },

  timeline: {
    recoveryTooShort: (recoveryMs, neededMs, holdMs) =>
      `恢复阶段 ${recoveryMs} 短于 ${neededMs}：服务要正常 ${holdMs} 才算恢复，而恢复本身也需要时间`,
    lastOf: (count, id) => `${count} 个 ${id} 中的最后一个`,
    phaseLasts: (phase, lengthMs) => `${phase} 阶段只有 ${lengthMs}`,
    tooShortForEffect: (id, neededMs, lastsMs) => `${id} 需要 ${neededMs} 才能完全生效，却只持续 ${lastsMs}`,
    noRoomForMonkey: (phase) => `${phase} 阶段太短，容不下一次间隔和一个故障`,
    toxicName: (id, faults) => `“${id}”与“${faults}”的 toxic 重名`,
    endsAfterPhase: (name, end, phase, length) => `${name} 在 ${phase} 阶段的 ${end} 结束，而该阶段只有 ${length}`,
    tooMany: (count, max) => `时间线上有 ${count} 个故障，最多 ${max} 个`,
    beginsAfterPhase: (name, isSpread, start, phase, length) =>
      `${name} ${isSpread ? '最晚' : ''}在 ${start} 开始，而 ${phase} 阶段只有 ${length}`,
    endsTooLate: (id, left, hold) =>
      `${id} ${left === null ? '与运行同时结束' : `在运行结束前 ${left} 才结束`}，而服务要正常 ${hold} 才算恢复`,
    clash: (later, earlier, thing) => `${later} 和 ${earlier} 同时作用于同一${thing === 'node' ? '节点' : '链路'}`,
    mayClash: (later, earlier, thing) =>
      `${later} 可能选中与 ${earlier} 相同的${thing === 'node' ? '节点' : '链路'}，届时将无法注入`,
  },

  expect: {
    objectiveTwice: (name) => `有两个 SLO 都叫“${name}”`,
    nothingToRecoverFrom: '时间线是空的，没有可供恢复的故障',
    unknownObjective: (slo) => `没有 SLO“${slo}”`,
    emptyPhase: (phase) => `${phase} 阶段的时长为零`,
    none: '计划没有写期望，结论将是“无法判定”',
    dilutedByRecovery: (metric, fault, longestMs) =>
      `${fault} 的 ${metric} 还包含故障之后最多 ${longestMs}，其中的正常请求会掩盖故障的影响：只看故障期间请用 during: fault`,
  },

  etcd: {
    insteadOfSlowStart: 'restart，并把 down 设长一些',
    insteadOfReorder: 'latency，并加上 jitter',
    insteadOfDiskFull: 'cluster.etcd.flags: ["--quota-backend-bytes=16777216"]，会写满数据库',
    noLearners: 'etcd 启动时没有 learner',
    addLearner: 'spare: true，再加一个带 learner: true 的 add-node 故障',
    noPriorities: 'etcd 成员没有优先级',
    noAppend: 'etcd 不支持 append',
    needsOwnNodes: (fault) => `${fault} 作用于 Faultline 自带节点内部，而集群运行的是 etcd`,
    oneWayRefusal: 'etcd 的连接是双向共用的，单个方向只能 stall 或 drop，不能 refuse',
  },

  load: {
    aboveCapacity: (ratePerS, limit) => `${ratePerS} 超出了本机的能力：超过约 ${limit} 时，运行很可能无效`,
    tooLongToJudge: (millions, neededGb, offeredGb, hasFewKeys) =>
      `判定 ${Math.round(millions * 100)} 万个请求约需 ${neededGb.toFixed(1)} GB 内存，而 8 GB 的电脑只能提供 ${offeredGb} GB：运行可能得不出结论。${hasFewKeys ? '请增加键数' : '请缩短时长或降低速率'}`,
  },

  members: {
    notMember: (goes) => `${goes} 那时不是集群成员`,
    alreadyMember: (joined, remedy) => `${joined} 已是集群成员：${remedy}`,
    nameSpare: '请写备用节点（{ id: n6, spare: true }），或之前移除过的节点',
  },

  conditions: {
    clientsGiveUp: '届时客户端已放弃',
    clientsGiveUpAfter: (longestMs) => `客户端在 ${longestMs} 后放弃`,
    noPool: '没有客户端组使用连接池',
    runEnds: '届时运行已结束',
    etcdLateHeartbeats: 'etcd 只报告心跳延迟',
    ofGuard: (problem) => `这个中止条件${problem}`,
    ofFault: (problem) => `这个条件${problem}`,
    runTooShort: (length) => `不可能触发，因为这次运行只有 ${length}`,
    waitTooShort: (length) => `不可能触发，因为等待它的时间只有 ${length}`,
    tooFewRequests: (metric, needed, window, rate) =>
      `几乎不会触发：${metric} 需要在 ${window} 内有 ${needed} 个请求，而负载只有 ${rate}`,
    alwaysMet: (metric, relation, value) => `会立即触发：${metric} 始终 ${relation} ${value}`,
    neverMet: (metric, bound, value, why) =>
      `不可能触发：${metric} ${{ always: '始终是', 'never below': '不会低于', 'never above': '不会高于' }[bound]} ${value}${why === null ? '' : `，因为${why}`}`,
  },

  blastRadius: {
    mostDown: '大多数节点已宕机',
    noQuorum: '已失去多数派',
    losesQuorum: (out, all, kind, loss) =>
      `${all} 个${kind === 'nodes' ? '节点' : '投票成员'}中有 ${out} 个失效时，${loss}；如果就是要这样，请设 allowQuorumLoss: true`,
    exceeded: ({ faults, more, out, all, kind, allowed, loss }) => {
      const names = faults.join('、') + (more > 0 ? ` 以及另外 ${more} 个故障` : ' ')
      return `${names}最多会让 ${all} 个${kind === 'nodes' ? '节点' : '投票成员'}中的 ${out} 个同时失效${loss === null ? '' : `，届时${loss}`}；blastRadius 只允许 ${allowed} 个`
    },
  },
}
