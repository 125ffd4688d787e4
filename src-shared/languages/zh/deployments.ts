/** The fault `deploy`: its help, its evidence, and why a plan can't have it. */
import type * as en from '../en/deployments'

const usedBy = (target: string, settings: string[]): string =>
  settings.length === 0 ? `没有可以部署到 ${target} 的设置。` : `${target} 使用 ${settings.join('、')}。`

export const deployments: typeof en.deployments = {
  help: '用另一组设置逐个重启目标节点，故障结束时回滚',
  everyday: ['错误的发布', '配置错误'],
  caution:
    '只适用于由 Faultline 启动的进程和容器。容器会被重新创建，只保留它的卷。某个节点始终未就绪时，发布就停在那里。含有该设置的配置文件会被重写',
  settings: '系统描述中的设置或服务的数量型变量的新值，例如 { timeout: 100ms }',
  map: {
    notMap: (what) => `这里需要由名称和值组成的映射，而不是${what}。`,
    empty: '这个映射是空的。请添加名称和它的值。',
    noValue: (name) => `${name} 需要单个值。`,
    twice: (name) => `${name} 出现了两次。请删除一个。`,
  },
  refusal: {
    notOurs: (service) => `${service} 不是由 Faultline 启动的，因此无法更改它的设置。`,
    unknown: (system, name, target, settings) => `${system} 没有设置“${name}”。${usedBy(target, settings)}`,
    unused: (target, name, settings) => `${target} 的命令、变量和文件中都没有设置 ${name}。${usedBy(target, settings)}`,
    noVariable: (service, name) => `${service} 没有可由部署更改的变量 ${name}。`,
    notAmount: (name) =>
      `部署只能更改取值为固定数量（如时间或大小）的变量。要部署 ${name}，请让它从系统描述的某个设置取值。`,
    otherAmount: (name, usual) => `${name} 需要与 ${usual} 同类的数量。`,
    setsReplicas: (name, service) => `${name} 是 ${service} 的副本数，部署无法更改它。请使用 scale 故障。`,
  },
  started: (node, pid, settings, changed) =>
    `${node} 已用 ${settings} 启动（${pid === null ? '容器' : `pid ${pid}`}${changed.length === 0 ? '' : `；有变化：${changed.join('、')}`}）`,
  rolledBack: (nodes) => `${nodes} 正在服务，不再使用这次部署的设置`,
  notExported: '只有 Faultline 能用系统描述中的另一组设置重启节点',
}
