/** A compose project in a description: its key, what the lab can't run of it, and the question whether to trust it. */
import type * as en from '../en/composed'
import { listed } from './grammar'

export const composed: typeof en.composed = {
  help: {
    compose: '一个 compose 文件，其中的服务以容器运行；也可以是包含 files、profiles、without 和 empty 的映射',
    files: 'compose 文件，路径相对于本文件。后面的文件覆盖前面的',
    profiles: '要启用的 profile，其中的服务也会启动',
    without: '项目中不启动的服务',
    empty: '每次运行时从空目录开始、而不是复制一份的挂载目录，例如 ./pgdata',
  },

  read: {
    notHere: '这里无法读取 compose 项目',
    noFile: (file) => `找不到 compose 文件 ${file}`,
    invalid: (path) => `compose 项目中有 Faultline 无法读取的值：${path}`,
    notInProject: (name, keys) => `${name} 不在 compose 项目启动的服务之中：${listed(keys)}`,
    nothingStarts: 'compose 项目不会启动任何服务。如果服务设置了 profile，请在 profiles 中指定',
    tooMany: (count, most) =>
      `compose 项目会启动 ${count} 个服务，而实验室最多运行 ${most} 个。请把不需要的服务写入 without`,
    tooManyReplicas: (name, count, most) =>
      `${name} 有 ${count} 个副本，而实验室最多运行 ${most} 个。请在系统描述中写 services: { ${name}: { replicas: ${most} } }`,
    cannotRun: (obstacle, key, name) =>
      `${obstacle}。请在系统描述中用 compose: { without: [${key}] } 排除它，或用 services: { ${name}: { run: COMMAND } } 把它作为本地进程运行`,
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
      `只有本地进程访问 ${host} 时会得到这些响应，容器会访问真实主机。请改为通过变量把 \${${name}.url} 传给容器`,
    namesItself: (name) => `${name} 告诉客户端的地址在 127.0.0.1 上，容器无法访问。请把它作为项目中的容器运行`,
  },

  obstacles: {
    hostNetwork: (key) => `${key} 设置了 network_mode: host，会占用本机端口，它的调用也不会经过任何链路`,
    otherContainer: (key, setting) => `${key} 使用了项目之外的容器（${setting}），而实验室不会动你的容器`,
    outerNetwork: (key, network, driver) => `${key} 位于 ${driver} 网络 ${network} 中，会出现在你的真实网络上`,
    provider: (key, type) => `${key} 由 provider ${type} 创建，实验室既无法复制也无法删除它创建的资源`,
    models: (key) => `${key} 使用 Docker Model Runner 的模型，实验室无法启动或删除这些模型`,
  },

  secretVariable: (service, name) =>
    `${service} 的 ${name} 包含机密信息，而计划会随运行记录一起保存。请在系统描述的 env 中设置它，并用 \${env.NAME} 表示机密部分`,
}
