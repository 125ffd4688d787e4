/** The first page of comparisons: who won, what was broken, what users noticed, and what to do. */
import type { Situation } from '../../vocabulary/studies'
import type * as en from '../en/comparison-answers'
import { listed } from './grammar'

const situations: Record<Situation, string> = { dead: '依赖彻底无响应', slow: '依赖变慢但仍有响应' }

/** Puts a space between Chinese characters and Latin letters or digits. */
const spaced = (text: string): string =>
  text.replaceAll(/(?<=\p{sc=Han})(?=[A-Za-z\d])|(?<=[A-Za-z\d%])(?=\p{sc=Han})/gu, ' ')

export const comparisonAnswers: typeof en.comparisonAnswers = {
  headlines: {
    winner: (name, among) => `${name} ${among > 2 ? '最好' : '更好'}`,
    recommended: (name) => `推荐 ${name}`,
    unclear: '分不出高下',
    equal: '没有实质差别',
    none: '都不够好',
    oneRunEach: '各只运行了一次',
    otherTests: '测试条件不同',
  },
  sections: { glance: '概览', reasons: '依据与条件', charts: '更多图表' },
  allFigures: '各组配置的全部数据',

  figure: (name, scope) => spaced(scope.length === 0 ? name : `${scope.toReversed().join('')}的${name}`),
  scope: {
    of: (name) => name,
    link: (link) => `${link} 上`,
    named: (name) => `“${name}”`,
    phase: (phase) => (phase === 'faults' ? '故障期间' : `${phase} 阶段`),
  },
  column: (figure, expected) => `${figure}${expected === null ? '' : `（期望${expected}）`}`,
  medians: (hasExpectations) =>
    `数值为各次运行的中位数。${hasExpectations ? '一次运行达到计划中的全部期望，才算“达标”。' : ''}`,

  faults: {
    lasting: (fault, time, parameters) =>
      spaced(`${fault}，持续${time}${parameters === '' ? '' : `（${parameters}）`}`),
    more: (faults) => `之后还有 ${faults} 个故障`,
    inEachRun: (faults) => `每次运行都注入了故障：${faults.join('；')}。`,
  },

  held: (held, of, rival, rivalHeld, rivalOf, among) =>
    `它在 ${of} 次运行中 ${held} 次达标，${among > 2 ? '排第二的' : '而'} ${rival} 在 ${rivalOf} 次中 ${rivalHeld} 次达标。`,
  noticed: (figure, own, name, other, rival) => spaced(`${figure}：${name} 为${own}，${rival} 为${other}。`),
  price: (figure, own, other, rival) => spaced(`代价：${figure}为${own}，而 ${rival} 为${other}。`),
  untested: (missing) => `未测试：${missing.map((one) => situations[one]).join('，以及')}的情形。`,
  unfelt: (situation, faults) =>
    spaced(`未测试：${situations[situation]}的情形，因为${listed(faults)}对请求没有可见的影响。`),
  otherTests: (paths) => spaced(`各组配置的${listed(paths)}不同，其中一组可能只是遇到了更轻松的测试。`),
  tooEarly: '已结束的运行太少，还无法比较。',
  onlyThese: '未测试：其他故障、负载和取值。',
  equivalent: (names, figure, difference) => spaced(`${listed(names)} 相比，${figure}相差不到${difference}。`),
  unclear: (names) => spaced(`${listed(names)} 之间的差异可能只是随机波动，或者小到不重要。`),
  tooFew: (runs, fewest) => `每组只运行了 ${runs} 次，看不出胜负：至少需要 ${fewest} 次。`,
  closest: (name, unmet) => `最接近的是 ${name}，但以下期望未达到：${unmet.join('；')}。`,
  unmet: (figure, value, expected) => `${figure}（${value}，期望${expected}）`,

  next: {
    use: (name) => `采用 ${name}。`,
    keep: (name) => `保持 ${name} 的设置，也就是计划原有的设置。`,
    addMissing: (name) =>
      `先补测所缺的情形：加上 --add-missing 再对比一次，或在窗口中点“补上所缺的情形”。如果 ${name} 仍然胜出，就采用它。`,
    aim: (name, faults) =>
      spaced(
        `加大${listed(faults)}的强度，或改为注入到使用这个超时的调用上，再对比一次。如果 ${name} 仍然胜出，就采用它。`,
      ),
    inEnvironment: (service) => `在 ${service} 的环境变量中设置：`,
    inPlan: '在计划中这样写：',
    onCommandLine: '在命令行加上：',
    sameTest: '要选出设置，请对比故障、负载、网络和期望都相同的配置。',
    either: (names) => spaced(`${listed(names, 'or')} 都可以，按其他方面的需要来选。`),
    otherValues: '请对比不同的取值。',
    moreRuns: (runs) => `先不要改。增加运行次数再对比一次：--trials ${runs}。`,
    moreTrials: '先不要改。增加试验次数，或者拉开取值的差距，再对比一次。',
    tryValue: (name, value) => `把 ${name} 设为 ${value} 再对比一次。`,
    finish: '等对比做完再改。如果它被停止了，再次启动即可接着跑。',
    again: '不要依据这些数字做决定。先排除上面指出的原因，再对比一次。',
    stayWithin: (name, value) =>
      `系统只在 ${name} 到 ${value} 为止的范围内可靠。如果实际情况可能更糟，请改进后重新查找。`,
    readValues: '只有下表中达标的取值是可靠的。',
    wider: '扩大范围，重新查找。',
    milder: '在更温和的取值中重新查找。',
    confirm: '增加每一侧的运行次数（--trials），重新查找。',
  },

  elections: {
    broken: '每次试验都杀掉一个空闲集群的 leader；新 leader 接任之前，客户端无法写入。',
    recovered: (own, other, rival) => `leader 崩溃后，写入在 ${own} 后恢复，而 ${rival} 需要 ${other}。`,
    recoveredIn: (own) => `leader 崩溃后，写入在 ${own} 后恢复。`,
    asFast: (names) => spaced(`${listed(names)} 同样快。`),
    untested: (stallMs) => `未测试：有负载的集群，以及超过 ${stallMs} ms 的卡顿。`,
    translated: (section) => `etcd、Consul、Kafka 等系统的写法见“${section}”。`,
    medians: '“首次写入成功”是从崩溃到写入再次成功所需时间的中位数。',
  },

  stored: {
    verdicts: (runs) => `${runs.join('；')}。`,
    held: (name, held, of, rival, rivalHeld, rivalOf) =>
      spaced(`${name}在 ${of} 次运行中 ${held} 次达标，${rival}在 ${rivalOf} 次中 ${rivalHeld} 次达标。`),
    mixed: '两者各有更好的指标。',
    chance: '所有差异都没有超出随机波动。',
    tooSmall: '差异小到不重要。',
    paired: (figure, name) => spaced(`按相同种子配对比较，${name}的${figure}更好。`),
    fewUsable: (name, usable, planned) =>
      spaced(`${name}领先，但可用的运行太少，不足以判定胜出：${planned} 次中 ${usable} 次可用。`),
    makeUsable: '打开这组重复运行，查看运行不可用的原因。排除后再重复运行一遍。',
    unfit: (name) => spaced(`${name}领先，但它达标的运行没有过半，或者某次运行证实了缺陷（例如写入丢失）。`),
    makeFit: '打开这组重复运行，查看哪些期望未达标。修复后再对比一次。',
    samePlan: '两份计划相同，所以原因在系统或这台电脑上。',
    otherTest: '两份计划的故障、负载或期望不同，其中一方可能只是遇到了更轻松的测试。',
    oneRunEach: '各跑一次说明不了问题，差异可能只是碰巧。',
    repeatEach: (runs) => `下结论之前，请给每份计划加上 --repeat ${runs} 运行，再对比这两组重复运行。`,
    prefer: (name, options) => `采用 ${name} 的设置${options === '' ? '。' : `：${options}`}`,
    findCause: '查明两次之间有什么变了，例如代码或电脑。',
    sameTest: '要在两者之间做选择，请用相同的故障、负载和期望各重复运行一遍。',
    weigh: '请判断哪个指标对你的用户更重要。',
    noReason: '这些运行看不出哪个更好。多跑几次才能看出更小的差异。',
    runAgain: '在空闲的电脑上重跑无效的那次运行，再对比一次。',
  },

  scorecard: {
    title: '决定结果的指标',
    caption: (hasLimits) => `条形为中位数，每列各有刻度。${hasLimits ? '虚线是期望的界限，✕ 表示未达到。' : ''}`,
    direction: (figure, isMoreBetter) => `${figure}（越${isMoreBetter ? '高' : '低'}越好）`,
    missedIn: (missed, of) => `${of} 次中 ${missed} 次未达到`,
    notRecommended: '不推荐',
  },
  values: {
    title: (figure) => spaced(`每次运行的${figure}`),
    caption: '一个点是一次运行。没有数值的运行未画出。',
  },
}
