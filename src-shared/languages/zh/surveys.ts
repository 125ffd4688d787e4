/** The trial of a compose project, which finds its ports, steps and links by watching it. */
import type * as en from '../en/surveys'

export const surveys: typeof en.surveys = {
  start: {
    waitingFor: (services) => `正在等待 ${services.join('、')}`,
    restarted: (times, how) => `它退出过 ${times} 次（${how}），之后被重新启动`,
    startsLater: (service) => `正式运行时，${service} 会在它启动时调用的服务就绪之后再启动。`,
    without: (service, compose) => `如果项目没有 ${service} 也能工作，可以不启动它：在描述文件中写 ${compose}。`,
    once: (service) => `${service} 以退出码 0 结束，因此视为一次性步骤：正式运行时，等它结束后才开始施加负载。`,
    allEnded:
      '所有服务都以退出码 0 结束，没有可测试的对象。如果服务器属于某个 profile，请把它写在 compose.profiles 下。',
    noLookout: (node, reason) => `Faultline 无法查看 ${node} 的套接字：${reason}`,
  },

  ports: {
    listens: (numbers) => `监听端口 ${numbers.join('、')}`,
    worker: '没有监听任何端口，因此视为 worker',
    ifOnce: (service) =>
      `如果 ${service} 是尚未结束的一次性步骤，请在描述文件中写 services.${service}.once: true，正式运行时就会等它退出。`,
    notOpened: (numbers, withinMs) =>
      `compose 文件声明了端口 ${numbers.join('、')}，但 ${Math.round(withinMs / 1000)} 秒内没有程序监听`,
    slowOrWorker: (service) =>
      `${service} 被视为 worker。如果确实如此，在描述文件中写 services.${service}.port: none 即可跳过这段等待。如果它需要更多时间，请调大 services.${service}.readyWithin。`,
    slowOrOther: (service, port) =>
      `如果 ${port} 就是它的端口，在描述文件中写 services.${service}.port: ${port} 即可跳过这段等待。如果它需要更多时间，请调大 services.${service}.readyWithin。`,
    loopback: (numbers) => `它只在 127.0.0.1 上监听端口 ${numbers.join('、')}，容器之外无法访问`,
    namePort: (service, port) => `如果这就是它的端口，请写 services.${service}.port: ${port}。`,
    listenOnAll: (service) => `请让 ${service} 监听 0.0.0.0。`,
    udp: (numbers) => `监听 UDP 端口 ${numbers.join('、')}`,
    udpIsLost: (service) =>
      `链路只传输 TCP，发往名称 ${service} 的 UDP 数据不会送达。如果项目需要这些数据，请改用 TCP。`,
  },

  pages: {
    noPage: (service) => `${service} 没有返回 2xx 的页面，因此不会向它发送请求。`,
    behind: (service, caller) =>
      `${caller} 会调用 ${service}，因此这个页面不计入负载。如果用户也会直接访问它，请录制或编写相应的请求。`,
    ofHelper: (service) => `${service} 是用户不会访问的已知工具，因此它的页面不计入负载。`,
    fails: (node, output) => `不会向 ${node} 发送请求。输出的结尾：${output}`,
    noRequests: '项目没有请求，因此无法施加负载',
    record: '请录制请求，或写在描述文件的 requests 下。',
  },

  links: {
    used: (connections, numbers) => `${connections} 个连接，端口 ${numbers.join('、')}`,
    onlyAtStart: '只在启动时用到，没有请求用到它，其上的故障可能不起作用',
    addRequest: '请录制或编写一个会用到它的请求。',
    seenEarlier: '之前的试运行发现了这条链路，但这一次没有用到',
    notConnected: (from, to) => `${from} 依赖 ${to}，但没有连接过它`,
    ifItCalls: (from, to) =>
      `计划不会在这条链路上注入故障。如果 ${from} 会用到它，请添加相应的请求，或写 services.${from}.calls: [${to}]。`,
    uncalled: (service) => `没有请求或服务调用过 ${service}，它上面的故障可能不起作用`,
    requestOrWithout: (service, compose) =>
      `请添加一个会用到 ${service} 的请求，或者不启动它：在描述文件中写 ${compose}。`,
    idle: (service) => `${service} 没有调用任何服务，其他服务也无法调用它`,
  },

  direct: {
    tcp: (from, to, port) => `${from} 通过 IP 地址连接了 ${to} 的端口 ${port}，链路上的故障对这些流量不起作用`,
    useName: (service) =>
      `请使用名称 ${service}。如果它会像 Redis Cluster 和 Nacos 那样把自己的地址告诉调用方，请让它通告这个名称。否则只有容器故障和负载故障有效。`,
    udp: (from, to, port) => `${from} 向 ${to} 的端口 ${port} 发送 UDP，链路上的故障对此不起作用`,
    getsUdp: (node, numbers) =>
      `${node} 收到了 UDP 数据，并监听 UDP 端口 ${numbers.join('、')}，链路上的故障对此不起作用`,
    avoidUdp: '请在服务的配置中关闭它，或改用 TCP。',
    unix: (from, to, path) => `${from} 连接了 ${to} 的 Unix 套接字 ${path}，链路上的故障对此不起作用`,
    useTcp: (service) => `请通过名称和 TCP 端口连接 ${service}。否则只有容器故障和负载故障有效。`,
  },
}
