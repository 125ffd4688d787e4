/** The checks of the data, by name. */
import type * as en from '../en/data-checks'

export const dataChecks: typeof en.dataChecks = {
  lost_writes: {
    title: '已确认却丢失的写入',
    help: '已确认却丢失的写入',
    summary: (value) => `丢失写入：${value}`,
    change: (values) => `丢失写入 ${values}`,
  },
  linearizable: {
    title: '线性一致',
    help: '操作历史是否线性一致：ok、violated 或 unknown',
    summary: (value) => `线性一致：${value}`,
    change: (values) => `线性一致 ${values}`,
    means: {
      ok: '所有响应都能排成一个顺序，使每个操作都在它的开始和结束之间生效。',
      violated: '排不出这样的顺序：有客户端读到或覆盖了当时并不存在的值。',
      unknown: '检查没有得出结论。',
    },
    next: '先看“数据一致性”：客户端读到了错误的值。',
  },
}
