/** Problems in a system description, and the help for its keys. */
import type * as en from '../en/descriptions'

export const descriptions: typeof en.descriptions = {
  what: '系统描述文件',

  help: {
    name: '报告中的系统名称，例如 name: 订单服务',
    nodes: '节点数，或者节点名称，例如 [n1, n2, n3, lb]',
    readyWithin: '系统最长的启动时间',
    get: '怎样获得这个程序',
    or: '接受相同参数的程序',
    on: '要询问的节点，不写则询问全部',
    copies: '每个客户端组运行几份程序',
    atOnce: '一份程序同时处理的请求数',
    node: '客户端只使用的那个节点',
    port: '要询问的端口名',
    header: '请求头的值',
    because: '这条规则的原因',
    setting: (name) => `系统的设置 ${name}`,
  },

  parts: {
    run: '节点每个进程的启动命令',
    ports: '节点监听的每个端口的名称',
    client: '客户端怎样写和读',
    write: '写入值的请求',
    pattern: '匹配响应的正则表达式',
    term: '任期号',
    value: '读到的值',
  },

  names: {
    noCommand: 'run 没有命令',
    notFileName: (file) => `“${file}”不是节点目录中的文件名`,
    takenByNode: (name) => `“${name}”已是节点名`,
    notName: (value, rule) => `${value} 不是${rule}`,
    givenTwice: (name) => `“${name}”重复了`,
    takenBySupport: (name) => `“${name}”已是辅助节点`,
    reserved: (name) => `“${name}”在占位符中有特殊含义`,
    notProgram: (value) => `${value} 不是程序名`,
    takenByProcess: (name) => `“${name}”已经是 run 中的进程`,
    notWord: (name) => `“${name}”不是由字母、数字和 _ 组成的名称`,
    takenByPlaceholder: (name) => `“${name}”在占位符中已有含义`,
    allOrOthers: 'all 和 others 不能同时使用',
  },

  requests: {
    madeByProgram: '由客户端程序自己发请求',
    onlyForProgram: (key) => `${key} 用于客户端程序`,
    noProgram: '缺少客户端程序的命令',
    noValue: '请求中没有 ${value}，每次写入都会被判为丢失',
    noKey: '请求中没有 ${key}，因此总是读同一个值',
    httpOrSend: 'http 和 send 不能同时使用',
    noRequest: '缺少请求：http，或者用 send 通过 TCP 发文本',
    lineEnd: '不在双引号中时，\\r 这样的换行符会被当作反斜杠加字母发送',
    onlyForHttp: (key) => `${key} 只用于 http 请求：使用 send 时，请在 send 中写出完整的文本`,
    notMethodAndPath: (value) => `${value} 不是“方法 路径”的形式`,
    emptyPattern: '空正则会匹配任何响应',
    invalidPattern: (problem) => `不是有效的正则表达式：${problem}`,
    noGroup: (what) => `正则中缺少用来取出${what}的括号分组`,
  },

  rules: {
    broken: (system, rule) => `${system} 要求 ${rule}`,
    brokenBecause: (system, rule, reason) => `${system} 要求 ${rule}：${reason}`,
    notComparison: (value, operators) => `${value} 应当恰好包含一个比较运算符：${operators.join('、')}`,
    unknownTerm: (name) =>
      `“${name}”既不是数量，也不是数值类的设置。比较的两边都是它们的和（+），每一项可以乘以一个数（2 * ttl）`,
    mixedKinds: '这条规则混用了时长、大小和纯数字',
  },

  settings: {
    tooFewChoices: '选项列表至少要有两个词',
    notDefault: (value) => `${value} 不是有效的默认值`,
    unknownKind: (value) => `${value} 不是时长、大小、整数、true 或 false。如果是一个词，请列出所有可选的词`,
  },

  texts: {
    notText: (value, needsQuotes) =>
      `这里应该是文本，而不是 ${value}${needsQuotes ? '：在花括号和方括号中，含有 ${…} 的文本需要加引号' : ''}`,
    unknownPlaceholder: (name) => `\${${name}} 没有取值：没有这个端口、设置或值`,
    nul: '命令中不能含有 NUL 字符',
    openQuote: '命令中有未闭合的引号，或者以反斜杠结尾。撇号的写法与 shell 相同："Bob\'s"',
    shellSyntax: (word) =>
      `这条命令不经过 shell，程序会把 ${word} 当作普通参数。需要 shell 时请写 sh -c '…'，否则请给它加上引号`,
  },

  faults: {
    oneProcess: '这个系统的节点只有一个进程，请去掉 process',
    sharedFolder: '节点的各个进程共用一个目录，所以 disk: empty 不能只作用于一个进程',
    unknownProcess: (system, name, known) =>
      `${system} 没有进程“${name}”，只有 ${known.join('、')}。要指定由它们启动的程序，请把它写进描述文件的 children`,
    notOnTarget: (nodes, process) => `目标可能是 ${nodes.join('、')}，而那里没有运行 ${process}`,
  },
}
