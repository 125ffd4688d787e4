/** The text of a new plan, and the preview of what a run will do. */
import type * as en from '../en/planning'

export const planning: typeof en.planning = {
  cleanup: {
    undoFaults: '撤销所有生效中的故障，后注入的先撤销',
    resume: (nodes) => `恢复所有挂起的进程（${nodes.join('、')}）`,
    resetProxies: (proxies, count, count2) =>
      `移除所有 toxic，启用所有代理（${proxies} 个：${count} 条节点间链路，${count2} 条客户端路径）`,
    removeFolder: '删除临时目录',
    endProcesses: (nodes) => `结束 ${nodes} 个节点、压测端、Toxiproxy 和守护进程`,
  },
  cleanupHeading: '清理（无论运行怎样结束）：',
  newPlan: `faultline: 1
title: 新计划
hypothesis: leader 崩溃后 2 秒内恢复服务。
seed: 42 # 种子相同，实验就相同
cluster: { nodes: 3 }
load: { rate: 200/s }
phases: { warmup: 2s, baseline: 3s, faults: 10s, recovery: 8s }
slos: # 超过 within 的响应按失败算
  - { name: availability, objective: 99%, good: { within: 500ms } }
timeline: # at 从故障阶段开始时算起
  - { id: crash-1, at: 2s, for: 5s, fault: crash, target: leader }
expect: # 由这些条件判断是否达标
  - { metric: recovery, is: "<= 2s" }
  - { metric: linearizable, is: "ok" }
`,
  isDefault: (help) => `${help}（默认值）`,
  withCaution: (help, caution) => (caution === null ? help : `${help}。${caution}`),
  fault: (fault, id, target) => `${id}：对 ${target} 注入 ${fault}`,
  apply: (call) => `注入  ${call}`,
  undo: (call) => `撤销  ${call}`,
  when: (condition, seconds) => `${condition} 时，持续 ${seconds.toFixed(1)} s`,
  callAt: (time, call) => `第 ${time}：${call}`,
  callLater: (time, call) => `${time} 后：${call}`,
}
