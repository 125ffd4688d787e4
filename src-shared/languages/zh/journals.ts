/** Experiments that ran elsewhere: their journal of faults, and whether it fits the history of requests. */
import type * as en from '../en/journals'
import { listed } from './grammar'

export const journals: typeof en.journals = {
  unknownFormat: '故障日志中没有 `run`、`items` 或 `faults`。',
  seeHandbook: '`faultline handbook beyond` 说明了各个引擎的输出格式。',
  notJson: (reason) => `故障日志不是 JSON：${reason}`,
  notObject: '故障日志不是 JSON 对象。',
  unknownFault: (id) => `故障日志中有故障 ${id}，计划中却没有。`,
  planFaults: (ids) => `计划中的故障：${ids.join('、')}。`,
  twice: (id, first, second) => `${id} 在故障日志中出现了两次：${first} 和 ${second}。`,
  keepOne: '请只保留与这份请求历史对应的一条。',
  endsBeforeStart: (id, ended, began) => `故障日志中 ${id} 的结束时间 ${ended} 早于开始时间 ${began}。`,
  checkOrder: '请检查两个时间的顺序和时区。',
  noId: (place) => `故障日志的 ${place} 不是带 id 的故障。`,
  writeFault: '每个故障的写法如 `{"id": "cut-1", "began": "2026-12-24T10:00:05Z", "ended": "2026-12-24T10:00:11Z"}`。',
  unknownKey: (key, place) => `故障日志的 ${place} 中有未知的键“${key}”。`,
  callItEnded: '请改为 `ended`。',
  time: {
    missing: (place) => `故障日志的 ${place} 缺少时间。`,
    ambiguous: (written, place) => `故障日志的 ${place} 是 ${written}，无法区分日和月。`,
    noOffset: (written, place) => `故障日志的 ${place} 是 ${written}，只有时区名称，没有偏移量。`,
    invalid: (written, place) => `故障日志的 ${place} 是 ${written}，不是有效的日期和时间。`,
    remedy: '时间写法如 2026-12-24T10:00:05Z。',
  },
  workflow: {
    noNodes: '故障日志中没有 WorkflowNode。',
    saveEarlier: '请在删除 Workflow 之前保存：`kubectl get workflownodes,events -n NAMESPACE -o json`。',
    several: (history, found) =>
      `请求历史的时间范围是 ${history}，其间该计划有多个 Workflow 在运行：${found.join('、')}。`,
    none: (history, wanted, found) =>
      `请求历史的时间范围是 ${history}；故障日志中没有 Workflow ${wanted}，只有 ${found.join('、')}。`,
    nameIt: '请使用本次实验的故障日志，或用 --workflow NAME 指定它的 Workflow。',
  },
  outside: (journal, history) =>
    `故障不在请求历史的时间范围内：故障日志的范围是 ${journal}，请求历史的范围是 ${history}。`,
  addZone: (zone) => `不带时区的时间按 UTC 处理。如果故障日志用的是本地时间，请加上时区，很可能是 ${zone}。`,
  checkClocks: '请使用同一次实验的故障日志和请求历史，并检查两台计算机的时钟。',
  incomplete: {
    short: (history, experiment) => `请求历史的范围是 ${history}，实验的范围是 ${experiment}`,
    noWrites: '计划中有写请求，请求历史中却没有',
    gap: (history, gap) => `请求历史的范围是 ${history}，但 ${gap} 之间没有请求`,
  },
  evidence: {
    stated: '依据故障日志的记载',
    actionSucceeded: (name) => `操作“${name}”成功`,
    actionFailed: (name, output) => `操作“${name}”失败：${output}`,
    actionExited: (name, code) => `操作“${name}”的退出码为 ${code}`,
    actionInterrupted: (name) => `操作“${name}”被中断，或只是试运行`,
    finderUnfinished: '给 leader 打标签的任务没有完成',
    finderLacksRights: (code) => `给 leader 打标签的任务退出码为 ${code}；它需要 rights.yaml 中的权限`,
    finderFailed: (code, output) => `给 leader 打标签的任务退出码为 ${code}：${output}`,
    noStep: (step) => `故障日志中缺少它的步骤 ${step}`,
    savedEarly: '保存故障日志时这一步还没有结束',
    onlyScheduled:
      '故障日志只表明轮到了这一步；要证明它已生效，需要它的 Applied 事件，请在一小时内用 `kubectl get workflownodes,events -o json` 保存',
    noPod: '截止时间之前，Chaos Mesh 没有把它注入任何 Pod',
    reported: (text) => `Chaos Mesh 报告：${text}`,
    missed: (pods) => `Chaos Mesh 没有把它注入 ${pods.join('、')}`,
    applied: (pods) => `Chaos Mesh 已把它注入 ${pods.join('、')}`,
    outageSeen: '这一步进行期间，客户端观察到服务中断',
    afterHistory: (fault, history) => `它的时间是 ${fault}，晚于请求历史的范围 ${history}`,
    noBaseline: (fault, history) => `它的时间是 ${fault}，而请求历史（${history}）在它之前没有基线阶段`,
    tooShort: (lasted, planned) => `它只持续了 ${lasted}，计划是 ${planned}`,
    serviceStillServed: (services, requests) =>
      `它停止了 ${listed(services)} 的所有副本，但期间发往这些副本的 ${requests} 个请求全部立即得到了响应`,
    stillServed: (requests) => `它应使所有节点停止，但其间的 ${requests} 个请求都立即得到了响应`,
  },
  settingsUnchecked: (settings) => `Faultline 无法确认服务运行时是否使用了 ${listed(settings)}。`,
  clientIsProgram: '这个系统的客户端是一个程序，只能连接本机的集群。',
  describeRequests: '请改为描述客户端的请求。',
}
