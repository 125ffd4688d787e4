/** The lab's copy of a compose project: its images, its data and its containers. */
import type * as en from '../en/lab-project'
import { listed } from './grammar'

export const labProject: typeof en.labProject = {
  pulling: (images) => `正在拉取 ${listed(images)}…`,
  building: (services) => `正在构建 ${listed(services)} 的镜像…`,
  neverPulled: (image) => `容器引擎中没有镜像 ${image}，而它的 pull_policy 是 never。`,
  otherStandInImage: (image) =>
    `Faultline 自身需要 ${image}。如需改用其他带有 Node 22 或更高版本的镜像，请设置 FAULTLINE_STAND_IN_IMAGE。`,

  tooLarge: (path, gigabytes, files) =>
    `实验室的容器使用可写目录的副本，这些副本超过了 ${gigabytes} GB 或 ${files.toLocaleString('zh')} 个文件的上限。已统计的部分中最大的是 ${path}。`,
  notCopied: (path, code) => `无法为实验室的容器复制 ${path}（${code}）。`,
  beginEmpty: (path) =>
    `如果服务没有其中的内容也能启动，请在系统描述的 compose 下写上 empty: [${path}]。如果服务只读取某个目录，请用 :ro 挂载。`,
  copierFailed: (output) => `用于复制挂载目录的容器运行失败。输出的末尾：${output}`,
  mayBeTorn: (node, paths) =>
    `${node} 使用的是 ${listed(paths)} 的副本。如果复制时有数据库正在写入，副本可能不一致或仍被锁定。请停止你自己的项目，或把该目录列入系统描述的 compose.empty。`,

  unsetVariable: (name) => `项目中有 secret 或 config 取自变量 ${name}，但该变量未设置。`,
  hookFailed: (hook, node, code) => `${node} 的 ${hook} 钩子失败，退出码为 ${code}。`,
}
