/** The texts of gates. */
import type * as en from '../en/gates'
import { listed } from './grammar'
import { shipped } from './shipped'

const quoted = (title: string): string => `“${Object.hasOwn(shipped, title) ? shipped[title] : title}”`
const named = (titles: readonly string[]): string => listed(titles.map(quoted))

export const gates: typeof en.gates = {
  headline: { passed: '通过', failed: '未通过', open: '无法判定' },
  summary: (failed, open, all) =>
    failed.length > 0
      ? `${named(failed)}未通过。`
      : open.length > 0
        ? `${named(open)}无法判定。`
        : all === 1
          ? '计划已通过。'
          : `${all} 个计划全部通过。`,
  end: (plans, runs, time) => `${plans} 个计划，${runs} 次运行，用时 ${time}`,
  title: '门禁',
  columns: {
    answer: '结论',
    plan: '计划',
    held: '达标',
    why: '原因',
    expectation: '期望',
    expected: '阈值',
    met: '达标',
    median: '中位数',
    baseline: '基准',
    change: '变化',
    tolerance: '容差',
  },
  allMet: '所有期望均已达标。',
  mostHeld: '超过一半的运行中，所有期望均已达标。',
  missed: (name, times, expected, median) => `${name} 有 ${times} 次运行未达标（期望 ${expected}，中位数 ${median}）。`,
  missedVerdict: (name, times, expected, verdict) => `${name} 有 ${times} 次运行为 ${verdict}（期望 ${expected}）。`,
  missedByFailures: (name, times, expected, failures) => `${name} ${expected} 有 ${times} 次运行${failures}。`,
  undecided: (name, held, missed, planned) =>
    `${name} 在 ${planned} 次运行中 ${held} 次达标、${missed} 次未达标，都没有过半，无法判定。`,
  fewHeld: (held, planned) => `${planned} 次运行中只有 ${held} 次全部期望同时达标，需要超过一半。`,
  tooFew: (usable, planned, problem) =>
    `${planned} 次运行中有 ${usable} 次有效、完整且每个故障都确认生效，需要超过一半。${problem ?? ''}`,
  guard: (runs, planned, guard) => `${planned} 次运行中有 ${runs} 次触发保护条件而停止（${guard}）。`,
  notCompared: {
    plans: (titles) => (titles === null ? '没有与基准做任何对比。' : `${named(titles)}没有与基准对比。`),
    expectations: (n) => `有 ${n} 条期望没有与基准对比。`,
    'no baseline': '未对比：本次门禁没有基准，只检查了计划中的阈值。',
    'not in baseline': '未对比：基准里没有同名的计划，只检查了计划中的阈值。',
    expectation: (name) => `${name} 未对比：基准里没有它的值，只检查了阈值。`,
  },
  saving: {
    used: (title, usable, planned) => `${title}：基准采用了 ${planned} 次运行中 ${usable} 次的值。`,
    refused: (title, reason) => `无法为${quoted(title)}保存基准。${reason}`,
    violated: (names) => `有运行的 ${listed(names)} 未达标，这个版本的门禁必然不通过。`,
  },
  worse: (name, now, before, range) =>
    `${name} 比基准差：现在 ${now}，之前 ${before}${range === null ? '' : `，变化 ${range}（95% 置信度）`}。`,
  unclear: (name, now, before, runs) =>
    `${name} 可能比基准差：现在 ${now}，之前 ${before}。${runs === null ? '多跑几次' : `再跑约 ${runs} 次`}才能下结论。`,
  noExpectations: '计划没有写期望，无从判断。',
  stopped: (problem) => `这些运行得不出结论。${problem === null ? '' : problem}`,
  again: (title, runs) => `${title}：尚未通过，再跑 ${runs} 次。`,
  noBaseline: (title) => `基准里没有计划${quoted(title)}，只按阈值判断。重新保存基准即可加入。`,
  otherProcessor: (then, now) => `基准是在另一种 CPU 上测的（基准 ${then}，本机 ${now}），耗时可能因此不同。`,
  differs: (title, field, then, now) => `${quoted(title)}的基准不可用：${field}原为 ${then}，现在是 ${now}。`,
  fields: { os: '操作系统', cores: 'CPU 核数', system: '被测系统' },
  absent: '无',

  errors: {
    showRuns: (repeat) => `用 \`faultline show ${repeat}\` 查看各次运行。`,
    notABaseline: (file) => `${file} 不是基准文件，或者已损坏。`,
    saveOne: '用 `faultline baseline save plan.yaml --out baseline.json` 生成。',
    saveAnother: '请在当前条件下重新保存：`faultline baseline save plan.yaml --out baseline.json`。',
  },
}
