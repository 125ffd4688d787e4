/** Texts around repeats. Those of the result are in `../repeats.ts`. */
import type * as en from '../../en/window/repeat'

export const repeat: typeof en.repeat = {
  run: (n) => `运行 ${n ?? '…'} 次`,
  count: '运行次数',
  estimate: (time) => `约 ${time}`,
  hint: '每次运行用不同的种子，各自启动新集群。',
  held: (held, of) => `${of} 次中 ${held} 次达标`,
  stopHint: '“停止”会结束整组重复运行。之后用同一个计划、同样的次数再次启动，即可接着跑。',
  empty: '没有打开重复运行',
  all: (n) => `全部 ${n} 次运行`,
}
