/** Descriptions that are drafted from compose files, Procfiles and `curl` commands. */
import type * as en from '../en/drafts'
import { grammar } from './grammar'

export const drafts: typeof en.drafts = {
  header: (files) =>
    `根据 ${grammar.and(files)} 生成的草稿。各个键的含义见 \`faultline handbook services\`，草稿所做的假定见 \`faultline handbook drafts\`。`,
  sampleVariables: (file) => `没有 .env，因此环境变量取自 ${file}。`,
  resolve: (doubts) => `检查标有 TODO 的 ${doubts} 行。`,
  export: (variables) => `在环境中设置 ${grammar.and(variables)}。`,
  copied: '未被识别的密钥可能已被复制，分享草稿前请先读一遍。',
  paste: '请粘贴文本，然后按 Ctrl-D。',
  input: '标准输入',
  withheld: {
    remark: (reason) => `不会发送：${reason}。删掉 \`weight: 0\` 即可把它加入负载。`,
    deletes: '它的方法是 DELETE',
    named: (word) => `“${word}”一词表明它可能删除或终止某些内容`,
    password: '它似乎会修改密码',
    statement: (words) => `它含有语句“${words}”`,
    existing: '它可能修改并非由负载创建的数据',
    forOperators: (word) => `路径中的“${word}”表明它可能是运维命令`,
    unknown: '它是不带数据的命令，看不出它会修改什么',
    needsWithheld: '它依赖另一个不会发送的请求',
  },
  leftOut: {
    withheld: (names, more) =>
      `负载不包含可能损坏数据的请求：${grammar.and(more > 0 ? [...names, `另外 ${more} 个`] : names)}。请逐个检查权重为 0 的请求。`,
    existing: (names, more) =>
      `已略去描述中已有的请求：${names.join('、')}${more > 0 ? `，以及另外 ${more} 个` : ''}。`,
    profiles: (services, profiles) =>
      `已略去 ${grammar.and(services)}，因为其 profile 未启用。要包含某个 profile，请设置 COMPOSE_PROFILES=${profiles.join(',')} 后重新生成草稿。`,
    file: (path) => `已略去 ${path}：无法读取该文件。`,
    remoteFile: (url) => `已略去 ${url}：生成草稿时不会访问其他主机。`,
    unnamedFile: (path) => `已略去 ${path}，而 Compose 默认会读取它。要合并它，请用 --from 指定。`,
    noBase: (service) => `已略去从 ${service} 继承的内容：\`extends\` 指定的服务不存在。`,
    keys: (keys) => `已略去只适用于容器的键：${keys.join('、')}。`,
    images: (services) =>
      `已略去 ${grammar.and(services)}。Faultline 不启动容器，所以草稿只保留你的服务引用的镜像。要运行这样的服务，请用 --run 指定它的命令。`,
    steps: (services) =>
      `已略去 ${grammar.and(services)}。Faultline 不启动容器，所以无法运行镜像形式的步骤。请用 --run 指定该步骤的命令。`,
    databases: (services) => `已略去 ${grammar.and(services)}：你的服务使用的是另一个 SQL 数据库。`,
    noReplicas: (services) => `已略去 ${grammar.and(services)}，因为其副本数为 0。`,
    composeFailed:
      'Docker Compose 解析失败或无法用于这些文件，因此由 Faultline 自行读取。可用 `docker compose config` 检查文件是否有错。',
    tooMany: (count, max) => `草稿中有 ${count} 个服务，而一份描述最多只能有 ${max} 个。请删除不需要的服务。`,
    beyondLimit: (count, max) => `已略去 ${count} 个请求：一份描述最多容纳 ${max} 个请求，请求很大时则更少。`,
  },
  problems: {
    unknown: (file) => `${file} 中既没有服务，也没有请求。`,
    kinds:
      '生成草稿需要 compose 文件、Procfile、带 start 脚本的 package.json、OpenAPI 文件、Postman 集合、HAR 文件，或者含有以 curl 开头的行的文件。',
    notYaml: (file, reason) => `${file} 不是有效的 YAML：${reason}`,
    largerThan: (file, size) => `${file} 超过了 ${size}。`,
    unreadable: (file, reason) => `无法读取 ${file}：${reason}`,
    twice: (service) => `服务 ${service} 被定义了两次。请为其中一个改名。`,
    tooMany: (max) => `这些文件中的服务超过 ${max} 个，无法生成草稿。`,
    noAnchor: (name) => `别名之前没有锚点 &${name}`,
    keyTwice: (key) => `同一个映射中出现了两次键 ${key}`,
    notCompose: (file, path) => `${file} 不是有效的 compose 文件。请检查 ${path}。`,
    cycle: (file) => `${file} 中的 \`include\` 或 \`extends\` 形成了循环，或嵌套超过 20 层。`,
    expands: (file) => `${file} 的别名、变量和引入的文件展开后超过了 4 MiB。`,
    notCommand: '--run 需要服务的名称及其命令，且写在一行内。',
    commandLike: "请这样写：--run 'web=npm start'",
    openQuote: (file, number) => `${file} 中的第 ${number} 条命令有未闭合的引号。`,
    notRequest: (line) => `第 ${line} 行不是请求。请写出方法和路径，例如 GET /orders。`,
    notJson: (line) => `第 ${line} 行的请求体不是有效的 JSON。名称和文本需要加双引号。`,
    noUrl: (file, number) => `${file} 中的第 ${number} 条命令没有带主机名的 URL，例如 http://localhost:8080/orders。`,
  },
  doubts: {
    nameCommand: (service) =>
      `compose 文件和 Dockerfile 中都没有找到命令。请在此处填写，或用 --run '${service}=COMMAND' 重新生成草稿。`,
    outsideContainer: '此命令在你的电脑上运行，而不是在容器中。请检查其中的路径，并安装它的依赖。',
    containerPaths: (variables) => `以下变量的路径只存在于容器中，因此没有复制：${variables.join('、')}。`,
    initScripts: (files) => `不会加载容器的这些脚本：${files.join('、')}。`,
    guessedStep: '从名称看，它只运行一次就会退出。如果它会持续运行，请删除 `once`。',
    otherPort: (service, port) =>
      `它还使用 ${service} 的 ${port} 端口。链路只通向服务的一个端口，所以故障不会作用于这些调用。`,
    publishedPort: (service, port) =>
      `没有变量包含 ${service} 的地址，所以它的链路代替容器监听 localhost:${port}。运行前请先停止该容器。`,
    noEntrance: '没有发现使用 HTTP 的服务。请用 --run 添加你的应用，或在 `to` 中填写服务。',
    container: (image, service) =>
      `Faultline 不启动容器。请用 \`docker compose up -d ${service}\` 启动 ${image}，或把 \`at\` 换成 \`run\`。`,
    unpublished: (image) => `Faultline 不启动容器。请发布 ${image} 的端口并填写地址，或把 \`at\` 换成 \`run\`。`,
    partSettings: (part, ignored) => `${part} 使用自己的设置和数据启动。以下内容没有复制：${ignored.join('、')}。`,
    noDockerfile: '无法读取它的 Dockerfile，或其中没有 `target` 指定的阶段。请补上镜像设置的变量。',
    mounts: (paths) => `它的容器挂载了 ${grammar.and(paths)}。请确认程序能找到这些文件，并且允许运行修改它们。`,
    ownPort: (variable, port) =>
      `Faultline 通过 ${variable} 传入一个空闲端口。如果此服务总是监听 ${port}，请加上 \`port: ${port}\`。`,
    guessedPort: (variable, service) =>
      `${variable} 是猜测的。如果此服务总是使用 ${service} 的默认端口，请让它的链路使用该端口：\`calls: { ${service}: PORT }\`。`,
    addedPort: (variable, service) =>
      `${variable} 原来只有 ${service} 的主机名，现在是 host:port。请确认此服务接受这种写法。`,
    missingStep: (step) =>
      `它要等待步骤 ${step}，但该步骤是镜像，不会运行。请用 --run '${step}=COMMAND' 重新生成草稿。`,
    cutCommand:
      "Compose 不使用 shell，所以此命令在第一个运算符（例如 `&&`）之前就结束了。要运行其余部分，请写成 `sh -c '…'`。",
    fixedPort: (service, port) =>
      `启动它时把 ${service} 的地址设为 127.0.0.1:${port}，否则故障到不了这条链路。容器需要使用宿主机网络才能做到。`,
    noAddress: (service) =>
      `它依赖 ${service}，但没有变量包含该地址。请把 \${${service}} 传给它，否则故障无法作用于这条链路。`,
    outside: (host) =>
      `它可能会调用 ${host}，运行期间该主机会收到真实流量。要在那里注入故障，请用 \`at\` 添加一个服务。`,
    freshPart: (address) =>
      `每次运行都用一个全新的空实例代替 ${address} 上的服务器。要使用你自己的，请改写为 \`at: ${address}\`。`,
    guessedProcess: (variable, address) =>
      `${variable} 原来是 ${address}，现在指向此进程，这是猜测的。请确认这一点，并确认此进程监听 PORT。`,
    maybeProcess: (address, processes) =>
      `没有文件说明谁在监听 ${address}。如果是你的某个进程（${processes.join('、')}），请在变量中改用它的名称，去掉它的 \`port: none\`（如果有），并删除此服务；否则它必须已经在运行。`,
    random: (name) =>
      `${name === null ? '此请求中的一个值' : `${name} 的值`}看起来是随机的。如果它是密钥，请换成 \${env.NAME}；如果它只能用一次，请删除此请求。`,
    unlisted: (address) => `没有进程在 ${address} 启动服务器，所以它必须已经在运行。请为此服务改名。`,
    remote: (host) => `负载会发往 ${host}。请确认你有权测试这个系统。`,
    otherTarget: (host) => `${host} 上没有已知的服务。请检查 \`to\`。`,
    fixedId: '此路径包含固定的 id。要使用新的 id，请在创建它的请求中用 `keep` 保存。',
    moreRequests: '这一行有多个请求，只复制了第一个。',
    upload: '没有复制上传内容和 multipart 表单。请手动填写请求体。',
    bodyFile: (file) => `请求体在 ${file} 中，但无法读取该文件。`,
    noRequests: '请换成用户的真实请求：录制它们，或以 curl 命令的形式添加。',
  },
}
