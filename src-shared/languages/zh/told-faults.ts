/** Each fault as a sentence about the past, for the opening of a result. */
import type * as en from '../en/told-faults'
import { listed } from './grammar'
import { duration } from './numbers'

const lasting = (ms: number | null): string => (ms === null ? '' : `，持续 ${duration(ms)}`)

const calls = ({ share = '100%', route, statement, first, nth }: Record<string, string>): string =>
  route || statement || first || nth ? '部分调用' : share === '100%' ? '所有调用' : ` ${share} 的调用`

const part = (at: string, process?: string): string => (process ? `${at} 的进程 ${process}` : at)
const erased = (disk?: string): string => (disk && disk !== 'kept' ? '，数据被清空' : '')

export const toldFaults: typeof en.toldFaults = {
  leader: (node) => `leader ${node}`,
  many: (names, more) => (more === 0 ? listed(names) : `${names.join('、')} 等 ${names.length + more} 个节点`),
  paths: {
    link: (from, to) => `${from} 到 ${to} 的`,
    between: (one, other) => `${one} 与 ${other} 之间的`,
    to: (node) => `发往 ${node} 的`,
    from: (node) => `${node} 发出的`,
    written: (target) => `${target} 上的`,
    around: (nodes) => `${nodes} 各链路上的`,
    clients: (nodes) => `客户端与 ${nodes} 之间的`,
  },
  unknown: (kind, at) => `故障 ${kind} 作用于 ${at}。`,

  partitions: {
    around: (nodes, ms) => `${nodes} 被网络隔离${lasting(ms)}。`,
    in: (nodes, ms) => `${nodes} 只能发送、不能接收${lasting(ms)}。`,
    out: (nodes, ms) => `${nodes} 只能接收、不能发送${lasting(ms)}。`,
    split: (nodes, ms, shape) => `${nodes} 周围发生网络分区（形状：${shape}）${lasting(ms)}。`,
  },

  kinds: {
    crash: (at, _, { process, disk }) => `${part(at, process)} 崩溃${erased(disk)}。`,
    'power-cut': (at) => `${at} 断电。`,
    restart: (at, _, { process, disk }) => `${part(at, process)} 被重启${erased(disk)}。`,
    'crash-loop': (at, ms, { period }) => `${at} 每 ${period} 崩溃一次${lasting(ms)}。`,
    'rolling-restart': (at) => `${at} 开始滚动重启。`,
    deploy: (at, _, { settings }) => `开始向 ${at} 部署 ${settings}。`,
    'slow-start': (at, _, { delay }) => `${at} 重启，启动慢了 ${delay}。`,
    pause: (at, ms, { process }) => `${part(at, process)} 被冻结${lasting(ms)}。`,
    latency: (at, ms, { latency }) => `${at}流量多了 ${latency} 延迟${lasting(ms)}。`,
    'jitter-spike': (at, ms, { spike }) => `${at}流量反复出现 ${spike} 的延迟${lasting(ms)}。`,
    bandwidth: (at, ms, { rate }) => `${at}每个连接被限速到 ${rate}${lasting(ms)}。`,
    partition: (at, ms, { mode }) => `${at}${mode === 'refuse' ? '连接被拒绝' : '流量完全中断'}${lasting(ms)}。`,
    flapping: (at, ms, { period }) => `${at}流量每 ${period} 中断一次${lasting(ms)}。`,
    reset: (at, ms) => `${at}连接被重置${lasting(ms)}。`,
    'dead-connections': (at) => `${at}已有连接不再有任何响应，新连接正常。`,
    'slow-close': (at, ms, { delay }) => `${at}连接要 ${delay} 才能关闭${lasting(ms)}。`,
    slicing: (at, ms) => `${at}流量被切成小片${lasting(ms)}。`,
    limit: (at, ms, { bytes }) => `${at}每个连接在传输 ${bytes} 后被关闭${lasting(ms)}。`,
    unresolvable: (at, ms) => `指向 ${at} 的域名无法解析${lasting(ms)}。`,
    'http-error': (at, ms, values) => `${at}${calls(values)}返回 ${values.status}${lasting(ms)}。`,
    'grpc-error': (at, ms, values) => `${at}${calls(values)}返回 ${values.code}${lasting(ms)}。`,
    'lost-call': (at, ms, values) => `${at}${calls(values)}在途中丢失${lasting(ms)}。`,
    'lost-answer': (at, ms, values) => `${at}${calls(values)}丢失了响应${lasting(ms)}。`,
    'stalled-answer': (at, ms, values) => `${at}${calls(values)}响应到一半就停住${lasting(ms)}。`,
    'cut-answer': (at, ms, values) => `${at}${calls(values)}响应被截断${lasting(ms)}。`,
    'database-error': (at, ms, values) =>
      values.error === 'too-many-connections'
        ? `${at}登录因连接数过多被拒绝${lasting(ms)}。`
        : `${at}${calls(values)}返回数据库错误${values.error ? `（${values.error}）` : ''}${lasting(ms)}。`,
    'broker-error': (at, ms, values) =>
      values.error === 'blocked'
        ? `${at}发布者被阻塞，如同消息代理触发了内存告警${lasting(ms)}。`
        : values.error === 'shutdown'
          ? `${at}连接被关闭，如同消息代理正在关闭${lasting(ms)}。`
          : `${at}${calls(values)}被拒绝，如同队列已满${lasting(ms)}。`,
    redelivery: (at, ms) => `${at}已确认的消息被再次投递${lasting(ms)}。`,
    loss: (at, ms, { share }) => `${at}消息有 ${share} 丢失${lasting(ms)}。`,
    duplicate: (at, ms, { share }) => `${at}消息有 ${share} 重复到达${lasting(ms)}。`,
    reorder: (at, ms) => `${at}消息乱序到达${lasting(ms)}。`,
    'fsync-slow': (at, ms, { delay }) => `${at} 的每次刷盘慢了 ${delay}${lasting(ms)}。`,
    'disk-full': (at, ms) => `${at} 的磁盘已满${lasting(ms)}。`,
    'disk-error': (at, ms) => `${at} 的磁盘报错${lasting(ms)}。`,
    'disk-hang': (at, ms) => `${at} 的磁盘卡住${lasting(ms)}。`,
    'torn-write': (at) => `${at} 在写入途中崩溃。`,
    'bit-flip': (at) => `${at} 崩溃，日志中有一位被翻转。`,
    'clock-step': (at, ms, { step }) => `${at} 的时钟偏差 ${step}${lasting(ms)}。`,
    'clock-drift': (at, ms, { ppm }) => `${at} 的时钟漂移 ${ppm} ppm${lasting(ms)}。`,
    'timer-rate': (at, ms, { rate }) => `${at} 的定时器以 ${rate} 的速度运行${lasting(ms)}。`,
    cpu: (at, ms) => `其他任务与 ${at} 争抢 CPU${lasting(ms)}。`,
    'loop-stall': (at, ms, { stall, period }) => `${at} 每 ${period} 卡顿 ${stall}${lasting(ms)}。`,
    memory: (at, ms, { size }) => `${at} 多占用了 ${size} 内存${lasting(ms)}。`,
    spike: (at, ms, { rate }) => `${at} 的负载变为 ${rate}${lasting(ms)}。`,
    ramp: (at, _, { to }) => `${at} 的负载开始向 ${to} 渐变。`,
    'hot-key': (at, ms, { share }) => `${at} 有 ${share} 的请求集中到一个键上${lasting(ms)}。`,
    'large-values': (at, ms, { size }) => `${at} 写入 ${size} 的值${lasting(ms)}。`,
    pool: (at, ms, { size }) => `${at} 到每个节点最多只有 ${size} 个连接${lasting(ms)}。`,
    'slow-clients': (at, ms, { rate }) => `${at} 的客户端减速到 ${rate}${lasting(ms)}。`,
    retries: (at, ms, { times }) => `${at} 的重试次数改为 ${times}${lasting(ms)}。`,
    transfer: (at) => `${at} 被要求移交 leader。`,
    snapshot: (at) => `${at} 被要求生成快照。`,
    defragment: (at) => `${at} 的数据库做了碎片整理。`,
    'add-node': (at) => `针对 ${at} 变更了集群成员。`,
    'remove-node': (at) => `${at} 被移出集群。`,
    'replace-node': (at) => `开始用备用节点替换 ${at}。`,
    timeouts: (at) => `${at} 以更长的选举超时重启。`,
    'force-members': (at) => `${at} 被重启，并成为仅有的投票成员。`,
    scale: (_, ms, { to }) => `副本数增加到 ${to}${lasting(ms)}。`,
  },
}
