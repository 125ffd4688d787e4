/** Child processes, ports, and the answers of nodes to an operator. */
import type * as en from '../en/processes'

export const processes: typeof en.processes = {
  noAnswer: (withinMs) => `${withinMs} ms 内没有响应`,
  tooLong: '响应过长',
  closed: '连接关闭，没有响应',
  unreadableLog: (logFile, reason) => `（无法读取日志 ${logFile}：${reason}）`,
  tooFewPorts: (free, needed, first, last) =>
    `实验需要 ${needed} 个端口，但 127.0.0.1 上 ${first} 到 ${last} 之间只有 ${free} 个空闲。`,
  closePrograms: '请关闭占用这些端口的程序。',
  invalidPortRange: (range) => `FAULTLINE_PORTS="${range}" 不是有效的端口范围。`,
  portRangeExample: '写法如 10000-14999。',
  cannotStart: (name, command) => `无法启动 ${name}：${command}`,
  cannotExecute: (node, program) =>
    `无法启动 ${node}：系统无法执行 ${program}。请检查它的权限。如果它是脚本，第一行必须指向已安装的解释器，且不能带 Windows 换行符。`,
  exited: '进程已退出',
  noAnswerInSeconds: (seconds) => `${seconds} s 内没有响应`,
  process: (pid) => `进程 ${pid}`,
  leftDaemon: (node, programs) =>
    `${node} 的命令以退出码 0 退出，却把 ${programs.join('、')} 留在后台运行，因此 Faultline 会结束 ${node}。命令必须保持在前台：请去掉末尾的 \`&\`，或关闭守护进程模式（nginx：\`daemon off;\`，Redis：\`--daemonize no\`）。`,

  operator: {
    answeredStatus: (node, status) => `${node} 返回了 ${status}`,
    noAnswer: (node, reason) => `${node} 没有响应：${reason}`,
    answered: (node, status, reason) => `${node} 返回了 ${status}：${reason}`,
    setFailpoint: (kind) => `设置故障注入点 ${kind}`,
    clearFailpoint: '清除故障注入点',
  },

  load: {
    noGroup: (group) => `没有客户端组 ${group}`,
    notStarted: '负载还没有开始',
  },
  exitCode: (code) => `退出码 ${code}`,
}
