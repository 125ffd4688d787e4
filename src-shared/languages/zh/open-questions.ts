/** The questions of a run that goes call by call, and how users answer them. */
import type * as en from '../en/open-questions'
import { listed } from './grammar'

export const openQuestions: typeof en.openQuestions = {
  open: (questions, requests) => `关于 ${listed(requests)} 有 ${questions} 个疑问需要你回答。`,
  noFinding: (faults) => `除此之外未发现问题：Faultline 以 ${faults} 种方式破坏了调用。`,
  metric: '这类运行中尚未回答的疑问；不使用此指标时，疑问不影响结论',

  title: (number, question) => `疑问${number === null ? '' : ` ${number}`}：${question}`,
  howToAnswer: '用下面任一命令作答，并写上你自己的理由：',
  reasons: { intended: '没有危害', bug: '不应该发生' },
  shipped: '这是 Faultline 自带的系统。若要作答，请运行其描述文件的副本。',
  evidence: '证据',
  evidenceSummary: '故障下的调用，以及请求留下的结果',
  byHand: '条目',
  byHandSummary: '作答后描述文件中会增加的内容',
  byHandNote: (request) => `作答会给请求 ${request} 加上这个条目。如果是缺陷，还会加上 bug: true。`,
  planNote: '偏差存在且未声明为有意时，此计划不达标。运行已把它保存在 report.json 所在的文件夹中。',

  inCheckup: (request, question, command) =>
    `关于 ${request} 的疑问：${question}请运行 \`${command}\` 作答，并用 --intended 或 --bug 写明理由。`,
  searched: (faults, requests) => `${faults} 个故障命中了 ${listed(requests)} 的单次调用，没有发现确定的缺陷。`,
  asked: (question) => `疑问：${question}`,

  verb: {
    summary: '回答“逐个调用”提出的疑问，并写入系统的描述文件',
    notes:
      '它只在该请求的 `intended` 下添加一个条目，不改动文件的其他内容。下次运行会把这种情况列为有意为之，或列为问题。再次作答会替换之前的回答。',
    argument: '运行的 ID 和其中疑问的 ID；两者都显示在结果中',
    intended: '这不是缺陷，并给出理由',
    bug: '这是缺陷，并给出理由',
    oneOf: '请在 --intended 和 --bug 中选择一个，并写明理由。',
  },

  saved: {
    intended: (request, file) => `已保存到 ${file} 的请求 ${request} 下。下次运行会把这种情况列为有意为之。`,
    bug: (request, file) => `已保存到 ${file} 的请求 ${request} 下。下次运行会把这种情况报告为问题。`,
    already: (file) => `${file} 中已有这个回答。`,
  },

  errors: {
    unknown: (run, question) => `运行 ${run} 中没有疑问 ${question}。`,
    known: (questions) => `它的疑问有 ${listed(questions)}。`,
    reason: (charactersMax) => `作答需要写明理由，最多 ${charactersMax} 个字符。`,
    shipped: (system) => `${system} 是 Faultline 自带的系统，它的描述文件不能修改。`,
    copyIt: '请运行该描述文件的副本，再回答那次运行的疑问。',
    noRequest: (request, file) => `${file} 中已经没有请求 ${request}。`,
    needsRequests: (file, problem) => `${file} 没有声明请求，它的页面也无法写成请求：${problem}。`,
    unknownPages: (file) => `${file} 没有声明请求，也还没有运行探测过它当前版本的页面。`,
    runAgain: '请重新运行，再回答那次运行的疑问。',
    entangled: (request, file) =>
      `把回答写入 ${file} 会改动 ${request} 以外的内容（例如通过 YAML 锚点），因此没有写入。`,
    byHand: (request, entry) => `请自行把这个条目加入 ${request} 的 \`intended\` 列表：${entry}`,
  },

  screen: {
    title: '你的回答',
    reason: '理由',
    intended: '有意为之',
    bug: '是缺陷',
    hint: '回答和理由会保存到系统的描述文件中。',
    openPlan: (number, headline) => `疑问 ${number} 的计划：${headline}`,
    live: '疑问',
  },
}
