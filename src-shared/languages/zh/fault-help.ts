/** What each fault does, what people call it, its caution, its parameters, and the errors in them. */
import type * as en from '../en/fault-help'

const IN_SENDER = '在发送节点内模拟'
const PERMANENT = '故障结束时不会撤销，持续时间只是时限'
const BELOW_LOG = '在节点日志之下模拟，不影响快照'

export const faultHelp: typeof en.faultHelp = {
  inSender: IN_SENDER,

  loss: {
    help: '随机丢弃节点间的消息',
    everyday: ['丢包', '网络不可靠'],
    caution: `${IN_SENDER}。丢失的消息只有靠 Raft 重发`,
    share: '每条消息的概率，例如 10%',
  },

  duplicate: {
    help: '随机把节点间的消息发送两次',
    everyday: ['消息重复'],
    share: '每条消息的概率，例如 10%',
  },

  reorder: {
    help: '让节点间后发的消息随机超过先发的',
    everyday: ['消息乱序'],
    caution: `${IN_SENDER}。每条消息最多延后 50 ms；链路空闲时，由 ping 超过它`,
    share: '每条消息的概率，例如 10%',
  },
  permanent: PERMANENT,
  force: '即使之后没有多数派响应，也照做',
  nodeId: '节点 id',
  nodeOrFollower: '节点 id，或 follower#1',

  transfer: {
    help: '切换 leader；目标不是 leader 时会转发请求',
    everyday: ['换 leader', '主动切换'],
    caution: `集群可能拒绝，例如新 leader 宕机，或落后超过一个选举超时。${PERMANENT}`,
    to: '新 leader，例如 n3 或 follower#1；默认选日志最新的投票成员，相同时取 id 靠前的',
  },

  snapshot: {
    help: '让目标打快照并截断日志；上次快照之后没有新内容则不做',
    everyday: ['备份', '压缩日志'],
  },

  defragment: {
    help: '整理目标的数据库碎片，期间不响应客户端',
    everyday: ['压缩数据库'],
    caution: `仅限 system: etcd。${PERMANENT}`,
  },

  addNode: {
    help: '启动备用或已移除的节点并加入集群；把 learner 提升为投票成员',
    everyday: ['新节点', '加节点'],
    caution: `成员变更逐个进行，每个最长一分钟。${PERMANENT}`,
    learner: '以无投票权的方式加入；Faultline 的投票成员会失去投票权',
    force: '立即作为投票成员加入，即使它落后或没有响应',
    start: '先启动它的进程',
    forcedLearner: 'force 会加入投票成员，与 learner: true 矛盾',
  },

  removeNode: {
    help: '把目标移出集群（宕机也一样），并停止其进程',
    everyday: ['减节点', '下线节点'],
    caution: `最后一个投票成员不能移除。${PERMANENT}`,
  },

  replaceNode: {
    help: '启动备用节点并加为投票成员，然后移除并停止目标',
    everyday: ['替换节点'],
    caution: `新节点会先收到日志或快照。${PERMANENT}`,
    with: '新节点，例如 with: n6',
  },

  timeouts: {
    help: '逐个重启目标节点，并使用更长的选举超时',
    everyday: ['选举放宽'],
    caution: `不会等它们追上日志。${PERMANENT}`,
    times: '计划中选举超时的倍数，例如 3x；1x 为还原',
  },

  forceMembers: {
    help: '重启目标节点，并让它们成为仅有的投票成员',
    everyday: ['灾难恢复', '失去多数派'],
    caution:
      '不安全：它们缺少的已确认写入会丢失，并计入结果。其他节点回来后会自成一个集群。故障结束后，新的成员关系仍保留',
  },

  scale: {
    help: '为自定义系统多启动几个副本，直到故障结束',
    everyday: ['自动扩缩容', '加服务器'],
    caution: '健康检查通过后，负载均衡才会把请求分给它们',
    to: '副本数，例如 to: 6',
    runAlready: (running) => `集群启动时已有 ${running} 个副本`,
    noRoom: (count) => `集群最多只能有 ${count} 个副本`,
  },
  belowLog: BELOW_LOG,

  fsyncSlow: {
    help: '拖慢节点日志的每次 fsync',
    everyday: ['慢盘', '存储慢'],
    delay: '每次 fsync 多花的时间，例如 100ms',
    grow: '延迟每秒的增量',
  },

  diskFull: {
    help: '让节点下一次写日志返回 ENOSPC，节点随即停止，直到故障结束',
    everyday: ['磁盘没空间'],
  },

  diskError: {
    help: '让节点下一次写日志或 fsync 返回 EIO，节点随即停止，直到故障结束',
    everyday: ['坏盘'],
  },

  diskHang: {
    help: '阻塞节点日志的写入和 fsync，直到故障结束',
    everyday: ['磁盘没有响应'],
    caution: `${BELOW_LOG}。对没有写入的节点不起作用`,
  },

  tornWrite: {
    help: '在节点下一次写入时杀掉进程，日志中会留下不完整的记录',
    everyday: ['写到一半'],
    caution: '这次写入没有得到确认',
  },

  bitFlip: {
    help: '杀掉节点进程，并翻转日志中的一个比特：故障结束前，节点拒绝启动',
    everyday: ['数据损坏', '文件损坏'],
    caution: '该比特不会在最后一批中，否则节点会把它当作残缺写入截掉',
  },
  path: '到其他节点的链路（peer），或客户端使用的链路（client）',
  stream: '客户端路径上的方向：请求（up）、响应（down），或两者（both）',
  streamOnPeerLink: '节点间链路只有一个方向：stream 要配合 path: client',
  isPartition: '取这个值时什么都过不去，应该用 partition',

  shapes: {
    around: '目标与其他节点互相不通',
    in: '目标什么都收不到，其他节点收得到它发出的消息',
    out: '其他节点收不到目标的消息，它却什么都收得到',
    halves: '两组节点互相不通，目标在较小的一组',
    bridge: '两组节点互相不通，目标与两组都通',
    hub: '每个节点都只连得到目标',
    chain: '节点排成一行，目标在一端，每个只与相邻的相通',
    ring: '节点排成一圈，每个连到的多数派都不同',
    tooFewNodes: (shape, nodesMin, nodes) => `shape ${shape} 至少需要 ${nodesMin} 个节点，现在有 ${nodes} 个`,
    targetTooLarge: (targetNodes, nodes) => `目标占了 ${nodes} 个节点中的 ${targetNodes} 个，超过了较小的一半`,
    needsOneNode: (shape, targetNodes) => `shape ${shape} 的目标只能是一个节点，这里有 ${targetNodes} 个`,
  },

  clockStep: {
    help: '把节点的系统时钟拨快或拨慢（负值），直到故障结束',
    everyday: ['时间不对', '时钟跳变'],
    caution: '在节点进程内模拟。只有日志行用到系统时钟，其他都不应受影响',
    step: '跳变幅度，例如 1h 或 -500ms',
    noStep: '0ms 等于没有跳变',
  },

  clockDrift: {
    help: '让节点的系统时钟和单调时钟走快或走慢（负值）',
    everyday: ['时钟偏快', '时钟偏慢'],
    caution:
      '在节点进程内模拟。节点间相差超过 1000 ppm 时，租约读可能读到旧数据。故障结束后系统时钟会校正，单调时钟则继续走',
    ppm: '每秒快多少微秒，例如 500 或 -200000',
    noDrift: '0 ppm 等于没有偏差',
  },

  timerRate: {
    help: '加快或放慢节点的定时器：选举、心跳、租约和请求超时',
    everyday: ['定时器变慢', '提前超时'],
    caution: '已经开始计时的定时器不受影响',
    rate: '定时器速度：200% 时，超时提前一半到期',
    noChange: '100% 等于没有变化',
  },

  reset: {
    help: '链路上的连接一有数据就被重置',
    everyday: ['连接断开', '掉连接'],
    caution: '已有的连接会正常关闭（FIN）。延迟超过 1.5s 时，故障结束时尚未重置的连接会保持打开，其数据照常到达',
    delay: '从连接上出现第一份数据到重置的时间',
  },

  slowClose: {
    help: '让对端晚一些才发现连接关闭',
    everyday: ['连接挂住'],
    caution: '适合与 crash 一起用，或用于每个请求新建连接的客户端',
    delay: '关闭的延迟，例如 2s',
  },

  slicing: {
    help: '把链路上的数据切成小片，每片之后停顿',
    everyday: ['小包'],
    caution: '每片大小为 averageSize + variation 的 50%～100%。没有停顿时，内核可能会把它们合并',
    averageSize: '平均每片大小，例如 100B',
    variation: '与平均大小的最大偏差，须小于 averageSize',
    delay: '每片之后的停顿',
    variationTooLarge: (variation, averageSize) => `variation ${variation} 没有小于 averageSize ${averageSize}`,
  },

  limit: {
    help: '传输一定字节数后关闭连接',
    everyday: ['连接提前断开'],
    caution: '更长的消息永远到不了，重发也没用',
    bytes: '关闭前可传输的数据量，例如 20KB',
  },

  partition: {
    help: '断开链路，直到故障结束',
    everyday: ['断网', '连不上', '离线', '失联'],
    mode: '流量停住（stall）、丢包（drop），或拒绝连接（refuse）',
    shape: '断开目标与其他节点之间的哪些链路',
    shapeOnClientPath: 'shape 只用于节点间链路，不能与 path: client 一起用',
  },

  flapping: {
    help: '在每个周期的前一段断开链路',
    everyday: ['网络时断时续', '连接不稳定'],
    caution: (periodsMax, measuredCutMsMin) =>
      `各条链路断开的时刻相差几毫秒，最多 ${periodsMax} 个周期。短于 ${measuredCutMsMin} ms 的断开不测量`,
    period: '两次断开之间的间隔',
    duty: '周期中断开的占比',
  },

  crash: {
    help: '用 SIGKILL 杀掉节点进程，故障结束时或更早重启',
    everyday: ['节点挂了', '服务器宕机', '节点宕机'],
    restart: '从杀掉到重启的时间；默认为整个故障期间，磁盘清空时为一半',
    disk: '回来时的数据：kept（保留）或 empty（清空，即换成新节点）',
    tooFewForEmptyDisk: '磁盘为空的节点必须替换，这需要其余节点构成多数派：至少用 3 个投票成员',
  },

  restart: {
    help: '正常重启节点进程；若已挂起或停不下来则杀掉，若已宕机则启动',
    everyday: ['重启'],
    down: '从退出到启动的时间',
  },

  crashLoop: {
    help: '每个周期杀掉并重启一次节点进程',
    everyday: ['反复崩溃'],
    caution: '如果 up 比启动时间还短（零点几秒，日志长时更久），节点永远恢复不了',
    period: '两次杀掉之间的间隔',
    up: '每次启动到下次杀掉的时间，须小于 period',
    upTooLong: (up, period) => `up ${up} 没有小于 period ${period}`,
  },

  rollingRestart: {
    help: '逐个重启目标节点，直到最后一个启动',
    everyday: ['部署', '发布新版本'],
    caution: 'wait: none 时，所有节点可能同时宕机',
    pause: '两个节点之间的间隔',
    wait: '重启下一个的条件：节点追平它回来时的提交位置（caught-up）、开始服务（ready），或不等（none）',
  },

  slowStart: {
    help: '重启节点进程，并在故障期间拖慢每次启动',
    everyday: ['启动很慢'],
    caution: '进程在回放日志之前等待',
    delay: '每次启动多花的时间，例如 2s',
  },

  pause: {
    help: '用 SIGSTOP 挂起节点进程，故障结束时用 SIGCONT 恢复',
    everyday: ['节点卡死', '没有响应', '卡住'],
  },

  cpu: {
    help: '在每 100 ms 中占用 CPU 核一部分时间',
    everyday: ['CPU 繁忙', 'CPU 占用高'],
    caution: '也会拖慢其他节点、代理和压测端。请求发送过晚时，运行无效',
    share: '每个核被占用的比例，例如 80%',
    cores: '核数',
  },

  loopStall: {
    help: '周期性阻塞节点的事件循环，类似垃圾回收',
    everyday: ['垃圾回收', '短暂卡顿'],
    caution: '测得的卡顿可能偏短，最多差 50 ms',
    stall: '每次卡顿的时长',
    period: '两次卡顿之间的间隔',
    stallTooLong: (stall, period) => `每 ${period} 卡顿 ${stall}，留给节点的时间不到五分之一：它将无法处理停止指令`,
  },

  memory: {
    help: '让节点进程多占内存',
    everyday: ['内存不足', '内存占用高'],
    caution: '如果本机内存耗尽，系统会使用交换空间或杀掉进程',
    size: '多占的内存，例如 200MiB',
  },

  latency: {
    help: '给链路的一个方向加延迟，以整毫秒为单位',
    everyday: ['网络慢', 'ping 值高', '异地'],
    latency: '单向延迟，例如 100ms',
    jitter: '最大随机偏差，不超过 latency',
    jitterTooLarge: (jitterMs, latencyMs) => `jitter ${jitterMs} 超过了 latency ${latencyMs}`,
  },

  jitterSpike: {
    help: '给链路的一个方向加延迟，并在每个周期开头出现尖峰',
    everyday: ['网络偶尔卡顿'],
    caution: (periodsMax) => `尖峰结束时，积压的流量才会到达。${periodsMax} 个周期之后，延迟保持在 base`,
    base: '尖峰之间的单向延迟',
    spike: '尖峰期间的单向延迟，例如 100ms',
    period: '两次尖峰之间的间隔',
    width: '尖峰的时长',
    spikeTooSmall: (spike, base) => `spike ${spike} 没有超过 base ${base}`,
    widthTooLong: (width, period) => `width ${width} 没有小于 period ${period}：两次尖峰之间没有间隔`,
  },

  bandwidth: {
    help: '限制链路上每个连接的吞吐，超出的流量要排队',
    everyday: ['带宽小', '传输慢'],
    rate: '每个方向每秒的字节数，例如 100KB/s',
  },

  spike: {
    help: '立即改变目标客户端组的请求速率',
    everyday: ['流量突增', '请求变多', '过载'],
    caution: '请求发送过晚时，运行无效',
    rate: '每秒请求数，或配置速率的倍数，例如 3x',
  },

  ramp: {
    help: '线性改变请求速率，直到故障结束',
    everyday: ['流量增长', '负载上升'],
    caution: '之后立即恢复配置的速率',
    to: '每个客户端组结束时的速率，例如 1000/s',
  },

  hotKey: {
    help: '把客户端组的一部分请求集中到第一个键',
    everyday: ['热点键'],
    caution: '平时所有键的占比相同，取更低的值不起作用',
    share: '占该组请求的比例，例如 80%',
  },

  largeValues: {
    help: '改变写入值的大小',
    everyday: ['大请求', '大数据'],
    caution: 'append 会在原值上追加。节点拒绝超过 1MiB 的值',
    size: '每次写入值的大小，例如 64KB',
  },

  pool: {
    help: '限制客户端组到每个节点的连接数，其余请求要等待',
    everyday: ['连接不够'],
    size: '该组到每个节点的连接数',
  },

  slowClients: {
    help: '让客户端变慢，每个连接占用更久',
    everyday: ['用户网速慢', '慢请求'],
    caution: '模拟慢网络请用 bandwidth 并加 path: client。值较大时，节点才察觉得到读得慢的客户端',
    rate: '每个请求每秒的字节数，例如 1KB/s',
    stream: '发送值时（up）、读响应时（down），或两者（both）',
  },

  retries: {
    help: '改变客户端在没有响应时的重试次数',
    everyday: ['客户端重试'],
    times: '首次之后的尝试次数，0 = 不重试',
  },
  process: '只作用于这一个进程（系统描述文件中的名称）；默认为全部',
}
