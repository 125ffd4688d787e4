/** The clean-up after an engine that was killed, and the lock that lets one run measure at a time. */
import type * as en from '../en/janitor'

const andOthers = (count: number): string => (count === 0 ? '' : `，前面还有 ${count} 个在排队`)

export const janitor: typeof en.janitor = {
  kinds: {
    'stopped process': '已挂起的进程',
    process: '进程',
    fault: '故障',
    folder: '目录',
    ledger: '进程登记表',
    container: '容器',
    network: '网络',
    volume: '卷',
    image: '镜像',
    'container engine': '容器引擎',
  },
  unrecorded: '未登记的进程',
  process: (name, pid) => `${name}（pid ${pid}）`,
  unreadableFolder: (reason) => `无法读取（${reason}）。请手动结束残留的进程，再删除该目录`,
  unreadableLines: (lines) => `有 ${lines} 行无法读取（可能来自其他版本）。请手动结束残留的进程，再删除该目录`,
  containersStay: (reason) => `${reason}实验环境的容器可能仍然存在。请在容器引擎恢复后运行 \`faultline clean\``,
  stillRunning: (processes) => `仍在运行：${processes.join('、')}`,
  signalRefused: (signal, pid, reason) => `无法向进程 ${pid} 发送 ${signal}：${reason}`,
  survived: (pid, ms) => `SIGKILL 之后 ${ms} ms，进程 ${pid} 仍然存在`,
  busy: (pids) =>
    `本机有另一次运行正在测量${pids.length === 0 ? '' : `（进程 ${pids.join('、')}）`}。同时运行会互相影响结果。`,
  wait: '请等它结束后再开始。在终端中，加上 --wait 即可自动排队。',
  waitingFor: (title, pid, others) =>
    `正在等待${title === null ? `进程 ${pid} 的运行` : `“${title}”（进程 ${pid}）`}结束${andOthers(others)}。`,
  waitingHere: (others) => `正在等待本窗口中的测量结束${andOthers(others)}。`,
  startsIn: (minutes) => (minutes === 0 ? '不到 1 分钟后开始。' : `约 ${minutes} 分钟后开始。`),
  startsAfter: (minutes) => `预计至少还要等 ${minutes} 分钟。`,
  endUnknown: (title) => `无法预计${title === null ? '当前运行' : `“${title}”`}何时结束。`,
  overdue: (title) => `${title === null ? '当前运行' : `“${title}”`}比预计的更久。`,
  leftQueue: '已在排队时取消，没有进行任何测量。',
  foreignFolder: (folder) => `${folder} 属于其他用户。`,
  setRuntimeFolder: '请把 XDG_RUNTIME_DIR 设为自己的目录。',
}
