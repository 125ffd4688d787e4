/** Texts around a result. The texts of the result itself are in `../results.ts`. */
import type * as en from '../../en/window/result'

export const result: typeof en.result = {
  plan: '计划',
  runAgain: '调整后重跑…',
  saveAsPlan: '存为计划',
  planOfInterval: '用当前时段新建计划',
  empty: '没有打开结果',
  back: '结果',
  save: '保存报告',
  saving: '正在保存…',
  showInFolder: '在文件夹中显示',
  saved: (path) => `已保存：${path}`,
  expandAll: '全部展开',
  collapseAll: '全部收起',
  openFault: (id) => `${id} 的详情`,
  showMoment: (time) => `在时间线上查看 ${time}`,
  filter: '筛选',
  rows: (found, all) => `${found} / ${all} 行`,
  cursor: '时刻',
  cursorHint: '悬停看数值；点击某一时刻或拖选一个时段，可以细看。',
  wholeRun: '整次运行',
  explain: '说明',
  chartSummary: (title, points, from, to) => `${title}：${from} 到 ${to}，共 ${points} 个数据点`,
  operations: (key) => `键 ${key} 上的操作，每个客户端一行`,
}
