/** The list of a system's weaknesses, and the recheck that says whether one is gone. */
import type * as en from '../en/recheck'
import { listed } from './grammar'

export const recheck: typeof en.recheck = {
  title: (system) => `${system} 的复查`,
  headlines: { gone: '已消除', still: '仍然存在', unknown: '无法判断', replaced: '已消除，但有新弱点' },
  single: (title) => `${title}。`,
  tally: ({ gone, still, unknown, added }) =>
    `弱点：${[
      ...(gone > 0 ? [`${gone} 个已消除`] : []),
      ...(still > 0 ? [`${still} 个仍然存在`] : []),
      ...(unknown > 0 ? [`${unknown} 个无法判断`] : []),
      ...(added > 0 ? [`${added} 个新出现`] : []),
    ].join('，')}。`,
  answers: { gone: '已消除', 'still-there': '仍然存在', unknown: '无法判断', obsolete: '无法复查' },
  notYet: '尚无结论',
  isNew: '新出现',
  isBack: '再次出现',
  columns: { answer: '结论', weakness: '弱点', evidence: '证据' },
  othersOpen: (count) => `另有 ${count} 个弱点尚未解决。`,
  wholeCheckup: '运行一次完整的体检，确认这次改动没有带来别的问题。',

  why: {
    measured: (links) => `在 ${listed(links)} 上注入同样的故障，它不再出现。`,
    notCalled: (requests, links) =>
      `${requests.length > 0 ? `${listed(requests)} ` : '这些请求'}已不再使用 ${listed(links)}。`,
    broken: (request, call) => `${call} 上同样的故障不再影响 ${request}。`,
    judged: (experiment) => `它在实验 ${experiment} 中不再出现。`,
    mitigated: (evidence) => `剩下的情况在预期之内。${evidence}`,
    rare: (seen, of) => `此前 ${of} 次运行中它只出现了 ${seen} 次，所以这个结果可能是偶然的。`,
    looserPromises: '与发现它时相比，描述文件现在允许的时间更长。',
    notMeasured: (links) => `没有在 ${listed(links)} 上测量当初暴露它的故障。`,
    notTraced: (requests) => `${listed(requests)} 在没有故障时就失败了，或者没有运行。`,
    notBroken: (request, call) => `针对 ${request} 的调用 ${call} 的故障没有命中，或者没有得到判定。`,
    notJudged: (experiment) => `实验 ${experiment} 没有可供判断的结果。`,
    onlyAfter: (experiments) => `它只在 ${listed(experiments)} 之后出现。请运行该发现的计划，或者做一次完整的体检。`,
    onlyAged: '它只在运行过一段时间的系统上出现。请运行该发现的计划，或者做一次完整的体检。',
    spared: (experiment, places) => `实验 ${experiment} 已不再破坏 ${listed(places)}。`,
    unchecked: (names) => `数据没有像之前那样得到检查：这次体检缺少 ${listed(names)}。`,
    hidden: (title) => `同一位置的另一个弱点可能掩盖了它：“${title}”。`,
    noService: (service) => `系统中已没有服务 ${service}。`,
    noLinks: (links) => `系统中已没有 ${listed(links)}。`,
    noRequests: (requests) => `描述文件已不再发送 ${listed(requests)}。`,
    noExperiment: (experiment) => `实验 ${experiment} 已不适用于这个系统。`,
  },

  since: {
    title: '与之前的体检相比',
    gone: '已消除',
    back: '再次出现',
    unknown: '尚未解决，但这次没有检查',
    obsolete: '因系统变化而不再适用',
    more: (count) => `另有 ${count} 个`,
  },

  today: {
    title: '当前状态',
    headline: (open) => (open === 0 ? '没有未解决的弱点' : `${open} 个未解决的弱点`),
    sources: '每一行都是最新的结果及其时间。最近一次体检的原始结果附在后面。',
    partial: '那次体检没有运行全部实验。',
    undecided: '它的结果中还有此列表未显示的待定事项。',
    columns: { state: '状态', weakness: '弱点', checked: '最近检查', evidence: '证据' },
    measured: { link: '链路', timeout: '超时', time: '最近测量' },
    compared: { link: '链路', advice: '建议', time: '比较时间' },
    checkup: '最近一次体检',
    asMeasured: '以下结论和证据来自那次体检，时间是',
  },

  list: {
    title: '弱点',
    states: { open: '未解决', accepted: '已接受', expected: '预期之内', obsolete: '不再适用', gone: '已消除' },
    first: '首次出现',
    last: '最近出现',
    empty: '体检还没有发现弱点。',
    button: '复查',
    usualSettings: '默认设置',
    all: '全部复查',
    hint: (command) => `修复之后，复查未解决的弱点：${command}\n加上序号或 id 可以只选其中几个。`,
  },

  verb: {
    words: (system) => `${system}。使用 --again 时，后面可以跟 --weaknesses 列出的序号或 id`,
    again: '只运行当初暴露未解决弱点的部分，并逐个说明是否已消除；仍有弱点存在时退出码为 99',
    weaknesses: '列出 SYSTEM 历次体检中未解决、已接受和已消除的弱点，不运行任何内容',
    checking: (number, title) => `正在复查：${number === null ? '' : `${number}. `}${title}`,
    hint: (command) => `修复之后：${command}`,
    nothingOpen: '这个系统没有未解决的弱点。',
  },

  errors: {
    noCheckup: (system, set) => `${system} 没有${set.length > 0 ? `使用 ${listed(set)} 的` : ''}体检记录。`,
    runFirst: '请先做一次体检。',
    otherValues: (sets) =>
      `每一组 --set 值都有自己的弱点列表。已有的体检：${sets.map((set) => (set.length > 0 ? set.map((one) => `--set ${one}`).join(' ') : '不带 --set')).join('；')}。`,
    unknown: (name) => `这个系统的列表中没有弱点 ${name}。`,
    seeList: '--weaknesses 会打印列表。id 要加引号，否则 shell 会解释其中的“>”。',
    notWith: (option, other) => `--${option} 不能与 --${other} 同时使用。`,
    needsSystem: (option) => `--${option} 需要指定系统。`,
    onlyWithAgain: '一次体检只针对一个系统。只有使用 --again 时，后面才能跟弱点。',
    noContinuing: '复查不能继续，因为代码可能已经改变。',
    startAgain: '请重新复查该弱点。',
  },
}
