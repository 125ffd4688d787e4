/** One line of help for each value of a plan, for the editor, the forms and errors. */
import type * as en from '../en/plan-fields'

export const planFields: typeof en.planFields = {
  cluster: {
    system: '节点运行什么：Faultline 自带的 Raft 节点、真实的 etcd，或描述文件定义的系统，例如 ./ours.yaml',
    etcdFlag: 'etcd 的启动参数',
    etcdFlagLike: '带值的启动参数，例如 --quota-backend-bytes=16777216',
    allowQuorumLoss: '是否允许故障让多数投票成员失效',
    latency: '所有节点间链路的固定延迟（单向）',
    jitter: '与延迟的最大偏差，不超过延迟本身',
    blastRadius: '最多允许几个投票成员同时失效',
    nodes: '节点数',
    zoneLatency: '固定延迟（单向），例如 latency: 30ms',
    observeEvery: '每个节点上报状态、链路和磁盘的间隔',
  },

  traces: {
    sample: '追踪的请求占比，由种子决定，例如 sample: 1%',
    slow: '超过这个时间的请求总会被追踪，失败的请求也是',
  },

  node: {
    nameRule: '由字母、数字和 _ 组成的名称（最多 16 个字符，以字母开头）',
    id: '节点名称',
    priority: '优先级高的节点优先当 leader',
    learner: '接收日志但没有投票权',
    spare: '不运行，直到有故障把它加入集群',
    support: '另有用途，例如负载均衡：只有点名它的故障才会作用于它',
    zone: '所在可用区的名称',
  },

  load: {
    name: '客户端组的名称',
    rate: '该组每秒请求数；写上 up to 后，until steady 的预热可以降低它',
    arrivals: '请求间隔的分布',
    keys: '键数',
    keyPrefix: '所有键的前缀；没有前缀的组共用键',
    valueSize: '值的大小',
    weight: '这种操作的权重',
  },

  client: {
    connectTimeout: '连接超时',
    readTimeout: '响应超时，从发出第一个字节算起',
    pool: '该组到每个节点的最大连接数，其余最多等待 connectTimeout',
    followLeader: '请求跟随 leader，而不是一直用同一个节点直到失败。用于自定义系统',
    sticky: '与 followLeader 同用：leader 更换后，请求仍发往旧 leader，直到有请求失败，就像已建立的连接那样',
    fallback: 'local：leader 没有响应时，读请求转给任意节点，可能读到旧数据',
  },

  retry: {
    times: '首次之后的尝试次数',
    backoff: '等待时间的增长方式：fixed（固定）或 exponential（指数）',
    wait: '第一次重试前的等待',
    maxWait: '重试前的最长等待',
    jitter: 'full = 在等待时间内随机取值，或 none',
    budget: '该组重试与操作的最大比例',
  },

  breaker: {
    failures: '最近的尝试中，失败比例超过这个值就断开',
    of: '统计最近多少次尝试',
    open: '断开后多久放行一次试探',
  },

  bulkhead: {
    size: '最大并发尝试数',
    queue: '允许继续等待的尝试数，最多等 connectTimeout，其余被拒绝',
  },

  rateLimit: {
    rate: '每秒尝试数',
    burst: '空闲之后可同时开始的尝试数',
    wait: '一次尝试的最长等待，超过就被拒绝',
  },

  hedge: {
    after: '读请求多久没有响应，就同时发给下一个节点',
  },

  slo: {
    name: 'SLO 的名称',
    objective: '要达到的正常请求占比，例如 objective: 99%',
    outcome: '正常请求的结果',
    within: '正常请求的最长响应时间',
    check: 'value：读到的值必须是该键的有效值',
  },

  alert: {
    burn: '错误预算的燃烧率超过这个值就触发，例如 burn: 14.4x',
    long: '计算燃烧率的长窗口，例如 long: 5s',
    short: '短窗口，让告警在问题消失后尽快恢复，例如 short: 400ms',
    severity: 'page：需要立刻有人处理；ticket：可以稍后处理',
  },

  expect: {
    fault: '时间线条目的 id',
    during: 'fault：只看故障生效期间；fault-and-after：直到下一个故障生效或运行结束',
    phase: '只看这个阶段',
    op: '只看读、只看写，或只看这个名称的请求',
    link: '统计哪条链路上的调用，例如 link: web->payments',
    group: '负载中客户端组的名称',
    metric: '要比较的指标，例如 metric: availability',
    is: '要满足的条件，须加引号，例如 is: ">= 95%"',
    slo: 'SLO 的名称，例如 slo: availability',
  },

  drill: {
    service: '由受训者值守的服务，名称不能泄露会出什么故障，例如 service: 购物车',
    level: '难度：1 = 单一故障，2 = 组合故障，3 = 有误导，4 = 同时两处',
    brief: '服务做什么，谁在调用',
    cause: '发生了什么，用于复盘',
    remedy: '手册的处理建议，用于复盘',
    lesson: '最值得记住的一点，用于复盘',
    hint: '提示：第一条说去哪里看，最后一条几乎点明原因',
    after: '从第一个故障到这条消息的时间',
    from: '谁发来的，例如 from: 客服',
    text: '消息内容',
    by: '谁做的变更，例如 by: 搜索团队',
    change: '变更说明',
    deployment: '这一条所描述的 `deploy` 故障的 id',
    ago: '变更发生在演练开始前多久',
    changed: '被变更的服务',
    answer: '与故障本身的原因同样算对的原因',
    at: '出现这个原因的服务、副本或链路',
    scale: '学员最多可以运行的副本数',
  },

  raft: {
    electionTimeout: '选举超时',
    electionRange: '节点等待 leader 的时间，每次重新抽取，例如 electionTimeout: [150ms, 300ms]',
    heartbeat: '心跳间隔',
    preVote: '节点发起选举前先做预投票',
    checkQuorum: '失去多数派的 leader 主动退位',
    reads: '默认的读一致性',
    requestTimeout: '节点处理一个请求的最长时间',
    maxProbe: '对没有响应的节点，心跳之间的最长间隔',
    floor: '最短选举超时的下限',
    ceiling: '最长选举超时的上限',
  },

  snapshots: {
    entries: '两次快照之间的日志条数，或 never',
    age: '两次快照之间的最长时间，或 never',
    keep: '快照之前仍保留在日志中的条数',
    chainMax: '一条快照链最多有几部分，含全量快照',
  },

  phases: {
    warmup: '已有负载，但不计入统计；until steady 表示等到响应正常且响应时间稳定',
    baseline: '用于对照的稳态',
    faults: '注入故障',
    recovery: '故障之后，留给集群恢复的时间；写成 until recovered 则在确认恢复后立即结束',
  },

  entry: {
    id: '这个条目的名称',
    idRule: '由字母、数字、- 和 _ 组成的名称（最多 60 个字符）',
    phase: '故障所在的阶段，`at` 从该阶段开始算起',
    at: '故障开始的时间，例如 at: 2s',
    for: '故障持续多久；默认持续到阶段结束',
    until: '代替 `for`：故障持续到运行结束',
    when: '代替 `at` 的等待条件，例如 when: leader elected',
    within: '配合 `when`：最多等多久',
    repeat: '重复次数',
    every: '配合 `repeat`：相邻两次开始的间隔',
    spread: '每次开始的随机延迟上限，由种子决定',
    target: '故障作用的对象，例如 target: leader',
  },

  monkey: {
    phase: '在哪个阶段注入故障',
    gap: '两个故障之间的时间，例如 gap: [5s, 15s]',
    weight: '概率，相对于其他权重',
    for: '持续时间，例如 for: [1s, 3s]',
  },

  guard: {
    when: '条件，例如 "availability < 20% for 20s"',
    then: '触发后的动作',
  },

  sections: {
    faultline: '计划格式的版本',
    cluster: '节点、Raft 参数和固定的网络延迟',
    nodes: '节点数，或者节点列表（id、priority、learner、zone）',
    raft: '心跳、选举超时、读方式和快照',
    electionTimeout: '最短和最长的选举超时，例如 [150ms, 300ms]',
    network: '所有节点间链路的固定延迟',
    blastRadius: '最多允许多少节点同时失效',
    load: '客户端请求：速率、读写比例、键；或者客户端组列表',
    client: '超时、重试、熔断器等客户端策略',
    phases: '预热、基线、故障和恢复阶段的时长',
    timeline: '故障列表，每个都有时间、目标和参数',
    monkey: '随机故障，由种子决定',
    slos: 'SLO：什么算正常请求，要达到多大比例',
    alerts: 'SLO 的燃烧率告警',
    expect: '决定结论的条件',
    guards: '提前停止运行的条件',
    observe: '节点上报状态的间隔',
    traces: '在集群中追踪哪些请求',
    variants: '几组有名字的取值，例如会出事和扛得住的配置',
    zones: '可用区之间的固定延迟',
  },

  top: {
    title: '计划的内容，例如 title: 负载下 leader 崩溃',
    hypothesis: '预期会发生什么',
    seed: '固定运行中的所有随机选择，便于复现',
  },

  compare: {
    trials: '每组配置的试验次数',
    difference: '小于这个值的差异不重要',
  },
}
