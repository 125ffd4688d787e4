/** The texts of repeats. */
import type { Tally } from '../../vocabulary/studies'
import type * as en from '../en/repeats'
import { listed } from './grammar'
import { results } from './results'

function outcome({ held, not_held: notHeld, of }: Tally): string {
  if (notHeld > 0) return `${of} 次运行中 ${notHeld} 次未达标`
  return held === 0 ? `${of} 次运行均无法判定` : `${of} 次运行中 ${held} 次达标`
}

export const repeats: typeof en.repeats = {
  entry: (tally) => `${outcome(tally)}${tally.of < tally.planned ? `（计划 ${tally.planned} 次）` : ''}；指标取中位数`,
  headline: outcome,
  invalidHeadline: '结果无效',
  summary: ({ held, not_held: notHeld, of, planned }, missed) =>
    [
      notHeld > 0
        ? `${of} 次运行中有 ${notHeld} 次未达标${missed.length === 0 ? '' : `：${missed.join('；')}`}。`
        : held === of && of > 0
          ? of === 1
            ? '唯一一次运行，达标。'
            : `${of} 次运行，全部达标。`
          : held === 0
            ? '没有一次运行得出结论。'
            : `${of} 次运行中有 ${held} 次达标。`,
      held + notHeld > 0 && of > held + notHeld ? `${of - held - notHeld} 次没有结论。` : '',
      of < planned ? `原计划运行 ${planned} 次。` : '',
    ].join(''),
  missed: (name, times) => `${name} 有 ${times} 次未达标`,
  end: (runs, seeds) => `${runs} 次运行，${seeds}`,
  seeds: (first, last) => (first === last ? `种子 ${first}` : `种子 ${first}～${last}`),
  stopped: '重复运行中途被停止。用同一个计划、同样的次数再次启动，即可接着跑。',
  failed: (why) => `重复运行提前结束。${why ?? ''}`,
  share: (low, high) => `长期来看，这类运行有 ${low}～${high} 会达标（95% 置信度）。`,
  unseen: (of, failing) => `${of} 次运行没有失败，但真实的失败率仍可能高达 ${failing}。`,
  fewRuns: '至少 6 次运行，中位数才有 95% 置信区间。',
  leftOut: (seeds) => `以下种子会让计划出错，已跳过：${listed(seeds.map(String))}。`,
  again: (seed) => `上一次运行受到干扰，用种子 ${seed} 重跑。`,
  planDiffers: (paths) => (paths.length === 0 ? '计划文本' : `计划（${listed(paths)}）`),
  differences: {
    ...results.comparison.hostParts,
    raft: 'Faultline 版本',
    count: '运行次数',
    description: '系统描述文件',
    system: '被测系统版本',
    programs: '被测系统的程序',
  },
  sections: {
    answer: '结论',
    expectations: '期望',
    runs: '各次运行',
    method: '方法',
    values: '每次运行的数值',
    plan: '计划',
  },
  questions: { sure: '结论有多可靠？', repeat: '怎样复现？', records: '具体测到了什么？' },
  columns: { expectation: '期望', expected: '阈值', held: '达标', median: '中位数', range: '95% 区间', worst: '最差' },
  runColumns: { verdict: '结论', run: '运行', seed: '种子', reason: '原因' },
  expected: (condition, met, missed, of) =>
    `期望 ${condition}，${met + missed === 0 ? '没有一次运行能判定' : `${of} 次运行中 ${met} 次达标`}`,
  metIn: (met, missed, of) =>
    met + missed === 0 ? '未判定' : `${met}/${of}${met + missed < of ? `，${of - met - missed} 次未判定` : ''}`,
  heldIn: (held, of) => `${held}/${of}`,
  notReached: '未达到',
  from: (low) => `${low} 或更多`,
  replaced: '受到干扰，已用同一个种子重跑。',
  stoppedRun: '被人为停止，不计入。',
  method: [
    '一次运行就是一次试验：种子不同，集群也是新起的。不同运行的请求从不混在一起统计。',
    '受干扰的运行会用同一个种子重跑一次，两次都列出。未达标的运行不会重跑。',
    '只有运行有效、完整且每个故障都确认生效，期望才算达标。丢失写入或历史不满足线性一致性，则在任何运行中都算数。',
    '达标比例给出精确的二项区间（Clopper–Pearson），只统计有结论的运行。',
    '中位数的置信区间取自两个实测值（p = ½ 的二项分布），至少需要 6 次运行。',
    '“最差”只是目前测到的最差值，以后可能更差。',
  ],
  comparison: {
    columns: { metric: '中位数', difference: '差值', range: '95% 区间', p: 'p（Holm）' },
    held: '达标的运行',
    changed: (name, a, b) => `${name} ${a} → ${b}`,
    unchanged: '差异没有超出随机波动',
    method:
      '每次运行算一个值。种子相同的运行配对比较，全部运行再做 Mann–Whitney 检验；区间来自证据更强的那个检验。p < 0.05 时，差异很难用随机波动解释。',
    tooFew: (runs) => `每组少于 ${runs} 次运行时，无法证明有差异。`,
    pairsOnly: '重复运行只能两两对比。',
  },
  chart: {
    title: '每次运行的正常请求占比',
    caption: (width, left) =>
      `每行是一次运行，共用一条时间轴。折线是每 ${width} 内正常请求的占比（0～100%），方框是故障生效的时段。${left === 0 ? '' : `另有 ${left} 次达标的运行未画出。`}`,
    time: '负载开始后的时间',
    row: (sign, seed) => `${sign} 种子 ${seed}`,
    lowest: (row, share) => `${row}：最低 ${share}`,
  },

  errors: {
    badSeeds: (first) => `从 ${first} 起，计划用大多数种子都会出错。`,
    otherSeed: '换一个种子，或者把随机故障之间的间隔留长一些。',
  },
}
