/** The findings of a run that goes call by call, and what it could not see. */
import type { Fate } from '../../vocabulary/call-by-call'
import type * as en from '../en/footprints'
import { listed } from './grammar'
import { duration } from './numbers'

const KEYS = { none: '，没有带幂等键', same: '，带的是同一个幂等键', other: '，带的是另一个幂等键' }
const SEEMED = {
  'done-twice': '被执行了两次',
  lost: '丢失了一项效果',
  'half-done': '只完成了一半',
  'wrong-answer': '得到了错误的响应',
}

function changed(place: string, count: number, expected: number, values: en.Values): string {
  const often = count === expected ? '' : `变化了 ${count} 次（应为 ${expected} 次）`
  if (values === null) return `${place} ${often || '已经变化'}`
  const { from, to, usual } = values
  const went = `${place} 从 ${from} 变为 ${to}`
  if (usual !== undefined && usual !== to) return `${went}（没有故障时为 ${usual}）`
  return often ? `${went}，${often}` : went
}

function rowsChanged(
  kind: en.RowChange,
  store: string | null,
  table: string,
  count: number,
  expected: number,
  unit: string,
): string {
  const verb = { added: '新增', removed: '删除', updated: '更新' }[kind]
  const place = store === null ? table : `${store} 的 ${table}`
  if (count === 0) return `${place} 没有${verb}任何${unit.replace('个', '')}`
  return `${place} ${verb}了 ${count} ${unit}${count === expected ? '' : `（应为 ${expected} ${unit}）`}`
}

function matters(effect: string, fate: Fate, request: string, happens: string): string {
  const what = {
    twice: `一次 ${request} 使 ${effect} ${happens}两次`,
    alone: `${request} 失败了，${effect} 却仍然${happens}`,
    missing: `${request} 没有修改 ${effect}`,
    kept: `${request} 没有删除 ${effect} 中的条目`,
  }[fate]
  return `${what}，有影响吗？`
}

