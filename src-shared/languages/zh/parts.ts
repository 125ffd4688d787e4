/** The accounts and the seed data of parts. */
import type * as en from '../en/parts'

export const parts: typeof en.parts = {
  help: {
    password: '该用户的密码；可以是密钥，例如 ${env.DB_PASSWORD}',
    seed: '组件在调用方启动前加载一次的数据文件或目录，例如 [schema.sql, rows.sql]',
    setup: '节点每次启动并通过 `ready` 之后运行的命令，例如用来创建账号',
    loaders: '对每种初始数据文件的扩展名（如 .sql），把 ${file} 加载到服务器的命令',
    neededFor: '初始数据文件的扩展名；只有加载这些文件时才需要该程序',
  },
  unknownLogin: (service, key) =>
    `Faultline 无法确定 ${service} 的某个调用方使用的 ${key}，它可能无法登录；请在 ${service} 上设置 \`${key}\``,
  severalPasswords: (service, user) =>
    `${service} 的用户 ${user} 被指定了不同的密码，但只有一个生效：${service} 自己设置的密码，没有则用第一个调用方的密码`,
  takesNoSeed: (part) => `${part} 不能加载初始数据`,
  placeholderInSeed: '初始数据文件的路径不能含有占位符；它相对于描述文件',
  notExtension: (extension) => `“${extension}”不是有效的文件扩展名`,
  noSeed: (service, entry, path) => `找不到 ${service} 的初始数据 ${entry}：文件或目录 ${path} 不存在。`,
  nothingToLoad: (service, entry, part, extensions) =>
    `${service} 的初始数据 ${entry} 中没有可加载的内容。${part} 能加载以 ${extensions.join('、')} 结尾的文件，后面也可以再带 .gz。`,
  settingUp: '正在进行初始化',
  loading: (file) => `正在加载 ${file}`,
  setupFailed: (node, output) => `${node} 的初始化失败：${output}`,
  seedFailed: (service, file, output) => `${service} 无法加载初始数据 ${file}：${output}`,
  disclosed: '初始数据，其中可以运行命令',
}
