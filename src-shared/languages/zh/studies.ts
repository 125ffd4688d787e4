/** The texts of studies: their progress, comparisons by a figure, and searches for a breaking point. */
import type { Situation, StudyKind } from '../../vocabulary/studies'
import type * as en from '../en/studies'
import { leading, listed } from './grammar'

const names: Record<StudyKind, string> = {
  repeat: '重复运行',
  trials: '对比',
  figures: '对比',
  search: '临界点查找',
  checkup: '体检',
}
const unit = (kind: StudyKind): string => (kind === 'trials' ? '试验' : '运行')
const rough: Record<StudyKind, string> = { repeat: '', trials: '', figures: '最多 ', search: '约 ', checkup: '约 ' }

const situations: Record<Situation, string> = { dead: '对端彻底无响应', slow: '对端只是变慢' }
const costs: Record<Situation, string> = { dead: '超时太长的代价', slow: '超时太短的代价' }
const lack = (situation: Situation, unjudged: string | null): string =>
  `${unjudged === null ? `计划里没有“${situations[situation]}”的情形` : `${unjudged} 属于“${situations[situation]}”的情形，但对比指标和期望都没有覆盖它`}，看不到${costs[situation]}`

export const studies: typeof en.studies = {
  continued: (kind, id, done, of) => `接着跑${names[kind]} ${id}：上次停在 ${done}/${of}。`,
  begunAnew: (kind, id, what) => `这是一次新的${names[kind]}，不是之前中断的 ${id}。不同之处：${listed(what)}。`,
  cannotContinue: (id, what) =>
    `无法继续 ${id}：${what.length === 0 ? '它已经完成，或者正在别处进行' : `${listed(what)}已经变了`}。`,
  startAgain: (kind) => `请重新开始一次${names[kind]}。`,
  stoppedAtStart: (kind) => `${names[kind]}还没开始测量就被停止了。`,
  failed: (kind, why) => `${names[kind]}因出错而结束：${why}`,
  failedTwice: (why) => `同一个种子连续两次运行出错。用同一个计划、同样的次数再次启动，即可接着跑。${why}`,
  programChanged: (kind, file) =>
    `${file} 在${names[kind]}期间被修改。为避免混用两个版本，${names[kind]}已停止，只保留修改之前结束的${unit(kind)}。`,
  afterChange: '重新开始即可测量新版本；撤销修改后则可以接着测量旧版本。',
  falseStart: '上一次运行之后系统不再稳定，本次运行将在新启动的系统上重做。',
  waiting: '本机有其他运行正在测量，等它结束后继续。',

  list: {
    entry: (kind, runs) => `${names[kind]}${runs === 0 ? '' : ` · ${runs} 次运行`}`,
    narrowed: (kind, found, runs) => `${names[kind]} · ${runs} 次运行中的 ${found} 次`,
    seed: (seed) => `种子 ${seed}`,
    variants: {
      for: (name, time) => `${name}，持续 ${time}`,
      at: (name, time) => `${name}，启动 ${time} 后`,
      with: (name, settings) => `${name}，设置 ${settings}`,
      after: (name, others) => `${name}，此前：${others}`,
      without: (name, other) => `${name}，不含：${other}`,
    },
    needed: (run, kind, id) => `运行 ${run} 属于${names[kind]} ${id}，是其结果的依据。没有删除任何内容。`,
    deleteWhole: (kind, id, runs) =>
      `要删除整个${names[kind]}及其 ${runs} 次运行：faultline runs ${id} --delete。也可以加上 --keep-results，只删除这次运行的原始记录。`,
    lost: (kind, id, lost, runs) =>
      `警告：${names[kind]} ${id} 的 ${runs} 次运行中有 ${lost} 次已被删除。它的结果仍然保留，但这些运行无法再打开，接着跑时会重新测量。要把它也删除：faultline runs ${id} --delete`,
    deleted: (kind, id, runs) => `已删除${names[kind]} ${id}${runs === 0 ? '' : ` 及其 ${runs} 次运行`}。`,
    unfold: '用 `faultline runs ID` 查看体检、对比或重复运行中的各次运行。',
    needs: (kind, title, runs) => `选中的运行中有 ${runs} 次属于${names[kind]}“${title}”，是其结果的依据。`,
    whole: (kind, runs) => `删除整个${names[kind]}及其 ${runs} 次运行`,
  },

  progress: {
    estimate: (kind, count, time) =>
      `${count === 1 ? '' : rough[kind]}${count} 次${unit(kind)}：${time === null ? '完成第一次后才能估算时间' : `约 ${time}`}`,
    current: (kind, number, of) =>
      `第 ${number} 次${unit(kind)}${of === null ? '' : `，${rough[kind] || '共 '}${of} 次`}`,
    left: (time) => `还需约 ${time}`,
    overdue: '比预计的更久',
    ended: (number, of, variant, seed, summary) =>
      `第 ${number}/${of} 次，${variant === '' ? '' : `${variant}，`}种子 ${seed}：${summary}`,
    steps: {
      starting: '正在启动',
      measuring: '正在测量',
      calm: '正在统计误选举',
      stopping: '正在停止…',
      cleanup: '正在清理',
      ended: '完成',
    },
  },

  fields: {
    runs: '每组配置的运行次数',
    confirmations: '临界点每一侧用于确认的运行次数',
    find: '要查找的参数的路径，例如 timeline.slow-1.latency',
    stall: '统计误选举时，进程卡顿多久',
  },

  checks: {
    needs: (key, other) => `${key} 需要和 ${other} 一起使用`,
    notWith: (key, other) => `写了 ${other} 时，${key} 不起作用`,
    needsFigure: (path) =>
      `${path} 在这里不起作用：试验只用到集群及其分区。要运行整个计划，请指定对比指标，例如 by: availability`,
    noEffect: (path) => `${path} 对对比中的运行不起作用`,
    noItem: (list, name, known) => `${list} 中没有“${name}”，只有 ${listed(known)}`,
    notFigure: (found) => `这里应是一个指标，或带指标及其范围的映射，而不是${found}`,
    noLimit: '对比指标不带阈值：阈值请写在 expect 下',
    notNumber: (metric) => `${metric} 不是数值，无法用来排名：请写在 expect 下`,
    notDifference: (found, example) => `这里应是一个差值，例如 ${example}，而不是${found}`,
    needsEnds: '查找需要两个值：最小值和最大值',
    sameEnds: '两端的值相同',
    notNumbers: (path) => `查找需要两个同类单位的数值：${path} 的其他取值请列在 vary 下`,
    needsExpectations: '查找的是期望不再达标的那个值，但计划里没有期望',
    missing: (situation, unjudged) => `${lack(situation, unjudged)}，无法推荐超时。可用 --add-missing 补上`,
    notVaried: (typed) => `--vary 需要路径及其取值，例如 load.client.readTimeout=500ms,2s，而不是“${typed}”。`,
  },

  answers: {
    nothingYet: '还没有可用的运行。',
    ahead: (name) => `运行还没做完，尚无定论。目前 ${name} 排第一。`,
    invalid: '可用的运行太少，不给出推荐。',
    tooFewUsable: (name, usable, of, why) => `${name} 的 ${of} 次运行中只有 ${usable} 次有结果。${why}`,
    noValue: (metric) => `其余运行没有测出 ${metric}，可能是请求太少。`,
    first: (name) => `${name} 优于其他每一组配置，差异超出随机波动。`,
    firstAndHeld: (name, held, of) =>
      `${name} 在 ${of} 次运行中 ${held} 次达标，且优于其他每一组配置，差异超出随机波动。`,
    figures: (figure, best, second, name) => `它的 ${figure} 为 ${best}，而 ${name} 为 ${second}。`,
    roundsWon: (name, rival, won, of) => `种子相同时，${name} 在 ${of} 轮中有 ${won} 轮领先于 ${rival}。`,
    price: (figure, own, other, name) => `代价：它的 ${figure} 为 ${own}，而 ${name} 为 ${other}。`,
    unfit: (unfit) => `${listed(unfit)} 没有达到期望。`,
    equivalent: (all, metric, difference) => `${listed(all)} 相当：${metric} 相差不到 ${difference}。`,
    unclear: (all) => `${listed(all)} 之间分不出高下：先后可能只是随机波动，或者差异小到不重要。`,
    tooFewRuns: (fewest) => `分不出高下：每组配置至少需要 ${fewest} 次运行。`,
    noneFits: '没有一组配置达到期望。',
    closest: (name, unmet) => `最接近的是 ${name}，未达标的有 ${listed(unmet)}。`,
    tryValue: (path, value) => `下一步可以把它的 ${path} 改为 ${value} 再试。`,
    tryOther: '从这些取值看不出该往哪个方向调：请改为对比别的参数，或者确认这个阈值是否可能达到。',
    missing: (situation, unjudged) => `不推荐超时：${lack(situation, unjudged)}。`,
    unfelt: (situation, faults) =>
      `不推荐超时：${leading(listed(faults))}没有让任何请求变慢或失败，看不到${costs[situation]}。请把故障注入到这个超时所等待的对象上。`,
    otherTests: (paths) => `不作推荐，因为各组测试的 ${listed(paths)} 不同。`,
    otherFaults: '这些配置的故障不同。排名靠前可能只是故障更轻，并不代表设置更好。',
  },

  search: {
    found: (path, holds, breaks, runs, isDownwards) =>
      `${path} ${isDownwards ? '低至' : '高至'} ${holds} 时期望仍达标，到 ${breaks} 就不再达标：两侧各运行 ${runs} 次，结果一致。`,
    missed: (value, missed) => `取 ${value} 时，${listed(missed)} 未达标。`,
    guarded: (value) => `取 ${value} 时，运行被保护条件终止。`,
    notMonotonic: (path, holding, breaking) =>
      `${path} 没有唯一的临界点：取 ${listed(holding)} 时期望达标，取 ${listed(breaking)} 时不达标。重复运行确认结果不止变化一次。`,
    holdsEverywhere: (path, least, most, values) =>
      `${path} 取两端的 ${least} 和 ${most} 时期望都达标，试过的 ${values} 个值也全部达标。请扩大查找范围。`,
    breaksEverywhere: (path, least, most, values) =>
      `${path} 取两端的 ${least} 和 ${most} 时期望都不达标，试过的 ${values} 个值也全部不达标。请在更温和的取值中查找。`,
    noRange: '没有找到两侧都得到确认的区间。',
    unfinished: '运行还没做完，区间尚未确定。',
    holdsAt: (value, runs) => `取 ${value} 时，${runs} 次运行全部达标。`,
    breaksAt: (value, runs) => `取 ${value} 时，${runs} 次运行全部不达标。`,
    mixed: (value, held, of) => `取 ${value} 时，${of} 次运行中 ${held} 次达标。`,
    undecided: (values, why) => `取 ${listed(values)} 时，得出结论的运行太少。${why}`,
  },

  conditions: {
    fault: (fault, target, time, parameters) =>
      `${target === '' ? '' : `对 ${target} `}注入 ${fault}，持续 ${time}${parameters === '' ? '' : `（${parameters}）`}`,
    monkey: '随机故障',
    all: (system, nodes, rate, delay, faults) =>
      `测量条件：${system}，${nodes} 个节点，${delay === null ? '没有额外的网络延迟' : `每条链路延迟 ${delay}`}，负载 ${rate}。${faults.length === 0 ? '没有故障' : `故障：${faults.join('；')}`}。结论不适用于其他负载、其他故障和没有试过的取值。`,
  },

  spread: { none: '未知', failed: '失败的请求' },

  document: {
    headlines: {
      found: (holds, breaks) => `${holds} 达标，${breaks} 不达标`,
      notMonotonic: '结果不单调',
      holds: '两端都达标',
      breaks: '两端都不达标',
      open: '未能确认临界点',
    },
    end: (runs, time) => `${runs} 次运行，用时 ${time}`,
    results: '结果',
    pairs: '第一名与其他配置',
    held: '达标',
    runs: '运行次数',
    p: 'p（校正后）',
    ranges: '数值为各次运行的中位数。括号内是 95% 区间；不足 6 次运行时是最小值和最大值。',
    stoppedEarly: (early) => `${listed(early)} 明显落后，因此运行次数较少。`,
    pairNote: (metric, difference) =>
      `比较的是 ${metric}。“有差异”：按种子配对比较或比较全部运行，校正后 p < 0.05。“相当”：双单侧检验表明差值小于 ${difference}。`,
    figureMethod: [
      '每次运行都新起一套系统，按计划的负载和时间线进行。所有统计都以“一次运行”为单位。',
      '运行分轮进行：每轮一个种子，各组配置的顺序随机。受干扰的运行重跑一次，无效的运行不提供任何数值。',
      '有期望未达标的运行排在其他运行之后，其余按对比指标排名。',
      '一组配置在多数运行中达标，且以 p < 0.05 胜过其他每一组，才会被推荐。只在最后一次运行之后判定一次。',
      '这 5% 由两个检验分摊：一个比较同一轮的运行（Wilcoxon 符号秩检验；有差别的轮次少于 6 轮时用配对 t 检验），另一个比较全部运行（Mann–Whitney）。',
      '跑满 3 次后，如果一组配置的每次运行都远远落后于第一名的每次运行，就暂停为它安排运行。',
    ],
    searchMethod: [
      '每次运行都新起一套系统，按计划的负载和时间线进行。受干扰的运行重跑一次，无效的运行既不提供结论，也不提供数值。',
      '先在两端之间试 5 个值，再对结果发生变化的区间不断二分。',
      '区间两侧都会换种子重跑。如果重跑的结果不同，这一侧就向外移。',
      '少数几次运行只能确认，不能证明失败率：五次里失败一次的取值，有一半的机会连续通过三次。',
      '试过的值之间，结果仍可能不同。',
    ],
  },

  plots: {
    tradeOff: {
      title: '取舍',
      caption: (isTop, isRight) =>
        `圆点是一组配置的中位数，线段是表中的区间。越靠近${isRight ? '右' : '左'}${isTop ? '上' : '下'}角越好。`,
    },
    grid: {
      title: (figure) => `各种组合：${figure}`,
      caption: '各次运行的中位数，颜色越深越差。',
      held: (held, of) => `${of} 次中 ${held} 次达标`,
    },
    availability: {
      title: '正常请求占比随时间的变化',
      caption: '每个时刻取各组配置居中的那次运行。方框是计划的故障时段。',
    },
    slowest_ms: {
      title: '最长等待随时间的变化',
      caption: '最慢的请求（不论成败），每个时刻取各组配置居中的那次运行。线低也可能是因为请求很快就失败了。',
    },
    availabilityCurve: {
      title: '各取值下的可用性',
      caption: '绿点表示每次运行都达标，橙点表示都不达标。方框是临界点所在的区间。',
    },
    responseCurve: { title: '各取值下的响应时间', caption: '请求等待的时间（不论成败）。至少 100 个请求才有 P99。' },
  },
}
