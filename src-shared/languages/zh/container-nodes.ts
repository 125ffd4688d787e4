/** Containers while they run: their starts and exits, their health checks, and an engine that fails. */
import type * as en from '../en/container-nodes'
import { leading, listed } from './grammar'
import { duration } from './numbers'

export const containerNodes: typeof en.containerNodes = {
  started: (node, container) => `${node} 已启动（容器 ${container}）。`,
  notStarted: (node, reason) => `容器引擎无法启动 ${node}：${reason}`,
  outOfMemory: (node) => `${node} 因内存耗尽被杀掉`,
  killedForMemory: (node) => `${node} 内存耗尽，已被杀掉。`,
  noMemory: '内存耗尽',
  hadNoMemory: '它的容器当时已耗尽内存。',
  restarts: '它的重启策略会再次启动它。',
  paused: (who) => `${who} 已暂停，容器引擎已确认`,
  ignoredStop: (fault, nodes, signal, afterMs) =>
    `${leading(fault)}期间，${listed(nodes)} 收到 ${signal} 后没有在 ${duration(afterMs)} 的宽限期内退出，Faultline 已用 SIGKILL 将其杀掉。容器的第一个进程会忽略没有处理函数的信号，shell 也不会转发信号。请检查应用能否收到并处理 ${signal}。`,
  hookLate: (hook, node, ms) => `${node} 的 ${hook} 钩子没有在 ${duration(ms)} 内结束。`,
  allowStepMore: (name) => `请用 readyWithin 放宽时限。如果 ${name} 本应持续运行，请写 once: false。`,

  health: {
    failed: (how, output) => `它的健康检查未通过（${how}）${output === '' ? '' : `：${output}`}`,
    late: (ms) => `它的健康检查没有在 ${duration(ms)} 内结束`,
    givenUp: (node, failure) => `没有服务等待 ${node} 变为健康状态，因此将它视为已就绪。不过，${failure}`,
  },

  engine: {
    gone: (engine, reason) =>
      `容器运行期间，${engine} 不再响应（${reason}）。请重新启动它，然后用 "faultline clean" 清除残留。`,
    refused: (engine, action, node, reason) => `${engine} 未能对 ${node} 执行“${action}”：${reason}`,
    notInState: (state) => `它的状态是 ${state}`,
  },
}
