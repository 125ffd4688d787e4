/** Descriptions that are drafted from compose files, Procfiles and `curl` commands. */
import type * as en from '../en/drafts'
import { grammar } from './grammar'

export const drafts: typeof en.drafts = {
  header: (files) => `根据 ${grammar.and(files)} 生成的草稿。各个键的含义见 \`faultline handbook services\`。`,
  resolve: (doubts) => `检查标有 TODO 的 ${doubts} 行。`,
  export: (variables) => `在环境中设置 ${grammar.and(variables)}。其他密钥可能已被复制，分享草稿前请先读一遍。`,
  paste: '请粘贴文本，然后按 Ctrl-D。',
  input: '标准输入',
  destructive: '它会删除或撤销某些内容，因此不会被发送。删掉 `weight: 0` 即可把它加入负载。',
  leftOut: {
    beyondLimit: (count, max) => `已略去最后 ${count} 个请求：一份描述最多有 ${max} 个请求。`,
  },
  problems: {
    unknown: (file) => `${file} 中既没有服务，也没有 curl 命令。`,
    kinds: '生成草稿需要 compose 文件、Procfile，或者含有以 curl 开头的行的文件。',
    notYaml: (file, reason) => `${file} 不是有效的 YAML：${reason}`,
    largerThan: (file, size) => `${file} 超过了 ${size}。`,
    unreadable: (file, reason) => `无法读取 ${file}：${reason}`,
    twice: (service) => `服务 ${service} 被定义了两次。请只指定一个 compose 文件或 Procfile。`,
    notCommand: '--run 需要服务的名称及其命令，且写在一行内。',
    commandLike: "请这样写：--run 'web=npm start'",
    openQuote: (file, number) => `${file} 中的第 ${number} 条命令有未闭合的引号。`,
    notRequest: (line) => `第 ${line} 行不是请求。请写出方法和路径，例如 GET /orders。`,
    notJson: (line) => `第 ${line} 行的请求体不是有效的 JSON。名称和文本需要加双引号。`,
    noUrl: (file, number) => `${file} 中的第 ${number} 条命令没有带主机名的 URL，例如 http://localhost:8080/orders。`,
  },
  doubts: {
    noCommand: '请写出启动此服务的命令。compose 文件和 Dockerfile 中都没有找到命令。',
    outsideContainer: '此命令在你的电脑上运行，而不是在容器中。请检查其中的路径，并安装它的依赖。',
    extended: '没有展开 `extends`。请补上它继承的命令和变量。',
    container: (image, service) =>
      `Faultline 不启动容器。请用 \`docker compose up -d ${service}\` 启动 ${image}，或把 \`at\` 换成 \`run\`。`,
    unpublished: (image) => `Faultline 不启动容器。请发布 ${image} 的端口并填写地址，或把 \`at\` 换成 \`run\`。`,
    partOptions: (part) => `没有复制其命令中的选项：${part} 使用自己的设置启动。`,
    release: '进程 `release` 已被略去。如果它负责准备数据库，请在某个服务的命令中运行它。',
    ownPort: (port) => `Faultline 通过 PORT 传入一个空闲端口。如果此服务总是监听 ${port}，请加上 \`port: ${port}\`。`,
    guessedPort: (variable, service) =>
      `${variable} 是猜测的。${service} 不使用默认端口，所以此服务必须从变量中读取它的端口。`,
    fixedPort: (service, port) =>
      `启动它时把 ${service} 的地址设为 127.0.0.1:${port}，否则故障到不了这条链路。容器需要使用宿主机网络才能做到。`,
    noAddress: (service) =>
      `它依赖 ${service}，但没有变量包含该地址。请把 \${${service}} 传给它，否则故障无法作用于这条链路。`,
    outside: (host) =>
      `它可能会调用 ${host}，运行期间该主机会收到真实流量。要在那里注入故障，请用 \`at\` 添加一个服务。`,
    freshPart: (address) =>
      `没有进程启动这个服务器，因此使用一个全新的空实例。要使用你自己的，请改写为 \`at: ${address}\`。`,
    unlisted: (address) => `没有进程在 ${address} 启动服务器，所以它必须已经在运行。请给它起个名字。`,
    remote: (host) => `负载会发往 ${host}。请确认你有权测试这个系统。`,
    otherTarget: (host) => `${host} 上没有已知的服务。请检查 \`to\`。`,
    fixedId: '此路径包含固定的 id。要使用新的 id，请在创建它的请求中用 `keep` 保存。',
    moreRequests: '这一行有多个请求，只复制了第一个。',
    upload: '没有复制上传内容和 multipart 表单。请手动填写请求体。',
    bodyFile: (file) => `请求体在 ${file} 中，但无法读取该文件。`,
    noRequests: '请换成用户的真实请求。窗口和 `--from` 也能读取 curl 命令。',
  },
}
