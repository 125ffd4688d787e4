/** The checks that a description declares: their keys, problems in them, and their results. */
import type * as en from '../en/declared-checks'
import { spaced } from './grammar'
import { duration } from './numbers'

const count = (n: number): string => n.toLocaleString('zh')
const times = (firstMs: number, lastMs: number): string => {
  const [first, last] = [firstMs, lastMs].map((ms) => `${(ms / 1_000).toFixed(2)} s`)
  return first === last ? first! : `${first} 到 ${last}`
}

export const declaredChecks: typeof en.declaredChecks = {
  help: {
    checks: '负载结束后数据必须满足的条件，每项都有名称',
    each: '要检查其效果的请求',
    then: '每个已确认的请求必须满足的条件：请求名称、请求或查询',
    within: '负载结束后，系统还可以继续处理多久',
    by: '这项检查针对哪个 worker 的工作；该 worker 上的故障因此算作已触发',
    finally: '负载结束后必须成立的条件：请求名称、请求、查询或命令',
    atMostOnce: '每个请求最多只能产生一次的调用或数据行',
    link: '调用所在的链路，例如 orders->payments',
    call: '路由（例如 POST /charges）或语句的开头',
    sql: 'PostgreSQL 或 MySQL 查询；其中的占位符作为参数传递',
    redis: '只读的 Redis 命令',
    mongodb: 'MongoDB shell 写法的查询，例如 db.orders.countDocuments({ state: "open" })',
    in: '保存数据的服务',
    command: '一条命令：检查通过时退出码为 0，违反时为 1',
    is: '期望的值：数字、">= 1" 这样的比较、文本或 null',
    metric: '系统描述中声明的某项检查的结论：ok、violated 或 unknown',
    name: '系统描述中某项检查的名称',
  },

  read: {
    noKind: '检查需要 each 加 then、each 加 atMostOnce，或者 finally',
    notBeside: (key, other) => `${key} 不能与 ${other} 同时使用`,
    empty: (key) => `${key} 为空`,
    needsRequests: '检查需要具名请求；请添加 requests',
    needsServices: (key) => `${key} 只能用于含有 services 的系统描述；请改用请求`,
    notOurStore: (store) => `Faultline 只读取由它启动的数据库，而 ${store} 在别处运行。请改用请求或命令`,
    noSuchRequest: (name) => `没有名为“${name}”的请求`,
    notRead: (name) => `${name} 可能修改数据，而检查会反复发送它的请求。如果它只读，请加上 read: true`,
    noSuchLink: (link) => `没有 ${link} 这条链路`,
    commandForEach: '命令只能在 finally 下运行。要检查每个请求，请使用请求或查询',
    callsOfLoad: '调用只在负载期间计数，所以 within 不起作用；请改为延长 phases.recovery',
    oneValue: '这个查询只返回一个值，看不出是否有第二行。请让它列出数据行，或者对它们计数',
    notWorker: (name) => `${name} 不是 worker（即写了 port: none 的服务）`,
    notLeft: (value, request) => `${request} 既不发送也不保存 \${${value}}`,
    ofNoRequest: (value) => `\${${value}} 属于单个请求；请用 each 和 then 代替 finally`,
    sameForAll: (request) =>
      `这对每个 ${request} 问的都是同一个问题。请使用 ${request} 发送或保存的值（例如 \${id}），或者改用 finally`,
  },

  verdicts: { ok: '成立', violated: '违反', unknown: '未知' },
  reading: '读取检查项',

  found: {
    noRow: '查询没有结果',
    otherValue: '查询返回了其他值',
    isFalse: '查询返回了 false',
    unclear: '查询返回了 0、NULL 或 false 这样的值，无法判断算不算找到了结果。请用 is 写明期望的值',
    unclearRows: '查询返回了一个计算出的值，它可能代表多行数据。请查询表中的一列，或者只查询 count(*)',
    rows: (rows) => `${count(rows)} 行`,
    exited: (code) => `命令的退出码为 ${code}`,
    otherOutput: '命令输出了其他内容',
    elsewhere: '查询和命令只能在由 Faultline 启动的系统上执行',
    nullResult: '结果为 null。请用 `has` 写明它应该是什么',
    neverSendable: '它的请求需要一个值，但这个计划中没有请求保存该值',
    afterNewLogin: (answer) => `${answer}，但这是重新登录后的结果，登录的可能是另一个用户`,
    sharedValues: '多个请求使用了相同的值，无法区分各自的数据行',
    tooMany: '请求太多，无法跟踪其他请求删除了什么',
  },

  result: {
    held: (lateMs) =>
      lateMs === null ? '负载结束后条件成立。' : `条件起初不成立，负载结束 ${duration(lateMs)} 后成立。`,
    notHeld: (waitedMs, found) => `负载结束 ${duration(waitedMs)} 后条件仍不成立：${found}。`,
    notRead: (why) => `无法读取：${why}。`,
    all: (requests, each, lateMs) =>
      `${count(requests)} 个已确认的 ${each} 请求在负载结束${lateMs === null ? '' : ` ${duration(lateMs)} `}后读取时已全部生效。`,
    notTimed: '没有测量每个请求各用了多久。',
    missing: (missing, of, each, waitedMs, found) =>
      `${count(of)} 个已确认的 ${each} 请求中，有 ${count(missing)} 个在负载结束 ${duration(waitedMs)} 后仍未生效（${found}）。`,
    late: (late, of, each, waitedMs, found) =>
      `${count(of)} 个已确认的 ${each} 请求中，有 ${count(late)} 个在响应 ${duration(waitedMs)} 后仍未生效（${found}）。`,
    lostLater: (lost, of, each, found) =>
      `${count(of)} 个已确认的 ${each} 请求中，有 ${count(lost)} 个起初已生效，结束时却丢失了（${found}）。`,
    readOnce: (requests) => `有 ${count(requests)} 个请求在结束时没有再次读取，即使后来丢失也看不出来。`,
    allWhenRead: (requests, each) => `${count(requests)} 个已确认的 ${each} 请求都已生效。`,
    countedTwice: (doubled, of, each, found) =>
      `${count(of)} 个已确认的 ${each} 请求中，有 ${count(doubled)} 个的计数本应为 1，实际却更大（${found}）。`,
    mayExpire: (missing, of, each) =>
      `${count(of)} 个已确认的 ${each} 请求中，有 ${count(missing)} 个已无法读到，但没有证据表明是故障所致：这些数据可能会过期或被删除。如果它们必须保留，请在系统描述中声明这项检查。`,
    noneAcknowledged: (each) => `没有 ${each} 请求得到确认，因此没有可检查的内容。`,
    unread: (unread, of, why) => `${count(of)} 个请求中有 ${count(unread)} 个无法检查：${why}。`,
    reissued: (requests) => `有 ${count(requests)} 个 id 又分配给了后来的请求，故障前从未如此。先前的写入可能已丢失。`,
    excused: (requests) => `有 ${count(requests)} 个请求未计入，因为它们的结果可能已被有意删除或修改。`,
    stopped: '运行提前结束',
    noReadings: '记录中没有读取结果',
    noTime: '读取达到了时间或内存上限',

    doubled: (doubled, of, each) => `${count(of)} 个 ${each} 请求中，有 ${count(doubled)} 个产生了多行数据。`,
    noneDoubled: (of, each) => `${count(of)} 个 ${each} 请求都没有产生多行数据。`,
    noRows: (each) => `查询对任何 ${each} 请求都找不到数据行，因此说明不了问题。请修正查询。`,
    withoutId: (requests) => `有 ${count(requests)} 个结果未知的请求无法查找，因为查询需要响应中的值。`,

    calls: (calls, call, link, requests, each) =>
      `${count(requests)} 个 ${each} 请求在 ${link} 上共有 ${count(calls)} 次 ${call} 被接受。`,
    tooMany: (calls) => `其中至少 ${count(calls)} 次是重复调用。`,
    oneTooMany: '至此调用数多于请求数',
    moreWithoutFault: '即使没有故障，调用数也多于请求数，可能还有其他来源发起这个调用。',
    unanswered: (calls) =>
      `另有 ${count(calls)} 次调用没有响应或返回错误。如果它们已生效，就存在重复；检查数据行可以确定。`,
    someMadeNone: '有些请求没有发起调用，这可能掩盖其他请求的重复调用；检查数据行可以确定。',
    withoutRequest: (calls, firstMs) =>
      `有 ${count(calls)} 次调用找不到对应的未完成请求，最早一次在 ${times(firstMs, firstMs)}。它们可能是重复调用，也可能只是来晚了；检查数据行可以确定。`,
    onlyTotals: '这些调用无法与进行中的请求对应，因此只比较了总数。丢失一次调用就可能掩盖一次重复。',
    noCalls: (call, link) => `没有观察到 ${link} 上有 ${call} 被接受。`,
    callsElsewhere: '只有在由 Faultline 启动的系统上才能观察到服务之间的调用。',

    acknowledged: (requests, firstMs, lastMs, place) =>
      `${count(requests)} 个的确认时间为 ${times(firstMs, lastMs)}，${place}。`,
    ended: (requests, firstMs, lastMs, place) =>
      `${count(requests)} 个的结束时间为 ${times(firstMs, lastMs)}，${place}。`,
    excess: (calls, firstMs, lastMs, place) => `${count(calls)} 次发生在 ${times(firstMs, lastMs)}，${place}。`,
    before: (fault, ms) => `在${spaced(fault)}之前的 ${duration(ms)} 内`,
    during: (fault) => `在${spaced(fault)}期间`,
    after: (fault, ms) => `在${spaced(fault)}之后的 ${duration(ms)} 内`,
    withoutFault: '当时没有任何故障',
  },

  section: {
    title: '检查',
    details: '请求的效果',
    columns: {
      check: '检查',
      verdict: '结论',
      seen: '观察结果',
      request: '请求',
      call: '调用',
      acknowledged: '确认时间',
      time: '时间',
      fault: '最近的故障',
      found: '读到的结果',
    },
    affected: (hasMore) => (hasMore ? '最早受影响的请求' : '受影响的请求'),
    when: {
      before: (fault) => `${fault} 之前`,
      during: (fault) => `${fault} 期间`,
      after: (fault) => `${fault} 之后`,
    },
    violations: (check, shown, all) =>
      `违反 ${check} 的记录${shown < all ? `（${count(all)} 条中的 ${count(shown)} 条）` : ''}`,
    implied: 'order-stays 这类检查由一个请求保存、另一个请求读取的 id 自动得出。只有计划对它有预期时，它才影响结论。',
    counted: '调用只计数，不与请求一一对应。幂等键相同的调用只计一次，所列时间是多出的调用数增加的时刻。',
    inLane: (violations) => `${count(violations)} 次违反`,
    ofRuns: (check) => `检查 ${check}`,
    change: (check, values) => `检查 ${check} ${values}`,
    next: '请先打开“请求的效果”：有数据丢失或被重复处理。',
  },

  trial: {
    onlyInRuns: '未尝试：调用只在运行中计数',
    nothingToRead: '没有可供检查的请求。运行时会针对那次运行的请求读取。',
    fails: (check) => `即使没有故障，这项检查也不通过。请修正 checks.${check}，或者用 within 留出更多时间。`,
    unreadable: '这项检查无法读取，运行时的结论会是未知。请修正它的请求、查询或命令。',
  },

  file: {
    written: (file) => `检查的读取结果在 ${file} 中。请把它和操作历史放在一起。`,
    ofOtherHistory: (file) => `${file} 属于另一份操作历史，因此各项检查的结论为未知。`,
    notReading: '这不是 faultline load 写出的读取结果',
  },

  plan: {
    onlyForCheck: (metric) => `check 只用于指标 check，不能用于 ${metric}`,
    none: '这个系统没有检查；请在系统描述的 checks 下声明',
    unknown: (name, known) => `没有名为“${name}”的检查（${known.join('、')}）`,
  },
}
