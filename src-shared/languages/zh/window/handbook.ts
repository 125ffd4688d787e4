/** Texts of the window around the pages of the handbook. */
import type * as en from '../../en/window/handbook'

export const handbook: typeof en.handbook = {
  name: '手册',
  pages: '目录',
  back: '返回',
  search: '搜索手册',
  hits: '搜索结果',
  nothing: '没有找到相关内容，请换个关键词试试。',
  noPage: (name) => `手册中没有“${name}”这一页。请从目录中选择，或使用搜索。`,
  untranslated: '本页暂时只有英文版。',
}
