/** A compose project in a description: its key, what the lab can't run of it, and the question whether to trust it. */
import type * as en from '../en/composed'
import { listed } from './grammar'

export const composed: typeof en.composed = {
  help: {
    compose: '一个 compose 文件，其中的服务以容器运行；也可以是包含 files、profiles、without、empty 和 allow 的映射',
    files: 'compose 文件，路径相对于本文件。后面的文件覆盖前面的',
    profiles: '要启用的 profile，其中的服务也会启动',
    without: '项目中不启动的服务',
    empty: '每次运行时从空目录开始、而不是复制一份的挂载目录，例如 ./pgdata',
    allow: '允许容器访问的项目之外的主机（可以带端口），或者 all',
  },

  read: {
    notHere: '这里无法读取 compose 项目。请把系统描述保存为文件，再用路径引用它',
    unreadable: (reason) => `无法读取 compose 项目：${reason}`,
    noFile: (file) => `找不到 compose 文件 ${file}`,
    notMounted: (path) => `没有服务挂载 ${path}，所以它不能写在 empty 中。卷总是从空开始，无需列出`,
    invalid: (path) => `compose 项目中有 Faultline 无法读取的值：${path}`,
    notInProject: (name, keys) => `${name} 不在 compose 项目启动的服务之中：${listed(keys)}`,
    nothingStarts: 'compose 项目不会启动任何服务。如果服务设置了 profile，请在 profiles 中指定',
    tooMany: (count, most) =>
      `compose 项目会启动 ${count} 个服务，而实验室最多运行 ${most} 个。请在系统描述的 compose 下把不需要的服务写入 without`,
    tooManyReplicas: (name, count, most) =>
      `${name} 有 ${count} 个副本，而实验室最多运行 ${most} 个。请在系统描述中写 services: { ${name}: { replicas: ${most} } }`,
    noContainer: (name) =>
      `compose 项目不会启动名为 ${name} 的服务。只在系统描述中定义的服务需要 run、use、at 或 answers`,
    notOfContainer: (key, name) => `${name} 是容器，不能有 ${key}。如果要改为本地进程，请添加 run`,
    callsAreNames: '容器通过名称访问其他服务，所以它的 calls 应是名称列表',
    isStep: (name) => `有其他服务等待 ${name} 运行完毕，所以它是一次性步骤，不能接收调用或请求`,
    needsPort: (name) => `compose 文件没有写明 ${name} 的端口。请写出它的容器监听的端口`,
    assumedPort: (name, port) =>
      `compose 文件没有写明 ${name} 的端口，所以容器通过 ${port} 端口访问它。如果容器使用其他端口，请写在 port 中`,
    noProxy: (caller, called) => `${caller} 是容器，它对 ${called} 的 HTTPS 地址的调用不会经过任何链路`,
    hostOfStandIn: (host, name) =>
      `只有本地进程访问 ${host} 时会得到这些响应，容器不会。请改为通过变量把 \${${name}.url} 传给容器`,
    namesItself: (name) => `${name} 告诉客户端的地址在 127.0.0.1 上，容器无法访问。请把它作为项目中的容器运行`,
  },

  obstacles: {
    hostNetwork: (key) => `${key} 设置了 network_mode: host，会占用本机端口，它的调用也不会经过任何链路`,
    outside: (key, setting) => `${key} 要加入项目之外的对象（${setting}），而实验室不会动你的容器和网络`,
    mountType: (key, type) => `${key} 有一个 ${type} 类型的挂载，实验室无法复制或替换它`,
    sharesAbsent: (key, other) => `${key} 与 ${other} 共用网络、进程或卷，而后者在这里不以容器运行`,
    provider: (key) => `${key} 设置了 provider，实验室既无法复制也无法删除它创建的资源`,
    models: (key) => `${key} 使用 Docker Model Runner 的模型，实验室无法启动或删除这些模型`,
    pre_start: (key) => `${key} 设置了 pre_start，实验室无法区分它启动的容器和你的容器`,
    use_api_socket: (key) => `${key} 设置了 use_api_socket，会得到你的容器引擎和镜像仓库的登录凭据`,
    unknownKey: (key, unknown) => `${key} 使用了键 ${unknown}，Faultline 不知道它是否会影响你自己的容器或数据`,
    withRemedy: (reason, key, name) =>
      `${reason}。请在系统描述的 compose 下用 without: [${key}] 排除它，或用 services: { ${name}: { run: COMMAND } } 把它作为本地进程运行`,
  },

  faults: {
    powerCut: (service) => `${service} 是容器，数据由容器引擎保管，Faultline 无法丢弃其中未同步的部分`,
    noPowerCut: '所有服务都是容器，数据由容器引擎保管，Faultline 无法丢弃其中未同步的部分',
    emptyDisk: (service) => `${service} 是容器，它的卷在整次运行中都会保留`,
    process: (service) => `${service} 是容器，故障会同时作用于它的所有进程`,
  },

  disclosure: {
    context: (folder) => `使用 ${folder} 中的文件`,
    builtBy: (service) => `为 ${service} 构建的镜像`,
    standIns: '在你的服务之间转发调用的容器使用这个镜像；本机没有时会拉取',
    ofShell: '项目会得到这些变量在你的 shell 中的值',
    outsideEnvFile: '项目目录之外的文件。项目会得到其中的值',
    copied: '每次运行使用一份副本，你的原件保持不变',
    copiedWithout: (paths) => `每次运行使用一份副本，其中不含 ${listed(paths)} 的内容；你的原件保持不变`,
    emptyFolder: '每次运行从空目录开始，你的原件保持不变',
    emptyVolumes: '每次运行使用新建的空卷，你的卷保持不变',
    ownNetwork: '每次运行使用新建的 bridge 网络，其中没有你的其他容器',
    notLinked: '项目之外的容器，实验室的容器无法通过这个名称访问它',
    reads: '只读挂载',
    readsVolume: '你自己的卷，只读挂载',
    readsSystem: '系统目录，只读挂载。其中的套接字和设备仍然可用，因此实验室无法保护它们背后的数据',
    writesSystem: '系统目录，可写挂载。实验室无法复制它，因此无法保护其中的内容',
    engine:
      '可以控制你的容器引擎。实验室无法保护你的容器、卷和文件不受这个服务影响。如果你自己的这个项目正在运行，或有容器带有同一种代理的路由，实验室会拒绝启动',
    socket: '套接字或设备。实验室无法复制它，因此无法保护它背后的数据',
    unconfined: '可以访问容器之外的资源。实验室无法保护你的数据不受这个服务影响',
    wider: '对本机的访问权限高于普通容器',
    extraHosts: '这些名称指向项目之外，host-gateway 就是本机。实验室无法保护那里的数据',
    buildAccess: '构建步骤可以使用',
    pages: '发给每个发布了端口的服务，也会请求其健康检查的路径，用来找出可以施加负载的页面',
  },

  notExported: '这个 compose 项目的链路尚未确定，所以无法导出计划。',
  tryFirst: (file) => `请先运行 \`faultline system try ${file}\` 找出链路。`,
  changed: (name) => `${name} 的 compose 项目在读取之后发生了变化。`,
  startAgain: '请重新开始，Faultline 会重新读取并询问是否运行。',
  secretVariable: (service, name) =>
    `${service} 的 ${name} 包含机密信息，而计划会随运行记录一起保存。请在系统描述的 env 中设置它，并用 \${env.NAME} 表示机密部分`,
}
