/** Described systems at work: their start, trust, `system try`, and client programs. */
import type * as en from '../en/systems'
import { listed } from './grammar'

export const systems: typeof en.systems = {
  trial: {
    steps: {
      start: '启动',
      ready: '就绪',
      status: '状态',
      write: '写入',
      read: '读取',
      restart: '重启',
      links: '链路',
      addresses: '地址',
      stop: '停止',
      secrets: '密钥',
      running: '已在运行',
      once: '一次性步骤',
      request: '请求',
      link: '链路',
      check: '检查',
      image: '镜像',
      ports: '端口',
    },
    wrongGroup: (captured, written) =>
      `client.read.ok 中的分组取到的是 ${captured}，而写入的是 ${written}。请用括号括住值所在的部分。`,
    wrongValue: (expected) => `值应为 ${expected}。`,
    programReports: '这是客户端程序报告的错误，节点日志中可能有更多信息。',
    servesNoReads: (node) => `${node} 不处理读请求，因此无法确认它是否有这个值。`,
    unclearRead:
      '这既不是值，也不是拒绝。如果只有 leader 处理客户端请求，请用 client.elsewhere 匹配这个响应，或在计划中设置 followLeader。',
    notCopied: (node, writer) =>
      `${node} 读不到 ${writer} 存入的值，运行时会被判为丢失写入。请检查各节点是否组成了同一个集群。如果客户端只应访问一个节点，请在 client.node 中指定。`,
    stillRunning: (pids) => `仍在运行：${pids}`,
    endByHand: '请手动结束这些进程。',
    noTerm: (pattern) => `status.term ${pattern} 与这个响应不匹配，因此不知道任期。`,
    severalLeaders: (nodes) => `status.leader 匹配了 ${listed(nodes)} 的响应，它应该只匹配 leader 的响应。`,
    noLeader: '没有 leader',
    noLeaderInTime: (limit) => `${limit} 内没有选出 leader。请把响应与 status.leader 对照。`,
    notBack: (node, cause) => `${node} 被杀死并用原目录重启后，系统没有恢复，因此它也无法从 crash 故障中恢复。${cause}`,
    outputEnds: (node, output) => `${node} 的输出末尾：${output}`,
    openPorts: (ports) => `其他电脑可以连接端口 ${ports}`,
    listenLocally: '如果程序支持，请让它只监听 127.0.0.1。',
    stopped: '试运行已停止。',
    exited: (node, process, how, output) => `${node} 上的 ${process} 已退出（${how}）。${node} 的输出末尾：${output}`,
    noAnswer: (reason, node, output) =>
      `没有响应（${reason}）。命令有没有把端口传给程序？${node} 的输出末尾：${output}`,
    changePattern: '修改正则，使它匹配这个响应；或者修改请求。',
  },
  noCommand: (node) => `描述文件中没有 ${node} 的命令。`,
  addCommand: '请在 `run` 中补上，或者使用描述文件中列出的节点。',

  node: {
    processStarted: (process, node) => `${node} 上的 ${process} 已重新启动。`,
    processExited: (process, node) => `${node} 上的 ${process} 已退出，${node} 的其他进程继续运行。`,
    noStatus: (node) => `${node} 没有可查询的状态，可以看看它的日志。`,
    notListening: (ports) => `没有程序监听端口 ${ports}`,
    unmet: (request, pattern, answer) => `${request} 的响应应匹配 ${pattern}，实际为：${answer}`,
    notKilled: (process, node) => `${node} 上的 ${process} 在收到 SIGKILL 后没有退出`,
  },
  untrusted: (reference) => `${reference} 中的命令还没有确认过，或者文件有改动。`,
  howToTrust: (reference) => `请运行 \`faultline system try ${reference}\` 查看并确认。`,
  didYouMean: (word) => `你是想写 ${word} 吗？`,
  noSuchSetting: (name) => `${name}：该系统没有这个设置。`,
  settingsAre: (names) => (names.length === 0 ? '它没有任何设置。' : `可用的设置：${names.join('、')}。`),
  sentence: (text) => `${text}。`,
  changedMeanwhile: (file) => `${file} 在你查看之后又被修改过。`,
  reviewAgain: '请重新查看其中的命令。',
  notInPath: (system, program) => `${system} 需要程序 ${program}，但 PATH 中没有它。`,
  notAtPath: (system, program, path) => `${system} 需要程序 ${program}，但 ${path} 不存在或不可执行。`,
  install: '请安装，或者在描述文件中写明路径。',
  tooLong: '描述中有一段文本在填入占位符后超过 16 MiB。',

  disclosure: {
    otherChoices: (choices) => `计划还可以选择 ${choices}`,
    runsInstead: (replacement, program) => `用 ${replacement} 代替 ${program} 运行`,
    replaces: (program) => `${program} 未安装，由它代替`,
    notInstalled: '未安装',
    neitherInstalled: (replacement) => `未安装，其替代程序 ${replacement} 也未安装`,
    ifMissing: (replacement) => `缺少它时改为运行 ${replacement}`,
  },

  leaks: {
    direct: (from, port, to, more) =>
      `${from} 绕过代理，直接连接了 ${to} 的端口 ${port}${more === 0 ? '' : `，这样的连接还有 ${more} 个`}`,
    udp: (ports, more) => `节点在监听 UDP：${ports.join('、')}${more === 0 ? '' : `，以及另外 ${more} 个`}`,
    usePublicAddress: (from, port, to) =>
      `链路故障影响不到这些流量。描述文件把 ${to} 的地址 \${${port}} 给了 ${from}，请改为 \${${port}.public}。`,
    advertisePublicAddress: (from, port) =>
      `链路故障影响不到这些流量。${from} 是在运行时得知这个地址的，请把程序对外通告的地址设为 \${${port}.public}。ZooKeeper 没有这种设置：请把每个节点自己那行 server 的主机写成 0.0.0.0，代价是其他电脑也能访问这些端口。如果程序两种办法都不支持，就无法解决，只有进程故障和负载故障是有效的。`,
    onPort: (process, port) => `${process} 的端口 ${port}`,
    avoidUdp: '链路故障影响不到 UDP。请在系统设置中关闭它，或改用 TCP。',
    process: (node, program, pid) => `${node}（${program}，进程 ${pid}）`,
  },

  program: {
    cannotStart: (reason) => `客户端程序无法启动：${reason}`,
    ended: (how) => `客户端程序已退出（${how}）`,
    hangs: (isFirst, seconds, withinMs) =>
      `客户端程序 ${seconds} s 都没有响应${isFirst ? '第一个' : '某个'}请求，而 withinMs 是 ${withinMs}`,
    withOutput: (problem, output) => `${problem}${problem.endsWith('？') ? '' : '。'}它的输出末尾：${output}`,
    unknownOutcome: (outcomes, near) =>
      `其中的 outcome 不是 ${outcomes.join('、')} 之一${near ? `。是想写 ${near} 吗？` : ''}`,
    longLine: '客户端程序输出了超过 16 MiB 的一行',
    wrote: (line, problem) => `客户端程序输出了 ${line}，${problem}`,
    notJson: '这不是 JSON 格式的响应。标准输出只能用于响应，其他内容请写到标准错误',
    noRequest: '但并没有请求',
    noId: '其中没有 id。同时处理多个请求时，响应必须带上请求的 id',
    unknownId: (id) => `但没有 id 为 ${id} 的请求在等待响应`,
    noValue: '但读请求的响应必须带有 value：读到的文本，键不存在时为 null',
  },
}
