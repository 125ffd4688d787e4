/** The links of containers: their stand-ins, and the fault `unresolvable`. */
import type * as en from '../en/container-links'

export const containerLinks: typeof en.containerLinks = {
  standInExited: (service, code) => `Faultline 为 ${service} 转发连接的替身容器已退出，退出码为 ${code}`,
  standInLost: (service) => `Faultline 与为 ${service} 转发连接的替身容器断开了连接。请检查容器引擎是否仍在运行`,
  unknownLink: (from, to, port) =>
    `${from} 连接了 ${to} 的 ${port} 端口。计划中没有这条链路，所以链路故障没有作用到它。Faultline 已把它记入该项目的链路，请重新运行计划。`,
}
