/** The texts of comparisons of configurations. */
import { NOISE } from '../../vocabulary/studies'
import type * as en from '../en/configurations'
import { listed } from './grammar'
import { duration } from './numbers'

const notRecommended = (names: string[]): string => `不建议用 ${listed(names)}`

export const configurations: typeof en.configurations = {
  headlines: { provisional: '初步结论', invalid: '结果无效' },
  end: (trials, time) => `${trials} 次试验，用时 ${time}`,
  trialsOf: (trials) => `每组配置 ${trials} 次试验`,
  roundTrips: (added) =>
    added === null ? '没有额外的网络延迟' : `节点间往返时间 ${added[0] === added[1] ? added[0] : added.join('～')}`,
  fsyncs: (p99) => `fsync P99 ${p99}`,
  sections: {
    answer: '结论',
    settings: '其他系统的对应配置',
    price: '误选举',
    pairs: '两两对比',
    trials: '试验',
    method: '方法',
    repeat: '各组配置',
  },
  questions: { use: '该用哪组配置？', sure: '结论有多可靠？', how: '是怎么测的？' },
  columns: {
    configuration: '配置',
    trials: '试验',
    leader: '选出新 leader',
    commit: '首次写入成功',
    range: '95% 区间',
    p90: 'P90',
    max: '最慢',
    censored: '未恢复',
    needless: '每分钟误选举',
  },
  pairColumns: {
    a: '配置',
    b: '对比',
    difference: '差值',
    range: '95% 区间',
    p: 'p（Holm）',
    effect: '更慢的概率',
    answer: '结论',
    needed: '所需试验',
  },
  answers: { different: '有差异', equivalent: '相当', unclear: '不明确' },
  beyond: (limit) => `> ${limit}`,
  between: (low, high) => `${low.replace(/ \S+$/, (unit) => (high.endsWith(unit) ? '' : unit))}～${high}`,
  pairNote: (difference) =>
    `比较的是首次写入提交所需的时间。“有差异”：Mann–Whitney 检验经 Holm 校正后 p < 0.05。“相当”：双单侧检验表明差值小于 ${difference}。“更慢的概率”：前一组配置的一次试验比后一组慢的概率。`,
  control: (name, difference, p, isFine) =>
    `对照：另起一个集群，配置与 ${name} 完全相同。两者相差 ${difference}（p = ${p}），${isFine ? '属于随机波动' : '而配置并无不同，所以各组之间的小差异应视为测量误差'}。`,
  price: (isTransferred, stallMs) =>
    `在健康集群上统计，没有节点崩溃，但消息最多延迟 ${2 * NOISE.delayMs} ms。每隔 ${NOISE.roundMs / 1_000} s，先挂起 leader 进程 ${stallMs} ms，再挂起一个 follower，模拟慢盘或宿主机繁忙。${isTransferred ? '挂起前先切换一次 leader（不计入），让所有节点重新抽取选举超时。' : ''}每次误选举都会中断写入。`,
  since: (system, version) => `${system} ${version} 及以上版本`,
  conditions: (name, measured, longestTrip, longestFsync) =>
    `对应 ${name}，测量条件：${measured}。如果${longestTrip === null ? '' : `往返时间超过 ${longestTrip}（最短超时的十分之一），或者 `}fsync P99 超过 ${longestFsync}，请把超时调大。`,
  disturbed: (trials, example) =>
    `${trials} 次试验在受干扰的情况下完成，例如：${example}。随机顺序会把干扰平摊到各组配置，但差异更难看出来。`,
  drift: '测试期间，所有配置一起变快或变慢，说明本机上有别的东西变了。要依据小差异做决定，请先重跑一遍。',
  method: [
    '每次试验在一个空闲、健康的集群上，于两次心跳之间的随机时刻 SIGKILL 掉 leader；客户端写入在新 leader 上提交成功，试验即结束。',
    '试验分轮进行：每轮每组配置各试一次，顺序随机，本机状态的变化就会平摊到所有配置。受干扰的轮次会重做。',
    '一次试验进行时，其他集群全部挂起。',
    '所有统计都以“一次试验”为单位。超时仍未选出新 leader 的试验会保留，并排在最后。',
  ],
  freshMethod: [
    '每次试验新起一个集群，在随机时刻 SIGKILL 掉 leader；新 leader 确认一次客户端写入后，试验结束，整个集群随即销毁。这样，系统两次切换之间的冷却时间不会拖慢试验。',
    '试验分轮进行：每轮每组配置各试一次，顺序随机，本机状态的变化就会平摊到所有配置。受干扰的轮次会重做。',
    '每 50 ms 询问一次各节点谁是 leader，因此测得的时间最多偏大 50 ms。',
    '所有统计都以“一次试验”为单位。超时仍未选出新 leader 的试验会保留，并排在最后。',
  ],
  plots: {
    time: 'leader 崩溃后的时间',
    recovered: {
      title: '已恢复的试验',
      y: '试验占比',
      caption: '到某一时刻为止，首次写入已提交的试验占比，圆点为中位数。曲线到不了 100%，说明有试验没有恢复。',
    },
    slowest: {
      title: '最慢的试验',
      y: '尚未恢复',
      caption: '到某一时刻仍未恢复的试验占比（对数坐标）。用来看罕见的慢选举，例如选票瓜分。',
    },
    trials: { title: '全部试验', caption: '一个点是一次试验。箱体是中间一半的试验，横线为中位数。' },
    price: { title: '恢复时间与误选举', y: '每分钟误选举', caption: '越靠近左下角越好：恢复快，又很少误选举。' },
    grid: { title: '各种组合的中位数', caption: '首次写入提交所需时间的中位数，颜色越深越慢。' },
  },
  tooFew: '试验太少，无法比较。',
  median: (ms, name) => `${ms === null ? '未知' : duration(ms)}（${name}）`,
  few: (trials, fewest, medians) =>
    `每组只有 ${trials} 次试验，证明不了差异：至少需要 ${fewest} 次。目前的中位数为 ${listed(medians)}。`,
  longStalls: (stallMs = NOISE.stallMs) =>
    `本次测试中，进程最多挂起 ${stallMs} ms。健康的 leader 如果卡顿得比选举超时还久，同样会被换掉。`,
  invalid: '测量受到干扰，不给出推荐。',
  same: (a, b) => `${a} 和 ${b} 配置相同，两者的差异只是随机波动。`,
  sameOnly: '没有其他配置可比。',
  unclear: (names, missing, atMost) => {
    const open = `${listed(names)} 之间还分不出高下`
    if (missing !== null) return `${open}：每组再试约 ${missing} 次，多半就有结论。`
    return `${open}：看不出差异${atMost === null ? '' : `，即使有，也不超过 ${atMost}（95%）`}。`
  },
  faster: (a, b, by, range) =>
    `${a} 比 ${b} 恢复得快${by === null ? '' : ` ${by}`}${range === null ? '' : `（95% 区间：${range[0]}～${range[1]}）`}。`,
  fasterToo: (names) => `也比 ${listed(names)} 快。`,
  equivalent: (names, difference) => `${listed(names)} 相当：相差不到 ${difference}。`,
  onlySafe: (name) => `只有 ${name} 既能从崩溃中恢复，又不会换掉健康的 leader。`,
  lost: (names) => `${notRecommended(names)}：多数情况下，崩溃后直到时限都没选出 leader。`,
  noneSafe: '这些配置都不推荐。',
  tooShort: (names, least) =>
    `${notRecommended(names)}：选举超时至少要有 10 个往返时间，这里就是 ${listed(least, 'or')}。`,
  nervous: (names, perMin, stallMs = NOISE.stallMs) =>
    `${notRecommended(names)}：没有节点崩溃，只是消息延迟、进程卡顿 ${stallMs} ms，每分钟就有 ${listed(perMin.map((count) => count.toLocaleString('zh')))} 个健康的 leader 被换掉。`,
  tryTimeout: (shortestMs, longestMs) => `下一步可以试 ${shortestMs}–${longestMs} ms。`,
  tryLonger: '下一步可以试更长的超时。',
  orShorterStalls: (stallMs) =>
    `如果你的进程不会卡顿 ${stallMs} ms 这么久，可以调小卡顿时长（\`compare.stall\`）再对比一次。`,
  outdated: '这是旧版本 Faultline 的结果，统计误选举时没有模拟进程卡顿。采用这些超时之前，请重新对比一次。',
  uncounted: (names) =>
    `这只是初步结论：还没有统计${names.length === 0 ? '' : ` ${listed(names)} 的`}误选举，超时太短可能会换掉健康的 leader。`,

  progress: {
    blockRepeated: (block, reason) => `第 ${block} 轮重做：${reason}`,
    suspended: '电脑休眠过，或者时钟被改过',
    busy: (cores) => `电脑繁忙：选举期间只有 ${cores} 个核空闲`,
    clusterReplaced: (reason) => `更换集群：${reason}`,
    notCleanedUp: (what) => `清理没有做完：${what}`,
  },

  errors: {
    inProgress: '本窗口中已有对比或体检正在进行。',
    waitOrStop: '等它结束，或者停止它。',
    notFound: (id) => `没有对比“${id}”。`,
    cutOff: (comparison) => `对比 ${comparison} 中途被打断。`,
    continue: '继续做完才有结果。',
    inSettings: (problem) => `这些设置有错误：${problem}。`,
    didYouMean: (suggestion) => `是不是 ${suggestion}？`,
    nothingToCompare: '计划没有可对比的内容。',
    addSection: '请在计划中添加 `compare` 一节。',
    noLeader: '集群没有可以杀掉的 leader',
    unsteadyLeader: '集群保不住 leader',
    survivedKill: (node) => `${node} 在 SIGKILL 后没有退出`,
    notHealthy: '集群没有恢复健康',
  },
}
