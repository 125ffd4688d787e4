/** What the terminal shows while a run is in progress. */
import type * as en from '../en/story'
import { spaced } from './grammar'

const few = (names: readonly string[]): string =>
  names.length > 5 ? `${names.slice(0, 4).join('、')} 等 ${names.length} 处` : names.join('、')

export const story: typeof en.story = {
  start: (nodes, leader) => `开始向 ${nodes} 个节点施加负载${leader === null ? '' : `，leader 是 ${leader}`}。`,
  fault: (name, targets) => `注入故障：${name}${targets.length === 0 ? '' : `，作用于 ${few(targets)}`}。`,
  faultEnded: (name, targets) => `${name}结束${targets.length === 0 ? '' : `（${few(targets)}）`}。`,
  clients: {
    failed: '客户端出现请求失败。',
    waiting: '客户端有请求等待超过 1 秒。',
    missedObjective: '客户端收到不满足 SLO 的响应。',
  },
  newLeader: (node) => `${node} 成为新的 leader。`,
  sameLeader: (node) => `${node} 再次当选 leader。`,
  moreLeaders: 'leader 仍在不断更换，加 --verbose 可查看每次选举。',
  nodeBack: (node) => `${node} 已恢复运行。`,
  nodeNew: (node) => `${node} 已启动。`,
  end: '负载结束。',
  recovery: {
    restored: (name, time) => `${name}开始后 ${time}，服务恢复。`,
    noOutage: (name) => `${name}期间没有测到服务中断。`,
    notRestored: (name) => `${name}之后，没有观察到服务恢复。`,
    unconfirmed: (name, time) =>
      `服务可能在${spaced(name)}开始 ${time} 后恢复了，但下一个故障或运行结束来得太早，无法确认。`,
    notMeasured: (name) => `无法测出${spaced(name)}之后的恢复时间。`,
    notConfirmed: (name) => `未能确认${spaced(name)}已生效。`,
    badBefore: (name) => `${name}开始之前，服务就已异常。`,
  },
  status: {
    leader: (node, term) => `leader ${node}，任期 ${term}`,
    noLeader: '无 leader',
    requests: (ok, failed, unknown) => `成功 ${ok}/s，失败 ${failed}，未知 ${unknown}`,
    availability: (share) => `可用率 ${share}`,
    failedAfter: (time) => `失败耗时 ${time}`,
  },
}
