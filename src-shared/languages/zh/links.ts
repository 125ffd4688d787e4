/** Links between services: faults on single calls, faults that no call has met, and fixed ports. */
import type * as en from '../en/links'
import { listed } from './grammar'

export const links: typeof en.links = {
  calls: {
    share: '每次调用受影响的概率',
    route: '只影响这个路径的调用，如 /charges、GET /orders/* 或 POST /graphql Gene；默认影响全部调用',
    statement: '只影响以此开头的语句，如 COMMIT 或 INSERT INTO orders；默认影响全部语句',
    first: '只影响符合条件的前几次调用，按链路的所有副本合并计数',
    nth: '只影响符合条件的某一次调用：2 表示第二次，按链路的所有副本合并计数',
    oneOf: (one, other) => `“${other}”不能与“${one}”同时使用，请删除其中一个`,
    notStatement: (written) => `${written} 不是有效的语句：请写出语句的开头，如 COMMIT 或 INSERT INTO orders`,
    notRoute: (written) => `“${written}”不是有效的路由：请写不带查询参数的路径，前面可以加请求方法`,
    otherProtocol: (fault, reason, protocols, target, known) =>
      `${fault}${reason === null ? '' : `（${reason}）`} 只作用于 ${listed(protocols)} 调用，而 ${target} 没有这类调用。${known.length === 0 ? '这个系统的其他链路也没有' : `可用的链路有 ${listed(known)}`}`,
    notInToxiproxy: 'Toxiproxy 只转发字节，无法作用于单个调用',
  },
  httpError: {
    help: '用 HTTP 错误响应服务之间的调用',
    everyday: ['依赖返回错误', '请求过多', '服务不可用'],
    caution: '被调用的服务不会收到这些调用。仅适用于未加密的 HTTP/1.x',
    status: '响应的状态码，如 500、503 或 429',
    retryAfter: 'Retry-After 响应头的值，须为整秒；默认不带这个响应头',
    wholeSeconds: 'Retry-After 只能是整秒',
  },
  lostCall: {
    help: '让服务之间的调用在到达之前丢失',
    everyday: ['请求丢失', '语句没有到达数据库'],
    caution: '同一连接上的后续调用也会丢失。已静默的连接在故障结束后仍保持静默',
    as: '调用方看到的现象',
    evidence: (link, hit, matched) => `${link}：${matched} 次调用中有 ${hit} 次丢失`,
    sizeName: '丢失的调用',
  },
  lostAnswer: {
    help: '让服务之间的调用到达并生效，但丢弃其响应',
    everyday: ['确认始终没有到达', '重试导致重复扣款', '提交结果未知'],
    caution: '已静默的连接在故障结束后仍保持静默。504 和 200 仅适用于 HTTP',
    onlyHttp: (status) => `${status} 是 HTTP 状态码，不能用来响应语句`,
    as: '调用方看到的现象；若为状态码，响应体是一条错误消息',
    evidence: (link, hit, matched) => `${link}：${matched} 个响应中有 ${hit} 个丢失`,
    sizeName: '丢失的响应',
  },
  stalledAnswer: {
    help: '只转发响应的头部，之后不再转发任何数据',
    everyday: ['下载卡住', '响应体始终没有到达'],
    caution: '调用已经生效。其连接在故障结束后仍保持静默',
    evidence: (link, hit, matched) => `${link}：${matched} 个响应中有 ${hit} 个卡住`,
    sizeName: '卡住的响应',
  },
  cutAnswer: {
    help: '只转发响应的头部，然后关闭连接',
    everyday: ['响应被截断', '响应不完整'],
    caution: '调用已经生效',
    evidence: (link, hit, matched) => `${link}：${matched} 个响应中有 ${hit} 个被截断`,
    sizeName: '被截断的响应',
  },
  databaseError: {
    help: '让语句或登录以 PostgreSQL、MySQL 或 Redis 自身的错误失败',
    everyday: ['数据库报告死锁', '写请求到达只读副本', '数据库连接数过多'],
    caution: '数据库不会执行这些语句。不适用于使用 TLS 的连接',
    error: '错误的种类；too-many-connections 拒绝新连接，其余的让语句失败',
    refusesLogins: 'too-many-connections 拒绝的是新连接，不会让语句失败。请删除“statement”',
    evidence: (link, hit, matched, error) => `${link}：${matched} 次调用中有 ${hit} 次以 ${error} 失败`,
  },
  effects: {
    answered: (link, injected, matched, status) => `${link}：${matched} 次调用中有 ${injected} 次返回 ${status}`,
    noMoreErrors: (names) => `${names.join('、')}：调用恢复正常转发`,
    roundTrip: (link, ms) => `${link}：往返 ${ms.toFixed(1)} ms`,
    errorShare: '返回错误的调用',
  },
  unexercised: {
    noData: (names) =>
      `故障未被触发：故障期间没有调用经过 ${listed(names)}。请检查负载是否用到这条链路，以及当时熔断器是否已打开、连接池是否在等待`,
    noClose: (names) => `故障未被触发：故障期间 ${listed(names)} 上没有连接关闭`,
    noCall: (names) => `故障未被触发：${listed(names)} 上有数据传输，但故障期间没有发起这个故障能影响的调用`,
    noRoute: (names, pattern) => `故障未被触发：故障期间 ${listed(names)} 上没有调用匹配 ${pattern}`,
    otherCalls: (names, pattern, others) =>
      `故障未被触发：故障在 ${listed(names)} 上没有遇到匹配 ${pattern} 的调用。实际经过的调用有：${others.join('；')}`,
    notReached: (nth, calls) =>
      `故障未被触发：故障遇到了 ${calls} 次匹配的调用，其中没有第 ${nth} 次。请调小 nth 或延长故障`,
    nthUnanswered: (nth) => `故障未被触发：第 ${nth} 次调用没有及时得到响应`,
    firstUnanswered: (first) => `故障未被触发：前 ${first} 次调用都没有及时得到响应`,
    noneDrawn: (calls) => `故障未被触发：${calls} 次调用都没有被抽中。请提高 share 或延长故障`,
    noneMatched: (calls) => `故障未被触发：${calls} 次调用都不符合故障的条件`,
    noAnswer: (names, pattern) =>
      `故障未被触发：故障期间 ${listed(names)} 上没有${pattern === null ? '' : `匹配 ${pattern} 的`}调用及时得到响应`,
    unreadable: (names) =>
      `故障未被触发：${listed(names)} 传输的是 TLS、HTTP/2 或其他协议，Faultline 看不到其中的单次调用`,
  },
  fixedPorts: {
    taken: (port, link) => `链路 ${link} 的端口 ${port} 已被其他程序占用。`,
    freeIt: (port) => `请结束监听 127.0.0.1:${port} 的程序，或在“calls”和调用方的配置中换一个端口。`,
    held: (port, pid) => `端口 ${port} 已由“system links”命令（pid ${pid}）持有。`,
    stopHolder: '可以继续使用那条命令，或先停止它。',
    inUseByRun: (pid) => `另一次运行或试运行正在使用“system links”命令（pid ${pid}）的端口。`,
    waitForRun: '请等它结束。',
    notAnswering: (pid) => `“system links”命令（pid ${pid}）持有固定端口，但没有完成移交。`,
    restartHolder: '请停止那条命令并重新启动。',
    holderEnded: (pid) => `“system links”命令（pid ${pid}）在运行仍使用其端口时退出了`,
    none: (name) => `${name} 没有固定端口。`,
    addOne: '请为已在运行的服务所调用的每个服务指定端口，例如“calls: { db: 15432 }”。',
    passes: (link, port, to) => `${link}：127.0.0.1:${port} 把连接转发到 ${to}`,
    refuses: (link, port, service) => `${link}：在某次运行启动 ${service} 之前，127.0.0.1:${port} 会拒绝连接`,
    holding: '运行会直接使用这些端口，不会断开已有连接。按 Ctrl-C 停止。',
    takenOver: '一次运行正在使用这些端口。',
    givenBack: '运行已结束，流量恢复为无故障转发。',
    help: '在两次运行之间，为已在运行的服务保持固定端口畅通',
  },
}
