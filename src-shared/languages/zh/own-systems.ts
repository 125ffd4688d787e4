/** Describing one's own system in the window: templates, help for the keys, and what can go wrong. */
import type * as en from '../en/own-systems'

export const ownSystems: typeof en.ownSystems = {
  dialogs: { source: '选择描述服务及其请求的文件', folder: '选择项目目录' },
  typed: '输入的请求',
  tooManyRequests: (most) => `一个描述文件最多有 ${most} 个请求。`,
  chooseVersion: '可以用你的文本覆盖它，也可以载入文件。载入后按 Ctrl+Z 可以找回你的文本。',
  notListed: '这个描述文件已不在列表中，请重新打开。',

  templates: {
    service: (name) => `# 命令在本文件所在的目录中执行。
system: 1
name: ${name}
services:
  web:
    # TODO 写上启动服务的命令。服务从 PORT 获得一个空闲端口。
    run: node server.js
    env: # 引用另一个服务就会建立一条链路，故障作用在链路上
      DATABASE_URL: \${db.url}
      REDIS_URL: \${cache.url}
    ready: GET /health
  # Faultline 会为下面每一项启动一个全新的空服务器。用不到的请删除。
  db: { use: postgresql }
  cache: { use: valkey }
requests:
  # TODO 请换成用户的真实请求。
  home: GET /
`,
    running: (name) => `# Faultline 不启动也不停止这些服务，只接管它们之间的链路。
system: 1
name: ${name}
services:
  web:
    # TODO 写上服务的地址。
    at: 127.0.0.1:8080
    # TODO 让服务通过 127.0.0.1:15432 连接 db。这个端口在试运行和运行期间开放。
    calls: { db: 15432 }
  db:
    at: 127.0.0.1:5432
requests:
  # TODO 请换成用户的真实请求。
  home: GET /
`,
  },

  help: {
    top: {
      system: '格式的版本，目前是 1',
      services: '你的服务及其依赖，每个都要有 run、use、at 或 answers',
      requests: '用户的请求，每个都有名称，例如 view: GET /orders/1',
      settings: '计划可以修改的值及其默认值，例如 payTimeout: 1s',
      rules: '设置必须满足的条件',
      programs: '缺少某个程序时如何安装',
      lists: '供请求选用的值，例如 item: [tea, coffee]',
      client: '所有请求共用的内容，例如请求头；对于集群，是客户端如何读写',
      support: '用于集群：只有点名时才受故障影响的节点，例如负载均衡器',
      ports: '用于集群：节点监听的每个端口的名称',
      values: '用于集群：在命令和文件中复用的文本',
      env: '用于集群：各节点的环境变量',
      files: '用于集群：带占位符的配置文件',
      run: '用于集群：节点上每个进程的命令',
      ready: '用于集群：表明节点已启动的响应',
      status: '用于集群：如何查询节点的角色',
    },
    service: {
      run: '启动服务的命令；服务从 PORT 获得一个空闲端口',
      use: 'Faultline 的内置组件，例如 postgresql 或 valkey；也可以是自定义组件的路径',
      at: '已在运行的服务的地址，例如 127.0.0.1:8080',
      replicas: '服务的副本数',
      env: '环境变量；写上另一个服务的占位符（例如 ${db}）就会建立链路',
      ready: '服务启动后就会成功的请求，例如 GET /health',
      calls:
        '每条链路的固定端口，用于已在运行或在代码里写死了端口的服务，例如 { db: 15432 }；或者 HTTPS 主机名写在代码里的那些服务、容器调用的服务，例如 [api]',
      ports: '其他空闲端口的名称：写了 [admin] 就可以用 ${admin.port}',
      files: '带占位符的配置文件，会写入 ${dir}',
      children: '服务启动的程序，供故障点名',
      settings: '内置组件的设置',
      user: '数据库用户',
      database: '数据库名称',
      stop: '停止已在运行的服务的命令',
      start: '重新启动它的命令',
    },
    request: {
      to: '接收请求的服务',
      http: '方法和路径，例如 POST /orders',
      headers: '请求头，例如 { Authorization: "Bearer ${env.TOKEN}" }',
      basicAuth: '用户名和密码，以冒号分隔',
      body: '文本请求体',
      json: 'JSON 请求体，例如 { item: tea }',
      form: '表单请求体',
      ok: '正常响应的状态码，默认是任意 2xx',
      okErrors: '正常响应可以带有的 GraphQL 或 JSON-RPC 错误：错误码、允许失败的字段，或 any',
      contains: '正常响应包含的文本',
      has: '正常响应的 JSON 字段，例如 { status: paid }',
      lacks: '正常响应中不应出现的 JSON 字段',
      keep: '保留响应中的值供后续请求使用：写了 keep: id 就可以用 ${id}',
      after: '必须先成功、才会发送这个请求的那些请求',
      forget: '这个请求会用掉的保留值',
    },
    placeholders: {
      address: (service) => `通往 ${service} 的链路的主机和端口`,
      host: (service) => `通往 ${service} 的链路的主机`,
      linkPort: (service) => `通往 ${service} 的链路的端口`,
      url: (service) => `通往 ${service} 的链路的 URL`,
      port: '本服务必须监听的端口',
      dir: '本服务专用的空目录，重启后仍保留',
      home: '本描述文件所在的目录',
    },
  },
}
