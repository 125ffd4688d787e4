/** Finding Docker or Podman and Compose, and what goes wrong when Faultline talks to them. */
import type * as en from '../en/container-engine'

export const containerEngine: typeof en.containerEngine = {
  none: '没有找到正在运行的 Docker 或 Podman。',
  install: '请安装 Docker（https://docs.docker.com/get-docker/）或 Podman（https://podman.io）。',
  startDocker: '请启动 Docker：打开 Docker Desktop，或运行 `colima start` 或 `sudo systemctl start docker`。',
  startPodman: (command) => `请用 \`${command}\` 启动 Podman 服务。`,
  getAccess: '请把当前用户加入 `docker` 组后重新登录，或改用 rootless 模式的 Docker 或 Podman。',
  checkElsewhere: '请确认 `docker version` 能连上该引擎。',
  elsewhere: (endpoint) => `容器引擎 ${endpoint} 在另一台计算机上。只有明确指定时，Faultline 才会使用这样的引擎。`,
  nameIt: (name) => `如需使用，请设置 \`FAULTLINE_ENGINE=${name}\`。`,
  unknownContext: (name) => `Docker 没有名为“${name}”的 context。`,
  listContexts: '`docker context ls` 可列出所有 context。端点地址以 unix://、tcp:// 或 ssh:// 开头。',
  tooOld: (name, version) => `${name} ${version} 版本过旧。`,
  update: '请安装 Docker 20.10、Podman 4 或更新的版本。',

  unreachable: (endpoint, reason) => `无法连接容器引擎 ${endpoint}（${reason}）。`,
  late: (endpoint, call, seconds) => `容器引擎 ${endpoint} 在 ${seconds} s 内没有响应 ${call}。`,
  refused: (call, status, reason) => `容器引擎拒绝了 ${call}，状态码 ${status}：${reason}`,
  unexpected: (call, reason) => `容器引擎对 ${call} 的响应不符合预期：${reason}`,
  cannotDial: (port, reason) => `无法连接容器的端口 ${port}：${reason}`,

  noCompose: '没有找到 Docker Compose。',
  otherCompose: (found) => `Faultline 需要 Docker Compose 2 或更新的版本，但只找到了 ${found}。`,
  installCompose: '请安装 Docker Compose（https://docs.docker.com/compose/install/），它也可以配合 Podman 使用。',
  composeFailed: (command, output) => `\`docker compose ${command}\` 执行失败：\n${output}`,
  invalidProject: (file, reason) => `Compose 无法读取 ${file}：${reason}`,
  badVariables: (file, line) =>
    `${file} ${line === null ? '的某个值' : `第 ${line} 行或之前`}有错误。每行必须是 NAME=value，引号要闭合，$ 要写成 $$。`,
  remoteFiles: (file) => `${file} 引用了 Git 仓库或镜像仓库中的文件，Faultline 不会下载这类文件。`,
  copyRemoteFiles: '请先下载该文件，再用本地路径引用它。',

  doctor: {
    engine: '容器引擎',
    image: '替身镜像',
    Docker: (version, endpoint) => `Docker ${version}（${endpoint}）`,
    Podman: (version, endpoint) => `Podman ${version}（${endpoint}）`,
    optional: '只有 Compose 项目需要它。',
    pulled: (image) =>
      `首次运行 Compose 项目时会拉取 ${image}。如果无法访问镜像仓库，请把 FAULTLINE_STAND_IN_IMAGE 设为另一个带有 Node 的镜像。`,
    containers: (services) => `容器：${services.join('、')}`,
  },
}
