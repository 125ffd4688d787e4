/** From measured timeouts to better values: the range of each, and the comparison of values for one link. */
import type * as en from '../en/timeout-values'
import { listed } from './grammar'
import { duration } from './numbers'

const percent = (ratio: number) => `${Number((100 * ratio).toFixed(2))}%`
const makeComparable = (service: string) =>
  `要比较取值，请让 ${service} 从变量（如 TIMEOUT_MS）读取它，并在 compose 文件或系统描述中设置该变量。`

export const timeoutValues: typeof en.timeoutValues = {
  title: (link) => `${link} 该用多长的超时？`,
  percent,
  slowing: (call, latencyMs) => `正在将 ${call} 放慢到 P99 为 ${duration(latencyMs)}`,
  help: {
    waits: '用户等待错误的最长时间；默认为系统描述中的 `promises.waits`',
    latency: '链路在生产环境中的 P99 或 P99.9，如 `{ web->payments: 200ms }`',
    slow: '只测量这一个调用：依赖挂起时，以及依赖具有所给延迟时',
  },
  verb: {
    latency: '链路在生产环境中的 P99 或 P99.9，如 web:pay=200ms；与 --link 同用时只写时间',
    link: '比较此链路超时的多个取值，如 web:pay；需要 --latency',
    values: '要比较的取值，如 300ms,1s,3s（默认：当前值，以及根据范围选出的两个值）',
    reused: (run) => `系统自 ${run} 以来没有变化，因此沿用其中的超时。`,
    measuring: (links) => `先测量 ${listed(links)}，以找出对应的设置及其范围。`,
    comparing: (name, valuesMs) => `正在比较 ${name} 的取值 ${listed(valuesMs.map(duration))}。`,
    continue: '再次运行同一命令即可继续比较。',
    ended: (number, of, value) => `第 ${number}/${of} 次运行，${value}：已完成`,
  },
  errors: {
    slowNeedsLink: 'slow 要求 links 中恰好有一条链路，并给出它的 latency',
    notAgainst: '--link 比较取值，--against 比较两次测量，只能用其中一个。',
    needsLink: '--values 需要 --link，如 --link web:pay',
    notLatency: (typed) => `--latency ${typed} 没有指明链路。请写成 LINK=TIME，如 web:pay=200ms。`,
    needsLatency: (link) => `比较需要 ${link} 在生产环境中的延迟。`,
    stateLatency: '请给出监控中的 P99 或 P99.9，如 --latency 200ms。本机的延迟没有参考价值。',
    notMeasured: (link) => `没有测到 ${link} 的超时，因此无从比较。`,
    seeResult: '原因见测量结果中未测量的部分。',
    noTimeout: (link, watchedMs) => `${link} 在 ${duration(watchedMs)} 内没有超时。`,
    setTimeout: (service) => `如果它的超时更长，请调大 --longest；如果没有超时，请加上。${makeComparable(service)}`,
    addTimeout: (service) =>
      `请加上超时，让 ${service} 从变量（如 TIMEOUT_MS）读取它，并在 compose 文件或系统描述中设置该变量。`,
    inCode: (service, link, ms) =>
      `没有在 ${service} 中找到决定 ${link} 超时（${duration(ms)}）的变量，该值可能写在代码中，或是库的默认值。`,
    makeComparable,
    notSlowable: (link) => `无法比较 ${link} 的取值：没有请求会在其上发出可解析的调用。`,
    count: (most) => `请给出 2 到 ${most} 个不同的取值。`,
    valuesCount: (most) => `--values 最多接受 ${most} 个不同的取值。`,
    valuesRange: (ms, minMs, maxMs) =>
      `--values 的取值应在 ${duration(minMs)} 至 ${duration(maxMs)} 之间，不能是 ${duration(ms)}。`,
    notContinued: '这次取值比较在得出结果之前被中断了。',
    startAgain: '请从超时的测量结果重新开始。',
    notWhole: (name, ms, value, valueMs) =>
      `${name} 无法表示 ${duration(ms)}。它是整数，${value} 表示 ${duration(valueMs)}。`,
  },
  first: {
    changed: (file) => `${file} 已被修改，因此会先重新测量此超时。`,
    incomplete: '上次测量不完整，因此会先重新测量此超时。',
    unproven: (names) => `会先确认此超时是否由 ${listed(names, 'or')} 决定。`,
  },
  changes: {
    title: '修改建议',
    columns: { link: '链路', today: '超时', range: '范围', source: '来源' },
    today: (ms, side) => `${duration(ms)}${side ? { short: '，过短', long: '，过长' }[side] : ''}`,
    none: (watchedMs) => `${duration(watchedMs)} 内未超时`,
    empty: '为空',
    range: (lowerMs, upperMs) => {
      if (lowerMs === null) return upperMs === null ? '未知' : `至多 ${duration(upperMs)}`
      return upperMs === null ? `至少 ${duration(lowerMs)}` : `${duration(lowerMs)} 至 ${duration(upperMs)}`
    },
    inCode: '未找到变量',
    notSought: '未检查',
    limit: (by, outer, ms) =>
      by === 'outer'
        ? `${outer} 在 ${duration(ms)} 后放弃`
        : `用户等待错误的时间不得超过 ${duration(ms)}（${by === 'promise' ? '描述文件的承诺' : '这只是默认值'}）`,
    upper: (ms, limit, attempts, pausesMs, fallbackMs) =>
      `上限为 ${duration(ms)}（向下取整）：${limit}，而 ${[
        `${attempts} 次尝试`,
        ...(pausesMs > 0 ? [`${duration(pausesMs)} 的间隔`] : []),
        ...(fallbackMs > 0 ? [`${duration(fallbackMs)} 的降级调用`] : []),
      ].join('、')}和其他工作必须在其 90% 之内完成。`,
    noUpper: '没有用户或外层调用等待它，因此没有上限。',
    lower: (ms, latencyMs) => `下限为 ${duration(ms)}：生产环境延迟 ${duration(latencyMs)} 加上余量。`,
    whatHelps: (outer, limitMs, attempts) =>
      `没有合适的超时。请${[
        `将 ${outer === null ? 'promises.waits ' : `${outer} 的超时`}调大${limitMs === null ? '' : `到 ${duration(limitMs)}`}`,
        ...(attempts > 0 ? [`只尝试 ${attempts} 次`] : []),
        limitMs === null ? '减少重试' : '让依赖更快',
      ].join('，或')}。`,
    failedBefore: (ms) => `它是降级调用，开始之前已经用掉了其中的 ${duration(ms)}。`,
    shared: (name, links) => `${name} 也决定 ${listed(links)} 的超时，因此范围取它们的交集。`,
    sharedUnstated: (links) => `没有给出 ${listed(links)} 的延迟，因此下限可能更高。`,
    sharedNested: (name, links) =>
      `${name} 也决定 ${listed(links)} 的超时，而其中一个调用要等待另一个。请为内层调用单独设置更短的超时。`,
    unmeasuredOuter: (links) => `${listed(links)} 未测量，因此上限可能更低。`,
    edit: (place, old, wanted) => `在 ${place} 中，将“${old}”改为“${wanted}”。`,
    editUnplaced: (kind, name, service, old, value) =>
      `将 ${service} 的${kind === 'setting' ? '设置' : '变量'} ${name} 从 ${old} 改为 ${value}。在你的文件中无法确定该值所在的行。`,
    tooCoarse: (name) => `${name} 无法表示范围内的值，或可能按整秒读取，需要更小的单位。`,
    editCode: (service, ms) =>
      `没有找到决定该值的变量。它可能写在 ${service} 的代码中，或是库的默认值${ms === null ? '' : `：请改为 ${duration(ms)}`}。${makeComparable(service)}`,
    setOne: (service, ms) => `请在 ${service} 中设置${ms === null ? '' : ` ${duration(ms)} 的`}超时。`,
    unknownLower: '给出链路在生产环境中的 P99 或 P99.9 之前，下限未知。本机的延迟没有参考价值。例如：',
    compare: '要比较某条链路的取值，请给出它在生产环境中的延迟：',
  },
  answers: {
    open: '尚未测完所有取值。',
    notMeasured: (ms, why) =>
      `取值 ${duration(ms)} 的运行没有得出数据。${why ?? '并非所有请求都发出了该调用，或时间预算已用完。'}`,
    best: (ms, lost, waitedMs) =>
      `取 ${duration(ms)} 时，丢失了 ${percent(lost)} 的正常响应，依赖挂起时等待了 ${duration(waitedMs)}。`,
    loses: (ms, lost) => `${duration(ms)} 过短：丢失了 ${percent(lost)} 的正常响应。`,
    waits: (ms, waitedMs) => `${duration(ms)} 过长：等待了 ${duration(waitedMs)}。`,
    uneven: (shortMs, shortLost, longMs, longLost) =>
      `无法得出结论：${duration(longMs)} 丢失了 ${percent(longLost)} 的正常响应，而更短的 ${duration(shortMs)} 只丢失了 ${percent(shortLost)}。本机当时可能较忙。`,
    littlePadding: (lowerMs) => `它的余量小于下限 ${duration(lowerMs)}。`,
    todayFits: (ms) => `当前的 ${duration(ms)} 也合适。`,
    same: (lost, waitedMs) =>
      `每个取值都丢失了约 ${percent(lost)} 的正常响应，依赖挂起时都等待了约 ${duration(waitedMs)}。`,
    notApplied: (name, ms, measuredMs) =>
      `${name} 为 ${duration(ms)} 时，${measuredMs === null ? '调用方过了这段时间仍在等待' : `实测超时为 ${duration(measuredMs)}`}。`,
    outerFirst: (link) => `外层调用方比 ${link} 先放弃。`,
  },
  plot: {
    title: '每个取值的两种代价',
    caption: (promisedMs) =>
      `两侧的条形都是越短越好。${promisedMs === null ? '' : `虚线是用户最多可等待的 ${duration(promisedMs)}。`}`,
    lostSeries: '依赖变慢时丢失的正常响应',
    waitedSeries: '依赖挂起时的等待时间',
    row: (ms, isToday, isBest) => `${isBest ? '✓ ' : ''}${duration(ms)}${isToday ? '（当前）' : ''}`,
    lost: (lost) => `丢失 ${percent(lost)}`,
    waited: (ms) => `等待 ${duration(ms)}`,
  },
  document: {
    headline: (answer, name, ms) =>
      ({
        change: `将 ${name} 设为 ${duration(ms)}`,
        keep: `${name} 保持 ${duration(ms)}`,
        'none-fits': '这些取值都不合适',
        'no-difference': '这些取值没有差别',
        open: '尚无结论',
      })[answer],
    story: (call, latencyMs) => `对每个取值，${call} 先挂起一次，然后变慢但保持正常，P99 为 ${duration(latencyMs)}。`,
    next: (answer, range) => {
      if (answer === 'keep') return '无需修改。'
      if (answer === 'open') return '请等待比较完成，或重新开始。'
      if (answer === 'no-difference') return '请查明是什么限制了这段等待：调用方的代码，还是外层的超时。'
      return range === null ? '范围为空；解决办法见下方说明。' : `请比较范围内的取值：${range}。`
    },
    alsoSets: (links) => `这也会改变 ${listed(links)} 的超时，而它未参与比较。`,
    assumed: (ms) => `以上假设 P99 为 ${duration(ms)}。如果该链路在生产环境中更慢，请用实际延迟重新比较。`,
    columns: { value: '取值', lost: '丢失的正常响应', waited: '等待时间', timeout: '实测超时', attempts: '尝试次数' },
    withHidden: (lost, hidden) => `${percent(lost)}（${percent(hidden)} 被掩盖）`,
    waited: (ms, got) => {
      if (got === null) return `${duration(ms)}，仅调用方等待`
      return got === 'none' ? `超过 ${duration(ms)}` : `${duration(ms)}，随后得到${got === 'error' ? '错误' : '响应'}`
    },
    hidden: '被掩盖：用户仍然得到了响应，例如来自降级。这不算此链路的正常响应。',
    retries: '每次重试都与首次尝试一样慢。如果生产环境中的慢响应相互独立，重试会减少丢失。',
    range: (range) => `范围：${range}。`,
    measurement: '超时测量',
    method: (latencyMs, medianMs, lostMax) => [
      '每个取值在全新的系统上运行一次，每次只发送一个请求。因此结果不反映负载的影响，例如连接池耗尽。',
      '首先，该调用的每次尝试都得不到响应。等待时间算到用户得到响应或错误为止。',
      `然后延迟响应。响应时间服从对数正态分布，中位数为 ${duration(medianMs)}，P99 为 ${duration(latencyMs)}。生产环境的长尾可能更长。`,
      '每个请求代表分布中的一段：P90 以下每段 5%，P99 以下每段 1%，P99.9 以下每段 0.1%，此后每段 0.02%。丢失比例的误差不超过半段。',
      `结论是范围内丢失不超过 ${percent(lostMax)} 正常响应的最短取值；如果没有，则取低于范围且满足该条件的最长取值。`,
    ],
  },
  form: {
    title: '比较取值',
    link: '链路',
    latency: '生产环境延迟',
    assumed: (ms) => `${duration(ms)} 的延迟只是假设。如果监控中有该链路的 P99，请填入。`,
    proposed: '自动选择',
    measuring: '正在测量此超时，完成后立即开始比较。',
    values: '取值',
    start: '比较取值',
    other: '新的对比',
  },
}
