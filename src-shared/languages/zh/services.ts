/** Systems of services: problems in their descriptions and plans, and what happens when they run. */
import type * as en from '../en/services'

const listed = (names: readonly string[]): string => names.join('、')
const linksAre = (links: readonly string[]): string =>
  links.length === 0 ? '各服务之间没有调用' : `现有的链路是 ${listed(links)}`

export const services: typeof en.services = {
  description: {
    help: {
      run: '启动服务的命令；内置组件用 use，已在运行的服务用 at',
      use: 'Faultline 内置的组件，或自定义组件的路径',
      replicas: '服务的副本数',
      port: '服务固定监听的端口；不监听端口的 worker 写 none',
      speaks: '服务使用的协议；写 tcp 时，会对每个连接自动识别',
      cwd: '命令的工作目录，相对于描述文件',
      stop: '停止服务的命令',
      start: '重新启动服务的命令',
      fixedPort: '该服务访问此依赖时使用的 127.0.0.1 端口',
      account: '各服务连接时使用的名称',
      accountLike: '由字母、数字、_ 和 - 组成的名称',
    },
    none: 'services 中没有服务',
    tooMany: (most) => `一个描述文件最多有 ${most} 个服务`,
    notName: (name) =>
      `“${name}”不能作为服务名：请使用至多 30 个字母、数字或 _，因为短横线和点在目标和占位符中有特殊含义`,
    reserved: (name) => `“${name}”在目标或占位符中有特殊含义，不能作为服务名`,
    takenBySetting: (name) => `“${name}”已是设置的名称`,
    takenByReplica: (name, service) => `“${name}”也是 ${service} 的一个副本的名称`,
    notService: (value) => `${value} 不是服务：请写成含有 run、use、at 或 answers 的映射`,
    oneKind: (first, second) => `${first} 和 ${second} 不能同时使用`,
    notWith: (key, kind) => `使用 ${kind} 的服务不能有 ${key}`,
    besideServices: (key) => `使用 services 时，${key} 不能写在顶层：每个服务有自己的键`,
    noCommand: (key) => `${key} 没有命令`,
    notProcess: (name) => `“${name}”不是 run 中的进程`,
    notCount: (name, most) => `“${name}”不是取值为 1 到 ${most} 的整数设置`,
    notAssignment: (value) => `${value} 不是“变量=值”的形式`,
    notAddress: 'at 需要主机和端口，不带用户名和路径',
    replicasOnOnePort: (port) => `多个副本不能都监听端口 ${port}`,
    replicasWithFixedPorts: '每个副本的链路都需要自己的地址，所以多副本要用占位符，不能用固定端口',
    callsNeedPorts: (value) =>
      `${value} 没有给出端口。在 run、env 或 files 中写 \${db} 这样的占位符就会创建链路；calls 用于已配置了固定端口的服务。只有带 run 的服务才能在其中列出 HTTPS 服务`,
    unknownService: (name, others) => `“${name}”不是其他服务${others.length === 0 ? '' : `，现有 ${listed(others)}`}`,
    needsFixedPort: (caller, called) => `${caller} 已在运行，所以它到 ${called} 的链路需要固定端口`,
    portTwice: (port, first, second) =>
      `${first} 和 ${second} 都使用端口 ${port}。每条链路需要单独的端口，由 Faultline 监听`,
    oneCluster: (first) => `只能有一个服务是集群，而 ${first} 已经是集群`,
    notOfPart: (key, part) => `${part} 没有 ${key}`,
    partNotHere: (part) => `这里无法使用组件 ${part}`,
  },

  plan: {
    scaled: '要增加副本的服务',
    wrongOutline: 'outline 由 Faultline 写入运行的计划，这里的内容已损坏：请删除它',
    nodesOfServices: '节点由服务的描述文件决定：请在那里修改 replicas，或通过设置修改',
    replicas: (service, most) => `${service} 可以有 1 到 ${most} 个副本`,
    nodeTwice: (id) => `${id} 既是服务名，又是另一个服务的副本名`,
    noLeader: (target) => `“${target}”需要集群，但这些服务都没有领导者`,
    unknownService: (name, names) => `没有名为“${name}”的服务或副本，只有 ${listed(names)}`,
    unknownEnd: (name, links) => `没有名为“${name}”的服务或副本。${linksAre(links)}`,
    noLink: (target, links) => `“${target}”没有对应的链路。${linksAre(links)}`,
    clientIsNoService: '客户端不是服务：要对客户端的连接注入故障，请用 path: client',
    noClientPath: (target) => `没有请求发往 ${target}，所以它没有客户端路径`,
    noShape: (shape) => `形状 ${shape} 需要集群。在服务之间，请直接指定链路`,
    answersNotRefused: (target) => `${target} 是响应的方向，而能被拒绝的只有连接`,
    notOurs: (service, fault) =>
      `${service} 不是 Faultline 启动的，所以不会向它发送信号。要使用 ${fault}，请在描述文件中为 ${service} 写上 stop 和 start 命令，或者改为切断它的链路`,
    cannotPause: (service) => `${service} 不是 Faultline 启动的，所以无法暂停它。对调用方来说，链路停滞的效果与此相同`,
    notOurDisk: (service) => `${service} 不是 Faultline 启动的，所以不会清除它的数据`,
    cannotScale: (service) => `${service} 是内置组件或使用固定端口，不能增加副本`,
  },

  disclosure: {
    part: 'Faultline 内置的组件',
    runsIn: (folder) => `在 ${folder} 中运行`,
    connects: 'Faultline 会连接这个地址',
    listens: 'Faultline 会监听这个地址',
  },

  trial: {
    start: (name, count) => `${name}：${count} 个服务`,
    exited: (node, how, output) => `${node} 已退出（${how}）。输出的结尾：${output}`,
    notReady: (node, output) => `请改正 ready，或用 readyWithin 延长等待时间。${node} 输出的结尾：${output}`,
    usualPort: (from, to, port) =>
      `${from} 的输出提到了端口 ${port}，这是 ${to} 的默认端口。如果 ${from} 总是使用该端口，请添加 calls: { ${to}: ${port} }。`,
    demandsTls: (from, to) =>
      `${from} 的输出表明它要求 TLS，而 ${to} 没有提供。请在 services.${to} 中加上 settings: { tls: true }，或在 ${from} 中关闭 TLS。只有不使用 TLS 时，实验室才能解析调用。`,
    listensElsewhere: (ports, port) => `它监听的是端口 ${ports}，而不是 ${port}`,
    passPort: (port) => `请让它从 PORT 读取端口，或在命令中传入 \${port}。如果它只能用这个端口，请写 port: ${port}。`,
    otherHost: (port) => `它监听了端口 ${port}，但地址不是 127.0.0.1`,
    listenOnLoopback: '请让它监听 127.0.0.1。在有些机器上，localhost 只表示 ::1。',
    seeOwnLog: '（它在实验环境之外运行，请查看它自己的日志）',
    notSentAfter: (request) => `没有发送，因为 ${request} 没有成功。`,
    notSent: (value) => `没有发送，因为没有请求保存过 \${${value}}。`,
    serviceFails: (node, output) =>
      `请查明 ${node} 失败的原因。如果它连不上其他服务，请检查传给它的地址。它的输出结尾：${output}`,
    needsCredentials: (name) =>
      `请为 requests.${name} 提供凭据，例如 headers: { Authorization: "Bearer \${env.TOKEN}" }。`,
    refused: (name, node, output) =>
      `${node} 没有接受 requests.${name} 发送的内容。服务无法查询账号时也会这样响应。它最后的输出是：${output}`,
    wrongPath: (name) => `请检查 requests.${name} 的方法、路径，以及它发往的服务。`,
    notExpected: (name, error) =>
      `响应不合格（${error}）。请改正 requests.${name}，或它的预期：ok、okErrors、contains、has、lacks 和 keep。`,
    used: (calls, connections, bytes) =>
      `${calls > 0 ? `${calls} 次调用，` : ''}${connections > 0 ? `${connections} 个连接，` : ''}${bytes} 字节`,
    unused: '没有请求用到这条链路，其上的故障可能不起作用',
    speaksGrpc: (service) => `${service} 使用 gRPC`,
    writeSpeaks: (service) =>
      `Faultline 已在这台电脑上记住这一点。要让其他电脑也知道，请在 services.${service} 中加上 speaks: grpc。`,
    onlyChecks: '这条链路上只有健康检查，所以它上面的故障可能影响不到任何请求',
    unreached: (service) => `没有请求发往 ${service}，也没有服务调用它，所以它的故障不会影响任何人`,
    linkOrRemove: (service) =>
      `把 \${${service}} 传给用到它的服务，或者删除它。带 at 的服务需要改写 calls: { ${service}: PORT }。`,
    afterFailure: (remedy) => `请先修正失败的步骤。如果之后这条链路仍未被使用：${remedy}`,
    ifItShould: (remedy) => `请添加一个需要它的请求。如果已有这样的请求：${remedy}`,
    bypass: (from, to, port) => `${from} 通过端口 ${port} 直接连接了 ${to}，链路上的故障影响不到这个连接`,
    advertises: (to, option) =>
      `如果 ${to} 是副本集，请在它的 URL 中加上 ${option}，否则客户端会改连服务器通告的地址。`,
    useFixedPort: (from, to, port) => `请在 ${from} 的配置中把 ${to} 的地址设为 127.0.0.1:${port}，然后重启 ${from}。`,
    addFixedPort: (from, to) => `请用 calls: { ${to}: PORT } 为 ${from} 添加链路，并让它连接 127.0.0.1:PORT。`,
    usePlaceholder: (from, to) =>
      `请通过 ${from} 实际读取的变量或参数传入 \${${to}}，并从它的配置中删除 ${to} 的其他地址。`,
  },

  firstPlan: {
    help: '为这个描述文件或 compose 文件生成计划，对每个依赖注入故障',
    alone: '--system 不能与 --from、--run 或 --ci 同时使用。',
    hypothesis: (system) => `${system} 在以下每个故障期间都能继续响应，并在 3 秒内恢复。`,
    slos: '更慢的响应算作失败',
    timeline: '每次一个故障',
    unusedLinks: (links) => `上次试运行时没有请求用到 ${listed(links)}，所以这个计划不在那里注入故障。`,
    untried: (system) =>
      `这个计划在请求可能用到的所有链路上都注入故障。执行“faultline system try ${system}”之后，新计划会略过没有请求用到的链路。`,
    expect: '允许失败的请求（例如数据库不可用时的写入），请删除对应的行',
  },

  run: {
    finding: (what, remedy) => `${what}${remedy}`,
    linkUnused: (link) => `到目前为止没有流量经过链路 ${link}，其上的故障可能不起作用。`,
    noNodesOption: '节点由服务的描述文件决定，--nodes 对它们无效。',
    noClient: (name) => `${name} 既没有 client 也没有 requests，无法向它发送负载。`,
    noFolder: (service, folder) => `${service} 应在 ${folder} 中运行，但它不是目录。`,
    needsProxies: '不使用代理时，被调用的服务不能有多个副本或具名端口，任何服务都不能使用 at。',
    portTaken: (service, port) => `${service} 要监听端口 ${port}，但该端口已被其他程序占用。`,
    useAt: (port) =>
      `请结束那个程序，或让服务从 PORT 读取端口。如果占用端口的就是这个服务，请把 run 改为 at: 127.0.0.1:${port}。`,
    nothingAt: (address) => `${address} 上没有程序在监听`,
    notRunning: (service, address) => `${service} 应当已在运行，但 ${address} 上没有程序在监听。`,
    startIt: (service) => `请启动 ${service}，或在描述文件中改正它的地址。`,
    notOurs: (service) => `${service} 不是 Faultline 启动的，所以不会向它发送信号。`,
    awaited: (service) => `正在等待 ${service}，它在实验环境之外运行。`,
    stoppedByCommand: (service) => `${service} 已由它的 stop 命令停止。`,
    stoppedService: (service) => `${service} 的停止`,
    stillListens: (service, address) => `${service} 的 stop 命令已执行，但 ${address} 仍在接受连接。`,
    commandFailed: (key, service, how, output) => `${service} 的 ${key} 命令失败（${how}）。输出的结尾：${output}`,
  },
}
