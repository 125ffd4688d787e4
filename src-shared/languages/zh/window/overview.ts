/** Texts of the map on a system's page, of its list, and of the details beside that. */
import type * as en from '../../en/window/overview'
import { recheck } from '../recheck'

const { expected: _, ...known } = recheck.list.states

export const overview: typeof en.overview = {
  states: { ...known, found: '刚刚发现', question: '待回答', answered: '已回答' },
  details: '详情',
  legend: '链路上标有最长的超时；会重试的链路还标有尝试次数。可以点击链路、服务或序号。',
  moreMarks: (count, place) => `${place} 上还有 ${count} 项`,
  search: (findings) => `最近一次逐个调用有 ${findings} 项发现。`,
  checkup: {
    outdated: '这份报告反映的是之前的状态',
    goneSince: (count) => `这次体检之后已消除 ${count} 个弱点。`,
    last: '最近一次体检',
    none: '还没有体检过',
    what: '体检会逐一尝试常见故障。发现的弱点会出现在图上，每条链路也会标出超时。',
    recordFirst: '体检测试的是用户的请求，所以请先录制：选择“录制”，然后使用你的应用。',
    searching: '暂时还没有发现。',
    open: '查看报告',
    notExamined: '未检查的内容',
  },
  weakness: {
    seen: (time) => `最近出现于 ${time}`,
    before: '最近一次出现时的情况',
    pending: '体检的这一部分结束后会显示证据。',
    checking: '正在复查…',
    answer: (answer, time) => `${answer}（复查于 ${time}）`,
    openRun: '查看运行',
    noRun: '它的运行已被删除，所以没有图。',
    accept: '接受…',
    confirm: '接受',
    reopen: '重新打开',
    reason: '为什么可以接受？',
    acceptHint: '理由会保存在描述文件中。此后只要这个弱点没有变得更严重，就不会导致体检失败。',
    cannotEdit: 'Faultline 无法在不影响其他值的情况下修改 `accepted`。请在“描述文件”标签页中修改。',
  },
  question: {
    intended: (reason) => `符合预期：${reason}`,
    bug: (reason) => `是缺陷：${reason}（下次体检会把它列为弱点）`,
  },
  link: {
    columns: {
      call: '调用',
      usual: '平时耗时',
      timeout: '超时',
      silence: '无响应时的尝试次数',
      error: '出错时的尝试次数',
    },
    measured: (time) => `最近测量于 ${time}`,
    unawaited: '在后台进行',
    measuring: '测量中…',
    notMeasured: '体检会测量这条链路上的调用，以及它们的超时和尝试次数。',
    compare: '比较取值',
    break: '注入故障',
    breakTitle: (link, fault) => `${link}：${fault}`,
  },
  service: { links: '链路' },
}
