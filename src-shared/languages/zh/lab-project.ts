/** The lab's copy of a compose project: its images, its data and its containers. */
import type * as en from '../en/lab-project'
import { listed } from './grammar'

export const labProject: typeof en.labProject = {
  pulling: (images) => `正在拉取 ${listed(images)}…`,
  building: (services) => `正在构建 ${listed(services)} 的镜像…`,
  neverPulled: (image) => `容器引擎中没有镜像 ${image}，而它的 pull_policy 是 never。`,
  otherPlatform: (image, found, wanted) =>
    `容器引擎中的 ${image} 是 ${found} 平台的，而项目要求 ${wanted}。拉取会替换你的镜像，因此 Faultline 不会自动拉取。`,
  pullPlatform: (image, platform) => `请运行 \`docker pull --platform ${platform} ${image}\`。`,
  emulated: (image, found, own) =>
    `容器引擎运行在 ${own} 上，但其中的 ${image} 只有 ${found} 版本。Faultline 自己的容器因此需要模拟运行，每条链路都会变慢。请运行 \`docker pull --platform linux/${own} ${image}\`，或把 FAULTLINE_STAND_IN_IMAGE 设为其他带 Node 的镜像。`,
  builtOnOthers: (services) =>
    `有其他镜像基于 ${listed(services)} 的镜像构建。实验室不会改动你的标签，因此这需要带 buildx 的 Docker，以及 Compose 2.33 或更高版本。否则请改用同一个 Dockerfile 的多个阶段。`,
  otherStandInImage: (image) =>
    `Faultline 自身需要 ${image}。如需改用其他带有 Node 22 或更高版本的镜像，请设置 FAULTLINE_STAND_IN_IMAGE。`,

  tooLarge: (path, gigabytes, files) =>
    `实验室的容器使用可写目录的副本，这些副本超过了 ${gigabytes} GB 或 ${files.toLocaleString('zh')} 个文件的上限。已统计的部分中最大的是 ${path}。`,
  notCopied: (path, code) => `无法为实验室的容器复制 ${path}（${code}）。`,
  copyLess: (empty, mount) => `${empty}${mount}`,
  beginEmpty: (path) => `如果服务没有其中的内容也能启动，请在系统描述的 compose 下写上 empty: [${path}]。`,
  emptyParts: '请把服务不需要的大型子目录列入系统描述的 compose.empty。',
  mountReadOnly: (path) => `如果服务只读取 ${path}，请用 :ro 挂载。`,
  copiedThoughRead: (path) =>
    `${path} 是只读的，但如果其中可能有套接字、带有 z 选项，或缺少某个被挂载的路径，它仍会被复制。请创建该路径，或只挂载服务需要的部分。`,
  copierFailed: (output) => `用于复制挂载目录的容器运行失败。输出的末尾：${output}`,
  mayBeTorn: (node, paths) =>
    `${node} 使用的是 ${listed(paths)} 的副本。如果复制时有数据库正在写入，副本可能不一致或仍被锁定。请停止你自己的项目，或把该目录列入系统描述的 compose.empty。`,

  notAlone: (containers) =>
    `这个项目中有服务挂载了容器引擎的套接字，因此实验室不能与 ${listed(containers)} 同时运行。该服务也能看到你的容器：Traefik 之类的代理会把负载发给它们，你自己的代理也会把真实请求发给实验室。`,
  stopNeighbours: (containers) =>
    `请先运行 \`docker stop ${containers.join(' ')}\`，或把挂载套接字的服务列入系统描述的 compose.without。`,

  unsetVariable: (name) => `项目中有 secret 或 config 取自变量 ${name}，但该变量未设置。`,
  hookFailed: (hook, node, code) => `${node} 的 ${hook} 钩子失败，退出码为 ${code}。`,
}
