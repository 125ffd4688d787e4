/** The links of containers: their stand-ins, and the fault `unresolvable`. */
import type * as en from '../en/container-links'

export const containerLinks: typeof en.containerLinks = {
  standInExited: (service, code) => `Faultline 为 ${service} 转发连接的替身容器已退出，退出码为 ${code}`,
  standInLost: (service) => `Faultline 与为 ${service} 转发连接的替身容器断开了连接。请检查容器引擎是否仍在运行`,
  unknownLink: (from, to, port) =>
    `${from} 连接了 ${to} 的 ${port} 端口。计划中没有这条链路，所以链路故障没有作用到它。Faultline 已把它记入该项目的链路，请重新运行计划。`,
  unresolvable: {
    help: '让服务的域名无法解析并关闭它的连接，就像它的容器退出了一样',
    everyday: ['DNS 故障', '找不到主机', '域名解析失败'],
    caution:
      '只适用于被容器调用的服务。该服务继续运行，也能调用其他服务，但任何流量都到不了它，压测请求也一样。解析是立即失败还是等待后失败，取决于容器引擎上游的 DNS',
    target: '被容器调用的服务',
    needsContainers: (fault) => `${fault} 作用于容器解析的域名，而这个计划中没有容器调用其他服务`,
    noPort: (service) => `${service} 不监听任何端口，所以没有可以撤掉的域名`,
    notResolved: (name) => `在容器中解析 ${name} 失败`,
    resolves: (name) => `${name} 恢复解析，地址未变`,
    moved: (name) => `${name} 恢复解析，但地址变了。只解析一次的调用方（如 nginx）仍会使用旧地址`,
    notInToxiproxy: 'Toxiproxy 只转发字节，无法撤掉域名',
    notInChaosMesh: '请为调用方编写 action 为 error 的 DNSChaos，并填入该服务在集群中的域名',
  },
}