export const footprints: typeof en.footprints = {
  headlines: {
    'done-twice': (request, isRisk) => `${request} ${isRisk ? '可能' : '会'}被执行两次`,
    lost: (request, isRisk) => `${request} 返回成功，却${isRisk ? '可能' : '会'}丢失一项效果`,
    'half-done': (request, isRisk) => `${request} ${isRisk ? '可能' : '会'}只完成一半`,
    'wrong-answer': (request, isRisk) => `${request} ${isRisk ? '可能' : '会'}得到错误的响应`,
  },
  condition: (clauses) => `（触发条件：${clauses.join('；')}）。`,
  call: (name, nth) => (nth === 1 ? name : `第 ${nth} 次 ${name}`),
  stepOf: (step, write) => `${write} 所在事务的 ${step}`,
  faults: {
    'lost-call': (call, caller, callee) => `${caller} 发出的 ${call} 没有到达 ${callee}`,
    'lost-answer': (call) => `${call} 的响应丢失`,
    'kill-caller': (call, caller) => `${caller} 刚发出 ${call} 就被杀死`,
    'restart-callee': (_call, _caller, callee) => `用户刚得到响应，${callee} 就被杀死并重启`,
    'refused-publish': (call, _caller, callee) => `${callee} 拒绝了 ${call}`,
    'kill-before': (call, caller) => `${caller} 正要发出 ${call} 时被杀死`,
    'lost-delivery': (call, consumer, broker) => `${broker} 发出的 ${call} 没有到达 ${consumer}`,
    'lost-ack': (call) => `${call} 的确认丢失`,
    'kill-before-ack': (call, consumer) => `${consumer} 在确认 ${call} 之前被杀死`,
    'restart-broker': (_call, consumer, broker) => `消息还在等待 ${consumer} 时，${broker} 被杀死并重启`,
    twice: (clause) => `${clause}（连续两次）`,
    repeated: '用户再试一次',
  },
  answers: { status: (status) => `状态码 ${status}`, ok: '正常响应', fail: '错误', unknown: '无响应' },
  effects: {
    data: (kind, store, table, count, expected, isRedis) =>
      rowsChanged(kind, store, table, count, expected, isRedis ? '项' : '行'),
    documents: (kind, store, collection, count, expected) =>
      rowsChanged(kind, store, collection, count, expected, '个文档'),
    calls: (callee, call, count, expected) =>
      count === 0
        ? `${callee} 没有接受过 ${call}`
        : `${callee} 接受了 ${count} 次 ${call}${count === expected ? '' : `（应为 ${expected} 次）`}`,
    messages: (receiver, call, count, expected) =>
      count === 0
        ? `${receiver} 没有收下这条消息（${call}）`
        : `${receiver} 收下了 ${count} 次这条消息（${call}${count === expected ? '' : `，应为 ${expected} 次`}）`,
    column: (column, count, expected, values) =>
      count === 0 && values === null ? `${column} 没有得到新值` : changed(column, count, expected, values),
    shown: (request, place, count, expected, values) =>
      count === 0 && values === null
        ? `${request} 的响应没有反映${place ? ` ${place} 的` : '这次'}变化`
        : changed(`${request} 的响应${place && `中的 ${place}`}`, count, expected, values),
    found: (request, isChanged) => `${request} ${isChanged ? '反映了' : '没有反映'}这次变化`,
    refused: (request, isRefused) => `${request} ${isRefused ? '被拒绝' : '仍被允许'}`,
    mentioned: (request, field, count) =>
      `${request} 的响应中${count === 0 ? '没有' : '有'}所发送的 ${field}${count > 1 ? `，出现了 ${count} 次` : ''}`,
    more: (count) => `另有 ${count} 项效果也是如此`,
  },
  evidence: {
    sentAgain: (caller, call, afterMs, key) =>
      `${caller} 在 ${duration(afterMs)} 后重发了 ${call}${key === null ? '' : KEYS[key]}。`,
    sentAgainWith: (caller, call, afterMs, field, isSame) =>
      `${caller} 在 ${duration(afterMs)} 后重发了 ${call}，其中字段“${field}”的值${isSame ? '相同' : '不同'}。`,
    sentAgainWhole: (caller, call, afterMs, isSame) =>
      `${caller} 在 ${duration(afterMs)} 后重发了 ${call}，内容${isSame ? '相同' : '不同'}。`,
    deliveredAgain: (broker, consumer, afterMs) =>
      `${broker} 在 ${duration(afterMs)} 后把这条消息再次投递给了 ${consumer}。`,
    answered: (callee, isSame) => `${callee} 两次的响应${isSame ? '相同' : '不同'}。`,
    got: (answer) => `用户得到的结果是${answer}。`,
    gotTwo: (answer, second) => `用户得到的结果是${answer}，重发同一请求后是${second}。`,
    doubled: (effects) => `最终 ${effects.join('，')}。`,
    failedButDone: (answer, second) => `操作已经完成，用户得到的结果却是${answer}；重发同一请求后是${second}。`,
    alwaysTwice:
      '即使没有故障，重发请求也会如此。如果这没有害处，或者客户端从不重发这个请求，可以接受它，或在该请求的 intended 列表中加入 { byRepeat: true, because: … }。',
    stillLacking: (watchedMs, effects) => `等待 ${duration(watchedMs)} 后，${effects.join('，')}。`,
    half: (answer, present, absent) =>
      `用户得到的结果是${answer}。此时 ${present.join('，')}${absent.length === 0 ? '' : `，但 ${absent.join('，')}`}。`,
    afterRepeat: (answer, effects) => `用户重试的结果是${answer}，此后 ${effects.join('，')}。`,
    unchanged: (answer) => `用户重试的结果是${answer}，但其余部分仍未完成。`,
    completed: (answer) => `用户重试的结果是${answer}，操作由此完成；如果用户就此放弃，它就一直只完成一半。`,
    otherResult: (conditions, answer, effects) =>
      `同样，如果 ${conditions.join('，且 ')}，用户得到的结果是${answer}，而 ${effects.join('，')}。`,
    alsoIn: (requests) => `${listed(requests)} 也是如此。`,
    blamed: (answer, usual) => `用户得到${answer}，这把错误归咎于请求本身；没有故障时得到的是${usual}。`,
    wasDone: (effects) => `而操作其实已经完成：${effects.join('，')}。`,
    badContent: (error) => `状态码表示成功，但响应不符合要求：${error}。`,
    lacking: (answer, paths) =>
      `用户得到${answer}，但这些位置没有内容：${listed(paths.map((path) => path || '响应体'))}。没有故障时，每个响应在这些位置都有值。`,
  },
  messageLosses: {
    'no-confirms': {
      evidence: (publisher, broker) => `${publisher} 发布时没有使用发布确认，因此无法知道 ${broker} 是否收到了消息。`,
      remedy: (publisher) =>
        `在 ${publisher} 中开启发布确认，收到确认之后才报告成功。或者把消息写入发件箱表，再从那里一直发布到得到确认为止。`,
    },
    'unheeded-confirm': {
      evidence: (publisher, broker) => `${broker} 没有确认这条消息，${publisher} 却继续执行了。`,
      remedy: (publisher) =>
        `让 ${publisher} 等待确认；没有收到确认或收到否定确认时，重新发布或让请求失败。或者把消息写入发件箱表。`,
    },
    'auto-ack': {
      evidence: (consumer, broker) => `${consumer} 使用自动确认，因此 ${broker} 一发出消息就不再保留它。`,
      remedy: (consumer) => `关闭 ${consumer} 的自动确认，在工作保存之后再确认消息。此时这项工作必须可以安全地重复。`,
    },
    'early-ack': {
      evidence: (consumer) => `工作没有完成，${consumer} 却确认了这条消息。`,
      remedy: (consumer) =>
        `让 ${consumer} 在工作保存之后才确认消息，失败时让它重新入队。此时这项工作必须可以安全地重复。`,
    },
    rejected: {
      evidence: (consumer, broker) => `${consumer} 拒绝了这条消息，${broker} 没有再次投递。它可能在死信队列中。`,
      remedy: (consumer) =>
        `消息因依赖故障而失败时，让 ${consumer} 把它重新入队。如果死信队列会保留它，请在 intended 中声明。`,
    },
    'transient-message': {
      evidence: (_service, broker) => `这条消息不是持久的，${broker} 重启时会丢弃它。`,
      remedy: () => '发布时使用投递模式 2（持久）。',
    },
    'transient-queue': {
      evidence: (_service, broker) => `这个队列不是持久的，${broker} 重启时会丢弃它。`,
      remedy: () => '把队列声明为持久的（durable）。',
    },
  },
  questions: {
    opaque: (call, fate, request) =>
      `${matters(call, fate, request, '到达')}如果是只读的方法就没有，如果是付款就有。Faultline 不解码它的消息。`,
    counter: (column, fate, request) =>
      `${matters(column, fate, request, '增加')}如果是修订号就没有，如果是用于计费或展示的计数就有。`,
    varies: (column, fate, request) =>
      `${matters(column, fate, request, '变化')}如果是随机版本号就没有，如果是利息就有。`,
    time: (column, fate, request) =>
      `${matters(column, fate, request, '被设置')}如果是最后修改时间就没有，如果是付款时间就有。`,
    history: (table, fate, request) =>
      `${matters(table, fate, request, '新增记录')}如果是编辑历史就没有，如果是账本就有。`,
    calls: (call, fate, request) =>
      `${matters(call, fate, request, '到达')}如果是预览就没有，如果是发邮件就有。从响应看不出是哪一种。`,
    expiring: (keys, fate, request) =>
      `${matters(keys, fate, request, '被写入')}这些键会过期。如果是缓存或限流就没有影响，如果是会话或预订就可能有。`,
    read: (effect, fate, request) =>
      `${matters(effect, fate, request, '被写入')}如果是访问日志就没有，如果涉及计费就有。`,
    content: (place, fate, request) =>
      `${matters(place, fate, request, '变化')}存储中看不出这一点，只有这个读请求能显示。`,
    fallback: (call, _fate, request) => `${call} 失败时，${request} 的响应省略一部分内容，这是有意的吗？`,
    undone: (call, _fate, request) => `${call} 是否弥补了 ${request} 失败时留下的效果？`,
  },
  doubts: {
    onlyCalls: (services) => `Faultline 只看到这些调用到达了 ${listed(services)}，看不到它们在那里做了什么。`,
    atStart: (service, call) => `${service} 是在启动过程中发出 ${call} 的，也可能每次启动都会这样做。`,
    otherCalls: (calls) =>
      `这个故障还引发了 ${listed(calls)}。如果这已经弥补了问题，可以把它作为预期行为接受。在系统描述中，用 undoneBy 指明这个调用。`,
    waiting: (tables) => `${listed(tables)} 中还有残留。如果那是稍后才处理的工作，请调大 callByCall.settle。`,
  },
  remedies: {
    keyOnCall: (call, callee) => `每次尝试 ${call} 都带上同一个 Idempotency-Key，并让 ${callee} 对每个键只执行一次。`,
    keyIgnored: (call, callee) =>
      `让 ${callee} 对 ${call} 的每个幂等键只执行一次，并在同一个事务中保存这个键和操作结果。`,
    keyFromUser:
      '用用户的 Idempotency-Key 识别重复请求，并返回第一次的结果。把这个键和业务数据写入同一个事务，并传给被调用的服务。',
    idempotent: (service) => `让 ${service} 的操作可以安全地重复：在第一次尝试之前生成 id，并用唯一约束保存它。`,
    idempotentConsumer: (consumers) =>
      `消息总有可能到达两次。给它一个 id，并让${consumers.length > 0 ? ` ${listed(consumers)} ` : '消费者'}用唯一约束把这个 id 和工作结果一起保存。`,
    keyWithWork: '只在工作完成的同时才把请求标记为已完成，这样重试才能补上缺失的部分。',
    acknowledge: (worker) => `在 ${worker} 处理完之前把任务留在队列里，超时后重新投递。`,
    outbox: (service) =>
      `让 ${service} 把待办的工作记录下来（例如写入发件箱表），并一直重试到完成为止。此时每一步都必须可以安全地重复。或者在这一步失败时让请求也失败。如果它可以丢弃，请在 intended 中声明。`,
    transaction: (store) => `把对 ${store} 的这些修改放进同一个事务。`,
    resume: '后面的步骤失败时撤销前面的步骤，或者把待办的工作记录下来，并一直重试到完成为止。',
    durable: (service) => `让 ${service} 先把修改持久保存再确认，不要只放在内存里。`,
    stale: (request) => `如果 ${request} 读的是缓存或其他副本，请重试它的更新直到成功，或者把数据的版本放进键里。`,
    unavailable: '依赖出故障时返回 503，让客户端知道可以重试。',
    noSilentFallback: '返回 503，而不是悄悄省略内容。如果这是有意的降级，请在 intended 中声明。',
  },
  inconclusive: {
    failing: (requests) => `${listed(requests)} 在没有故障时就失败了`,
    broken: '系统在一次故障之后没有恢复正常',
    notLearned: (requests) => `运行结束时还没有摸清 ${listed(requests)} 的调用`,
    notTried: (faults) => `运行结束时还有 ${faults} 个故障没有尝试`,
    late: (requests) => `${listed(requests)} 的工作所需的时间超过了 callByCall.settle`,
    noCalls: '没有请求发出 Faultline 能解析的调用',
    nothingHit: '没有故障命中它的调用',
    unclear: (faults) => `${faults} 个故障的结果无法读取或无法重现`,
    nothingVisible: (requests) => `看不到 ${listed(requests)} 的任何效果`,
  },
  notSeen: {
    failing: (request, error) =>
      `${request} 在没有故障时就失败了（${error}），因此没有破坏它的调用。它必须每次都成功：需要唯一的值请用 \${counter} 或 \${uuid}。`,
    unprepared: (request, needed, error) => `无法发送 ${request}：它依赖的 ${needed} 失败了（${error}）。`,
    noCalls: (request) => `${request} 没有发出每次都出现、且 Faultline 能解析的调用。`,
    nothingShown: (request) =>
      `看不到 ${request} 的任何效果，因此只评判了它的响应。请添加一个读取它所写内容的请求；如果它不保存任何东西，请给它加上 read: true。`,
    sameValues: (request) =>
      `${request} 有写入，但没有哪个值每次都变化，因此只评判了它的响应。请让它发送新的值，例如 \${counter}。`,
    uncounted: (names) => `${listed(names)} 中重复执行的更新看不出来，因为存储不报告那里的每一次写入。`,
    addedInSteps: (names) =>
      `如果请求更新它刚添加到 ${listed(names)} 的文档，这次更新丢失时可能看不出来，因为存储不报告每一次写入。`,
    gone: (call, caller, others) => `${caller} 没有发出 ${call}，因此改为对它的另外 ${others} 个调用注入同样的故障。`,
    unconfirmed: (request, kind, faults) =>
      `未确认：${request} 似乎${SEEMED[kind]}（触发条件：${faults.join('，')}）。这一现象没有重现，或者没有故障的请求也出现了偏差。`,
    late: (request, faults) =>
      `${request} 有 ${faults} 个故障的结果未知：等待时间结束后工作仍在进行。请调大 callByCall.settle。`,
    unknown: (request, faults) => `${request} 有 ${faults} 个故障的结果未知：数据无法读取，或系统仍在处理。`,
    viewFailed: (request, faults, views) =>
      `在 ${request} 的 ${faults} 个故障之后，${listed(views)} 失败了，因此没有评判用户读到的内容。`,
    repeatRefused: (request, faults, status) =>
      `在 ${faults} 个故障之后，${request} 没有留下可见的效果，但用户的重试失败了（如状态码 ${status}）。锁、内存或文件中可能有残留。`,
    unreadLinks: (links) => `${listed(links)} 上的调用无法解析，因此既没有被破坏，也没有被计数。`,
    unreadStores: (stores) => `请求会写入 ${listed(stores)}，但它的数据没有被读取。Faultline 只读取自己启动的数据库。`,
    onlyCalls: (services) => `对于 ${listed(services)}，只看到了到达的调用。已比较它们的键和响应。`,
    unseen: (store, table, why) => `${table === null ? store : `${store} 的 ${table}`} 中有些变化看不到：${why}`,
    ignored: {
      moving: (names) => `没有请求时也会发生，因此不作评判：${listed(names)}。`,
      read: (names) => `只读请求也会引起，因此不作评判：${listed(names)}。`,
      expiring: (names) => `这些键会过期，因此不作评判：${listed(names)}。`,
      touched: (names) => `只更新了时间，因此不作评判：${listed(names)}。`,
      opaque: (names) =>
        `看不出这些调用是否修改了什么，因此不作评判：${listed(names)}。如果会修改，请添加一个读取其写入内容的请求。`,
      unasked: (names) => `同一个写请求已经用其他读请求检查，因此不作评判：${listed(names)}。`,
      unsteady: (names) => `没有故障时各次请求也不一致，因此不作评判：${listed(names)}。`,
    },
    notReconnected: (consumers) =>
      `与消息代理的连接中断后，${listed(consumers)} 在等待时间内没有收到等待中的消息，被 Faultline 重启之后才收到。请检查每个消费者是否会重新连接并重新订阅。`,
    crashed: (nodes) => `${listed(nodes)} 在一次尝试中自行退出（并非被故障杀死），已重新启动。`,
  },
  metrics: {
    findings: '逐个调用的运行中已确认的发现，不含声明为有意的',
    lost: '其中请求成功、但缺少某项效果的发现',
    halfDone: '其中请求失败、却留下部分效果的发现',
    doneTwice: '其中某项效果比没有故障时发生得更多的发现',
    wrongAnswers: '其中响应缺少内容，或把系统故障归咎于用户的发现',
  },
  plan: {
    title: (headline) => `逐个调用：${headline}`,
    hypothesis: (request) => `${request} 要么恰好执行一次，要么完全不执行，并且响应属实。`,
    orSimilar: '如果第一个故障的调用已不再发出，就对该调用方的所有其他调用注入这种故障',
  },
  intended: {
    help: {
      intended: '逐个调用时不算缺陷的发现，每项都要写明原因',
      finding: '属于有意行为的发现类型；不写则为任何类型',
      effect: '允许出现偏差的表、列、键模式或调用，写法与发现中相同；* 代表任意文本',
      call: '仅当故障命中这个调用时适用；* 代表任意文本',
      undoneBy: '仅当请求还发出了这个调用或写入了这张表（例如退款）时适用',
      byRepeat: 'true：仅当用户重发请求才出现这项发现时适用，例如每次都会新建数据的 POST',
      bug: 'true：这是缺陷，结果中会列为发现，而不再是待确认的问题',
      because: '原因；结果中会显示',
    },
    tooWide: '这一项会隐藏任何类型、任何原因的发现。请加上 finding、effect、call、undoneBy 或 byRepeat: true。',
  },
}
