/** The hosts outside a system: those that it names, those that its containers may reach, and those that were stopped. */
import type * as en from '../en/egress'

export const egress: typeof en.egress = {
  notHost:
    '不是有效的外部主机。请写主机名或 IPv4 地址（可以带端口），或者写 all。在容器中，本机的名称是 host.docker.internal',
  stopped: (service, host) => `${service} 试图访问项目之外的 ${host}，已被实验室拦截。`,
  unreachable: (service, host, place) =>
    `${service} 的 ${place} 中有 ${host}。它位于项目之外，实验室会拦截对它的所有调用。`,
  allow: (count, key) =>
    `如果允许负载访问${count === 1 ? '该主机' : '这些主机'}，请在系统描述（例如 compose 文件旁的 system.yaml）中写上 \`${key}\`。`,
  triedAddress: (service) => `${service} 试图访问项目之外的某个 IP 地址，已被实验室拦截。`,
  allowAddress: (key) =>
    `如果允许负载访问它，请通过变量传入这个地址并把它列在 allow 中，或者在系统描述中写上 \`${key}\`。`,
  helperEnded: 'Faultline 用来处理外部主机调用的容器意外退出了。',

  disclosure: {
    closed: '除了 compose 的 allow 中列出的主机，其中的容器无法访问项目之外的任何地址',
    open: '与 docker compose up 一样，其中的容器可以访问本机所在的网络和互联网',
    allowed: '已允许。负载可能会访问它，实验室无法保护那里的数据',
    stopped: '位于项目之外。实验室会拦截对它的调用',
    stoppedHere: '即本机。实验室会拦截对它的调用',
    extraHosts: '这些名称指向项目之外。未被允许的名称，实验室会拦截对它们的调用',
    thisComputer: '即本机。如果服务使用本机上的服务器，实验室无法保护那里的数据',
    outside: '位于实验室之外。如果服务调用它，实验室无法保护那里的数据',
  },
}
