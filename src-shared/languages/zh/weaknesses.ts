/** The weaknesses that a check-up names: their titles, what was seen, the usual remedies, and what was not examined. */
import type * as en from '../en/weaknesses'
import { listed } from './grammar'
import { duration, roughShare } from './numbers'

const NAMES_MAX = 4
const few = (names: string[]): string =>
  names.length > NAMES_MAX ? `${names.slice(0, NAMES_MAX - 1).join('、')} 等 ${names.length} 个` : listed(names)

const symptoms = {
  'lost-writes': '已确认的写入丢失',
  'done-twice': '操作被重复执行',
  'half-done': '操作只完成一半',
  'stale-reads': '读到旧值',
  'no-recovery': '系统无法恢复',
  'wrong-answers': '响应内容错误',
  outage: '请求中断',
  degraded: '服务降级',
}

export const weaknesses: typeof en.weaknesses = {
  title: {
    ofSymptom: (finding, experiment) => `${symptoms[finding]}（${experiment}）`,
    missingEffects: (check, experiment) => `已确认的请求未通过检查 ${check}（${experiment}）`,
    died: (service, broken) => (broken ? `${broken} 故障时 ${service} 进程退出` : `${service} 在负载下进程退出`),
    noRestart: (service) => `${service} 停止后无法再次启动`,
    forgets: (service, isLoss) => `${service} 重启后${isLoss ? '读不到已确认的写入' : '请求被拒绝'}`,
    deadConnections: (caller, called) => `${caller} 一直使用到 ${called} 的失效连接`,
    neverCallsAgain: (caller, called) => `故障过后 ${caller} 不再调用 ${called}`,
    blocked: (caller, called) => `调用 ${called} 失败后，请求卡在 ${caller} 中`,
    lastingOverload: '诱因消失后系统仍然过载',
    lastingRetries: (service) => `诱因消失后，重试使 ${service} 持续过载`,
    stampede: (cache, store) => `${cache} 重启后，请求同时涌向 ${store}`,
    noStart: (service, called) => `没有 ${called} 时 ${service} 无法启动`,
    neverConnects: (service, called) => `${service} 先于 ${called} 启动后不再连接它`,
    lostFeed: (caller, called) => `故障之后，${caller} 再也收不到 ${called} 的推送`,
    stuckWorker: (service, experiment) => `${service} 不再处理任务（${experiment}）`,
    lostJobs: (service) => `${service} 停止时任务丢失`,
    ignoresStop: (service) => `${service} 收到停止信号后不退出`,
    noDrain: (service) => `${service} 停止过程中，已接收的请求失败`,
    readyTooEarly: (service) => `${service} 还不能服务就被视为就绪`,
    dropsInDeployment: (service) => `${service} 发布期间有请求失败`,
    abortedTransaction: (caller, called) => `${caller} 复用了事务已失败的 ${called} 连接`,
    reconnectStorm: (caller, called) => `${caller} 向 ${called} 发起重连风暴`,
    retryAfterIgnored: (caller, called) => `${caller} 无视 ${called} 的 Retry-After`,
    headOnlyTimeout: (caller, called) => `${caller} 调用 ${called} 的超时没有覆盖响应体`,
    unprotectedFallback: (caller, called) => `${caller} 等待备用服务 ${called} 的时间过长`,
    innerTimeout: (caller, called) => `${caller} 等待 ${called} 的时间比上游的超时还长`,
    retryStorm: (caller, called) => `重试使 ${caller} 对 ${called} 的调用量成倍增加`,
    spreads: (service, names) => `${service} 的故障波及 ${few(names)}`,
    holdsPool: (caller, called, names) => `${caller} 中等待 ${called} 的调用挤占了 ${few(names)}`,
    longTimeout: (caller, called, ms) => `${caller} 等待 ${called} 长达 ${duration(ms)}，用户等不了这么久`,
    longRetries: (caller, called) => `${caller} 重试 ${called} 的总时间超过了用户的等待时间`,
    waitsFor: (service, isHang) => `${service} 故障时请求${isHang ? '卡住' : '过慢'}`,
    fallbackGap: (names, service) => `${few(names)} 对 ${service} 的降级没有覆盖所有故障`,
    hardDependency: (names, service) => `${few(names)} 强依赖 ${service}`,
    newDependency: (request, service) => `${request} 新增了对 ${service} 的强依赖`,
    badReplica: (service, state) =>
      `${service} 的一个副本${{ down: '宕机', frozen: '卡死', slow: '变慢' }[state]}期间，请求持续受影响`,
    slowFailover: (service) => `${service ? `${service} 的` : ''}故障转移太慢`,
    noFailover: (experiment) => `没有其他节点接管（${experiment}）`,
    singlePoint: (service) => `${service} 是单点故障`,
  },

  seen: {
    situation: (experiment) => `实验：${experiment}。`,
    sentence: (clause) => `${clause}。`,
    during: (names, least, most, ending, error) => {
      const [from, to] = [roughShare(least), roughShare(most)]
      const part = least === 1 ? '所有' : `${from === to ? from : `${from} 到 ${to}`} 的`
      const how = { late: '过慢', unanswered: '没有及时得到响应', error: `失败：“${error}”` }
      return `${part} ${few(names)} 请求${how[ending]}。`
    },
    after: (names, isAll, ms, isOver, ending, error) => {
      const how = { late: '过慢', unanswered: '卡住且没有响应', error: `失败：“${error}”` }[ending]
      return `故障结束${isOver ? `后的 ${duration(ms)} 内` : ` ${duration(ms)} 后`}，${isAll ? '' : '部分 '}${few(names)} 请求仍然${how}。`
    },
    logged: (service, line) => `${service} 的日志：“${line}”。`,
    exited: (node, ms, code, signal) =>
      `${duration(ms)} 后，${node} ${signal ? `被 ${signal} 终止，并非 Faultline 所为` : `自行退出${code === null ? '' : `，退出码为 ${code}`}`}。`,
    closedPort: (node, ms) => `${duration(ms)} 后，${node} 的端口关闭，但它的进程或容器仍在运行。`,
    outOfMemory: (node, ms) => `${duration(ms)} 后，${node} 因内存不足被终止。`,
    backBut: (service, ms, clause) =>
      `${service ? `${service} 在 ${duration(ms)} 后已恢复` : `故障在 ${duration(ms)} 后已结束`}，但 ${clause}。`,
    neverCalled: (caller, called, ms) =>
      ms === null ? `${caller} 再也没有调用 ${called}` : `${caller} 又过了 ${duration(ms)} 才再次调用 ${called}`,
    noCallArrived: (caller, called) => `${caller} 的调用都没有到达 ${called}`,
    keptSending: (caller, called) => `${caller} 仍在没有响应的连接上向 ${called} 发送数据，也没有新建连接`,
    keptWaiting: (caller, called, calls) => `${caller} 仍在等待之前对 ${called} 的 ${calls} 次调用，没有发起新的调用`,
    keptOpen: (caller, called) => `${caller} 没有关闭任何一条到 ${called} 的失效连接`,
    keptChannel: (caller, called) => `${caller} 一直保留到 ${called} 的失效连接，没有新建连接`,
    stillAborted: (link, count, code) => `${link} 上仍有 ${count} 条语句得到错误 ${code}，即所在事务已经失败`,
    stillBusy: (link, factor) => `${link} 的调用量仍是平时的 ${factor} 倍，且多数调用失败或被放弃`,
    onlyCallers: (names, service) => `无故障时，只观察到 ${few(names)} 调用 ${service}。`,
    undeclared: (request, service) => `描述文件没有声明 ${request} 依赖 ${service}。`,
    elected: (ms) => `${duration(ms)} 后选出了新的主节点。`,
    notElected: (ms) => `在故障持续的 ${duration(ms)} 内没有观察到新的主节点。`,
  },

  advice: {
    'no-start': '没有该依赖也先启动，在后台连接，并带退避地重试。',
    'never-connects': '启动时连接失败要继续重试，而不是就此放弃。',
    'lost-feed': '连接关闭时，或超过一个心跳周期没有收到数据时，重新订阅。',
    'stuck-worker': '出错后重新连接并重新订阅，为阻塞读取加上超时或心跳。单个任务失败不应终止消费循环。',
    'lost-jobs': '任务完成后再确认，并让消息队列在超时后重新投递。',
    'ignores-stop': '处理 SIGTERM：关闭监听和空闲连接，做完手头的工作，并在限定时间内退出。',
    'no-drain': '收到 SIGTERM 后停止接收请求，处理完正在进行的请求，再关闭连接池并退出。',
    'ready-too-early': '连接建好、缓存加载完成之后再报告就绪。',
    'drops-in-deployment': '先让就绪检查失败，并继续服务到负载均衡器摘除自己为止。连接失败时让它换一个副本重试。',
    'aborted-transaction': '每次出错后先回滚或关闭连接，再把它还给连接池。',
    stampede: '让同一个键的并发未命中共用一次查询，并限制回填缓存的查询数量。',
    'reconnect-storm': '重连之间要暂停，使用递增的退避和抖动，并限制次数。',
    'retry-after-ignored': '按 Retry-After 或 gRPC 要求的推迟时间等待，或者把错误向上传递。',
    'head-only-timeout': '截止时间要一直覆盖到读完响应体，而不是只到收到响应头。',
    'unprotected-fallback': '像对待主调用一样，为备用调用设置自己的超时和并发限制。',
    'inner-timeout': '每一层的超时（含全部重试）都要短于上游的超时；或者传递截止时间，并在请求取消时取消调用。',
    died: '处理客户端库抛出的错误（包括空闲连接上的错误），重新连接而不是退出。',
    'no-restart': '让启动过程能处理崩溃留下的东西，例如锁文件和写了一半的文件。',
    forgets: '把会话和数据保存在不随进程消失的存储中。如果数据还在，请检查是否把错误缓存成了“不存在”。',
    'dead-connections': '为每次调用设置超时，超时后关闭连接。开启 keepalive 探测，并在使用空闲连接前先检查。',
    'never-calls-again': '检查是否有调用失败后不释放名额的连接池、不再重新尝试的熔断器，或不会重连的客户端。',
    blocked: '调用失败时也要释放连接池、信号量或锁。限制请求等待名额的时间。',
    'lasting-overload': '用重试预算和退避限制重试。为队列设置上限，并丢弃已经没人等待的任务。',
    'retry-storm': '只在一层重试，最多两三次，并加上退避和抖动。再加上重试预算或熔断器。',
    spreads: '会摘除整个服务的健康检查不要包含依赖；为每个依赖使用单独的熔断器。',
    'crowds-out': '限制对每个依赖的并发调用数（舱壁隔离）。调用期间不要占用共享的工作线程、连接或锁。',
    'long-wait': '为调用设置一个总的截止时间，覆盖建连、完整响应和所有重试，并且短于用户的等待时间。',
    'fallback-gap': '对所有类型的失败都执行降级：连接被拒、超时、错误状态码和残缺的响应。',
    'hard-dependency': '如果这些请求确实离不开该服务，在描述文件中声明这个依赖；否则为它们加上降级。',
    'new-dependency': '为该请求加上降级。如果这个依赖是有意的，在描述文件中声明它。',
    'bad-replica-used': '调用或健康检查失败时摘除该副本，连接失败时换一个副本重试。',
    'slow-failover': '缩短发现故障的时间，并让客户端立即找到新节点。如果这个时间可以接受，在描述文件中允许更长的中断。',
    'no-failover': '主节点无法服务或联系不上多数派时应主动退位；健康检查要走客户端使用的路径。',
    'single-point': '再运行一个副本，并让调用方能切换过去。',
    'lost-writes':
      '写入持久化之后再确认：已落盘、已到达多数副本，或已进入会重新投递的队列。如果数据还在，请检查是否缓存了“不存在”，或者任务被放弃、一直处于已领取状态。',
    'done-twice': '让接收方去重：每次尝试都相同的 id 或幂等键可以用来识别重复。',
    'half-done': '把这些步骤放进一个事务，或者记入 outbox，之后再完成或撤销。',
    'stale-reads': '从已向多数派确认身份的主节点读取，或者声明 freshReads: false。',
    'no-recovery': '排查故障留下的状态：缓存的错误或地址、损坏的连接，以及积压的任务。',
    'wrong-answers': '检查每次调用的状态码和完整的响应体。返回错误，而不是空的或不完整的结果。',
    outage: '打开这次运行，查看请求在哪里等待或失败。',
    degraded: '打开这次运行，查看请求在哪里等待或失败。',
  },

  notExamined: {
    experiments: (ids, why) => `${few(ids)}：${why}`,
    notRun: '尚未运行。',
    moreExperiments: (ids) => `${few(ids)}：同样没有结果，原因见实验表格。`,
    unread: (links) => `${listed(links)} 上读不到单次调用，因此发现不了其中的重试和无用调用。`,
    onlyInFaults: (links, ids) => `${listed(links)} 只在故障期间（${few(ids)}）有流量，因此没有在那里尝试常规故障。`,
    feeds: (links) =>
      `${listed(links)} 上有推送。推送中断时用户是否读到过期数据、事后是否漏掉事件，只有请求或检查对此做了验证才看得出来。`,
    unsent: (names) => `没有发送过 ${listed(names)} 请求。`,
    setup: (names) => `${listed(names)} 只用于为其他请求做准备，本身没有承受负载。`,
    unchecked: (names) => `没有检查能说明 ${listed(names)} 的效果是否保留、是否重复。可以在系统描述中声明检查。`,
    unreadable: '没有请求能读回数据，因此没有检查数据。',
    faults:
      '体检从不尝试这些故障：磁盘写满或变慢、内存不足、时钟错误、DNS、证书过期、错误配置、版本混用，以及需要几分钟才会积累出来的问题。',
  },
}
