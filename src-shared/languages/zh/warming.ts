/** The warm-up that lasts until the system is steady: what it waits for, and how it ended. */
import type * as en from '../en/warming'
import { duration, roughShare } from './numbers'

export const warming: typeof en.warming = {
  noFaults: '预热设为 until steady 时不能包含故障：请改用之后的阶段，或给 warmup 设置固定时长',
  mayDelay: (ms) => `预热持续到系统稳定为止。如果系统没有立即稳定，所有时间最多推迟 ${duration(ms)}。`,
  plusDelay: (ms) => `另加最多 ${duration(ms)} 等待系统稳定`,
  exported: (engine, ms) => `${engine} 不会等待系统稳定，因此预热固定为 ${duration(ms)}`,

  trouble: {
    late: (share, request, withinMs) => `${roughShare(share)} 的 ${request} 请求耗时超过 ${duration(withinMs)}`,
    failed: (share, request, error) => `${roughShare(share)} 的 ${request} 请求失败，最常见的错误是“${error}”`,
    both: (share, request, withinMs, error) =>
      `${roughShare(share)} 的 ${request} 请求失败或耗时超过 ${duration(withinMs)}，最常见的错误是“${error}”`,
  },

  waiting: (limitMs, reason) => `等待系统稳定（最长 ${duration(limitMs)}）：${reason}`,
  waitsFor: {
    answers: '得到响应的请求还太少',
    falling: (fromMs, toMs) => `响应时间仍在下降，从 ${duration(fromMs)} 降到 ${duration(toMs)}`,
    rising: (fromMs, toMs) => `响应时间正在上升，从 ${duration(fromMs)} 升到 ${duration(toMs)}`,
    backlog: '请求出现积压，负载暂停，直到积压处理完毕',
  },
  trying: (perS) => `预热改用每秒 ${perS} 个请求。`,

  ended: {
    steady: (ms) => `预热 ${duration(ms)} 后，系统已稳定。`,
    unsettled: (ms) => `预热 ${duration(ms)} 后系统仍未稳定，因此基线可能与它平时的表现不同。`,
    cut: (ms) => `预热在 ${duration(ms)} 后被中止，此时尚未观测到系统稳定。`,
    bad: (service, ms, perS, trouble) =>
      `预热 ${duration(ms)} 后，${service === null ? '系统' : `${service} `}在注入任何故障之前仍不正常：每秒 ${perS} 个请求时，${trouble}。`,
  },
  next: '请修复不正常的请求，或降低请求速率。如果系统只是需要更多时间，请提高上限，如 `warmup: until steady or 3m`。',
  lowered: (fromPerS, toPerS, answeredPerS, trouble) =>
    `负载已降到每秒 ${toPerS} 个请求。每秒 ${fromPerS} 个请求时，系统每秒只成功处理 ${answeredPerS} 个，${trouble}。`,
}
