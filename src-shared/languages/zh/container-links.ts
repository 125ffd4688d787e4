/** The links of containers: their ambassadors, and the fault `unresolvable`. */
import type * as en from '../en/container-links'
import { leading, listed } from './grammar'

export const containerLinks: typeof en.containerLinks = {
  standInExited: (service, code) => `Faultline 为 ${service} 转发连接的大使容器已退出，退出码为 ${code}`,
  standInLost: (service) => `Faultline 与为 ${service} 转发连接的大使容器断开了连接。请检查容器引擎是否仍在运行`,
  unknownLink: (from, to, port) =>
    `${from} 连接了 ${to} 的 ${port} 端口。计划中没有这条链路，所以链路故障没有作用到它。`,
  linkStored: 'Faultline 已把它记入该项目的链路，请重新运行计划。',
  linkNotStored: (from, to) =>
    `Faultline 未能把它保存下来供以后的计划使用。请在描述文件中把 ${to} 加入 ${from} 的 calls。`,
  betweenReplicas: (service, port) =>
    `${service} 的一个副本连接了本服务的 ${port} 端口。容器的副本之间没有链路，所以链路故障没有作用到该连接。要测试它，请把每个副本写成单独的服务。`,
  stranger: (address, service, port) =>
    `${address} 连接了 ${service} 的 ${port} 端口，但 Faultline 在实验环境中没有找到使用该地址的容器。链路故障不会作用到这类连接：发往容器的会原样通过，发往其他服务的会被重置。`,
  replicas: {
    oneAddress: (service) =>
      `在 Faultline 下，${service} 的所有域名只有一个地址，它把每个新连接交给一个正常的副本。没有 Faultline 时，调用方会得到每个副本的地址，必须自己完成故障切换。单个副本的域名会通向任意副本；副本自己使用时则通向它自己。`,
    ownServices: '要测试调用方自己的故障切换，请把每个副本写成单独的服务。',
    failedOver: (faults, links) =>
      `${leading(listed(faults))}期间，Faultline 像负载均衡器那样，只把 ${listed(links)} 上的新连接交给能接受连接的副本。没有 Faultline 时，容器会得到每个副本的地址，所以这次运行不能说明调用方自己会故障切换。`,
  },
  overhead: {
    tapOnly: (added) => `分接器让每次调用多花 ${added}，进出容器还会再增加一些`,
    notMeasured: '替身容器和桥接进程给进出容器的每次调用增加的时间',
  },
  unresolvable: {
    help: '让服务的域名无法解析并关闭它的连接，就像它的容器退出了一样',
    everyday: ['DNS 故障', '找不到主机', '域名解析失败'],
    caution:
      '只适用于被容器调用的服务。该服务继续运行，也能调用其他服务。如果它是容器，任何流量都到不了它，压测请求也一样；否则只有容器无法访问它。解析是立即失败还是等待后失败，取决于容器引擎上游的 DNS',
    target: '被容器调用的服务',
    needsContainers: (fault) => `${fault} 作用于容器解析的域名，而这个计划中没有容器调用其他服务`,
    noPort: (service) => `${service} 不监听任何端口，所以没有可以撤掉的域名`,
    resolvesOutside: (service, name) => `${service} 还有域名 ${name}。项目中没有这个域名时，调用方可能会连到真实的主机`,
    notResolved: (name) => `在容器中解析 ${name} 失败`,
    resolves: (name) => `${name} 恢复解析，地址未变`,
    moved: (name) => `${name} 恢复解析，但地址变了。只解析一次的调用方（如 nginx）仍会使用旧地址`,
    notInToxiproxy: 'Toxiproxy 只转发字节，无法撤掉域名',
    notInChaosMesh: '请为调用方编写 action 为 error 的 DNSChaos，并填入该服务在集群中的域名',
  },
}
