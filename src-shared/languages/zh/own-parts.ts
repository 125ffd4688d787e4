/** The parts that a team keeps beside its description. */
import type * as en from '../en/own-parts'

export const ownParts: typeof en.ownParts = {
  unreadable: (reference, reason) => `无法读取组件 ${reference}：${reason}`,
  wrong: (reference, line, column, problem, suggestion, more) =>
    `组件 ${reference} 第 ${line} 行第 ${column} 列有错误：${problem}${suggestion === null ? '' : ` → ${suggestion}`}${more === 0 ? '' : `（还有 ${more} 处）`}`,
  hasServices: '组件用 ports 和 run 描述一个服务器，不能有 services',
  from: (file) => `来自组件 ${file}`,
}
