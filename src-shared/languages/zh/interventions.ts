/** Processes that the lab has killed, connections that it has closed, and the fault `dead-connections`. */
import type * as en from '../en/interventions'
import { leading, listed } from './grammar'
import { duration } from './numbers'

export const interventions: typeof en.interventions = {
  killed: {
    grace: (fault, nodes, afterMs) =>
      `${leading(fault)}期间，${listed(nodes)} 收到 SIGTERM 后没有在 ${duration(afterMs)} 的宽限期内退出，Faultline 已用 SIGKILL 将其杀掉。`,
    'run-end': (fault, nodes, afterMs, signal) =>
      `${leading(fault)}尚未完成，运行就结束了，因此 Faultline 在发出 ${signal} ${duration(afterMs)} 后用 SIGKILL 杀掉了 ${listed(nodes)}。延长运行时间或缩短 grace 可以避免。`,
    suspended: (fault, nodes) =>
      `${leading(fault)}期间，${listed(nodes)} 处于挂起状态，无法正常退出，Faultline 已用 SIGKILL 将其杀掉。`,
  },
  skipped: (fault, nodes) => `${leading(fault)}结束时还没有轮到停止 ${listed(nodes)}。`,
  closed: {
    drop: (connections, links) =>
      `drop 结束时，Faultline 关闭了 ${listed(links)} 上 ${connections} 个连接。真实的故障切换之后，调用方未必会收到关闭或重置的信号，也就不知道要重连。要测试这种情况，请使用 dead-connections 故障。`,
    leader: (connections, links) =>
      `Leader 切换时，Faultline 像代理那样关闭了 ${listed(links)} 上 ${connections} 个指向原 Leader 的连接。要测试没有这个信号的故障切换，请在切换之前加入 dead-connections 故障。`,
    fault: (connections, links) => `故障期间，Faultline 关闭或重置了 ${listed(links)} 上的 ${connections} 个连接。`,
    silence: (connections, links) =>
      `尝试结束时，Faultline 重置了 ${listed(links)} 上 ${connections} 个调用方仍未关闭的无响应连接。真实的无响应不会重置这些连接。`,
    'not-refused': (connections, links) =>
      `${listed(links)} 上有 ${connections} 个连接本应被拒绝，Faultline 却先接受再重置，因此调用方看到的是 ECONNRESET 而不是 ECONNREFUSED。端口刚关闭的瞬间，或多个容器只能共用一个地址时（如使用 Podman），会出现这种情况。`,
    'not-dropped': (connections, links) =>
      `drop 期间，Faultline 接受了 ${listed(links)} 上的 ${connections} 个连接但不作响应，因此调用方等待的是响应，而不是连接建立。drop 刚开始的瞬间，或多个容器只能共用一个地址时（如使用 Podman），会出现这种情况。`,
  },
  closingDrops: (faults) =>
    `${leading(listed(faults))}结束时，Faultline 关闭了丢过数据的连接。真实网络可能会像 mode: stall 那样，延后送达这些数据。`,
  partitionCaution:
    'refuse 开始时，Faultline 会关闭已有连接。在通往服务的链路上，drop 结束后数据会送达；在集群中，Faultline 此时会关闭连接',
  lostPort: (port) => `Faultline 未监听端口 ${port} 期间，该端口被其他程序占用，因此未能及时打开`,
  grace: {
    help: '从 SIGTERM 到 SIGKILL 的时间；服务默认为 30s，集群成员默认为 5s，容器默认为 stop_grace_period',
    notOurs: (service) => `${service} 不是由 Faultline 启动的，Faultline 不会杀掉它。请把宽限期写进它的 stop 命令。`,
    notExported: '节点的退出时限由 STOP 命令决定，因此无法设置 grace',
  },
  dead: {
    help: '让已有连接在两个方向上都没有任何响应，新连接则正常',
    everyday: ['连接假死', '无声的故障切换', '防火墙丢掉了连接'],
    caution: '故障结束后这些连接仍然没有响应，直到调用方关闭它们。TCP keepalive 仍会得到应答。仅适用于通往服务的链路',
    needsServices: (fault) => `${fault} 作用于通往服务的连接，而这个计划运行的是集群`,
    noConnections: (target, known) =>
      `${target} 没有指明通往服务的连接。请把调用方写在前面；现有链路为 ${listed(known)}`,
    notExported: '只有 Faultline 能让已有连接假死而新连接正常',
    fellSilent: (link, connections) => `${link}：${connections} 个已有连接不再响应`,
    closedSoFar: (link, closed, connections) => `${link}：${connections} 个假死连接中，调用方已关闭 ${closed} 个`,
    noneOpen: (names) => `故障未被触发：故障开始时 ${listed(names)} 上没有已建立的连接`,
    noneUsed: (names) => `故障未被触发：故障期间没有数据经过 ${listed(names)} 上的假死连接`,
  },
}
